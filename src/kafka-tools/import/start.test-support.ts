import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compose } from '../../testing/docker-questions/compose-files.ts';
import { importTexts } from './import.test-support.ts';

export type Input = Parameters<typeof importTexts>[0];
/** In a value, `#` stands for the node's id. A value that is undefined removes a default. */
export type Settings = Readonly<Record<string, string | undefined>>;

export const IDS = [1, 2, 3];
export const CLUSTER_ID = 'aGlnaHdhdGVyLWNhc2VzMQ';
export const BOOTSTRAP = {
  'controller.quorum.voters': undefined,
  'controller.quorum.bootstrap.servers': 'k1:9093,k2:9093,k3:9093',
};
export const KRAFT: Settings = {
  'node.id': '#',
  'process.roles': 'broker,controller',
  'controller.quorum.voters': '1@k1:9093,2@k2:9093,3@k3:9093',
  'controller.listener.names': 'CONTROLLER',
  listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093',
  'advertised.listeners': 'PLAINTEXT://k#:9092',
  'offsets.topic.replication.factor': '3',
};
export const ZOOKEEPER_MODE: Settings = {
  'broker.id': '#',
  'zookeeper.connect': 'z1:2181,z2:2181,z3:2181',
  listeners: 'PLAINTEXT://:9092',
  'advertised.listeners': 'PLAINTEXT://k#:9092',
  'offsets.topic.replication.factor': '3',
};

const CASES = fileURLToPath(new URL('../../testing/cases/drill', import.meta.url));

/** Returns a case's file, or all files of its folder. */
export function caseFiles(name: string): Input {
  const path = join(CASES, name);
  if (!statSync(path).isDirectory()) return { [name]: readFileSync(path, 'utf8') };
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' }).filter((file) => file.includes('.'));
  return Object.fromEntries(files.toSorted().map((file) => [file, readFileSync(join(path, file), 'utf8')]));
}

/** Returns the findings that decide a drill before it starts, each after its kind, or an empty string. */
export function startFindings(input: Input): string {
  const { findings = [] } = importTexts(input);
  return findings
    .flatMap(({ kind, text }) => (kind === 'broken' || kind === 'unread' ? `${kind}: ${text.en}` : []))
    .join('\n');
}

export function propertiesText(settings: Settings, id: number): string {
  return Object.entries(settings)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value.replaceAll('#', String(id))}`))
    .join('\n');
}

/** Returns the files of three nodes. The settings in `ofLast` apply only to the third. */
export function propertiesFiles(settings: Settings, ofLast: Settings = {}): Readonly<Record<string, string>> {
  return Object.fromEntries(
    IDS.map((id) => [`server${id}.properties`, propertiesText({ ...settings, ...(id === 3 ? ofLast : {}) }, id)]),
  );
}

interface ServiceOptions {
  readonly ids?: readonly number[];
  readonly ofLast?: Settings;
  /** Further keys of each service. */
  readonly service?: object;
}

/** Returns services named after a letter and an id. A setting in lower case becomes the image's variable for that config. */
export function servicesOf(letter: string, image: string, settings: Settings, options: ServiceOptions = {}): object {
  const { ids = IDS, ofLast = {}, service = {} } = options;
  const prefix = image.startsWith('bitnami') ? 'KAFKA_CFG_' : 'KAFKA_';
  const variableOf = (name: string): string =>
    /^[a-z]/.test(name) ? prefix + name.toUpperCase().replaceAll('_', '__').replaceAll('.', '_') : name;
  return Object.fromEntries(
    ids.map((id) => {
      const own = Object.entries({ ...settings, ...(id === ids.at(-1) ? ofLast : {}) });
      const environment = Object.fromEntries(own.map(([name, value]) => [variableOf(name), value]));
      return [letter + id, JSON.parse(JSON.stringify({ image, environment, ...service }).replaceAll('#', String(id)))];
    }),
  );
}

/** Returns a Compose file with the Kafka services `k1` to `k3`. */
export function kafkaServices(image: string, settings: Settings, options?: ServiceOptions): string {
  return compose(servicesOf('k', image, settings, options));
}
