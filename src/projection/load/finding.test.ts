import { expect, test } from 'vitest';
import { arithmeticOf } from './finding.ts';
import type { BrokerLoadView, GaugePart, LinkLoadView, LoadFigures } from '../load-view.ts';

const IDLE = { use: 0, parts: [] };

/** Returns the arithmetic of broker 1's full card, whose links are named `PARTITION PEER`. */
function ofFullCard(uses: Partial<Record<GaugePart['kind'], number>>, ...names: readonly string[]) {
  const parts = Object.entries(uses).map(([kind, use]) => ({ kind, use, peers: [] }) as GaugePart);
  const broker: BrokerLoadView = {
    host: 'b1',
    brokerId: 1,
    threadCount: 1,
    gauges: { networkIn: IDLE, networkOut: { use: 0.9, parts }, disk: IDLE, requestThreads: IDLE },
    requestsPerSecond: { produce: 0, followerFetch: 0, consumerFetch: 0, other: 0 },
  };
  const links = names.map((name): LinkLoadView => {
    const [key = '', peer = ''] = name.split(' ');
    return {
      key,
      peer,
      brokerId: 1,
      kind: peer === 'billing' ? 'consumers' : 'followers',
      bytesPerSecond: 1,
      isFromDisk: false,
    };
  });
  const bottleneck = { limit: 'networkOut', hosts: ['b1'], client: 'p', tiedWith: [] } as const;
  const figures: LoadFigures = {
    atUs: 0,
    brokers: [broker],
    producers: [],
    consumers: [],
    links,
    bottleneck,
    isSteady: true,
    acknowledgment: null,
  };
  return arithmeticOf(figures, bottleneck, { networkBytesPerSecond: 100_000 });
}

const FIRST = ['t-0 b2', 't-0 b3', 't-0 billing'];

test('a card is called so many copies only if every partition sends that many, of about the same size', () => {
  expect(ofFullCard({ followers: 0.5, consumers: 0.25 }, ...FIRST)).toMatchObject({
    kind: 'copies',
    followerCount: 2,
    readerCount: 1,
    eachBytesPerSecond: 25_000,
  });
  expect(ofFullCard({ followers: 0.55, consumers: 0.35 }, ...FIRST, 't-1 b3', 't-1 billing').kind).toBe('card');
  expect(ofFullCard({ followers: 0.3, consumers: 0.6 }, ...FIRST).kind).toBe('card');
});

test('the use of the copies leaves out a small reassignment', () => {
  expect(ofFullCard({ followers: 0.5, consumers: 0.25, move: 0.14 }, ...FIRST)).toMatchObject({
    kind: 'copies',
    use: 0.75,
  });
});

test('a reassignment is named with its share of the card, unless that is small', () => {
  expect(ofFullCard({ followers: 0.4, consumers: 0.2, move: 0.3 }, ...FIRST)).toMatchObject({ kind: 'move', use: 0.3 });
  expect(ofFullCard({ followers: 0.58, consumers: 0.29, move: 0.03 }, ...FIRST).kind).not.toBe('move');
});
