import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import type { ClusterMode, ControllerSpec } from '../../engine/world/scenario.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, rackField, rolesOf, statesConfigs, votersOf, type DeclaredNode } from './declared-cluster.ts';
import { brokerIdsOf, modeOf, type DescribedCluster } from './described-cluster.ts';
import type { AddNote } from './import-notes.ts';
import { isSecret } from './imported-configs.ts';
import { configsByRole } from './role-configs.ts';
import { UNSET } from './variables.ts';

/** The servers of a described cluster, under the ids of the input. */
export interface Nodes {
  readonly mode: ClusterMode;
  readonly brokers: readonly {
    readonly brokerId: number;
    readonly rack?: string;
    readonly dynamicConfigs?: ConfigTexts;
    readonly names?: readonly string[] | undefined;
  }[];
  /** This and `zookeepers` are empty if the input does not name them. */
  readonly controllers: readonly (ControllerSpec & { readonly names?: readonly string[] | undefined })[];
  readonly zookeepers: readonly { readonly rack?: string; readonly names?: readonly string[] }[];
  readonly isDynamicQuorum: boolean;
  /** The unchecked configs of all brokers. */
  readonly configs: ConfigTexts;
  /** The defaults of a topic that an admin client creates. */
  readonly adminDefaults: ConfigTexts;
  /** Whether the input has the brokers' configs, so that Kafka's default applies to each one that it does not state. */
  readonly hasConfigs: boolean;
}

/** Combines everything that the input says about servers, and adds those that it only implies. */
export function nodesOf(described: DescribedCluster, note: AddNote): Nodes {
  const { declared } = described;
  const nodes = mergedNodes(described, note);
  const longest = (name: string): readonly string[] =>
    [...nodes.values()].map(({ configs }) => itemsOf(configs[name])).sort((a, b) => b.length - a.length)[0] ?? [];
  const withRole = (role: string): number[] =>
    [...nodes].filter(([, node]) => rolesOf(node.configs).includes(role)).map(([id]) => id);
  const staticVoters = votersOf({ 'controller.quorum.voters': longest('controller.quorum.voters').join(',') });
  const [ensemble, bootstrap] = [longest('zookeeper.connect'), longest('controller.quorum.bootstrap.servers')];
  const zookeepers = declared.zookeepers.length > 0 ? declared.zookeepers : ensemble.map(() => ({}));
  const statedMode =
    declared.mode ??
    (longest('process.roles').length + staticVoters.length > 0
      ? 'kraft'
      : zookeepers.length > 0
        ? 'zookeeper'
        : undefined);
  const mode = statedMode ?? (described.topics.length + described.groups.length > 0 ? modeOf(described) : 'kraft');
  const stated = declared.nodes.filter(({ configs }) => rolesOf(configs).includes('broker'));
  // The file of one broker stands for others like it, but whoever gives several has given them all.
  const isComplete =
    stated.some(({ isListed }) => isListed) || stated.filter(({ origin }) => origin !== undefined).length > 1;
  const brokerIds = new Set([...withRole('broker'), ...brokerIdsOf(described)]);
  const voters = new Set(declared.voters ?? (staticVoters.length > 0 ? staticVoters : withRole('controller')));
  const known = new Set([...brokerIds, ...nodes.keys()]);
  const freeId = (from: number): number => firstFreeId(from, [...known, ...brokerIds, ...voters]);
  const isDynamicQuorum = declared.isDynamicQuorum ?? (bootstrap.length > 0 && staticVoters.length === 0);
  if (isDynamicQuorum && declared.voters === undefined)
    for (const _ of bootstrap.slice(voters.size, LIMITS.replicas)) voters.add(freeId(withRole('controller')[0] ?? 101));
  const byRole = configsByRole([...nodes.values()], { mode, version: declared.version }, note);
  const shared = { ...declared.serverConfigs, ...declared.clusterConfigs };
  const configs = { ...byRole.configs, ...shared };
  const isCombined = known.size === 0 || [...voters].some((id) => brokerIds.has(id));
  if (isCombined && !stated.some(({ isListed }) => isListed))
    for (const id of voters) if (!known.has(id)) brokerIds.add(id);
  if (!isComplete) {
    const needed = neededBrokers(described, configs, isCombined && voters.size > 0);
    while (brokerIds.size < needed) brokerIds.add(freeId(1));
  }
  const assumed = [...brokerIds, ...(declared.voters === undefined ? voters : [])].filter((id) => !known.has(id));
  if (assumed.length > 0) note(NOTES.nodesAssumed(assumed));
  else if (declared.hasObservers === true && !isComplete && described.topics.length === 0)
    note(NOTES.observersAssumed());
  const observers = isDynamicQuorum ? withRole('controller').filter((id) => !voters.has(id)) : [];
  const controllers = [...voters, ...observers].map((nodeId) => ({
    nodeId,
    names: nodes.get(nodeId)?.names,
    ...(voters.has(nodeId) ? {} : { observer: true }),
    ...(brokerIds.has(nodeId) ? {} : rackOf(nodes.get(nodeId), note)),
  }));
  const brokers = brokersWithRacks([...brokerIds], nodes, note);
  const racks = brokers.flatMap(({ brokerId, rack }) => (nodes.has(brokerId) ? (rack ?? []) : []));
  if (racks.length > 0 && declared.isRackAware !== false) note(NOTES.racks(racks));
  return {
    mode,
    brokers,
    controllers,
    zookeepers,
    isDynamicQuorum,
    configs,
    adminDefaults: { ...byRole.adminDefaults, ...shared },
    hasConfigs: Object.keys(declared.serverConfigs).length > 0 || declared.nodes.some(statesConfigs),
  };
}

export function firstFreeId(from: number, taken: readonly number[]): number {
  const ids = new Set(taken);
  let id = from;
  while (ids.has(id)) id++;
  return id;
}

/** Merges the mentions of each node. One without an id is a node that another kind of source names, or else a new one. */
function mergedNodes(described: DescribedCluster, note: AddNote): ReadonlyMap<number, DeclaredNode> {
  const { nodes } = described.declared;
  const named = [...nodes.flatMap(({ id }) => id ?? []), ...brokerIdsOf(described)];
  const claimed = new Set(nodes.filter(statesConfigs).map(({ id, isListed }) => `${id} ${isListed}`));
  const merged = new Map<number, DeclaredNode>();
  const chosen: number[] = [];
  for (const node of nodes) {
    const id =
      node.id ??
      [...named, ...chosen].find((one) => !claimed.has(`${one} ${node.isListed}`)) ??
      firstFreeId(1, [...named, ...chosen]);
    if (node.id === null) {
      chosen.push(id);
      claimed.add(`${id} ${node.isListed}`);
    }
    const before = merged.get(id);
    merged.set(id, {
      ...before,
      ...node,
      configs: { ...before?.configs, ...node.configs },
      dynamicConfigs: { ...before?.dynamicConfigs, ...node.dynamicConfigs },
    });
  }
  if (chosen.length > 0) note(NOTES.idsAssumed(chosen));
  return merged;
}

/** Returns the number of brokers that the stated replication factors need. */
function neededBrokers(
  { declared, topics, groups }: DescribedCluster,
  configs: ConfigTexts,
  isCombined: boolean,
): number {
  // Tool output names the brokers, so a default is no reason to add others.
  const usual = isCombined || declared.hasObservers === true || topics.length + groups.length > 0 ? 0 : 3;
  const factors = [
    configs['offsets.topic.replication.factor'] ?? usual,
    configs['default.replication.factor'],
    configs['transaction.state.log.replication.factor'],
    ...new Set(declared.topics.map((topic) => topic.replicationFactor)),
  ];
  return Math.min(LIMITS.replicas, Math.max(0, ...factors.map(Number).filter(Number.isInteger)));
}

function rackOf(node: DeclaredNode | undefined, note: AddNote): { readonly rack?: string } {
  const rack = node?.configs['broker.rack'] ?? '';
  if (rack.includes(UNSET)) note(NOTES.unset('broker.rack'));
  return rack.includes(UNSET) || rack === 'null' || isSecret('', rack) ? {} : rackField(rack);
}

/** If some brokers have a rack, each broker that the input does not describe gets one too. */
function brokersWithRacks(
  ids: readonly number[],
  nodes: ReadonlyMap<number, DeclaredNode>,
  note: AddNote,
): Nodes['brokers'] {
  const brokers = ids
    .toSorted((a, b) => a - b)
    .map((brokerId) => ({
      brokerId,
      names: nodes.get(brokerId)?.names,
      ...rackOf(nodes.get(brokerId), note),
      dynamicConfigs: nodes.get(brokerId)?.dynamicConfigs ?? {},
    }));
  if (brokers.every(({ rack }) => rack === undefined)) return brokers;
  const unknown = ids.filter((id) => !nodes.has(id));
  if (unknown.length > 0) note(NOTES.racksAssumed(unknown));
  return brokers.map((broker) =>
    nodes.has(broker.brokerId) ? broker : { ...broker, rack: `rack-of-${broker.brokerId}` },
  );
}
