import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { shellQuote } from '../export/quoting.ts';
import { networkingOf, type Networking } from './compose-networking.ts';
import { envFileEntries, envFileVariables, interpolatedInOrder } from './env-files.ts';
import { baseName, type GivenFiles } from './given-files.ts';
import { imageOf, START_FILES } from './kafka-images.ts';
import { parseNodeCount } from './read-topics.ts';
import { flatten, listAt, mapAt, replacesEarlier, textAt, valueAt, type YamlDocument } from './read-yaml.ts';
import { interpolate, UNSET, unsetVariablesIn, type Variables } from './variables.ts';
import { containerCommands } from './script-commands.ts';
import { mountedPath, withScripts, type Mount, type Script } from './script-files.ts';

const MAX_NESTING = 4;
/** Matches the folders in which Kafka's images have their server.properties. */
export const CONFIG_FOLDER = /^(?:\/mnt\/shared|(?:\/opt)?(?:\/bitnami)?\/kafka)\/config(?:\/kraft)?\/?$/;

/** A Compose service after `extends`, override files and variables have been applied. */
export interface Service {
  readonly name: string;
  /** Its name, followed by its `container_name` and `hostname`. */
  readonly names: readonly string[];
  /** The line at which its file starts. */
  readonly line: number;
  readonly image: string;
  readonly replicas: number;
  readonly environment: ConfigTexts;
  /** The names in its environment that the given files state, unlike those of an env file found in the folder. */
  readonly statedVariables: readonly string[];
  /** For each entry of its environment, the variables without a value that it uses. */
  readonly unsetVariables: Readonly<Record<string, readonly string[]>>;
  /** The entries of its environment whose quotes reach the container. */
  readonly quotedVariables: readonly string[];
  /** The text of its command, and of the given scripts that it runs. */
  readonly scriptText: string;
  /** Whether it mounts a given file that has a server's mode, or a folder with such a file. */
  readonly mountsServerFile: boolean;
  readonly isBuilt: boolean;
  readonly networking: Networking;
  readonly labels: ConfigTexts;
  /** The words of each command that it runs, followed by the lines of that command's here-document. */
  readonly commands: readonly (readonly string[])[];
  readonly mounts: readonly Mount[];
  readonly profiles: readonly string[];
  /** The services that must be healthy before it starts. */
  readonly awaited: readonly string[];
  /** The command of its health check as JSON, or an empty string. */
  readonly healthCheck: string;
  /** Whether `localhost` in its container also reaches other services. */
  readonly sharesNetwork: boolean;
  /** Whether it is built from a folder named for Kafka, or publishes Kafka's port. */
  readonly mayRunKafka: boolean;
  /** The files of settings that it refers to, and that the input lacks. */
  readonly missingFiles: readonly string[];
  /** The scripts that it runs. The commands of those that were given are among `commands`. */
  readonly scripts: readonly Script[];
}

export interface ComposeContext {
  readonly variables: Variables;
  readonly files: GivenFiles;
}

/** Returns a document's services by name. The first Compose format had them at the top level. */
export function definitionsOf(value: unknown): readonly (readonly [string, unknown])[] {
  const listed = valueAt(value, 'services');
  if (listed !== undefined && valueAt(value, 'spring') === undefined)
    return Object.entries(mapAt(listed)).filter(([, service]) => Object.keys(mapAt(service)).length > 0);
  return Object.entries(mapAt(listed ?? value)).filter(([, service]) =>
    ['image', 'build', 'environment', 'extends', 'env_file', 'command', 'deploy'].some(
      (key) => valueAt(service, key) !== undefined,
    ),
  );
}

export function servicesOf(
  documents: readonly YamlDocument[],
  { variables, files }: ComposeContext,
): readonly Service[] {
  const definitions = new Map<string, YamlDocument[]>();
  for (const { value, line } of documents)
    for (const [name, service] of definitionsOf(value))
      definitions.set(name, [...(definitions.get(name) ?? []), { value: service, line }]);
  const templates = new Set<string>();
  const layersOf = (name: string, depth: number): readonly unknown[] => {
    const own = (definitions.get(name) ?? []).map(({ value }) => value);
    const parent = own.map((layer) => valueAt(layer, 'extends')).findLast((one) => one !== undefined);
    const base = textAt(parent) || textAt(parent, 'service');
    if (base === '' || base === name || depth > MAX_NESTING) return own;
    if (textAt(parent, 'file') !== '') templates.add(base);
    return [...layersOf(base, depth + 1), ...own];
  };
  // The paths in a service and in its overrides are relative to the file that first defines it.
  const firstLineOf = (layer: unknown): number =>
    [...definitions.values()].find((all) => all.some(({ value }) => value === layer))?.[0]?.line ?? 1;
  const expand = (value: unknown): string => interpolate(textAt(value), variables, 'compose');
  const tableOf = (value: unknown): (readonly [string, string])[] =>
    entriesOf(value).map(([key, text]) => [key, expand(text)]);
  const declared = documents.map(({ value }) => valueAt(value, 'networks'));
  const services = [...definitions].map(([name, [first]]): Service => {
    const [layers, line] = [layersOf(name, 0), first?.line ?? 1];
    const each = (...path: readonly string[]): readonly unknown[] => valuesInLayers(layers, path);
    const envFiles = each('env_file').flatMap((value) => {
      const layer = layers.findLast((one) => valueAt(one, 'env_file') === value);
      return envFileEntries(value).map((entry) => {
        const path = expand(entry.path);
        return { ...entry, path, values: envFileVariables(files, path, firstLineOf(layer)) };
      });
    });
    const extended = each('extends', 'file').map((path) => textAt(path));
    const mounts = [...each('volumes'), ...each('configs')].flat().map((volume): Mount => {
      const [source = '', target = ''] = expand(volume).split(/:(?=\/)|:\w+$/);
      const named = [valueAt(volume, 'source'), valueAt(volume, 'volume', 'subpath')].map(expand);
      return {
        source: source || named.filter((part) => part !== '').join('/'),
        target: target || expand(valueAt(volume, 'target')),
      };
    });
    const script = [each('entrypoint').at(-1), each('command').at(-1)].map((part) =>
      Array.isArray(part)
        ? listAt(part)
            .map((word) => shellQuote(expand(word)))
            .join(' ')
        : expand(part),
    );
    const environment = Object.fromEntries([
      ...interpolatedInOrder(
        envFiles.flatMap(({ values }) => Object.entries(values ?? {})),
        variables,
      ),
      ...each('environment')
        .flatMap(tableOf)
        .map(([key, text]) => [key, text.trim().replace(/^(["'])(.*)\1$/, '$2')] as const),
    ]);
    const hooks = each('post_start')
      .flat()
      .map((hook) => listAt(hook, 'command').map(expand).join(' '));
    const variablesInside = new Map(Object.entries(environment));
    const own = [script.join(' '), ...hooks].flatMap((command) => containerCommands(command, variablesInside));
    const image = expand(each('image').at(-1));
    const startFiles = START_FILES[imageOf(image).family];
    const { commands, scripts } = withScripts(own, { mounts, environment: variablesInside, files, startFiles });
    const clientFiles = commands.flatMap((words) => {
      const option = words.findIndex((word) => /^--(?:producer|consumer)\.config$|^--command-config$/.test(word));
      const isClient = option >= 0 && words.some((word) => /kafka-(?:console|\w+-perf)/.test(word));
      return isClient ? (mountedPath(words[option + 1] ?? '', mounts) ?? []) : [];
    });
    return {
      name,
      names: [name, expand(each('container_name').at(-1)), expand(each('hostname').at(-1))],
      line,
      image,
      replicas: parseNodeCount(
        expand([...each('scale'), ...each('deploy', 'replicas')].at(-1)).replace(UNSET, '') || '1',
        `replicas of service ${name}`,
        line,
      ),
      environment,
      statedVariables: [
        ...envFiles.flatMap(({ path, values }) => (files.find(path) === undefined ? [] : Object.keys(values ?? {}))),
        ...each('environment')
          .flatMap(entriesOf)
          .map(([key]) => key),
      ],
      ...unusualVariables(each('environment').flatMap(entriesOf), variables),
      scriptText: [script.join(' '), ...scripts.map(({ text }) => text)].join('\n'),
      mountsServerFile: mounts.some((mount) => isServerFile(mount, files)),
      isBuilt: each('build').length > 0,
      networking: networkingOf({ each, expand, declared }),
      labels: Object.fromEntries(each('labels').flatMap(tableOf)),
      commands,
      mounts,
      awaited: each('depends_on').flatMap((one) =>
        Object.keys(mapAt(one)).filter((other) => textAt(one, other, 'condition') === 'service_healthy'),
      ),
      healthCheck: JSON.stringify(each('healthcheck', 'test').at(-1)) ?? '',
      profiles: listAt(each('profiles').at(-1)).map(expand),
      sharesNetwork: /^(?:host|service:|container:)/.test(expand(each('network_mode').at(-1))),
      mayRunKafka:
        /kafka/i.test(JSON.stringify(each('build'))) ||
        each('ports')
          .flat()
          .some((port) => /\b9092\b/.test(JSON.stringify(port))),
      missingFiles: [
        ...envFiles.flatMap(({ path, isOptional, values }) => (values === null && !isOptional ? path : [])),
        ...extended.filter((path) => files.find(path) === undefined),
        ...clientFiles.filter((path) => !files.has(path)),
      ],
      scripts,
    };
  });
  return services.filter(({ name }) => !templates.has(name));
}

function isServerFile({ source, target }: Mount, files: GivenFiles): boolean {
  const name = CONFIG_FOLDER.test(target) ? 'server.properties' : baseName(source);
  return files.all.some(
    (file) =>
      baseName(file.path) === name &&
      file.settings.some((one) => one.name === 'process.roles' || one.name === 'zookeeper.connect') &&
      file.settings.some((one) => /^(?:node\.id|broker\.id|listeners|log\.dirs)$/.test(one.name)),
  );
}

function valuesInLayers(layers: readonly unknown[], path: readonly string[]): readonly unknown[] {
  const first = layers.findLastIndex((layer) => replacesEarlier(layer, path[0] ?? ''));
  return layers
    .slice(Math.max(0, first))
    .map((layer) => valueAt(layer, ...path))
    .filter((one) => one !== undefined);
}

/** Returns the entries of a map, or of a list of `name=value`, as they are written. */
function entriesOf(value: unknown): readonly (readonly [string, string])[] {
  return Array.isArray(value)
    ? value.map((item) => splitSetting(textAt(item).replace(/^\w+$/, '$&=$${$&}')))
    : flatten(value);
}

function unusualVariables(
  entries: readonly (readonly [string, string])[],
  variables: Variables,
): Pick<Service, 'unsetVariables' | 'quotedVariables'> {
  const latest = [...new Map(entries)];
  return {
    unsetVariables: Object.fromEntries(latest.map(([key, text]) => [key, unsetVariablesIn(text, variables)])),
    quotedVariables: latest.filter(([, text]) => /^\s*["']/.test(text)).map(([key]) => key),
  };
}

/** Splits `name=value` at its first equals sign. */
export function splitSetting(text: string): [string, string] {
  const [name = '', ...value] = text.split('=');
  return [name.trim(), value.join('=')];
}
