import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { distinctBy } from '../../engine/kernel/duplicates.ts';
import { NOTES } from './config-notes.ts';
import { rackField, type DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { validateNodeSetting } from './read-settings.ts';
import { MAX_NODES, parseCount, parseNodeCount, parseTopicName } from './read-topics.ts';
import { flatten, listAt, textAt, valueAt, type YamlDocument } from './read-yaml.ts';
import type { GivenFiles } from './given-files.ts';
import { parseVersion } from './kafka-version.ts';
import { startNote } from './start-problems.ts';

const KINDS = new Set(['Kafka', 'KafkaNodePool', 'KafkaTopic']);
const ZONES = ['zone-a', 'zone-b', 'zone-c'];

/** Matches the resources that run programs, or that stand for resources which are not in the file. */
const WORKLOAD =
  /^(?:StatefulSet|Deployment(?:Config)?|DaemonSet|ReplicaSet|ReplicationController|Pod|(?:Cron)?Job|HelmRelease|HelmChart|Kustomization|Application|Template|KafkaCluster)$/;

export function resourcesOf(documents: readonly YamlDocument[]): readonly YamlDocument[] {
  return documents.flatMap((one) =>
    kindOf(one).endsWith('List') ? listAt(one.value, 'items').map((value) => ({ ...one, value })) : [one],
  );
}

export function isStrimziResource(resource: YamlDocument): boolean {
  const apiVersion = textAt(resource.value, 'apiVersion');
  return apiVersion === '' ? KINDS.has(kindOf(resource)) : apiVersion.includes('strimzi.io/');
}

/** Returns whether a resource may hold servers or clients that are not read. Other operators also have a kind `Kafka`. */
export function isForeignResource(resource: YamlDocument): boolean {
  const kind = kindOf(resource);
  const holdsClient = kind === 'ConfigMap' && /\backs\b|_ACKS\b|spring[._]kafka/i.test(JSON.stringify(resource.value));
  return WORKLOAD.test(kind) || holdsClient || (KINDS.has(kind) && !isStrimziResource(resource));
}

/** Reads the first cluster of Strimzi's Kafka, KafkaNodePool and KafkaTopic resources. */
export function readStrimzi(documents: readonly YamlDocument[], files: GivenFiles, declared: DeclaredCluster): void {
  const all = resourcesOf(documents);
  const known = all.filter((one) => KINDS.has(kindOf(one)));
  if (known.length < all.length)
    declared.notes.push(NOTES.resources(all.map(kindOf).filter((kind) => !KINDS.has(kind))));
  const first = known.find((one) => kindOf(one) === 'Kafka') ?? known[0];
  if (first === undefined) return;
  const isOwn = (one: YamlDocument): boolean => ['', clusterOf(first)].includes(clusterOf(one));
  const others = known.filter((one) => !isOwn(one));
  if (others[0] !== undefined)
    declared.notes.push(NOTES.otherCluster(files.pathAt(others[0].line), others.map(nameOf)));
  const seen = new Map<string, YamlDocument>();
  for (const one of known.filter(isOwn)) {
    const key = `${kindOf(one)} ${nameOf(one)}`;
    const twin = seen.get(key) ?? one;
    seen.set(key, twin);
    if (JSON.stringify(valueAt(twin.value, 'spec')) !== JSON.stringify(valueAt(one.value, 'spec')))
      declared.notes.push(
        NOTES.sameResource(
          [twin, one].map(({ line }) => files.pathAt(line)),
          nameOf(one),
        ),
      );
  }
  const ofKind = (kind: string): readonly YamlDocument[] =>
    distinctBy(
      known.filter((one) => isOwn(one) && kindOf(one) === kind),
      nameOf,
    );
  const [[kafka], pools] = [ofKind('Kafka'), ofKind('KafkaNodePool')];
  readNodes(kafka, pools, declared);
  if (kafka !== undefined && isStrimziResource(kafka) && pools.some((pool) => clusterOf(pool) !== clusterOf(kafka)))
    declared.notes.push(startNote('assumed', (words) => words.labelAssumed));
  declared.plainRoutes = listAt(kafka?.value, 'spec', 'kafka', 'listeners')
    .filter((one) => /^(?:route|ingress)$/.test(textAt(one, 'type')) && textAt(one, 'tls') === 'false')
    .map((one) => textAt(one, 'name'));
  const missing = missingResource(kafka, pools);
  if (missing !== null && isStrimziResource(first))
    declared.notes.push(NOTES.missingResource(files.pathAt((kafka ?? first).line), missing));
  for (const { value, line } of ofKind('KafkaTopic'))
    declared.topics.push({
      topic: parseTopicName(textAt(value, 'spec', 'topicName') || textAt(value, 'metadata', 'name'), line),
      partitionCount: parseCount(textAt(value, 'spec', 'partitions'), 'spec.partitions', line),
      replicationFactor: parseCount(textAt(value, 'spec', 'replicas'), 'spec.replicas', line),
      configs: Object.fromEntries(flatten(valueAt(value, 'spec', 'config'))),
    });
}

/** Returns the resource without which the operator would start no cluster, or null. */
function missingResource(kafka: YamlDocument | undefined, pools: readonly YamlDocument[]): string | null {
  if (kafka === undefined) return pools.length === 0 ? null : 'Kafka';
  const has = (role: string): boolean => pools.some(({ value }) => listAt(value, 'spec', 'roles').includes(role));
  if (!has('broker') && textAt(kafka.value, 'spec', 'kafka', 'replicas') === '') return 'KafkaNodePool (broker)';
  return has('controller') || valueAt(kafka.value, 'spec', 'zookeeper') !== undefined
    ? null
    : 'KafkaNodePool (controller)';
}

function readNodes(kafka: YamlDocument | undefined, pools: readonly YamlDocument[], declared: DeclaredCluster): void {
  if (kafka === undefined && pools.length === 0) return;
  const [spec, line] = [valueAt(kafka?.value, 'spec'), kafka?.line ?? 1];
  const hasControllers = pools.some(({ value }) => listAt(value, 'spec', 'roles').includes('controller'));
  const zookeeperCount = hasControllers
    ? 0
    : parseNodeCount(textAt(spec, 'zookeeper', 'replicas') || '0', 'spec.zookeeper.replicas', line);
  declared.mode = zookeeperCount > 0 ? 'zookeeper' : 'kraft';
  const version = parseVersion(textAt(spec, 'kafka', 'version'));
  if (version !== null) declared.version = version;
  Object.assign(declared.serverConfigs, Object.fromEntries(flatten(valueAt(spec, 'kafka', 'config'))));
  const zones = [...new Set([...pools.flatMap(({ value }) => pinnedZones(value)), ...ZONES])].slice(0, ZONES.length);
  const assumedZone = (index: number): string => {
    if (valueAt(spec, 'kafka', 'rack') === undefined) return '';
    declared.notes.push(NOTES.zonesAssumed());
    return zones[index % zones.length] ?? '';
  };
  const [cluster] = [kafka ?? [], pools].flat().map(clusterOf);
  for (let i = 0; i < zookeeperCount; i++)
    declared.zookeepers.push({ ...rackField(assumedZone(i)), names: [`${cluster}-zookeeper-${i}`] });
  const taken = new Set(pools.flatMap(({ value }) => assignedIds(value)));
  const placed = { broker: 0, controller: 0 };
  let nextId = 0;
  // Before node pools, the Kafka resource had the number of brokers.
  const implicit = textAt(spec, 'kafka', 'replicas') === '' ? [] : [{ value: { spec: valueAt(spec, 'kafka') }, line }];
  const groups = pools.length > 0 ? pools : implicit;
  const brokerZones = groups
    .filter(({ value }) => listAt(value, 'spec', 'roles').join() !== 'controller')
    .flatMap(({ value }) => pinnedZones(value));
  if (valueAt(spec, 'kafka', 'rack') === undefined && brokerZones.length > 0) {
    declared.isRackAware = false;
    if (new Set(brokerZones).size > 1) declared.notes.push(NOTES.zonesWithoutRack());
  }
  for (const pool of groups) {
    const roles =
      listAt(pool.value, 'spec', 'roles')
        .map((role) => textAt(role))
        .join(',') || (zookeeperCount > 0 ? 'broker' : 'broker,controller');
    validateNodeSetting({ name: 'process.roles', value: roles, line: pool.line });
    const [ids, pinned] = [assignedIds(pool.value), pinnedZones(pool.value)];
    const dirs = listAt(pool.value, 'spec', 'storage', 'volumes')
      .map((_, i) => `/var/lib/kafka/data-${i}`)
      .join(',');
    const listeners = listenerConfigs(spec, zookeeperCount > 0 ? null : roles);
    const count = parseNodeCount(textAt(pool.value, 'spec', 'replicas'), 'spec.replicas', pool.line);
    if (declared.nodes.length + count > MAX_NODES)
      throw new DescriptionError(pool.line, `at most ${MAX_NODES} nodes can be read`);
    for (let i = 0; i < count; i++) {
      while (taken.has(nextId)) nextId++;
      const rack =
        pinned[i % pinned.length] ?? assumedZone(placed[roles.includes('broker') ? 'broker' : 'controller']++);
      const id = ids[i] ?? nextId++;
      declared.nodes.push({
        id,
        names: [`${cluster}-${nameOf(pool) || 'kafka'}-${id}`],
        isListed: true,
        origin: nameOf(pool),
        configs: { 'process.roles': roles, 'broker.rack': rack, 'log.dirs': dirs, ...listeners },
      });
    }
  }
}

/** Returns a broker's listeners, which are the stated ones and two of the operator's. `roles` is null with ZooKeeper. */
function listenerConfigs(spec: unknown, roles: string | null): ConfigTexts {
  if (roles === 'controller') return {};
  const stated = listAt(spec, 'kafka', 'listeners').flatMap((one) =>
    /^\d+$/.test(textAt(one, 'port')) ? `${textAt(one, 'name')}://:${textAt(one, 'port')}` : [],
  );
  const hasControlPlane = roles === null || roles.includes('controller');
  return {
    listeners: [
      'REPLICATION-9091://:9091',
      ...(hasControlPlane ? ['CONTROLPLANE-9090://:9090'] : []),
      ...stated,
    ].join(),
    ...(roles === null ? {} : { 'controller.listener.names': 'CONTROLPLANE-9090' }),
  };
}

/** Returns a pool's ids from its status, or from an annotation such as `[3, 10-12]`. */
function assignedIds(pool: unknown): readonly number[] {
  const text =
    listAt(pool, 'status', 'nodeIds')
      .map((id) => textAt(id))
      .join(',') || textAt(pool, 'metadata', 'annotations', 'strimzi.io/next-node-ids');
  return [...text.matchAll(/(\d{1,10})(?:-(\d{1,10}))?/g)]
    .slice(0, MAX_NODES)
    .flatMap(([, from, to = from]) =>
      Array.from({ length: Math.min(MAX_NODES, Number(to) - Number(from) + 1) }, (_, i) => Number(from) + i),
    )
    .slice(0, MAX_NODES);
}

/** Returns the zones to which a pool's node affinity restricts its pods. */
function pinnedZones(pool: unknown): readonly string[] {
  const affinity = valueAt(pool, 'spec', 'template', 'pod', 'affinity', 'nodeAffinity');
  return listAt(affinity, 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms')
    .flatMap((term) => listAt(term, 'matchExpressions'))
    .filter((match) => textAt(match, 'key').endsWith('/zone') && textAt(match, 'operator') === 'In')
    .flatMap((match) => listAt(match, 'values').map((zone) => textAt(zone)));
}

function kindOf({ value }: YamlDocument): string {
  return textAt(value, 'kind');
}

function nameOf({ value }: YamlDocument): string {
  return textAt(value, 'metadata', 'name');
}

function clusterOf(resource: YamlDocument): string {
  return kindOf(resource) === 'Kafka'
    ? nameOf(resource)
    : textAt(resource.value, 'metadata', 'labels', 'strimzi.io/cluster');
}
