import { LABELS } from '../export/labels.ts';
import { isFrameworkSetting } from './application-settings.ts';
import { isServer, isZooKeeper, quorumOf, serverOf, type Server } from './compose-servers.ts';
import { servicesOf, splitSetting, type ComposeContext, type Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf, rackField, type DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { kindOfNote } from './import-notes.ts';
import { INTERNAL_TOPIC_CONFIGS } from './imported-configs.ts';
import { KAFKA_IMAGE } from './kafka-images.ts';
import { missingServerNotes } from './missing-servers.ts';
import type { SettingsSource } from './read-applications.ts';
import { optionValues, readServiceCommands } from './read-service-commands.ts';
import { validateNodeSetting } from './read-settings.ts';
import { MAX_NODES, parseCount, parseTopicName } from './read-topics.ts';
import { listAt, textAt, type YamlDocument } from './read-yaml.ts';
import { UNSET } from './variables.ts';
import { baseName } from './given-files.ts';
import { usedZooKeepers } from './used-zookeepers.ts';
import { zooKeeperServerOf } from './zookeeper-images.ts';

/** Matches images that speak Kafka's protocol, but are configured in their own way. */
const OTHER_SERVER = /redpanda(?:[:@]|$)|fast-data-dev|automq|warpstream/;
/** Matches the tools that run beside a cluster. */
const COMPANION = /ui|console|drop|manager|exporter|connect|registry|rest|sql|cat\b|monitor|akhq|kowl|magic|jmx/i;

/**
 * Reads the nodes, topics and tools of Compose files, and returns the settings of their applications. Later files
 * override earlier ones.
 */
export function readCompose(
  documents: readonly YamlDocument[],
  context: ComposeContext,
  declared: DeclaredCluster,
): readonly SettingsSource[] {
  const { files } = context;
  const { notes } = declared;
  for (const { value, line } of documents)
    for (const path of listAt(value, 'include').flatMap((one) => (textAt(one) === '' ? listAt(one, 'path') : [one])))
      if (files.find(textAt(path)) === undefined) notes.push(NOTES.missingFile(files.pathAt(line), textAt(path)));
  const services = startedServices(servicesOf(documents, context), context, declared);
  declared.isExport = documents.some(({ value }) => textAt(value, 'name') === 'highwater');
  const servers = services.filter(isServer).map((service) => serverOf(service, files));
  const quorum = new Set(servers.map(quorumOf).find(({ length }) => length > 0));
  const own = servers.filter((one) => quorumOf(one).length === 0 || quorumOf(one).some((host) => quorum.has(host)));
  const file = files.pathAt(own[0]?.service.line ?? 1);
  const others = servers.filter((one) => !own.includes(one)).map(({ service }) => service);
  if (others[0] !== undefined)
    notes.push(
      NOTES.otherCluster(
        files.pathAt(others[0].line),
        others.map(({ name }) => name),
      ),
    );
  const allZooKeepers = services.filter(isZooKeeper).map((service) => zooKeeperServerOf(service, files));
  const zooKeepers = usedZooKeepers(allZooKeepers, { services, servers: own, isOnlyCluster: others.length === 0 });
  const unused = zooKeepers.unused.map(({ service }) => service.name);
  if (unused.length > 0) notes.push(NOTES.services(unused));
  for (const { service } of zooKeepers.servers)
    declared.zookeepers.push({ ...rackField(service.labels[LABELS.zone]), names: service.names });
  const ignored: string[] = [];
  const applications: SettingsSource[] = [];
  for (const service of services) {
    const { name, line } = service;
    const server = servers.find((one) => one.service === service);
    const settings = applicationSettingsOf(service);
    const runsTools = readServiceCommands({ ...service, file: files.pathAt(line) }, declared);
    if (settings.length > 0 && server === undefined) applications.push({ service: name, path: '', settings });
    const isClient = runsTools || settings.some((one) => /kafka|stream|messaging/i.test(one.name));
    if (server !== undefined) {
      if (own.includes(server)) readServer(server, declared);
    } else if (isZooKeeper(service)) continue;
    else if (!isClient) ignored.push(name);
    const role = server === undefined ? (isClient ? 'client' : 'ignored') : 'server';
    noteUnreadParts(service, { role, hasServers: servers.length > 0, file: files.pathAt(line) }, declared);
  }
  const problems = missingServerNotes(own, { file, hasZooKeeper: declared.zookeepers.length > 0 });
  notes.push(...problems);
  const unread = [
    ...own.flatMap((one) => [...one.notes, ...one.service.missingFiles.map((path) => NOTES.missingFile(file, path))]),
    ...problems,
  ].filter((note) => kindOfNote(note) === 'unread');
  if (own.length > 0) declared.compose = { services, servers: own, zooKeepers, unread };
  if (ignored.length > 0) notes.push(NOTES.services(ignored));
  return applications;
}

/** Returns the services that `docker compose up` starts. If every server needs a profile, the first one's is assumed. */
function startedServices(
  all: readonly Service[],
  { variables }: ComposeContext,
  { notes }: DeclaredCluster,
): readonly Service[] {
  const servers = all.filter(isServer);
  const assumed = servers.every(({ profiles }) => profiles.length > 0) ? servers[0]?.profiles.slice(0, 1) : undefined;
  const active = variables.has('COMPOSE_PROFILES') ? itemsOf(variables.get('COMPOSE_PROFILES')) : (assumed ?? []);
  const isStarted = ({ profiles }: Service): boolean =>
    profiles.length === 0 || active.includes('*') || profiles.some((profile) => active.includes(profile));
  const skipped = all.filter((one) => !isStarted(one)).map(({ name, profiles }) => `${name} (${profiles.join(', ')})`);
  if (all.some(({ profiles }) => profiles.length > 0)) notes.push(NOTES.composeProfiles(active, skipped));
  return all.filter(isStarted);
}

/** Returns a service's settings if it is a Spring or Quarkus application. Its variables are among them. */
function applicationSettingsOf({ environment, commands, line }: Service): SettingsSource['settings'] {
  const options = [...commands.flat(), ...Object.values(environment).flatMap((value) => value.split(/\s+/))]
    .filter((word) => /^(?:--|-D)[\w.[\]-]+=/.test(word))
    .map((word) => splitSetting(word.slice(2)))
    .filter(([name]) => isFrameworkSetting(name));
  const settings = [...Object.entries(environment), ...options].map(([name, value]) => ({ name, value, line }));
  return settings.some(({ name }) => isFrameworkSetting(name)) ? settings : [];
}

/** Notes the files, servers and topics of a service that a verdict would miss. */
function noteUnreadParts(
  { name, image, environment, mayRunKafka, missingFiles, scripts }: Service,
  {
    role,
    hasServers,
    file,
  }: { readonly role: 'server' | 'client' | 'ignored'; readonly hasServers: boolean; readonly file: string },
  { notes }: DeclaredCluster,
): void {
  const isCompanion = COMPANION.test(`${name} ${image.replace(/.*\//, '')}`);
  const isKafka =
    role === 'server' || KAFKA_IMAGE.test(image) || (/kafka|broker|topic/i.test(`${name} ${image}`) && !isCompanion);
  const missing = [
    ...(role !== 'ignored' || KAFKA_IMAGE.test(image) || (isKafka && (!hasServers || image === ''))
      ? missingFiles
      : []),
    ...scripts.flatMap(({ path, isMissing }) => (isMissing && (isKafka || /topic/i.test(path)) ? path : [])),
  ];
  notes.push(...missing.map((path) => NOTES.missingFile(file, path)));
  if (role !== 'ignored' || missing.length > 0) return;
  const custom = Object.keys(environment).filter((variable) => variable.endsWith('_ACKS'));
  if (custom.length > 0) notes.push(NOTES.customSettings(custom));
  if (OTHER_SERVER.test(image) || ((isKafka || mayRunKafka) && !hasServers && !/topic/i.test(name)))
    notes.push(NOTES.unknownServer(file, name));
  else if (
    scripts.some(({ path }) => /topic/i.test(baseName(path))) ||
    (!isCompanion && !KAFKA_IMAGE.test(image) && /topic|kafka.?(?:init|setup)|(?:init|setup).?kafka/i.test(name))
  )
    notes.push(NOTES.unknownTopics(`${file} (${name})`.trim()));
}

function readServer({ service, image, configs, base, notes }: Server, declared: DeclaredCluster): void {
  const { name, names, line, environment, commands, replicas } = service;
  for (const [config, value] of Object.entries(configs))
    validateNodeSetting({ name: config, value, line }, ` of service ${name}`);
  const id = replicas === 1 ? nodeIdOf(configs) : null;
  if (declared.nodes.length + replicas > MAX_NODES)
    throw new DescriptionError(line, `at most ${MAX_NODES} nodes can be read`);
  if (id !== null && declared.nodes.some((node) => node.isListed && node.id === id))
    throw new DescriptionError(line, `service ${name} has node id ${id}, which another node has too`);
  const hasSample = base === 'sample' && configs['process.roles'] !== 'controller';
  const imageDefaults = Object.fromEntries((hasSample ? INTERNAL_TOPIC_CONFIGS : []).map((config) => [config, '1']));
  declared.notes.push(...notes);
  if (image.version !== null) declared.version ??= image.version;
  for (let i = 0; i < replicas; i++)
    declared.nodes.push({ id, isListed: true, origin: name, isService: true, configs, imageDefaults, names });
  const [voters = ''] = [
    ...optionValues(commands.flat(), 'initial-controllers'),
    environment['KAFKA_INITIAL_CONTROLLERS'],
  ];
  if (/^\d+@/.test(voters)) declared.voters = [...voters.matchAll(/(\d{1,10})@/g)].map(([, voter]) => Number(voter));
  const created = environment['KAFKA_CREATE_TOPICS'] ?? '';
  if (created === '') return;
  // Only wurstmeister's image, and those built from it, create topics.
  if (image.family !== 'wurstmeister' && image.family !== 'other')
    return void declared.notes.push(NOTES.ignoredVariables(service.image, ['KAFKA_CREATE_TOPICS']));
  if (created.includes(UNSET)) declared.notes.push(NOTES.unset('KAFKA_CREATE_TOPICS'));
  for (const entry of created.split(/[,;\s]+/).filter((one) => one !== '' && !one.includes(UNSET))) {
    const [topic = '', partitions, factor, policy = ''] = entry.split(':');
    declared.topics.push({
      topic: parseTopicName(topic, line),
      partitionCount: parseCount(partitions, 'a partition count in KAFKA_CREATE_TOPICS', line),
      replicationFactor: parseCount(factor, 'a replication factor in KAFKA_CREATE_TOPICS', line),
      configs: policy === '' ? {} : { 'cleanup.policy': policy },
    });
  }
}
