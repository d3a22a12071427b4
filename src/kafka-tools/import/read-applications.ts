import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { APPLICATION_FILE, effectiveSettings, profileOfFile } from './application-profiles.ts';
import {
  applicationSetting,
  CLIENT_ROLES,
  dottedName,
  isFrameworkSetting,
  lettersOf,
  type ClientRole,
} from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { topicNamesOf, type DeclaredClient, type DeclaredCluster } from './declared-cluster.ts';
import { baseName } from './given-files.ts';
import { readCloudStream } from './read-cloud-stream.ts';
import { isKafkaSetting, type Setting } from './read-settings.ts';
import { readSmallRye } from './read-smallrye.ts';
import { UNSET, type Variables } from './variables.ts';

/** A file with an application's settings, or its environment. */
export interface SettingsSource {
  readonly path: string;
  /** The Compose service whose environment this is. It is empty for a file of variables. */
  readonly service?: string;
  readonly settings: readonly Setting[];
}

/** The configs that an application's settings give to all its clients of each role. */
export type RoleConfigs = Readonly<Record<ClientRole, ConfigTexts>>;

interface Application {
  readonly name: string;
  readonly sources: SettingsSource[];
}

/** Matches the settings that the frameworks do not read, and with which an application's code may create its topics. */
const CUSTOM_SETTING =
  /^(?!spring\.cloud\.stream\.|mp\.|quarkus\.).*(?:kafka|topic).*(?:replica|insync)|^spring\.config\.import/;

/** Returns whether a setting reaches Kafka's clients through a framework or a prefix. */
export function isApplicationSetting({ name }: Pick<Setting, 'name'>): boolean {
  if (isFrameworkSetting(name) || name.startsWith('%')) return true;
  const setting = isKafkaSetting(name) ? null : applicationSetting(name, '');
  return setting !== null && (setting.role !== null || !name.startsWith('KAFKA_'));
}

/** Reads the clients of Spring and Quarkus applications. Each application keeps its own settings. */
export function readApplications(
  sources: readonly SettingsSource[],
  variables: Variables,
  declared: DeclaredCluster,
): void {
  const { notes } = declared;
  for (const { name, sources: own } of applicationsOf(sources)) {
    const settings = effectiveSettings(own, variables, (note) => notes.push(note));
    const valueOf = (wanted: string): string | undefined =>
      settings.find((one) => lettersOf(one.name) === lettersOf(wanted))?.value;
    if (valueOf('spring.profiles.active')?.includes(UNSET) === true) notes.push(NOTES.unset('spring.profiles.active'));
    if (
      /kafka/i.test(valueOf('spring.application.json') ?? '') ||
      settings.some((one) => one.name.startsWith('SPRING_KAFKA_STREAMS_'))
    )
      notes.push(NOTES.foreignForm(name, 'unknown'));
    const custom = settings
      .map((one) => one.name)
      .filter((one) => CUSTOM_SETTING.test(dottedName(one)) && /^[\w.-]+$/.test(one));
    if (custom.length > 0) notes.push(NOTES.customSettings(custom));
    const { configs, roles } = clientConfigsOf(settings);
    const bound = [...readCloudStream(settings, configs, declared), ...readSmallRye(settings, configs, declared)];
    const topics = topicNamesOf(valueOf('spring.kafka.template.default-topic'));
    const wanted = bound.length > 0 ? [] : roles;
    const plain = CLIENT_ROLES.filter((role) => wanted.includes(role) || (role === 'producer' && topics.length > 0));
    // Spring's listener container commits by itself unless the application asks for automatic commits.
    const commitsItself =
      plain.includes('consumer') &&
      !('enable.auto.commit' in configs.consumer) &&
      settings.some((one) => /^spring/i.test(one.name));
    if (commitsItself) notes.push(NOTES.springCommits());
    const clients = plain.map((role): DeclaredClient =>
      role === 'producer'
        ? { role, topics, configs: configs.producer }
        : {
            role,
            topics: [],
            configs: { ...configs.consumer, ...(commitsItself ? { 'enable.auto.commit': 'false' } : {}) },
          },
    );
    if (bound.length + clients.length > 0) declared.applications.push({ name, clients: [...bound, ...clients] });
  }
}

/** Returns the configs of each role, and the roles that the settings show the application to have. */
function clientConfigsOf(settings: readonly Setting[]): {
  readonly configs: RoleConfigs;
  readonly roles: readonly ClientRole[];
} {
  const stated = settings
    .filter((one) => isApplicationSetting(one) || settings.some(({ name }) => /^(?:quarkus|mp)[._]/i.test(name)))
    .flatMap(({ name, value }) => applicationSetting(name, value) ?? [])
    .sort((a, b) => a.precedence - b.precedence);
  const configsOf = (wanted: ClientRole): ConfigTexts =>
    Object.fromEntries(
      stated
        .filter(({ role, owners }) => (role === null ? owners.includes(wanted) : role === wanted))
        .map(({ name, value }) => [name, value]),
    );
  const shown = stated.flatMap(
    ({ role, owners, name }) => role ?? (name.startsWith('listener.') ? 'consumer' : owners.length === 1 ? owners : []),
  );
  const roles = shown.length === 0 && stated.length > 0 ? CLIENT_ROLES : shown;
  return { configs: { producer: configsOf('producer'), consumer: configsOf('consumer') }, roles };
}

/**
 * Groups the sources by application. The files application.* and application-PROFILE.* of one folder belong together. An
 * environment belongs to the files that are named like its service, or to the only files if it is the only one.
 */
function applicationsOf(sources: readonly SettingsSource[]): readonly Application[] {
  const folderOf = ({ path }: SettingsSource): string => path.slice(0, -baseName(path).length);
  const isStandard = ({ path }: SettingsSource): boolean => APPLICATION_FILE.test(baseName(path));
  const files = sources.filter(({ service }) => service === undefined);
  const environments = sources.filter(({ service }) => service !== undefined);
  const choosesProfile = environments.some(({ settings }) =>
    settings.some(({ name }) => /PROFILES?(?:_ACTIVE)?$/.test(name)),
  );
  const groups: SettingsSource[][] = [];
  for (const file of files) {
    const siblings = files.filter((one) => isStandard(one) && folderOf(one) === folderOf(file));
    const hasBase = choosesProfile || siblings.some(({ path }) => profileOfFile(path) === undefined);
    const group = groups.find(
      (members) =>
        hasBase && siblings.includes(file) && members.every((one) => siblings.includes(one) && one.path !== file.path),
    );
    if (group === undefined) groups.push([file]);
    else group.push(file);
  }
  const applications = groups.map((members) => ({
    name: groups.length === 1 ? '' : nameOf(members),
    sources: members,
  }));
  const withKafka = environments.filter(({ settings }) =>
    settings.some(({ name }) => /kafka|stream|messaging/i.test(name)),
  );
  const candidates = withKafka.length > 0 ? withKafka : environments;
  const separate = environments.flatMap((environment) => {
    const { service = '' } = environment;
    const isOnlyPair = applications.length === 1 && candidates.length === 1 && candidates.includes(environment);
    const owners = applications.filter(
      ({ sources: own }) => isOnlyPair || service === '' || namesOf(own).includes(service),
    );
    for (const owner of owners) owner.sources.push(environment);
    return owners.length === 0 ? [{ name: service, sources: [environment] }] : [];
  });
  return [...applications, ...separate];
}

/** Returns what a Compose service of these files may be called, with the best name for their clients first. */
function namesOf(sources: readonly SettingsSource[]): readonly string[] {
  const stated = sources.flatMap(({ settings }) =>
    settings.filter(({ name }) => /^(?:spring|quarkus)\.application\.name$/.test(name)),
  );
  const segments = (sources[0]?.path ?? '')
    .replace(/\.\w+$/, '')
    .split(/[/\\]/)
    .toReversed();
  return [
    ...stated.map(({ value }) => value),
    ...segments.filter((one) => !/^(?:application|resources|main|src|config|\.*)$/.test(one)),
  ];
}

function nameOf(sources: readonly SettingsSource[]): string {
  return namesOf(sources).find((name) => /^[\w.-]+$/.test(name)) ?? '';
}
