import { describe, expect, test } from 'vitest';
import type { MessageView } from '../../../projection/view.ts';
import { en } from '../../i18n/en.ts';
import { ko } from '../../i18n/ko.ts';
import { layoutStage } from '../../layout/stage-layout.ts';
import { roughMeasure } from '../../layout/text-measure.ts';
import { messagesInFocus, packetsAt, packetUnder, routeCache, tagsFor } from './packet-painter.ts';

const LAYOUT = layoutStage({
  width: 1120,
  height: 712,
  brokers: [1, 2, 3].map((brokerId) => ({ host: `b${brokerId}`, brokerId })),
  servers: ['zk1', 'zk2', 'zk3'],
  producers: [{ host: 'producer-1', height: 130 }],
  consumers: [{ host: 'consumer-1', height: 110 }],
  admins: [],
  partitions: [{ key: 'orders-0', topic: 'orders', partition: 0, replicas: [1, 2, 3] }],
  focus: 'orders-0',
});

function message(change: Partial<MessageView>): MessageView {
  return {
    id: 1,
    kind: 'fetch',
    from: 'b2',
    to: 'b1',
    sentUs: 1000,
    arrivesUs: 2000,
    label: 'Fetch 16',
    api: 'Fetch',
    answer: false,
    held: false,
    sizeBytes: 90,
    ...change,
  };
}

function at(
  messages: readonly MessageView[],
  nowUs: number,
  still = false,
  { stage } = en,
): ReturnType<typeof packetsAt> {
  return packetsAt({ layout: LAYOUT, messages, nowUs, routes: routeCache(LAYOUT), still, strings: stage.tag });
}

describe('packets of a frame', () => {
  test('draws a packet only between its send and arrival times', () => {
    expect(at([message({})], 999)).toEqual([]);
    expect(at([message({})], 1000)).toHaveLength(1);
    expect(at([message({})], 1999)).toHaveLength(1);
    expect(at([message({})], 2000)).toEqual([]);
  });

  test('positions a packet in proportion to the elapsed time', () => {
    const half = at([message({})], 1500)[0];
    const quarter = at([message({})], 1250)[0];
    expect((half?.along ?? 0) * 2).toBeCloseTo(half?.route.track.length ?? -1);
    expect((quarter?.along ?? 0) * 4).toBeCloseTo(half?.route.track.length ?? -1);
  });

  test('keeps a packet that is held by a cut link in front of the cut', () => {
    const held = at([message({ held: true })], 99_000)[0];
    expect((held?.along ?? 0) * 4).toBeCloseTo(held?.route.track.length ?? -1);
  });

  test('does not move packets with reduced motion', () => {
    expect(at([message({})], 1100, true)[0]?.at).toEqual(at([message({})], 1900, true)[0]?.at);
  });

  test.each([
    { from: 'b2', to: 'b1', answer: { from: 'b2', to: 'b1' } },
    { from: 'b3', to: 'b1', answer: { from: 'b1', to: 'b3' } },
  ])('keeps a fetch from $from clear of a response on its route with reduced motion', ({ answer, ...way }) => {
    const [fetch, records] = at([message(way), message({ ...answer, id: 2, kind: 'data', answer: true })], 1500, true);
    expect(Math.abs((fetch?.at.x ?? 0) - (records?.at.x ?? 0))).toBeGreaterThan(12);
  });

  test('translates tags and labels an empty response as empty', () => {
    const messages = ['LeaderAndIsr epoch 1', 'UpdateMetadata refused', 'HW', 'HW 4'].map((label) =>
      message({ label }),
    );
    expect(at(messages, 1500, false, ko).map(({ text }) => text)).toEqual([
      'LeaderAndIsr 에포크 1',
      'UpdateMetadata 거부됨',
      '빈 응답',
      'HW 4',
    ]);
  });

  test('does not draw a message that has no route on the stage', () => {
    expect(at([message({ from: 'nobody', to: 'b1' })], 1500)).toEqual([]);
  });

  test("tags only the focused leader's traffic on a phone, with one stable tag per lane", () => {
    const far = { from: 'b3', to: 'b1' };
    const packets = at(
      [
        message({ id: 1, from: 'b1', to: 'b2' }),
        message({ id: 2, ...far }),
        message({ id: 3, ...far, sentUs: 1600, arrivesUs: 2000 }),
      ],
      1700,
    );
    const tagged = (before: ReadonlyMap<number, 'right'>, leaders: readonly string[] | null) =>
      tagsFor(packets, before, roughMeasure, { leaders }).map((tag) => tag.id);
    expect(tagged(new Map(), null)).toEqual([1, 2, 3]);
    expect(tagged(new Map(), ['b1'])).toEqual([2]);
    expect(tagged(new Map([[3, 'right']]), ['b1'])).toEqual([3]);
  });

  test('hides fetches of other partitions on a phone, but not held, rejected or unrelated messages', () => {
    const other = { from: 'b1', to: 'b2' };
    const changes = [
      {},
      other,
      { ...other, answer: true },
      { ...other, held: true },
      { answer: true, label: 'refused' },
      { ...other, api: 'JoinGroup' },
      { answer: true },
    ];
    const messages = changes.map((change, id) => message({ ...change, id }));
    expect(messagesInFocus(messages, ['b1']).map(({ id }) => id)).toEqual([0, 2, 3, 4, 5]);
    expect(messagesInFocus(messages, null)).toBe(messages);
  });

  test('gives ZooKeeper packets no tag, and hit-tests both packets and tags', () => {
    const packets = at([message({}), message({ id: 2, kind: 'zk', from: 'b1', to: 'zk1', label: 'getData' })], 1500);
    const tags = tagsFor(packets, new Map(), roughMeasure);
    expect(tags.map((tag) => tag.id)).toEqual([1]);
    const [first] = packets;
    const [tag] = tags;
    if (first === undefined || tag === undefined) throw new Error('expected a packet with a tag');
    expect(packetUnder(packets, tags, { x: first.at.x + 3, y: first.at.y })?.id).toBe(1);
    expect(packetUnder(packets, tags, { x: tag.rect.x + 2, y: tag.rect.y + 2 })?.id).toBe(1);
    expect(packetUnder(packets, tags, { x: 5, y: 5 })).toBeNull();
  });
});
