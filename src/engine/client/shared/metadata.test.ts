import { NO_CODECS } from '../../kernel/codecs.ts';
import { HEALTHY_DISK } from '../../kernel/machine-contract.ts';
import { describe, expect, test } from 'vitest';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { errorCode } from '../../protocol/errors.ts';
import { metadataResponse, type MetadataResponse } from '../../protocol/generated/metadata-response.ts';
import {
  newNetworkClient,
  nodeOf,
  onNetworkInput,
  queueRequest,
  type NetworkScope,
} from '../../network-client/network-client.ts';
import { networkConfig, metadataConfig } from './client-configs.ts';
import {
  applyMetadata,
  leaderOf,
  leastLoadedNode,
  maybeUpdate,
  newMetadata,
  nextUpdateUs,
  onNodeChange,
  onUpdateFailed,
  partitionOf,
  requestUpdate,
  topicOf,
  updateLeadership,
  type ClientMetadata,
  type MetadataAndNetwork,
} from './metadata.ts';
import { apiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { connectNode } from '../../network-client/connect-node.ts';

const CONFIG = {
  bootstrap: [{ host: 'b1', port: 9092 }],
  maxAgeMs: 300_000,
  retryBackoffMs: 100,
  retryBackoffMaxMs: 1000,
  allowAutoTopicCreation: false,
};

function responseWith(leader: number, leaderEpoch: number, topicId = 'a'.repeat(32)): MetadataResponse {
  return metadataResponse({
    brokers: [1, 2].map((nodeId) => ({ nodeId, host: `b${nodeId}`, port: 9092, rack: null })),
    topics: [
      {
        name: 'orders',
        topicId,
        errorCode: 0,
        isInternal: false,
        topicAuthorizedOperations: -1,
        partitions: [
          {
            partitionIndex: 0,
            leaderId: leader,
            leaderEpoch,
            errorCode: 0,
            replicaNodes: [1, 2],
            isrNodes: [1, 2],
            offlineReplicas: [],
          },
        ],
      },
    ],
  });
}

function metadataFrom(response: MetadataResponse): ClientMetadata {
  // Start from the state with a request in flight.
  return applyMetadata({ ...newMetadata(CONFIG, ['orders']), needsUpdate: false, inFlight: true }, response, 0);
}

describe('cached metadata', () => {
  test('ignores a response with an older leader epoch', () => {
    const after = applyMetadata(metadataFrom(responseWith(2, 5)), responseWith(1, 4), 1000);
    expect(partitionOf(after, 'orders', 0)).toMatchObject({ leader: 2, leaderEpoch: 5 });
    expect(leaderOf(after, 'orders', 0)?.host).toBe('b2');
  });

  test('accepts a response without a leader epoch, as before KIP-320', () => {
    const after = applyMetadata(metadataFrom(responseWith(2, 5)), responseWith(1, -1), 1000);
    expect(partitionOf(after, 'orders', 0)).toMatchObject({ leader: 1, leaderEpoch: -1 });
  });

  test('accepts epoch 0 for a recreated topic', () => {
    const after = applyMetadata(metadataFrom(responseWith(2, 5)), responseWith(1, 0, 'b'.repeat(32)), 1000);
    expect(partitionOf(after, 'orders', 0)).toMatchObject({ leader: 1, leaderEpoch: 0 });
  });
});

describe('a topic that the broker does not know', () => {
  const { brokers, topics } = responseWith(1, 0);
  const unknown = topics.map((topic) => ({
    ...topic,
    topicId: ZERO_UUID,
    errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
    partitions: [],
  }));

  test('is cleared immediately and requested again', () => {
    const after = applyMetadata(metadataFrom(responseWith(2, 5)), metadataResponse({ brokers, topics: unknown }), 1000);
    expect(topicOf(after, 'orders')).toMatchObject({ error: 'UNKNOWN_TOPIC_OR_PARTITION', partitions: [] });
    expect(leaderOf(after, 'orders', 0)).toBeNull();
    expect(after.needsUpdate).toBe(true);
  });

  test('is kept when a newly started broker returns no brokers either', () => {
    const after = applyMetadata(metadataFrom(responseWith(2, 5)), metadataResponse({ topics: unknown }), 1000);
    expect(leaderOf(after, 'orders', 0)?.host).toBe('b2');
    expect(after).toMatchObject({ needsUpdate: true, inFlight: false, failures: 1 });
  });
});

describe('a response that omits a partition', () => {
  test('keeps the partition without a leader and requests an update', () => {
    const complete = responseWith(1, 0);
    const second = complete.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((part) => ({ ...part, partitionIndex: 1 })),
    }));
    const after = metadataFrom({ ...complete, topics: second });
    expect(partitionOf(after, 'orders', 0)).toMatchObject({ partition: 0, leader: -1, error: 'LEADER_NOT_AVAILABLE' });
    expect(partitionOf(after, 'orders', 1)).toMatchObject({ partition: 1, leader: 1 });
    expect(after.needsUpdate).toBe(true);
  });
});

describe('update timing', () => {
  test('updates after the maximum age, or on request once the backoff since the response has passed', () => {
    const metadata = metadataFrom(responseWith(1, 0));
    expect(nextUpdateUs(metadata)).toBe(300_000_000);
    expect(nextUpdateUs(requestUpdate(metadata))).toBe(100_000);
  });

  test('doubles the backoff after each failure up to the maximum', () => {
    let metadata: ClientMetadata = newMetadata(CONFIG, ['orders']);
    const waitsMs: number[] = [];
    for (let i = 0; i < 5; i++) {
      metadata = onUpdateFailed(metadata, 5_000_000);
      waitsMs.push(nextUpdateUs(metadata) / 1000 - 5000);
    }
    expect(waitsMs).toEqual([200, 400, 800, 1000, 1000]);
  });
});

describe('leader hints', () => {
  const b2 = { nodeId: 2, host: 'b2', port: 9092 };
  const hints = (leaderId: number, leaderEpoch: number) => [{ topic: 'orders', partition: 0, leaderId, leaderEpoch }];

  test("applies a newer leader and keeps the partition's other fields", () => {
    const after = updateLeadership(metadataFrom(responseWith(1, 5)), hints(2, 6), [b2]);
    expect(partitionOf(after, 'orders', 0)).toMatchObject({ leader: 2, leaderEpoch: 6, replicas: [1, 2], isr: [1, 2] });
    expect(after.brokers.map((node) => node.nodeId)).toEqual([1, 2]);
  });

  test('ignores a leader that is stale, unknown or without an address', () => {
    const before = metadataFrom(responseWith(1, 5));
    for (const [leaderId, leaderEpoch] of [
      [2, 5],
      [2, 4],
      [-1, 6],
      [7, 6],
    ] as const)
      expect(updateLeadership(before, hints(leaderId, leaderEpoch), [])).toBe(before);
  });
});

describe('node selection', () => {
  const scope = (): NetworkScope & { readonly effects: unknown[] } => {
    let connection = 0;
    return {
      context: {
        nowUs: 1_000_000,
        nowMs: 1000,
        draw: () => 1,
        allocate: (sizeBytes) => new Uint8Array(sizeBytes),
        codecs: NO_CODECS,
        nextConnection: () => ++connection,
        ...HEALTHY_DISK,
      },
      effects: [],
    };
  };
  const clientConfig = { ...networkConfig({}, { owner: 'test', clientId: 'test' }), discoverApiVersions: false };

  function connectedTo(nodeId: number, over: NetworkScope): MetadataAndNetwork {
    const state: MetadataAndNetwork = {
      metadata: requestUpdate(metadataFrom(responseWith(1, 0))),
      net: newNetworkClient(clientConfig),
    };
    const request = {
      node: { nodeId, host: `b${nodeId}`, port: 9092 },
      api: 'ApiVersions',
      version: 3,
      body: apiVersionsRequest(),
      tag: '',
      expectsResponse: true,
    } as const;
    const { client } = queueRequest(state.net, request, over);
    return { ...state, net: onNetworkInput(client, { type: 'connected', owner: 'test', connection: 1 }, over).client };
  }

  test('prefers a busy connected node to a disconnected one', () => {
    for (const nodeId of [1, 2]) {
      const over = scope();
      expect(leastLoadedNode(connectedTo(nodeId, over), over)?.nodeId).toBe(nodeId);
    }
  });

  describe('with metadata.recovery.strategy=rebootstrap', () => {
    const known = (): ClientMetadata => ({
      ...requestUpdate(metadataFrom(responseWith(1, 0))),
      config: metadataConfig({ configs: {}, bootstrap: [{ host: 'bootstrap', port: 9092 }], features: KRAFT_FEATURES }),
    });
    const hostOf = (state: MetadataAndNetwork, over: NetworkScope): unknown =>
      leastLoadedNode(maybeUpdate(state, over), over)?.host;

    test('returns to the bootstrap servers only when all known brokers are in backoff', () => {
      const over = scope();
      let net = newNetworkClient(clientConfig);
      const hosts = known().brokers.map((node, i) => {
        net = connectNode(net, node, over);
        const connection = nodeOf(net, node.nodeId)?.connection ?? i;
        net = onNetworkInput(net, { type: 'closed', owner: 'test', connection, reason: 'refused' }, over).client;
        return hostOf({ metadata: known(), net }, over);
      });
      expect(hosts).toEqual(['b2', 'bootstrap']);
    });

    test('returns to the bootstrap servers after the trigger time without metadata', () => {
      const over = scope();
      const recovery = { usesBootstrap: false, sinceUs: over.context.nowUs - 301_000_000 };
      expect(hostOf({ metadata: { ...known(), recovery }, net: newNetworkClient(clientConfig) }, over)).toBe(
        'bootstrap',
      );
    });

    test('uses the bootstrap servers from REBOOTSTRAP_REQUIRED until the next response', () => {
      const required = applyMetadata(known(), metadataResponse({ errorCode: errorCode('REBOOTSTRAP_REQUIRED') }), 0);
      expect(required).toMatchObject({ needsUpdate: true, recovery: { usesBootstrap: true } });
      expect(applyMetadata(required, responseWith(1, 0), 0).recovery.usesBootstrap).toBe(false);
    });
  });

  test('opens one connection and waits for it when no node is connected', () => {
    const over = scope();
    const begun = maybeUpdate(
      { metadata: requestUpdate(metadataFrom(responseWith(1, 0))), net: newNetworkClient(clientConfig) },
      over,
    );
    expect(begun.metadata).toMatchObject({ inFlight: false, needsUpdate: true });
    const again = maybeUpdate({ ...begun, metadata: onNodeChange(begun.metadata) }, over);
    expect(over.effects.filter((effect) => (effect as { type: string }).type === 'connect')).toHaveLength(1);
    const ready = onNetworkInput(again.net, { type: 'connected', owner: 'test', connection: 1 }, over);
    expect(ready.events.map((event) => event.type)).toEqual(['nodeReady']);
    expect(maybeUpdate({ net: ready.client, metadata: onNodeChange(again.metadata) }, over).metadata.inFlight).toBe(
      true,
    );
  });
});
