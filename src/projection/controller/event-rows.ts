import { isBeingReassigned } from '../../engine/protocol/assignment.ts';
import type { ControllerEvent } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { Task } from '../../engine/control-plane/zookeeper/controller/steps.ts';
import type { EventRow } from './controller-view.ts';
import { pluralize } from '../words-en.ts';

export function eventRow(event: ControllerEvent): EventRow {
  return { type: event.type, about: eventSubject(event) };
}

function eventSubject(event: ControllerEvent): string {
  switch (event.type) {
    case 'PartitionModifications':
    case 'TopicUncleanLeaderElectionEnable':
      return event.topic;
    case 'PartitionReassignmentIsrChange':
      return event.key;
    case 'LeaderAndIsrResponseReceived':
    case 'TopicDeletionStopReplicaResponseReceived':
      return `broker ${event.brokerId}`;
    case 'Request':
      return 'brokerId' in event.frame.body
        ? `${event.frame.api}, broker ${event.frame.body.brokerId}`
        : event.frame.api;
    default:
      return '';
  }
}

/** Describes a step of a controller event, using the names in Kafka's source code. */
export function stepText(task: Task): string {
  switch (task.type) {
    case 'brokersGone':
      return `onBrokerFailure ${task.brokers.join(', ')}`;
    case 'brokersCame':
      return `onBrokerStartup ${task.brokers.map((broker) => broker.id).join(', ')}`;
    case 'offlineLeaders':
      return 'partitions without leader → OfflinePartition';
    case 'triggerOnline':
      return 'triggerOnlinePartitionStateChange';
    case 'partitionsTo':
      return `${partitions(task.keys)} → ${task.state}`;
    case 'partitionsOnline':
      return `${partitions(task.keys)} → OnlinePartition (${task.strategy})`;
    case 'replicasTo':
      return `${pluralize(task.replicas.length, 'replica')} → ${task.state}`;
    case 'hostedTo':
      return `replicas of ${task.brokers.join(', ')} → ${task.state}`;
    case 'takeOffline':
      return `replicas of ${task.brokerId} → OfflineReplica`;
    case 'changeStates':
      return `${task.change.type === 'elect' ? `elect (${task.change.strategy})` : task.change.type} ${partitions(task.keys)}`;
    case 'sendBatch':
      return 'sendRequestsToBrokers';
    case 'sendMetadata':
    case 'metadataUnlessSent':
      return 'sendUpdateMetadataRequest';
    case 'deleteZnodes':
      return `delete ${task.paths.join(', ')}`;
    case 'stopFollowers':
      return `StopReplica ${task.brokerId}`;
    case 'reassign':
      return isBeingReassigned(task.assignment)
        ? `onPartitionReassignment ${task.key}`
        : `cancel reassignment ${task.key}`;
    case 'writeAssignment':
    case 'assignInMemory':
      return `${task.key}: replicas ${task.assignment.replicas.join(', ')}`;
    default:
      return task.type;
  }
}

function partitions(keys: readonly string[]): string {
  return keys.length === 1 ? (keys[0] ?? '') : pluralize(keys.length, 'partition');
}
