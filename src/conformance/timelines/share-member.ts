import { latestVersion } from '../../engine/protocol/api-versions.ts';
import { ZERO_UUID } from '../../engine/protocol/codec.ts';
import { makeRequest } from '../../engine/protocol/frames.ts';
import type { ResponseBodies, ApiName, RequestBodies } from '../../engine/protocol/generated/apis.ts';
import { describeTopicPartitionsRequest } from '../../engine/protocol/generated/describe-topic-partitions-request.ts';
import { findCoordinatorRequest } from '../../engine/protocol/generated/find-coordinator-request.ts';
import type { ShareAcknowledgeResponse } from '../../engine/protocol/generated/share-acknowledge-response.ts';
import {
  type ShareFetchRequest,
  type ShareFetchRequestAcknowledgementBatch,
  shareFetchRequestFetchPartition,
  shareFetchRequest,
} from '../../engine/protocol/generated/share-fetch-request.ts';
import type { ShareFetchResponse } from '../../engine/protocol/generated/share-fetch-response.ts';
import { shareGroupHeartbeatRequest } from '../../engine/protocol/generated/share-group-heartbeat-request.ts';
import type { ShareGroupHeartbeatResponse } from '../../engine/protocol/generated/share-group-heartbeat-response.ts';
import { ACKNOWLEDGE_TYPES, CLOSE_SESSION_EPOCH, OPEN_SESSION_EPOCH } from '../../engine/protocol/share-protocol.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { Exchange } from './probe.ts';
import { type RecordedCluster, brokerServer, type Server } from './recorded-cluster.ts';

const RESPONSE_LIMIT_MS = 70_000;

/** A share consumer of partition 0 of a topic that sends single requests, as the recorder did. */
export class RecordedShareMember {
  private readonly cluster: RecordedCluster;
  private readonly names: { readonly groupId: string; readonly topic: string; readonly clientId: string };
  private readonly memberId: string;
  private memberEpoch = 0;
  private session: { readonly last: Exchange; readonly epoch: number } | null = null;

  constructor(cluster: RecordedCluster, names: RecordedShareMember['names']) {
    this.cluster = cluster;
    this.names = names;
    this.memberId = names.clientId.padEnd(22, '_').slice(-22);
  }

  /** Returns the id of the group's coordinator, or -1. The first call creates `__consumer_offsets`. */
  findCoordinator(): number {
    return this.cluster.request(
      this.anyBroker(),
      'FindCoordinator',
      3,
      findCoordinatorRequest({ key: this.names.groupId }),
    ).nodeId;
  }

  heartbeat(
    subscribedTopicNames: readonly string[] | null = this.memberEpoch === 0 ? [this.names.topic] : null,
  ): ShareGroupHeartbeatResponse {
    const request = this.frame(
      'ShareGroupHeartbeat',
      shareGroupHeartbeatRequest({ ...this.identity(), memberEpoch: this.memberEpoch, subscribedTopicNames }),
    );
    const response = this.responseTo(
      this.cluster.probe.send(brokerServer(this.findCoordinator()), request),
    ) as ShareGroupHeartbeatResponse;
    this.memberEpoch = response.memberEpoch;
    return response;
  }

  fetch(limits: Pick<ShareFetchRequest, 'maxWaitMs' | 'maxRecords'>): ShareFetchResponse {
    return this.inSession('ShareFetch', [], { ...limits, minBytes: 1, batchSize: limits.maxRecords });
  }

  acknowledge(batches: readonly ShareFetchRequestAcknowledgementBatch[]): ShareAcknowledgeResponse {
    return this.inSession('ShareAcknowledge', batches, {
      isRenewAck: batches.some(({ acknowledgeTypes }) => acknowledgeTypes.includes(ACKNOWLEDGE_TYPES.indexOf('renew'))),
    });
  }

  /** Closes the session and leaves the group. Returns the error code of the last heartbeat. */
  close(): number {
    if (this.session !== null) this.inSession('ShareAcknowledge', [], { shareSessionEpoch: CLOSE_SESSION_EPOCH });
    this.memberEpoch = -1;
    return this.heartbeat().errorCode;
  }

  private inSession<Api extends 'ShareFetch' | 'ShareAcknowledge'>(
    api: Api,
    acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[],
    fields: Partial<ShareFetchRequest>,
  ): ResponseBodies[Api] {
    const { cluster, session } = this;
    const [topic] = cluster.request(
      this.anyBroker(),
      'DescribeTopicPartitions',
      0,
      describeTopicPartitionsRequest({ topics: [{ name: this.names.topic }] }),
    ).topics;
    const topics = [
      {
        topicId: topic?.topicId ?? ZERO_UUID,
        partitions: [shareFetchRequestFetchPartition({ acknowledgementBatches })],
      },
    ];
    const body = shareFetchRequest({
      ...this.identity(),
      shareSessionEpoch: session?.epoch ?? OPEN_SESSION_EPOCH,
      topics,
      ...fields,
    });
    const request = this.frame(api, body);
    const last =
      session === null
        ? cluster.probe.send(brokerServer(topic?.partitions[0]?.leaderId ?? -1), request)
        : cluster.probe.sendAfter(session.last, request);
    last.keepsConnection = body.shareSessionEpoch !== CLOSE_SESSION_EPOCH;
    this.session = null;
    const response = this.responseTo(last) as ResponseBodies[Api];
    if (last.keepsConnection && response.errorCode === 0) this.session = { last, epoch: body.shareSessionEpoch + 1 };
    return response;
  }

  private identity(): { readonly groupId: string; readonly memberId: string } {
    return { groupId: this.names.groupId, memberId: this.memberId };
  }

  private anyBroker(): Server {
    return brokerServer(clusterImage(this.cluster.world).liveBrokers[0] ?? -1);
  }

  private frame(api: ApiName, body: RequestBodies[ApiName]): RequestFrame {
    return makeRequest({
      api,
      version: latestVersion({ release: '4.4' }, api),
      correlationId: 0,
      clientId: this.names.clientId,
      body,
    }) as RequestFrame;
  }

  private responseTo(exchange: Exchange): ResponseBodies[ApiName] {
    this.cluster.runUntil(RESPONSE_LIMIT_MS, () => exchange.result !== undefined);
    if (typeof exchange.result !== 'object') throw new Error(`${exchange.request.api} got no response`);
    return exchange.result.body;
  }
}
