import { describe, expect, test } from 'vitest';
import { emptyArray } from '../engine/kernel/persistent-array.ts';
import type { Packet } from '../engine/machine/contract.ts';
import type { WireMessage } from '../engine/protocol/wire.ts';
import type { World } from '../engine/world/world-state.ts';
import { messagesOf, withAdminMessagesOnly } from './messages.ts';
import { EMPTY_VIEW } from './view.ts';

const HOSTS = ['b1', 'b2', 'producer-1', 'consumer-1', 'admin'];
const KINDS = ['kafka', 'kafka', 'producer', 'consumer', 'admin'];

function metadata(from: string, to: string): Packet {
  const message = {
    kind: 'request',
    api: 'Metadata',
    version: 12,
    correlationId: 1,
    clientId: from,
    body: {},
    sizeBytes: 40,
  } as unknown as WireMessage;
  return {
    kind: 'data',
    from: HOSTS.indexOf(from),
    to: HOSTS.indexOf(to),
    fromSocket: 1,
    toSocket: 1,
    port: 9092,
    message,
    sizeBytes: 40,
    sentUs: 0,
    arrivesUs: 1000,
    sequence: 1,
  };
}

/** Builds a minimal world that has only these packets in flight. */
function worldWith(...packets: readonly Packet[]): World {
  const runners = KINDS.map((kind, rank) => ({
    heap: { items: packets.flatMap((packet) => (rank === packet.to ? { input: { type: 'packet', packet } } : [])) },
    state: { links: emptyArray() },
    environment: { spec: { process: { kind } } },
  }));
  return { runners, topology: { hosts: HOSTS } } as unknown as World;
}

function fetched(errorCode: number, highWatermark: number): Packet {
  const responses = [{ topic: 'orders', partitions: [{ partitionIndex: 0, errorCode, highWatermark, records: null }] }];
  const message = {
    kind: 'response',
    api: 'Fetch',
    version: 12,
    correlationId: 1,
    body: { responses },
    sizeBytes: 40,
  } as unknown as WireMessage;
  return { ...metadata('b1', 'b2'), message };
}

describe('in-flight messages', () => {
  test.each([
    ['producer-1', 'b1', 'produce'],
    ['b2', 'producer-1', 'produce'],
    ['consumer-1', 'b1', 'fetch'],
    ['admin', 'b1', 'control'],
    ['b1', 'b2', 'control'],
  ] as const)('gives Metadata from %s to %s the kind %s', (from, to, kind) => {
    expect(messagesOf(worldWith(metadata(from, to))).messages).toMatchObject([{ from, to, kind, api: 'Metadata' }]);
  });

  test('labels a failed fetch as rejected instead of showing a high watermark of -1', () => {
    expect(messagesOf(worldWith(fetched(0, 7))).messages).toMatchObject([{ label: 'HW 7' }]);
    expect(messagesOf(worldWith(fetched(74, -1))).messages).toMatchObject([{ label: 'refused' }]);
  });

  test('keeps admin client messages when over the limit, and counts the rest', () => {
    const others = Array.from({ length: 510 }, () => metadata('b2', 'b1'));
    const all = messagesOf(worldWith(...others, metadata('admin', 'b2'), metadata('b1', 'admin')));
    expect([all.messages.length, all.unseenMessageCount]).toEqual([502, 10]);
    const thin = withAdminMessagesOnly({
      ...EMPTY_VIEW,
      ...all,
      admins: [{ host: 'admin', name: 'admin', process: 'running' }],
    });
    expect(thin).toMatchObject({ messages: [{ to: 'admin' }, { from: 'admin' }], unseenMessageCount: 510 });
  });
});
