import {
  leaderAndIsrRequest,
  leaderAndIsrRequestLeaderAndIsrPartitionState,
} from '../../protocol/generated/leader-and-isr-request.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataBroker,
  updateMetadataRequestUpdateMetadataPartitionState,
} from '../../protocol/generated/update-metadata-request.ts';
import { CONTROLLER_EPOCH, request, step, type TestBroker } from '../broker.test-support.ts';
import { partitionKey } from '../state/broker-state.ts';
import { COORDINATOR_LOADING } from '../contract/owners.ts';
import type { CoordinatorTopic } from '../metadata/internal-topics.ts';

/** The state of a coordinator partition, as sent by the controller in a test. */
export interface TestCoordinatorPartition {
  readonly topic: CoordinatorTopic;
  readonly partition?: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  /** The replicas, which are all alive and in sync. */
  readonly replicas: readonly number[];
}

const TOPIC_IDS = {
  __consumer_offsets: '1'.repeat(32),
  __share_group_state: '5'.repeat(32),
  __transaction_state: '2'.repeat(32),
} as const;

/** Sends UpdateMetadata and LeaderAndIsr for one partition, and finishes loading it if the broker is the leader. */
export function assignAndLoadPartition(broker: TestBroker, assignment: TestCoordinatorPartition): void {
  assignCoordinatorPartition(broker, assignment);
  const { topic, partition = 0 } = assignment;
  const name = partitionKey(topic, partition);
  if (broker.timers.delete(`${COORDINATOR_LOADING}/${name}`))
    step(broker, { type: 'timer', owner: COORDINATOR_LOADING, name });
}

/** Sends UpdateMetadata and LeaderAndIsr for one partition without finishing the load. */
export function assignCoordinatorPartition(
  broker: TestBroker,
  { topic, partition = 0, leader, leaderEpoch, replicas }: TestCoordinatorPartition,
): void {
  const topicId = TOPIC_IDS[topic];
  const fields = {
    controllerEpoch: CONTROLLER_EPOCH,
    leader,
    leaderEpoch,
    isr: replicas,
    replicas,
    partitionIndex: partition,
  };
  const liveBrokers = replicas.map((id) =>
    updateMetadataRequestUpdateMetadataBroker({
      id,
      rack: null,
      endpoints: [{ port: 9092, host: `b${id}`, listener: 'PLAINTEXT', securityProtocol: 0 }],
    }),
  );
  const controller = { controllerId: 1, controllerEpoch: CONTROLLER_EPOCH };
  const known = updateMetadataRequestUpdateMetadataPartitionState({ ...fields, zkVersion: leaderEpoch });
  request(
    broker,
    'UpdateMetadata',
    updateMetadataRequest({
      ...controller,
      topicStates: [{ topicName: topic, topicId, partitionStates: [known] }],
      liveBrokers,
    }),
  );
  const state = leaderAndIsrRequestLeaderAndIsrPartitionState({ ...fields, partitionEpoch: leaderEpoch });
  request(
    broker,
    'LeaderAndIsr',
    leaderAndIsrRequest({ ...controller, topicStates: [{ topicName: topic, topicId, partitionStates: [state] }] }),
    'controller',
  );
  const requested = broker.effects.find((effect) => effect.type === 'zk');
  if (requested?.type !== 'zk') return;
  const results = requested.operations.map(() => ({ ok: false, op: 'getData', error: 'NONODE' }) as const);
  step(broker, { type: 'zkAnswer', tag: requested.tag, results });
}
