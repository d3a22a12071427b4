import type { PartitionTrace, MetadataChange, CommitTrace } from '../trace.ts';
import {
  type MetadataImage,
  findPartitionState,
  registrationOf,
  isReassigning,
  type PartitionRegistration,
  isActiveBroker,
  hasOnlineDirectory,
  RECOVERED,
} from '../image/metadata-image.ts';
import type { ControllerEpoch, BrokerId } from '../../../kernel/units.ts';
import type { MetadataBatch } from '../records/metadata-batch.ts';
import { replayRecord } from '../image/replay.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';
import { required } from '../../../kernel/assert.ts';
import { partitionDifferences, type PartitionDifference } from '../image/image-changes.ts';
import { uuidToBase64 } from '../../../log/partition-metadata.ts';
import type { ElectionStrategy, ElrElectionStrategy } from '../../../metadata/controller-trace.ts';
import { asControllerEpoch } from '../raft/raft-state.ts';
import { sameElements } from '../../../kernel/order.ts';

type CommitEvent = PartitionTrace | MetadataChange;

/** What the events of one record are derived from. */
interface Commit {
  readonly before: MetadataImage;
  readonly after: MetadataImage;
  /** The image before the entire batch. */
  readonly first: MetadataImage;
  /** The image after the entire batch, which includes the registration change that caused a partition's change. */
  readonly last: MetadataImage;
  readonly controllerEpoch: ControllerEpoch;
}

/** Returns the trace events for a committed batch, given the image before it. */
export function commitEvents(image: MetadataImage, batch: MetadataBatch, nodeId: number): readonly CommitTrace[] {
  const { records, baseOffset, endOffset } = batch;
  if (records.every(({ type }) => type === 'NoOpRecord')) return [];
  const last = records.reduce(replayRecord, image);
  const events: CommitTrace[] = [];
  let before = image;
  records.forEach((record, i) => {
    const after = replayRecord(before, record);
    for (const event of eventsOfRecord(record, {
      before,
      after,
      first: image,
      last,
      controllerEpoch: asControllerEpoch(batch.epoch),
    }))
      events.push({ ...event, metadataOffset: baseOffset + i });
    before = after;
  });
  const recordTypes = records.map(({ type }) => type);
  return [...events, { type: 'MetadataRecordsCommitted', nodeId, endOffset, recordTypes, metadataOffset: baseOffset }];
}

function eventsOfRecord({ type, data }: MetadataRecord, commit: Commit): readonly CommitEvent[] {
  const { before, after, last, controllerEpoch } = commit;
  switch (type) {
    case 'TopicRecord':
      return [
        {
          type: 'TopicCreated',
          topic: data.name,
          partitionCount: mapGet(last.topics, data.topicId)?.partitions.length ?? 0,
          controllerEpoch,
        },
      ];
    case 'RemoveTopicRecord':
      return [
        {
          type: 'TopicDeleted',
          topic: required(mapGet(before.topics, data.topicId), 'a topic to remove').name,
          controllerEpoch,
        },
      ];
    case 'PartitionRecord':
    case 'PartitionChangeRecord': {
      const { topic, partition, state } = required(
        findPartitionState(mapGet(after.topics, data.topicId), data.partitionId),
        'the partition of a record',
      );
      const previous = findPartitionState(mapGet(before.topics, data.topicId), partition)?.state ?? null;
      const events = partitionEvents({ topic, partition, before: previous, after: state }, commit);
      const isFirstAdded =
        previous === null && mapGet(commit.first.topics, data.topicId)?.partitions.length === partition;
      const partitionCount = (mapGet(last.topics, data.topicId)?.partitions.length ?? partition) - partition;
      return isFirstAdded
        ? [{ type: 'PartitionsAdded', topic: topic.name, partitionCount, controllerEpoch }, ...events]
        : events;
    }
    case 'ClearElrRecord':
      return partitionDifferences(before, after).flatMap((difference) => partitionEvents(difference, commit));
    case 'RegisterBrokerRecord':
    case 'BrokerRegistrationChangeRecord': {
      const { brokerId, brokerEpoch, fenced } = required(
        registrationOf(after, data.brokerId),
        'the broker of a record',
      );
      const wasFenced = registrationOf(before, brokerId)?.fenced ?? true;
      return fenced === wasFenced ? [] : [{ type: fenced ? 'BrokerFenced' : 'BrokerUnfenced', brokerId, brokerEpoch }];
    }
    case 'UnregisterBrokerRecord':
      return [{ type: 'BrokerUnregistered', brokerId: data.brokerId }];
    case 'VotersRecord':
      return [{ type: 'VotersChanged', voters: data.voters.map(({ voterId }) => voterId) }];
    case 'FeatureLevelRecord':
      return [{ type: 'FeatureLevelChanged', feature: data.name, level: data.featureLevel }];
    default:
      return [];
  }
}

function partitionEvents(
  { topic: { name: topic, topicId: id }, partition, before, after }: PartitionDifference,
  commit: Commit,
): readonly CommitEvent[] {
  if (after === null) return [];
  const { controllerEpoch } = commit;
  const { leader, leaderEpoch, isr, replicas, elr, addingReplicas: adding, removingReplicas: removing } = after;
  const named = { topic, topicId: uuidToBase64(id), partition };
  const state = { ...named, leader, leaderEpoch, isr, replicas, controllerEpoch };
  if (before === null) return [{ type: 'LeaderElected', ...state, strategy: 'newPartition' }];
  const events: CommitEvent[] = [];
  if (
    isReassigning(after) &&
    !(sameElements(adding, before.addingReplicas) && sameElements(removing, before.removingReplicas))
  )
    events.push({ type: 'ReassignmentStarted', topic, partition, replicas, adding, removing, controllerEpoch });
  if (leader !== before.leader)
    events.push({ type: 'LeaderElected', ...state, strategy: electionStrategy(before, after, commit.last) });
  else {
    if (!sameElements(isr, before.isr)) {
      const removed = before.isr.filter((replica) => !isr.includes(replica));
      const byController =
        removed.length > 0 &&
        removed.every((replica) => !replicas.includes(replica) || !canServe(commit.last, after, replica));
      events.push({
        type: 'IsrChanged',
        ...state,
        previousIsr: before.isr,
        by: byController ? 'controller' : 'leader',
      });
    }
    if (leaderEpoch !== before.leaderEpoch) events.push({ type: 'LeaderEpochRaised', ...state, adding, removing });
  }
  if (!sameElements(elr, before.elr)) events.push({ type: 'ElrChanged', ...named, elr, previousElr: before.elr });
  if (!isReassigning(after) && (isReassigning(before) || !sameElements(replicas, before.replicas)))
    events.push({ type: 'ReassignmentCompleted', topic, partition, replicas, controllerEpoch });
  return events;
}

function canServe(image: MetadataImage, state: PartitionRegistration, brokerId: BrokerId): boolean {
  return isActiveBroker(image, brokerId) && hasOnlineDirectory(image, state, brokerId);
}

/** Infers the kind of election from its result, because a record does not state its reason. */
function electionStrategy(
  before: PartitionRegistration,
  after: PartitionRegistration,
  image: MetadataImage,
): ElectionStrategy | ElrElectionStrategy {
  const { leader } = after;
  // The AlterPartition request that completes a reassignment can add the new leader to the ISR at the same time.
  const joinedIsr =
    before.leader >= 0 &&
    after.leaderRecoveryState === RECOVERED &&
    before.addingReplicas.every((replica) => after.replicas.includes(replica));
  if (leader >= 0 && !before.isr.includes(leader) && !joinedIsr) {
    if (before.elr.includes(leader)) return 'eligible';
    return before.lastKnownElr.includes(leader) ? 'lastKnownLeader' : 'unclean';
  }
  if (before.leader < 0) return 'offline';
  if (!after.replicas.includes(before.leader)) return 'reassign';
  if (after.isr.includes(before.leader) && leader >= 0) return 'preferred';
  return registrationOf(image, before.leader)?.inControlledShutdown === true ? 'controlledShutdown' : 'offline';
}
