import { unreachable } from '../../../kernel/assert.ts';
import { addBrokers, removeBrokers, sendMetadataIfNoneSent, sendMetadata } from './broker-changes.ts';
import {
  completeDeletion,
  deleteReplicas,
  markDeletionStarted,
  failDeletion,
  failDeletionOn,
  resumeDeletionOf,
  resumeDeletionOn,
  resumeDeletions,
} from './deletion.ts';
import { respondToElection, readZkElection } from './elect-leaders.ts';
import { offlineLeaders, partitionsOnline, transitionPartitions, triggerOnline } from './partition-states.ts';
import { respondToReassignments } from './reassignment-requests.ts';
import {
  assignInMemory,
  completeReassignments,
  finishReassignment,
  moveLeader,
  proceedReassignment,
  readZkReassignment,
  reassign,
  resumeReassignments,
  trimZkReassignment,
  writeAssignment,
} from './reassignment.ts';
import { transitionHostedReplicas, transitionReplicas, takeOffline } from './replica-states.ts';
import { sendBatch } from './request-batch.ts';
import { respondToShutdown, stopFollowers } from './shutdown.ts';
import { changeStates } from './state-writes.ts';
import { awaitZooKeeper, type Work } from './state.ts';
import type { Task } from './steps.ts';
import { guarded } from './zookeeper-calls.ts';

/** Runs one task of the current event. A task that calls ZooKeeper suspends the event until the response arrives. */
export function runTask(work: Work, task: Task): void {
  switch (task.type) {
    case 'brokersGone':
      return removeBrokers(work, task.brokers);
    case 'brokersCame':
      return addBrokers(work, task.brokers);
    case 'offlineLeaders':
      return offlineLeaders(work);
    case 'triggerOnline':
      return triggerOnline(work, task.topic);
    case 'partitionsTo':
      return transitionPartitions(work, task);
    case 'partitionsOnline':
      return partitionsOnline(work, task);
    case 'replicasTo':
      return transitionReplicas(work, task);
    case 'hostedTo':
      return transitionHostedReplicas(work, task);
    case 'takeOffline':
      return takeOffline(work, task.brokerId, task.keys);
    case 'changeStates':
      return changeStates(work, task.keys, task.change);
    case 'sendBatch':
      return sendBatch(work);
    case 'sendMetadata':
      return sendMetadata(work, task);
    case 'metadataUnlessSent':
      return sendMetadataIfNoneSent(work, task.brokers);
    case 'deleteZnodes':
      return deleteZnodes(work, task.paths);
    case 'stopFollowers':
      return stopFollowers(work, task);
    case 'answerShutdown':
      return respondToShutdown(work, task);
    case 'answerElection':
      return respondToElection(work, task);
    case 'readZkElection':
      return readZkElection(work);
    default:
      return runLongTask(work, task);
  }
}

/** Runs a reassignment or deletion task. These operations span many events. */
function runLongTask(work: Work, task: LongTask): void {
  switch (task.type) {
    case 'completeReassignments':
      return completeReassignments(work, task.keys);
    case 'reassign':
      return reassign(work, task);
    case 'proceedReassignment':
      return proceedReassignment(work, task.key);
    case 'moveLeader':
      return moveLeader(work, task.key);
    case 'writeAssignment':
      return writeAssignment(work, task);
    case 'assignInMemory':
      return assignInMemory(work, task.key, task.assignment);
    case 'finishReassignment':
      return finishReassignment(work, task.key);
    case 'resumeReassignments':
      return resumeReassignments(work, task);
    case 'readZkReassignment':
      return readZkReassignment(work);
    case 'trimZkReassignment':
      return trimZkReassignment(work, task.keys);
    case 'answerReassignments':
      return respondToReassignments(work, task.requestId, task.outcomes);
    case 'resumeDeletions':
      return resumeDeletions(work);
    case 'resumeDeletionOf':
      return resumeDeletionOf(work, task.topics);
    case 'resumeDeletionOn':
      return resumeDeletionOn(work, task.brokers);
    case 'failDeletion':
      return failDeletion(work, task.replicas);
    case 'failDeletionOn':
      return failDeletionOn(work, task.brokers);
    case 'deletionBegun':
      return markDeletionStarted(work, task.topics);
    case 'deleteReplicas':
      return deleteReplicas(work, task.topics);
    case 'completeDeletion':
      return completeDeletion(work, task.topic);
    default:
      return unreachable(task);
  }
}

type LongTask = Exclude<Task, { type: ShortTaskType }>;
type ShortTaskType =
  | 'brokersGone'
  | 'brokersCame'
  | 'offlineLeaders'
  | 'triggerOnline'
  | 'partitionsTo'
  | 'partitionsOnline'
  | 'replicasTo'
  | 'hostedTo'
  | 'takeOffline'
  | 'changeStates'
  | 'sendBatch'
  | 'sendMetadata'
  | 'metadataUnlessSent'
  | 'deleteZnodes'
  | 'stopFollowers'
  | 'answerShutdown'
  | 'answerElection'
  | 'readZkElection';

function deleteZnodes(work: Work, paths: readonly string[]): void {
  if (paths.length === 0) return;
  awaitZooKeeper(
    work,
    paths.map((path) => guarded(work, { op: 'delete', path, version: -1 })),
    { type: 'ignored' },
  );
}
