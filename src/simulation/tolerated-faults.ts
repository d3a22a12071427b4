import { isRaftVoter, votersOf } from '../engine/control-plane/kraft/raft/raft-state.ts';
import type { ClusterImage } from '../engine/metadata/cluster-image.ts';
import { clusterImage, serversOf } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import { activeControllerOf } from '../engine/world/quorum-image.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { type Fault, kill, pause } from './faults.ts';
import { isLinkCut } from './members.ts';
import { oneIn, pick, type Prng } from './prng.ts';

export const TOLERATED_KINDS = ['kill', 'stop', 'pause', 'isolate', 'power', 'replaceDisk'] as const;

export type ToleratedKind = (typeof TOLERATED_KINDS)[number];

/** A failure of one whole server, after which every partition should accept acks=all writes again and have lost nothing. */
export interface ToleratedFault extends Fault {
  readonly kind: ToleratedKind;
  readonly machine: string;
}

/**
 * Draws a fault that the cluster's settings should tolerate in addition to those in place, or returns null if there is
 * none. The world must have handled all earlier commands. Undo `power` and `replaceDisk` only once `hasFailedOver`: a
 * ZooKeeper-mode broker that returns sooner is still trusted with the records that it has lost.
 */
export function toleratedFault(
  world: World,
  prng: Prng,
  kinds: readonly ToleratedKind[] = TOLERATED_KINDS,
): ToleratedFault | null {
  const machines = expendableServers(world);
  if (machines.length === 0) return null;
  const controller = controllerHostOf(world, clusterImage(world));
  const machine = machines.find((one) => one === controller && oneIn(prng, 3)) ?? pick(prng, machines);
  const possible = toleratedKindsOf(world, machine, kinds);
  if (possible.length === 0) return null;
  const kind = pick(prng, possible);
  return { kind, machine, ...faultOf(world, kind, machine) };
}

export function toleratedKindsOf(
  world: World,
  machine: string,
  kinds: readonly ToleratedKind[] = TOLERATED_KINDS,
): ToleratedKind[] {
  // A voter with an empty disk has forgotten its votes, or needs an operator to become a voter again.
  const isVoter = serversOf(world).some(({ host, quorumId }) => host === machine && quorumId !== null);
  return kinds.filter((kind) => kind !== 'replaceDisk' || !isVoter);
}

export function faultOf(world: World, kind: ToleratedKind, machine: string): Fault {
  const start: Command = { type: 'start', machine };
  switch (kind) {
    case 'kill':
      return kill(machine);
    case 'pause':
      return pause(machine);
    case 'stop':
      return { commands: [{ type: 'stopProcess', machine }], undo: [start] };
    case 'power':
      return { commands: [{ type: 'powerOff', machine }], undo: [start] };
    case 'replaceDisk':
      return { commands: [{ type: 'powerOff', machine }], undo: [{ type: 'replaceDisk', machine }, start] };
    case 'isolate': {
      // Kafka does not promise to route around a server that only some of its peers and clients can reach.
      const links = world.runners.flatMap(({ environment: { spec }, state }) =>
        spec.host === machine || state.isRetired ? [] : [{ from: machine, to: spec.host }],
      );
      return {
        commands: links.map((link) => ({ type: 'cutLink', ...link })),
        undo: links.map((link) => ({ type: 'healLink', ...link })),
      };
    }
  }
}

/** Returns the working servers without which the quorum keeps a majority, and each of their partitions its min ISR. */
export function expendableServers(world: World): string[] {
  const image = clusterImage(world);
  const controller = controllerHostOf(world, image);
  const working = serversOf(world).filter(
    ({ host }) =>
      runnerOf(world, host)?.state.process.status === 'running' && !isLinkCut(world, host, controller ?? host),
  );
  if (!working.some(({ host }) => host === controller)) return [];
  return working.flatMap(({ host, brokerId }) => {
    const others = working.filter((other) => other.host !== host);
    const brokerIds = image.liveBrokers.filter((id) => others.some((other) => other.brokerId === id));
    const keepsMinIsr = image.partitions.every(
      ({ topic, replicas, isr }) =>
        !replicas.some((id) => id === brokerId) ||
        isr.filter((id) => brokerIds.includes(id)).length >= minIsrOf(world, image, topic),
    );
    return brokerIds.length > 0 &&
      keepsMinIsr &&
      isMajority(
        world,
        others.map((other) => other.host),
      )
      ? [host]
      : [];
  });
}

/** Returns whether another server is the controller, and no partition could elect this one. */
export function hasFailedOver(world: World, machine: string): boolean {
  const image = clusterImage(world);
  const brokerId = serversOf(world).find(({ host }) => host === machine)?.brokerId ?? -1;
  return (
    (controllerHostOf(world, image) ?? machine) !== machine &&
    !image.partitions.some(({ isr, elr = [], lastKnownElr = [] }) =>
      [...isr, ...elr, ...lastKnownElr].includes(brokerId),
    )
  );
}

export function controllerHostOf(world: World, { controller }: ClusterImage): string | undefined {
  const id = world.scenario.cluster.mode === 'kraft' ? 'quorumId' : 'brokerId';
  return serversOf(world).find((server) => controller !== null && server[id] === controller)?.host;
}

export function minIsrOf(world: World, image: ClusterImage, topic: string): number {
  const name = 'min.insync.replicas';
  const own = image.topics.find((one) => one.topic === topic)?.configs[name];
  const fallback = image.brokerConfigs(null)[name] ?? world.scenario.cluster.brokerConfigs[name] ?? 1;
  return Math.max(1, ...image.liveBrokers.map((id) => Number(own ?? image.brokerConfigs(id)[name] ?? fallback)));
}

function isMajority(world: World, hosts: readonly string[]): boolean {
  const raft = activeControllerOf(world)?.raft;
  const voters = hosts.filter((host) => {
    const process = runnerOf(world, host)?.state.process.state;
    if (process?.kind !== 'kraft') return process?.kind === 'zooKeeper';
    return raft !== undefined && process.state.exit === null && isRaftVoter(raft, process.state.raft.config.local);
  });
  const all = raft === undefined ? serversOf(world).filter(({ quorumId }) => quorumId !== null) : votersOf(raft);
  return 2 * voters.length > all.length;
}
