import { expect, test } from 'vitest';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { askedRun } from '../../testing/asked-run.ts';
import type { EventView } from '../../projection/view.ts';
import { NOTHING_READ, readingMs, readOn, type Reading } from './reading.ts';
import { servers } from '../../testing/servers.ts';

const FRAME_MS = 50;
const cluster = askedRun(killTheLeader).view();
const UNTOUCHED = { cluster, lastBeforeDeed: null, oldestUs: 0 } as const;

test('at four times speed, shows each sentence for its reading time and counts skipped events', () => {
  const run = askedRun(killTheLeader);
  run.playTo(60_000);
  const all = run.view().events;
  const read: { readonly reading: Reading; readonly fromMs: number }[] = [];
  let reading = NOTHING_READ;
  for (let nowMs = 0; nowMs < 15_000; nowMs += FRAME_MS) {
    const events = all.filter((told) => told.atUs <= nowMs * 4 * 1000);
    const next = readOn(reading, { ...UNTOUCHED, events, focus: 'orders-0', language: 'en', nowMs, isPlaying: true });
    if (next !== reading) read.push({ reading: next, fromMs: nowMs });
    reading = next;
  }
  expect(read.length).toBeGreaterThan(3);
  for (const [i, { reading: one, fromMs }] of read.entries()) {
    const until = read[i + 1]?.fromMs ?? Infinity;
    expect(until - fromMs).toBeGreaterThanOrEqual(readingMs(servers, 'en', one));
  }
  expect(read.some((one) => one.reading.passedOver > 0)).toBe(true);
});

test('updates immediately when stepping forward or back', () => {
  const run = askedRun(killTheLeader);
  run.playTo(30_000);
  const { events } = run.view();
  const at = { ...UNTOUCHED, focus: null, language: 'ko', nowMs: 0 } as const;
  const last = readOn(NOTHING_READ, { ...at, events, isPlaying: true });
  const earlier = readOn(last, {
    ...at,
    events: events.filter((told) => told.id < (last.told?.id ?? 0)),
    isPlaying: true,
  });
  expect(earlier.told?.id).toBeLessThan(last.told?.id ?? 0);
  expect(readOn(earlier, { ...at, events, isPlaying: false }).told).toBe(last.told);
});

test("narrates another branch's event even if it has the same id", () => {
  const killed = (host: string): EventView => ({ id: 7, atUs: 5, host, event: { type: 'ProcessKilled' } });
  const now = { ...UNTOUCHED, focus: null, language: 'en', nowMs: 0, isPlaying: false } as const;
  const here = readOn(NOTHING_READ, { ...now, events: [killed('b1')] });
  expect(readOn(here, { ...now, events: [killed('b1')] })).toBe(here);
  expect(readOn(here, { ...now, events: [killed('b3')] }).told?.host).toBe('b3');
});

const OLD: EventView = { id: 0, atUs: 0, host: 'zk1', event: { type: 'ZooKeeperQuorumLost', server: 1 } };
const KILLED: EventView = { id: 1, atUs: 100_000, host: 'b1', event: { type: 'ProcessKilled' } };
const DONE: EventView = {
  id: 1,
  atUs: 100_000,
  host: 'admin',
  event: { type: 'CommandDone', client: 'admin', commandId: 1, text: 'Completed.' },
};
const PLAYING = { ...UNTOUCHED, focus: null, language: 'ko', nowMs: 100, isPlaying: true } as const;
const OPENING = readOn(NOTHING_READ, { ...PLAYING, events: [OLD], nowMs: 0 });

test('narrates a user command immediately but queues a scripted one', () => {
  expect(readOn(OPENING, { ...PLAYING, events: [OLD, KILLED] })).toBe(OPENING);
  const killed = readOn(OPENING, { ...PLAYING, events: [OLD, KILLED], lastBeforeDeed: 0 });
  expect(killed.told).toBe(KILLED);
  expect(
    readOn(OPENING, { ...PLAYING, events: [OLD, { ...OLD, id: 1 }, { ...KILLED, id: 2 }], lastBeforeDeed: 1 })
      .passedOver,
  ).toBe(0);
  expect(
    readOn(killed, {
      ...PLAYING,
      events: [OLD, KILLED, { ...OLD, id: 2, atUs: 200_000 }],
      lastBeforeDeed: 0,
      nowMs: 200,
    }),
  ).toBe(killed);
});

test('narrates a command without a headline until a newer event or a seek back', () => {
  const answered = readOn(OPENING, { ...PLAYING, events: [OLD, DONE], lastBeforeDeed: 0 });
  expect(answered.told).toBe(DONE);
  expect(readOn(answered, { ...PLAYING, events: [OLD, DONE], lastBeforeDeed: 1 })).toBe(answered);
  expect(readOn(answered, { ...PLAYING, events: [OLD], lastBeforeDeed: 0 }).told).toBe(OLD);
});

test('drops an old event after its reading time and narrates a recent minor one', () => {
  const late = { ...PLAYING, oldestUs: 50_000 };
  expect(readOn(NOTHING_READ, { ...late, events: [OLD] }).told).toBeNull();
  expect(readOn(OPENING, { ...late, events: [OLD] })).toBe(OPENING);
  expect(readOn(OPENING, { ...late, events: [OLD], nowMs: OPENING.untilMs }).told).toBeNull();
  expect(readOn(NOTHING_READ, { ...late, events: [OLD, DONE] }).told).toBe(DONE);
});
