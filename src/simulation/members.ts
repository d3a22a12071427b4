import { mapValues } from '../engine/kernel/persistent-map.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World, isCut } from '../engine/world/world-state.ts';
import { STABLE_TOPIC } from './operator.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { ConsumerSpec } from '../engine/world/command-fields.ts';
import type { Prng } from './prng.ts';
import { isSwarmProcessor } from './processors.ts';
import { consumerInProcess } from '../engine/machine/process-kinds.ts';
import { isShareWorker } from './share-workers.ts';

/** The consumer group whose members and faults are derived from the seed. */
export const GROUP = 'billing';

const ASSIGNORS = ['RangeAssignor', 'RoundRobinAssignor', 'StickyAssignor', 'CooperativeStickyAssignor'];

export interface NamedConsumer {
  readonly name: string;
  readonly config: ConsumerSpec;
}

/**
 * Returns two or three members that read the stable topic. Every fourth group commits before processing. KIP-848
 * members are never static, because a killed one would exit with UNRELEASED_INSTANCE_ID until its old session expired.
 */
export function groupOf(
  seed: number,
  configs: Readonly<Record<string, string>>,
  groupProtocol: 'classic' | 'consumer',
): NamedConsumer[] {
  const strategy = `org.apache.kafka.clients.consumer.${ASSIGNORS[seed % ASSIGNORS.length]}`;
  const work = [
    {},
    { processingMs: 30, commit: 'afterProcessing' },
    { processingMs: 20, commit: 'beforeProcessing' },
    { processingMs: 25, failEvery: 9 },
  ] as const;
  return Array.from({ length: 2 + (seed % 2) }, (_, i) => ({
    name: `member-${i + 1}`,
    config: {
      topic: STABLE_TOPIC,
      group: GROUP,
      configs: {
        'auto.offset.reset': 'earliest',
        // A larger backlog after a long pause would exceed max.poll.interval.ms.
        'max.poll.records': '20',
        ...(groupProtocol === 'classic' ? { 'partition.assignment.strategy': strategy } : {}),
        'group.protocol': groupProtocol,
        ...(seed % 3 === 1 && groupProtocol === 'classic' ? { 'group.instance.id': `instance-${i + 1}` } : {}),
        ...configs,
      },
      ...work[(seed >> 2) % work.length],
    },
  }));
}

/** Returns the hosts of the group members and processors. */
export function membersOf(world: World): readonly string[] {
  return world.runners
    .filter(({ state }) => !state.isRetired)
    .map((runner) => runner.environment.spec.host)
    .filter((host) => host.startsWith('member-') || isSwarmProcessor(host) || isShareWorker(host));
}

/** Returns the next random fault for a member, or null if it does not apply now. */
export function nextMemberFault(world: World, prng: Prng): Command | null {
  const members = membersOf(world);
  const machine = members[prng.below(members.length)] as string;
  const status = runnerOf(world, machine)?.state.process.status;
  const broker = brokerHost(1 + prng.below(world.scenario.cluster.brokers.length));
  switch (prng.below(8)) {
    case 0:
    case 1:
      return status === 'running' ? { type: 'killProcess', machine } : { type: 'start', machine };
    case 2:
      return status === 'running' ? { type: 'stopProcess', machine } : { type: 'start', machine };
    case 3:
      return status === 'running'
        ? { type: 'pauseProcess', machine }
        : status === 'paused'
          ? { type: 'resumeProcess', machine }
          : null;
    case 4:
      return status === 'running' ? { type: 'pauseConsumer', client: machine } : null;
    case 5:
      return status === 'running' ? { type: 'resumeConsumer', client: machine } : null;
    default:
      return isLinkCut(world, machine, broker)
        ? { type: 'healLink', from: machine, to: broker }
        : { type: 'cutLink', from: machine, to: broker };
  }
}

/** Returns whether the link is cut in either direction. */
export function isLinkCut(world: World, from: string, to: string): boolean {
  const [a, b] = [runnerOf(world, from), runnerOf(world, to)];
  return a !== undefined && b !== undefined && (isCut(a, b) || isCut(b, a));
}

/** Returns the commands that restart, resume and reconnect all members. */
export function healMembers(world: World): Command[] {
  const commands: Command[] = [];
  for (const machine of membersOf(world)) {
    for (const { environment } of world.runners)
      if (isLinkCut(world, machine, environment.spec.host))
        commands.push({ type: 'healLink', from: machine, to: environment.spec.host });
    const process = runnerOf(world, machine)?.state.process;
    if (process?.status === 'paused') commands.push({ type: 'resumeProcess', machine });
    else if (process?.status !== 'running' && process?.status !== 'starting') commands.push({ type: 'start', machine });
    const application =
      process?.state?.kind === 'shareConsumer' ? process.state.state : consumerInProcess(process?.state)?.application;
    if (application?.isPaused === true) commands.push({ type: 'resumeConsumer', client: machine });
  }
  return commands;
}

/**
 * Returns the host of a static group leader that was down when the topic gained partitions. On its return it assumes
 * that the existing assignment covers them (ConsumerCoordinator.onLeaderElected with skipAssignment), so they stay
 * unassigned.
 */
export function staleStaticLeader(world: World): string | null {
  const members = membersOf(world).flatMap((host) => {
    const process = runnerOf(world, host)?.state.process.state;
    return process?.kind === 'consumer' && process.state.group !== null ? [{ host, group: process.state.group }] : [];
  });
  const leader = members.find(({ group }) => group.isLeader && group.settings.instanceId !== null);
  const assigned = members.flatMap(({ group }) => group.lastAssignment?.partitions ?? []);
  const lacks = ([topic, partitionCount]: readonly [string, number]): boolean =>
    assigned.filter((part) => part.topic === topic).length < partitionCount;
  return leader?.group.assignedCounts?.some(lacks) === true ? leader.host : null;
}

/**
 * Returns the host of a broker that still leads a partition of a coordinator's topic because it was never notified of
 * its reassignment. As in Kafka, its clients retry there until it is restarted.
 */
export function formerCoordinator(world: World): string | null {
  const { partitions } = clusterImage(world);
  for (const { environment, state } of world.runners) {
    const process = state.process.state;
    if (process?.kind !== 'kafka' || process.state.broker === null) continue;
    const { brokerId } = process.state.broker.identity;
    const led = mapValues(process.state.broker.partitions).filter(
      ({ key, role }) => role.kind === 'leader' && /^__(consumer_offsets|transaction_state)-/.test(key),
    );
    if (led.some(({ key }) => partitions.some((part) => part.key === key && !part.replicas.includes(brokerId))))
      return environment.spec.host;
  }
  return null;
}
