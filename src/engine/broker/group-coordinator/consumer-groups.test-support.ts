import {
  consumerGroupHeartbeatRequest,
  type ConsumerGroupHeartbeatRequest,
} from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import {
  updateMetadataRequest,
  updateMetadataRequestUpdateMetadataBroker,
  updateMetadataRequestUpdateMetadataPartitionState,
} from '../../protocol/generated/update-metadata-request.ts';
import { CONTROLLER_EPOCH, request, TOPIC, TOPIC_ID } from '../broker.test-support.ts';
import { BILLING, Calls, newCoordinator } from './groups.test-support.ts';
import { consumerGroupState } from '../groups/consumer-group.ts';
import { findConsumerGroup } from './consumer-group-work.ts';

/** Drives the members of one group that is subscribed to `orders`. */
export class Members {
  readonly calls: Calls;

  constructor(
    partitionCount: number,
    features = { consumerGroupProtocol: true },
    configs: Readonly<Record<string, string>> = {},
  ) {
    this.calls = new Calls(newCoordinator(configs, [1], features));
    const partitionStates = Array.from({ length: partitionCount }, (_, partitionIndex) =>
      updateMetadataRequestUpdateMetadataPartitionState({ leader: 1, partitionIndex, isr: [1], replicas: [1] }),
    );
    const liveBrokers = [
      updateMetadataRequestUpdateMetadataBroker({
        id: 1,
        endpoints: [{ port: 9092, host: 'b1', listener: 'PLAINTEXT', securityProtocol: 0 }],
      }),
    ];
    const topicStates = [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates }];
    request(
      this.calls.broker,
      'UpdateMetadata',
      updateMetadataRequest({ controllerId: 1, controllerEpoch: CONTROLLER_EPOCH, topicStates, liveBrokers }),
    );
  }

  beat(fields: Partial<ConsumerGroupHeartbeatRequest>): ConsumerGroupHeartbeatResponse {
    const { response } = this.calls.send(
      'ConsumerGroupHeartbeat',
      consumerGroupHeartbeatRequest({ groupId: BILLING, ...fields }),
      fields.memberId ?? 'c',
    );
    if (response === null) throw new Error('an answer expected');
    return response;
  }

  join(memberId: string, fields: Partial<ConsumerGroupHeartbeatRequest> = {}): ConsumerGroupHeartbeatResponse {
    return this.beat({
      memberId,
      memberEpoch: 0,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
      ...fields,
    });
  }

  get state(): string {
    const group = findConsumerGroup(this.calls.broker.state, BILLING);
    return group === null ? 'none' : consumerGroupState(group);
  }
}

export function partitionsOf(response: ConsumerGroupHeartbeatResponse): readonly number[] | null {
  return response.assignment === null
    ? null
    : response.assignment.topicPartitions.flatMap(({ partitions }) => partitions);
}

export function owning(response: ConsumerGroupHeartbeatResponse): Partial<ConsumerGroupHeartbeatRequest> {
  return { memberEpoch: response.memberEpoch, topicPartitions: response.assignment?.topicPartitions ?? null };
}
