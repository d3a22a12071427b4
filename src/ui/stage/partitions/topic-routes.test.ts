import { expect, test } from 'vitest';
import type { MessageContent, StoryMessage } from '../../../projection/story/story-view.ts';
import type { MessageRoute } from '../motion/message-route.ts';
import type { TopicLink } from './topic-links.ts';
import { routeLinks, routeMessage, type Ends } from './topic-routes.ts';

const ENDS: Ends = new Map(
  Object.entries({
    producer: [0, 0, 200, 160],
    'lane orders-0': [230, 100, 650, 100],
    'corridor orders-0': [334, 114, 0, 0],
    'title orders-0': [380, 104, 60, 16],
    'track orders-0': [334, 122, 534, 78],
    'well orders-0': [334, 138, 398, 44],
    'waiting orders-0': [736, 149, 136, 22],
    'coordinator orders billing': [230, 300, 650, 80],
    'session c': [700, 350, 170, 20],
    'transaction t': [230, 250, 650, 30],
    'member c': [1060, 50, 250, 120],
    'work c': [1068, 120, 236, 34],
  } as const).map(([name, [x, y, width, height]]) => [name, { x, y, width, height }]),
);

const LINKS: readonly TopicLink[] = (
  [
    { kind: 'produce', client: 'p', from: 'producer', to: 'lane orders-0', key: 'orders-0' },
    { kind: 'fetch', client: 'c', from: 'member c', to: 'lane orders-0', key: 'orders-0' },
    { kind: 'group', client: 'c', from: 'member c', to: 'coordinator orders billing', key: null },
    { kind: 'transaction', client: 'c', from: 'member c', to: 'transaction t', key: null },
  ] as const
).map((link) => ({ ...link, server: 'b1', line: 'solid' }));

function routeOf(
  client: string,
  api: string,
  link: MessageContent['link'],
  { isResponse = false, isNarrow = false, lostUs = null as number | null } = {},
): MessageRoute | undefined {
  const message: StoryMessage = {
    id: '1',
    packetId: 1,
    client,
    server: 'b1',
    isResponse,
    api,
    sentUs: 0,
    arrivesUs: 1,
    state: 'travelling',
    lostUs,
    isLabelled: true,
    key: link === 'records' ? 'orders-0' : null,
    error: null,
    content: { link, kind: 'other' },
  };
  const links = routeLinks(LINKS, ENDS, isNarrow);
  return routeMessage(message, { links, ends: ENDS, nextSlotXs: new Map([['orders-0', 300]]), isNarrow });
}

test('a Produce request travels above its lane, and its record drops into the slot at the end', () => {
  const route = routeOf('p', 'Produce', 'records');
  expect([route?.path.at(-1), route?.slot]).toEqual([
    { x: 634, y: 114 },
    { x: 634, y: 160 },
  ]);
});

test('an acknowledgment that will be lost stops before the title of its lane', () => {
  const startOf = (lostUs: number | null) => routeOf('p', 'Produce', 'records', { isResponse: true, lostUs })?.path[0];
  expect([startOf(null)?.x, startOf(1)]).toEqual([200, { x: 440, y: 114 }]);
});

test('a Fetch request starts at the consumer and waits at the right of the lane', () => {
  const route = routeOf('c', 'Fetch', 'records');
  expect([route?.path[0]?.x, route?.waitingPlace, route?.slot]).toEqual([1060, { x: 804, y: 160 }, undefined]);
});

test('the records of a Fetch response drop into the consumer', () => {
  expect(routeOf('c', 'Fetch', 'records', { isResponse: true })?.slot).toEqual({ x: 1112, y: 137 });
});

test.each([
  ['OffsetCommit', 360],
  ['TxnOffsetCommit', 360],
  ['EndTxn', 265],
])('%s reaches the coordinator that serves it', (api, y) => {
  expect(routeOf('c', api, 'coordinator')?.path.at(-1)).toEqual({ x: 880, y });
});

test("a follower's Fetch request is not drawn", () => {
  expect(routeOf('b2', 'Fetch', 'records')).toBeUndefined();
});

test('a narrow stage draws messages as tokens', () => {
  expect(routeOf('c', 'Fetch', 'records', { isNarrow: true })?.isCompact).toBe(true);
});
