import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { Command } from '../../../engine/world/command.ts';
import { diagnosisOf } from '../../diagnosis/diagnose.ts';
import { SLOW_MS } from '../../lanes/readers.ts';
import { isDown } from '../../leading-replica.ts';
import { hasQuorum, type PartitionView, type View } from '../../view.ts';
import type { StoryWatch } from '../story-view.ts';

/** The command of each experiment, by which the user's earlier commands show what they have tried. */
const COMMAND_TYPES = {
  restoreZone: 'zone',
  restartBroker: 'start',
  restartClient: 'start',
  killLeader: 'killProcess',
  stopConsumer: 'stopProcess',
  loseAcknowledgment: 'injectFault',
  addPartition: 'createPartitions',
  addConsumer: 'addConsumer',
  killConsumer: 'killProcess',
  slowConsumer: 'alterConsumer',
} as const satisfies Record<string, Command['type']>;

export interface Experiment {
  readonly kind: keyof typeof COMMAND_TYPES;
  /** The zone, broker id, client, topic or group that it acts on. */
  readonly subject: string;
}

interface ExperimentInput {
  readonly view: View;
  readonly stage: StoryWatch['stage'];
  readonly partition: PartitionView;
  /** The types of the user's commands so far, oldest first. */
  readonly tried: readonly Command['type'][];
}

/** More partitions or members than this teach nothing new. */
const MAX_SUGGESTED = 4;

/** Returns what to try next: to bring back what is down, or else the possible experiment that was tried longest ago. */
export function nextExperiment(input: ExperimentInput): Experiment | null {
  const lastTried = ({ kind }: Experiment): number => input.tried.lastIndexOf(COMMAND_TYPES[kind]);
  const untried = experiments(input).filter(({ kind }) => COMMAND_TYPES[kind] !== input.tried.at(-1));
  const { view, stage } = input;
  // One row shows nothing of how partitions spread over brokers.
  const hasOneRow = stage === 'cluster' && view.partitions.filter(({ topic }) => !topic.startsWith('__')).length === 1;
  const growth = hasOneRow ? untried.find(({ kind }) => kind === 'addPartition') : undefined;
  return repairs(input)[0] ?? growth ?? untried.sort((a, b) => lastTried(a) - lastTried(b))[0] ?? null;
}

function when(
  isPossible: boolean,
  kind: Experiment['kind'],
  subject: string | null | undefined,
): readonly Experiment[] {
  return isPossible && subject !== undefined && subject !== null ? [{ kind, subject }] : [];
}

function repairs({ view, partition }: ExperimentInput): readonly Experiment[] {
  const clients = [...view.producers, ...view.consumers].filter(({ topic }) => topic === partition.topic);
  return [
    ...view.zones.flatMap(({ rack, isOff, isIsolated }) => when(isOff || isIsolated, 'restoreZone', rack)),
    // A broker with a faulty disk would only stop again.
    ...view.brokers.flatMap((broker) =>
      when(isDown(broker) && broker.disk.faults === null, 'restartBroker', String(broker.brokerId)),
    ),
    ...clients.flatMap((client) => when(isDown(client), 'restartClient', client.host)),
  ];
}

function experiments({ view, stage, partition }: ExperimentInput): readonly Experiment[] {
  const { topic, leader } = partition;
  const { kind } = diagnosisOf(partition, view);
  if (kind !== 'healthy' && kind !== 'underReplicated') return [];
  const consumers = view.consumers.filter((row) => row.topic === topic && row.process === 'running');
  const group = consumers.find((row) => row.group !== null)?.group;
  const members = consumers.filter((row) => row.group === group);
  const producer = view.producers.find((row) => row.topic === topic && row.process === 'running' && row.acks !== 0);
  const loseAcknowledgment = when(view.pendingFaults.length === 0, 'loseAcknowledgment', producer?.host);
  if (stage === 'replicas')
    return [
      ...when(leader !== null, 'killLeader', brokerHost(leader ?? -1)),
      ...when(consumers.length === 1, 'stopConsumer', consumers[0]?.host),
      ...loseAcknowledgment,
    ];
  const partitionCount = view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0;
  const canGrow = hasQuorum(view.quorum) && view.metadata.liveBrokers.length >= partition.replicas.length;
  const addPartition = when(canGrow && partitionCount < MAX_SUGGESTED, 'addPartition', topic);
  if (stage === 'cluster') return [...addPartition, ...when(leader !== null, 'killLeader', brokerHost(leader ?? -1))];
  const fast = members.find((row) => row.processor === undefined && row.application.processingMs < SLOW_MS);
  return [
    ...addPartition,
    ...when(members.length < MAX_SUGGESTED && members[0]?.processor === undefined, 'addConsumer', group),
    ...when(members.length > 1, 'killConsumer', members.at(-1)?.host),
    ...when(true, 'slowConsumer', fast?.host),
    ...loseAcknowledgment,
  ];
}
