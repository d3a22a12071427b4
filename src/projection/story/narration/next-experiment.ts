import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { Command } from '../../../engine/world/command.ts';
import { diagnosisOf } from '../../diagnosis/diagnose.ts';
import { SLOW_MS } from '../../lanes/readers.ts';
import { isDown } from '../../leading-replica.ts';
import { brokerById, dedicatedServers, isCut, replicaOn } from '../../lookup.ts';
import { hasQuorum, type PartitionView, type View } from '../../view.ts';
import type { StoryWatch } from '../story-view.ts';

/** The command of each experiment, by which the user's earlier commands show what they have tried. */
const COMMAND_TYPES = {
  restoreZone: 'zone',
  restart: 'start',
  resume: 'resumeProcess',
  restoreLinks: 'healLink',
  removeDelays: 'slowLink',
  holdFollowers: 'cutLink',
  killHeldLeader: 'killProcess',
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
  /** The zone, machine, topic or group that it acts on. */
  readonly subject: string;
}

interface ExperimentInput {
  readonly view: View;
  readonly stage: StoryWatch['stage'];
  readonly partition: PartitionView;
  /** The types of the user's commands so far, oldest first. */
  readonly tried: readonly Command['type'][];
}

/** A Fetch response that left before a cut still arrives, within this time. */
const IN_FLIGHT_US = 1_000_000;
/** More partitions or members than this teach nothing new. */
const MAX_SUGGESTED = 4;

/**
 * Returns what to try next: to finish an experiment of two steps, to repair a fault, or else the possible experiment that
 * was tried longest ago.
 */
export function nextExperiment(input: ExperimentInput): Experiment | null {
  const { view, stage, tried } = input;
  const [urgent] = [...lossOfAcknowledgedRecord(input), ...repairs(input)];
  // A new experiment on a cluster with a faulty disk could end in any way.
  if (urgent !== undefined || view.brokers.some(({ disk }) => disk.faults !== null)) return urgent ?? null;
  const lastTried = ({ kind }: Experiment): number => tried.lastIndexOf(COMMAND_TYPES[kind]);
  const untried = experiments(input).filter(({ kind }) => COMMAND_TYPES[kind] !== tried.at(-1));
  // One row shows nothing of how partitions spread over brokers.
  const hasOneRow = stage === 'cluster' && view.partitions.filter(({ topic }) => !topic.startsWith('__')).length === 1;
  const growth = hasOneRow ? untried.find(({ kind }) => kind === 'addPartition') : undefined;
  return growth ?? untried.sort((a, b) => lastTried(a) - lastTried(b))[0] ?? null;
}

/**
 * With acks=1, killing the leader rarely loses a record, because the followers' waiting Fetch requests are answered at
 * once. So the followers are cut off first, and the kill is offered while the leader alone has a record.
 */
function lossOfAcknowledgedRecord({ view, stage, partition, tried }: ExperimentInput): readonly Experiment[] {
  const { key, topic, leader, isr } = partition;
  const hasAcksOne = view.producers.some((row) => row.topic === topic && row.process === 'running' && row.acks === 1);
  if (!hasAcksOne || stage === 'partitions' || stage === 'controllers' || leader === null || isr.length < 2) return [];
  const host = brokerHost(leader);
  const { kind } = diagnosisOf(partition, view);
  if (kind === 'healthy')
    return when(tried.at(-1) === 'alterProducer' && view.links.length === 0, 'holdFollowers', host);
  const endOn = (id: number): number => replicaOn(brokerById(view, id), key)?.logEndOffset ?? 0;
  const isAhead = isr.every(
    (id) => id === leader || (isCut(view.links, host, brokerHost(id)) && endOn(id) < endOn(leader)),
  );
  const hasDrained = view.nowUs - (view.commands.action?.atUs ?? 0) > IN_FLIGHT_US;
  return when(kind === 'stalled' && hasDrained && isAhead, 'killHeldLeader', host);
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
  // A broker with a faulty disk would only stop again.
  const brokers = view.brokers.filter(({ disk }) => disk.faults === null);
  const machines = [...dedicatedServers(view), ...brokers, ...clients];
  return [
    ...view.zones.flatMap(({ rack, isOff, isIsolated }) => when(isOff || isIsolated, 'restoreZone', rack)),
    ...machines.flatMap((machine) => when(isDown(machine), 'restart', machine.host)),
    ...machines.flatMap(({ host, process }) => when(process === 'paused', 'resume', host)),
    ...when(
      view.links.some(({ cut }) => cut !== 'no'),
      'restoreLinks',
      '',
    ),
    ...when(
      view.links.some(({ slow }) => slow),
      'removeDelays',
      '',
    ),
  ];
}

function experiments({ view, stage, partition }: ExperimentInput): readonly Experiment[] {
  const { topic, leader } = partition;
  const { kind } = diagnosisOf(partition, view);
  // Controllers offers its own experiments.
  if ((kind !== 'healthy' && kind !== 'underReplicated') || stage === 'controllers') return [];
  const consumers = view.consumers.filter((row) => row.topic === topic && row.process === 'running');
  const group = consumers.find((row) => row.group !== null)?.group;
  const members = consumers.filter((row) => row.group === group);
  const producer = view.producers.find((row) => row.topic === topic && row.process === 'running' && row.acks !== 0);
  const loseAcknowledgment = when(view.pendingFaults.length === 0, 'loseAcknowledgment', producer?.host);
  if (stage === 'producer') return loseAcknowledgment;
  if (stage === 'replicas' || stage === 'disk')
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
