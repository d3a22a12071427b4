import { utf8Encode } from '../../engine/kernel/bytes.ts';
import { publishedPortsOf, type MemberSpec } from '../../engine/networks/network.ts';
import { partitionForKey } from '../../engine/protocol/murmur2.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import { projectNetwork } from '../../projection/cluster/project-network.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { EPOCH_MS } from '../../scenario/format/building-blocks.ts';
import { decidingOutcome, UNCONFIRMED } from './client-routes.ts';
import type { Connection } from './connection-report.ts';
import { sentences } from './connection-words.ts';
import type { Attempt, Prediction } from './predict-connections.ts';

const TOPIC = 'orders';
/** The clients restart at this time, by which the topic has its leaders. */
const RESTART_MS = 22_000;
const END_MS = RESTART_MS + 60_000;
const STEP_MS = 1000;
const MAX_REPLICAS = 3;
const MAX_CONTROLLERS = 5;
const CONSUMER = { topic: TOPIC, configs: { 'auto.offset.reset': 'earliest' } };

export interface Played {
  readonly connections: readonly Connection[];
  readonly scenario: Scenario | null;
  /** Whether a record was acknowledged with acks=all in every partition, while all replicas were in sync. */
  readonly hasReplicated: boolean;
}

/** Plays the predicted connections. A verdict that the run contradicts becomes null. */
export function playConnections(prediction: Prediction): Played {
  const { host, container, services, containers } = prediction;
  const clients = [
    { machine: 'producer', from: 'host', service: null, attempt: host } as const,
    { machine: 'consumer', from: 'container', service: null, attempt: container } as const,
    ...services.map(
      (attempt, i) =>
        ({
          machine: serviceMachine(i),
          from: 'container',
          service: containers.clients[i]?.service ?? null,
          attempt,
        }) as const,
    ),
  ];
  const canRun =
    (containers.broken ?? containers.undecided) === undefined &&
    containers.brokers.every(({ imageError }) => imageError === undefined) &&
    containers.brokers.filter(({ isController }) => isController).length <= MAX_CONTROLLERS;
  const scenario = canRun ? scenarioOf(prediction) : null;
  const run = scenario === null ? null : play(withServices(scenario, prediction), clients);
  const isContradicted = ({ machine, attempt: { works } }: (typeof clients)[number]): boolean =>
    works !== null && works !== (run?.connected.includes(machine) ?? false);
  const connections = clients.map((client): Connection => {
    const { from, service, attempt } = client;
    const { works, reason } = decidingOutcome(isContradicted(client) ? [UNCONFIRMED] : [attempt]);
    return { from, service, bootstrap: attempt.bootstrap, works, reason };
  });
  const isMisleading = clients
    .slice(0, 2)
    .some((client) => client.attempt.isMisleading === true || isContradicted(client));
  return {
    connections,
    scenario: isMisleading ? null : scenario,
    hasReplicated: prediction.replicates === true && run?.hasReplicated === true,
  };
}

function serviceMachine(index: number): string {
  return `service-${index + 1}`;
}

function scenarioOf({ containers, host, container, replicates }: Prediction): Scenario {
  const { brokers, mode, anyClient } = containers;
  const ids = brokers.map(({ brokerId }) => brokerId);
  const members = brokers.map(({ member }) => member);
  const controllers = brokers.flatMap(({ brokerId, isController }) => (isController ? { nodeId: brokerId } : []));
  let freeId = 101;
  while (ids.includes(freeId)) freeId++;
  const assignment = Object.fromEntries(
    ids.map((_, i) => [i, [...ids.slice(i), ...ids.slice(0, i)].slice(0, MAX_REPLICAS)]),
  );
  const hostBootstrap = host.bootstrap ?? `localhost:${members.flatMap(publishedPortsOf)[0]?.hostPort ?? 9092}`;
  const producer = {
    topic: TOPIC,
    recordsPerSecond: Math.ceil(ids.length / 3),
    keyCount: ids.length,
    keys: keyForEachPartition(ids.length),
    valueBytes: 8,
    // With acks=all, a follower that cannot fetch would hide that the producer has connected.
    configs: replicates === true ? {} : { acks: '1' },
  };
  const cluster: ClusterSpec = {
    mode,
    ...(mode === 'kraft'
      ? { controllers: controllers.length > 0 ? controllers : [{ nodeId: freeId }] }
      : { zookeeperServers: 1 }),
    brokers: ids.map((brokerId) => ({ brokerId })),
    brokerConfigs: { 'offsets.topic.replication.factor': '1', 'auto.create.topics.enable': 'false' },
    timing: 'classroom',
    epochMs: EPOCH_MS,
    topics: [{ topic: TOPIC, partitionCount: -1, replicationFactor: -1, assignment }],
    producers: [{ name: 'producer', config: producer }],
    consumers: [{ name: 'consumer', config: CONSUMER }],
    network: [
      ...members,
      { machine: 'producer', configs: { 'bootstrap.servers': hostBootstrap } },
      {
        ...anyClient,
        machine: 'consumer',
        configs: { 'bootstrap.servers': container.bootstrap ?? `${brokers[0]?.service}:9092` },
      },
    ],
  };
  return {
    format: 1,
    name: 'connections',
    title: sentences((words) => words.title),
    seed: 1,
    cluster,
    commands: [{ atMs: RESTART_MS, command: { type: 'configureNetwork', changes: [] } }],
    claims: [],
    findings: [{ kind: 'unread', text: sentences((words) => words.onlyAddresses) }],
    openMs: RESTART_MS + 1,
    untilMs: END_MS,
  };
}

function keyForEachPartition(count: number): readonly string[] {
  const keys = new Map<number, string>();
  for (let i = 0; keys.size < count; i++) keys.set(partitionForKey(utf8Encode(`key-${i}`), count), `key-${i}`);
  return [...keys.values()];
}

/** Adds a consumer for each service whose connection the file decides. */
function withServices({ cluster, ...scenario }: Scenario, { containers, services }: Prediction): Scenario {
  const members = containers.clients.flatMap(({ member }, i): MemberSpec[] =>
    services[i]?.works === null ? [] : [{ ...member, machine: serviceMachine(i) }],
  );
  const consumers = [...cluster.consumers, ...members.map(({ machine }) => ({ name: machine, config: CONSUMER }))];
  return { ...scenario, cluster: { ...cluster, consumers, network: [...(cluster.network ?? []), ...members] } };
}

/** Plays until every client with a verdict has connected or failed, and a connected producer has used every partition. */
function play(
  scenario: Scenario,
  clients: readonly { readonly machine: string; readonly attempt: Attempt }[],
): { readonly connected: readonly string[]; readonly hasReplicated: boolean } {
  const written = new Set<number>();
  const player = newPlayer(scenario, {
    unchecked: true,
    onTrace: ({ event }) => {
      if (event.type === 'RecordsAcknowledged') written.add(event.partition);
    },
  });
  const connected = new Set<string>();
  const isWritten = (): boolean => written.size === scenario.cluster.brokers.length;
  for (let atMs = RESTART_MS + STEP_MS; atMs <= END_MS; atMs += STEP_MS) {
    playUntil(player, atMs);
    const views = projectNetwork(player.world)?.clients ?? [];
    for (const { host, steps } of views) if (steps.leader === 'done') connected.add(host);
    const isSettled = clients.every(
      ({ machine, attempt: { works } }) =>
        works === null ||
        connected.has(machine) ||
        (!works && views.some(({ host, problem }) => host === machine && problem !== null)),
    );
    if (isSettled && (isWritten() || !connected.has('producer'))) break;
  }
  const isInSync = clusterImage(player.world).partitions.every(({ isr, replicas }) => isr.length === replicas.length);
  return { connected: [...connected], hasReplicated: isWritten() && isInSync };
}
