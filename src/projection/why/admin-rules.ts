import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import type { CommandFor, Command } from '../../engine/world/command.ts';
import { projectView } from '../cluster/project.ts';
import type { MessageView, PartitionView } from '../view.ts';
import { partitionOf } from './evidence.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  lastTold,
  messageInto,
  newInquiry,
  type Inquiry,
  type RecordOf,
} from './inquiry.ts';
import { explainReplica } from './isr-rules.ts';
import { epochSteps, leaderless, quorumSteps } from './leader-rules.ts';
import { absenceStory, brokerConfig, silenceStory, storyOf } from './story.ts';
import type { AdminFact, WhyStep } from './why-view.ts';

type AdminCommand = Exclude<CommandFor<'admin'>, { readonly client: string }>;

/** A rejected admin command, with the cluster state at the time of the rejection. */
interface Refusal {
  readonly then: Inquiry;
  readonly command: AdminCommand;
  readonly refused: RecordOf<'CommandRefused'>;
}

const US_PER_MS = 1000;

/**
 * Explains a failed admin command: which broker rejected it or failed to respond, and why. Returns null for commands of
 * other clients.
 */
export function explainAdminRefusal(inquiry: Inquiry, refused: RecordOf<'CommandRefused'>): readonly WhyStep[] | null {
  const { event, host, id } = refused;
  const issued = inquiry.world.commands[event.commandId];
  if (issued === undefined || !isOfAdmin(issued.command)) return null;
  const { command } = issued;
  const causes = causesOfEvent(inquiry, id.atUs);
  const step = causes.stepOf(id);
  const message = step === null ? null : messageInto(inquiry, step);
  const answered = step === null || message === null ? null : causes.causeOf(step, null);
  const first = endOf(event.error, message, (id.atUs - issued.atUs) / US_PER_MS);
  const answer =
    first === null
      ? []
      : [factStep(inquiry, first, { host: 'host' in first ? first.host : host, key: null, by: step ?? refused })];
  const reasons = reasonsOf({ then: inquiryAt(inquiry, answered?.id.atUs ?? id.atUs), command, refused });
  if (reasons.length > 0) return [...answer, ...reasons];
  const isGiven = ({ origin }: CausedStep): boolean => origin.type === 'command' && origin.commandId === issued.id;
  const by = causes.lastStep(isGiven, { atUs: id.atUs + 1, withinUs: id.atUs + 1 - issued.atUs }) ?? refused;
  return [
    ...answer,
    factStep(inquiry, { type: 'commandGiven', name: command.type, atUs: issued.atUs }, { host, key: null, by }),
  ];
}

/**
 * Returns how the admin call ended. Metadata and DescribeGroups responses are not rejections: the tool reads them and
 * decides to stop.
 */
function endOf(error: string, message: MessageView | null, waitedMs: number): AdminFact | null {
  const isRead = message?.api === 'Metadata' || message?.api === 'DescribeGroups';
  const isLate = error === 'TimeoutException';
  if (isLate && (message === null || isRead)) return { type: 'gaveUp', waitedMs };
  return message === null
    ? null
    : { type: isLate ? 'answeredLate' : isRead ? 'stoppedAt' : 'turnedDown', host: message.from, api: message.api };
}

/**
 * Admin commands are those without a `client` or `machine` field. Site-wide commands have neither, but are never
 * rejected.
 */
function isOfAdmin(command: Command): command is AdminCommand {
  return !('client' in command) && !('machine' in command);
}

/** Builds the explanation context for an earlier time by replaying the run. */
function inquiryAt({ replay, told }: Inquiry, atUs: InstantUs): Inquiry {
  const world = replay(atUs, atUs + 1, {});
  const view = projectView({ world, ghosts: { breaches: [], losses: [], forfeits: [] }, events: [] });
  return newInquiry({ world, view, told: told.filter(({ id }) => id.atUs <= atUs), lost: [], replay });
}

/**
 * Returns the causes in the cluster. Returns none if the command itself is invalid, because Kafka's error message
 * covers that.
 */
function reasonsOf(refusal: Refusal): readonly WhyStep[] {
  const { then, command, refused } = refusal;
  const topic = 'topic' in command ? command.topic : undefined;
  const partition = partitionOf(then, keyOf(command) ?? '');
  switch (refused.event.error) {
    case 'TimeoutException':
      return unanswered(refusal, partition);
    case 'TopicExistsException':
      return storyIf(
        then,
        deletionOf(then, topic) ?? lastTold(then.told, 'TopicCreated', (one) => one.topic === topic),
      );
    case 'InvalidTopicException':
      return storyIf(then, deletionOf(then, topic));
    case 'UnknownTopicOrPartitionException':
    case 'IllegalArgumentException':
      return unknownTopic(refusal, command.type === 'describeTopics' ? command.topics : [topic ?? []].flat());
    case 'InvalidReplicationFactorException':
      return tooFewBrokers(refusal, replicasAsked(refusal));
    case 'ReassignmentInProgressException':
      return storyIf(then, moveOf(then, topic));
    case 'ElectionNotNeededException':
      return partition === null ? [] : ledAlready(refusal, partition);
    case 'PreferredLeaderNotAvailableException':
      return partition === null ? [] : preferredIsOut(refusal, partition);
    case 'EligibleLeadersNotAvailableException':
      return partition === null
        ? []
        : [say(refusal, { type: 'noReplicaAlive', key: partition.key }), ...absences(then, partition.replicas)];
    default:
      return command.type === 'resetOffsets' ? activeGroup(refusal, command.group) : [];
  }
}

function say({ then, refused, command }: Refusal, fact: AdminFact): WhyStep {
  return factStep(then, fact, { host: null, key: keyOf(command), by: refused });
}

function storyIf(then: Inquiry, record: TraceRecord | null): readonly WhyStep[] {
  return record === null ? [] : storyOf(then, record);
}

/** Explains the absence of each of these brokers that is not registered in ZooKeeper. */
function absences(then: Inquiry, brokerIds: readonly number[]): readonly WhyStep[] {
  return brokerIds
    .filter((brokerId) => !then.view.metadata.liveBrokers.includes(brokerId))
    .flatMap((brokerId) => absenceStory(then, brokerId));
}

/** Returns the deletion event of the topic, unless the topic has been recreated since. */
function deletionOf({ told }: Inquiry, topic: string | undefined): TraceRecord | null {
  const last = told.findLast(
    ({ event }) => (event.type === 'TopicCreated' || event.type === 'TopicDeletionQueued') && event.topic === topic,
  );
  return last?.event.type === 'TopicDeletionQueued' ? last : null;
}

/** Returns the start event of a reassignment of the topic that is still in progress. */
function moveOf({ told }: Inquiry, topic: string | undefined): TraceRecord | null {
  const isOver = (move: object, { id }: TraceRecord): boolean =>
    lastTold(told, 'ReassignmentCompleted', (one, end) => keyOf(one) === keyOf(move) && end.id.atUs >= id.atUs) !==
    null;
  return lastTold(told, 'ReassignmentStarted', (one, record) => one.topic === topic && !isOver(one, record));
}

function unknownTopic(refusal: Refusal, topics: readonly string[]): readonly WhyStep[] {
  const { then } = refusal;
  const topic = topics.find(
    (name) => deletionOf(then, name) !== null || !then.view.topics.some((row) => row.topic === name),
  );
  if (topic === undefined) return [];
  const deleted = deletionOf(then, topic);
  return deleted === null ? [say(refusal, { type: 'noSuchTopic', topic })] : storyOf(then, deleted);
}

/**
 * Returns the replication factor of the new partitions: the command's value or the broker default for a new topic, and
 * that of partition 0 for added partitions.
 */
function replicasAsked({ then, command }: Refusal): number {
  if (command.type === 'createPartitions') return partitionOf(then, `${command.topic}-0`)?.replicas.length ?? 0;
  if (command.type !== 'createTopic') return 0;
  return (
    command.replicationFactor ?? brokerConfig(then, then.view.metadata.controller ?? -1)?.defaultReplicationFactor ?? 0
  );
}

function tooFewBrokers(refusal: Refusal, replicationFactor: number): readonly WhyStep[] {
  const { view } = refusal.then;
  const count = view.metadata.liveBrokers.length;
  if (replicationFactor <= count) return [];
  // Stopped brokers are not the cause if the cluster would be too small even with them.
  const missed = view.brokers.length < replicationFactor ? [] : view.brokers.map(({ brokerId }) => brokerId);
  return [say(refusal, { type: 'tooFewBrokers', count, replicationFactor }), ...absences(refusal.then, missed)];
}

function ledAlready(refusal: Refusal, partition: PartitionView): readonly WhyStep[] {
  const { key, leader } = partition;
  return leader === null || leader < 0
    ? []
    : [say(refusal, { type: 'ledAlready', key, leader }), ...epochSteps(refusal.then, partition)];
}

function preferredIsOut(refusal: Refusal, partition: PartitionView): readonly WhyStep[] {
  const { then } = refusal;
  const [brokerId] = partition.replicas;
  if (brokerId === undefined) return [];
  const fact = say(refusal, { type: 'preferredUnfit', brokerId });
  return [
    fact,
    ...(partition.isr.includes(brokerId)
      ? absenceStory(then, brokerId)
      : explainReplica(then, partition, brokerId).steps),
  ];
}

function activeGroup(refusal: Refusal, group: string): readonly WhyStep[] {
  const { then, refused } = refusal;
  if (refused.event.error !== 'Error') return [];
  const stays = (memberId: string, { id }: TraceRecord): boolean =>
    lastTold(
      then.told,
      'GroupMemberRemoved',
      (one, record) => one.memberId === memberId && record.id.atUs >= id.atUs,
    ) === null;
  const added = lastTold(
    then.told,
    'GroupMemberAdded',
    (one, record) => one.groupId === group && stays(one.memberId, record),
  );
  return [say(refusal, { type: 'groupActive', group }), ...(added === null ? [] : [eventStep(added)])];
}

/** Commands that any broker can serve from its own state. */
const OF_ANY_BROKER: ReadonlySet<AdminCommand['type']> = new Set(['listTopics', 'describeConfigs']);

/** Explains a timeout by finding the required broker that was unreachable when it expired. */
function unanswered(refusal: Refusal, partition: PartitionView | null): readonly WhyStep[] {
  const { then, command, refused } = refusal;
  const { view, world, told } = then;
  const silence = (brokerId: number | null): readonly WhyStep[] =>
    silenceStory(then, hostOfBroker(then, brokerId ?? -1) ?? '', world.nowUs, [refused.host]);
  const ofLeader = (row: PartitionView): readonly WhyStep[] =>
    (row.leader ?? -1) < 0 ? leaderless(then, row) : silence(row.leader);
  if (command.type === 'deleteRecords' || command.type === 'listOffsets' || command.type === 'resetOffsets') {
    // The group coordinator is contacted first. It is the leader of the group's __consumer_offsets partition.
    const group = view.groups.find(({ groupId }) => 'group' in command && groupId === command.group);
    const kept = group === undefined ? null : partitionOf(then, `__consumer_offsets-${group.partition}`);
    const ofCoordinator = kept === null ? [] : ofLeader(kept);
    if (ofCoordinator.length > 0) return ofCoordinator;
    return partition === null ? unknownTopic(refusal, [command.topic]) : ofLeader(partition);
  }
  const named = 'broker' in command && typeof command.broker === 'number' ? silence(command.broker) : [];
  if (named.length > 0) return named;
  const all = view.brokers.map(({ brokerId }) => silence(brokerId));
  if (all.every((steps) => steps.length > 0)) return all.flat();
  if (OF_ANY_BROKER.has(command.type)) return [];
  // describeTopics asks the controller for ongoing reassignments, which does not require ZooKeeper.
  const undecided = command.type === 'describeTopics' ? null : quorumSteps(then);
  if (undecided !== null || command.type === 'alterConfig') return undecided ?? [];
  const controller = lastTold(told, 'ControllerElected', () => true)?.event.brokerId ?? null;
  const silent = silence(controller);
  return controller === null || silent.length === 0
    ? []
    : [say(refusal, { type: 'controllerNeeded', brokerId: controller }), ...silent];
}
