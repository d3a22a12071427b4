import type { TraceRecord } from '../engine/machine/contract.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import { type EventType, sessionTimeoutMs } from './fault-schedule.ts';
import {
  type Aim,
  brokerTarget,
  controllerTarget,
  type Fault,
  FAULT_SOURCES,
  type FaultSource,
  hostsWith,
  kill,
  pause,
} from './faults.ts';
import { membersOf } from './members.ts';
import { oneIn, pick } from './prng.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';

/* These faults make requests and processes outlive the epoch that they belong to, so that only fencing can stop them. */

/** Requests that carry an epoch, the machines that send them, and the fault without which they would be rare. */
interface Holdable {
  readonly apis: readonly string[];
  readonly senders: readonly string[];
  readonly provokedBy?: FaultSource;
}

function holdablesOf(aim: Aim): readonly Holdable[] {
  const { world, prng } = aim;
  const { mode, producers, consumers } = world.scenario.cluster;
  const brokers = hostsWith(world, 'broker');
  const { kill: killBroker, cut, controller } = FAULT_SOURCES;
  const member = pick(prng, membersOf(world));
  const isClassic = consumers.every(({ config }) => config.configs?.['group.protocol'] !== 'consumer');
  const transactional: readonly Holdable[] = [
    {
      apis: ['Produce', 'EndTxn', 'EndTxn', 'AddPartitionsToTxn', 'TxnOffsetCommit'],
      senders: [TRANSACTIONAL_PRODUCER],
    },
    { apis: ['WriteTxnMarkers', 'AddPartitionsToTxn'], senders: brokers },
  ];
  const controlPlane: readonly Holdable[] =
    mode === 'kraft'
      ? [
          {
            apis: ['Vote', 'BeginQuorumEpoch', 'Fetch'],
            senders: hostsWith(world, 'controller'),
            provokedBy: controller,
          },
          { apis: ['BrokerHeartbeat'], senders: [brokerTarget(aim)] },
        ]
      : [
          {
            apis: ['LeaderAndIsr', 'UpdateMetadata'],
            senders: [brokerHost(clusterImage(world).controller ?? 1)],
            provokedBy: killBroker,
          },
        ];
  return [
    { apis: ['Fetch'], senders: [brokerTarget(aim)] },
    { apis: ['AlterPartition'], senders: brokers, provokedBy: cut },
    { apis: ['Produce'], senders: [pick(prng, producers).name] },
    { apis: ['OffsetCommit', isClassic ? 'Heartbeat' : 'ConsumerGroupHeartbeat'], senders: [member] },
    ...(isClassic
      ? [{ apis: ['JoinGroup', 'SyncGroup'], senders: membersOf(world), provokedBy: () => kill(member) }]
      : []),
    ...controlPlane,
    ...(producers.some(({ name }) => name === TRANSACTIONAL_PRODUCER) ? transactional : []),
  ];
}

/** Holds back one request or response of each sender, and ends an epoch while the first of them is under way. */
export function heldRequest(aim: Aim): Fault {
  const { world, prng } = aim;
  const { apis, senders, provokedBy } = pick(prng, holdablesOf(aim));
  const api = pick(prng, apis);
  const action = oneIn(prng, 4) ? 'delayResponse' : 'delayRequest';
  const delayMs = 1 + prng.below(pick(prng, [1, 3, 5]) * sessionTimeoutMs(world));
  const { commands = [], undo = [] } = provokedBy?.(aim) ?? {};
  return {
    commands: [
      ...senders.map((clientId): Command => ({ type: 'injectFault', api, action, delayMs, clientId })),
      ...commands,
    ],
    undo,
    sequel: {
      after: ({ event }) => event.type === 'FaultTriggered' && event.api === api,
      source: pick(prng, [
        restartAtOnce,
        restartAtOnce,
        FAULT_SOURCES.cut,
        FAULT_SOURCES.pause,
        FAULT_SOURCES.controller,
      ]),
    },
  };
}

function restartAtOnce(aim: Aim): Fault {
  const machine = aim.host ?? brokerTarget(aim);
  const { commands, undo } = kill(machine);
  return {
    commands,
    undo,
    sequel: { after: ({ host }) => host === machine, source: () => ({ commands: undo, undo: [] }) },
  };
}

/**
 * Pauses a transactional producer or a group member and starts a copy, with the same transactional id or instance id if
 * it has one. The original resumes once the copy has taken over.
 */
export function zombieClient({ world, prng }: Aim): Fault {
  const { producers, consumers, processors = [] } = world.scenario.cluster;
  const transactional = producers
    .filter(({ name }) => name === TRANSACTIONAL_PRODUCER)
    .map((one) => ({ type: 'addProducer', ...one }) as const);
  const original = pick(prng, [
    ...transactional,
    ...transactional,
    ...consumers
      .filter((one) => one.config.group !== undefined)
      .map((one) => ({ type: 'addConsumer', ...one }) as const),
    ...processors.map((one) => ({ type: 'addProcessor', ...one }) as const),
  ]);
  const copy = `${original.name}-copy`;
  const { commands, undo } = pause(original.name);
  const takeover: EventType = original.type === 'addProducer' ? 'TransactionBegun' : 'PartitionsAssigned';
  return {
    commands: [...commands, { ...original, name: copy }],
    undo: [...undo, { type: 'removeClient', client: copy }],
    sequel: {
      after: ({ host, event }) => host === copy && event.type === takeover,
      source: () => ({ commands: undo, undo: [] }),
    },
  };
}

/** Fails two to five successive leaders of a partition or of the control plane. Each returns when the next one fails. */
export function leaderSuccession(aim: Aim): Fault {
  const { world, prng } = aim;
  // The leaders of internal partitions are the coordinators.
  const partition = pick(prng, [undefined, aim.partition, pick(prng, clusterImage(world).partitions)]);
  const after = ({ event }: TraceRecord): boolean =>
    partition === undefined
      ? event.type === 'ControllerElected' ||
        event.type === 'ZooKeeperLeaderEstablished' ||
        (event.type === 'RaftRoleChanged' && event.role === 'Leader')
      : event.type === 'BecameLeader' && event.topic === partition.topic && event.partition === partition.partition;
  const fail = (machine: string, count: number, repairs: readonly Command[]): Fault => {
    const { commands, undo } = pick(prng, [kill, pause])(machine);
    const source: FaultSource = ({ host }) => fail(host ?? machine, count - 1, undo);
    return { commands: [...repairs, ...commands], undo, ...(count > 1 ? { sequel: { after, source } } : {}) };
  };
  return fail(
    partition === undefined ? controllerTarget(aim) : brokerHost(partition.leader ?? -1),
    2 + prng.below(4),
    [],
  );
}
