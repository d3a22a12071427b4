import { expect, test } from 'vitest';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import type { EventView } from '../../projection/view.ts';
import { NO_NARRATION, readingMs, nextNarration, type NarrationState } from './narration-state.ts';
import { servers } from '../../testing/servers.ts';

const FRAME_MS = 50;
const cluster = createWhyRun(killTheLeader).view();
const UNTOUCHED = { cluster, lastEventBeforeCommand: null, oldestUs: 0 } as const;

test('at four times speed, shows each sentence for its reading time and counts skipped events', () => {
  const run = createWhyRun(killTheLeader);
  run.playTo(60_000);
  const all = run.view().events;
  const read: { readonly reading: NarrationState; readonly fromMs: number }[] = [];
  let reading = NO_NARRATION;
  for (let nowMs = 0; nowMs < 15_000; nowMs += FRAME_MS) {
    const events = all.filter((entry) => entry.atUs <= nowMs * 4 * 1000);
    const next = nextNarration(reading, {
      ...UNTOUCHED,
      events,
      focus: 'orders-0',
      language: 'en',
      nowMs,
      isPlaying: true,
    });
    if (next !== reading) read.push({ reading: next, fromMs: nowMs });
    reading = next;
  }
  expect(read.length).toBeGreaterThan(3);
  for (const [i, { reading: one, fromMs }] of read.entries()) {
    const until = read[i + 1]?.fromMs ?? Infinity;
    expect(until - fromMs).toBeGreaterThanOrEqual(readingMs(servers, 'en', one));
  }
  expect(read.some((one) => one.reading.skipped > 0)).toBe(true);
});

test('updates immediately when stepping forward or back', () => {
  const run = createWhyRun(killTheLeader);
  run.playTo(30_000);
  const { events } = run.view();
  const at = { ...UNTOUCHED, focus: null, language: 'ko', nowMs: 0 } as const;
  const last = nextNarration(NO_NARRATION, { ...at, events, isPlaying: true });
  const earlier = nextNarration(last, {
    ...at,
    events: events.filter((entry) => entry.id < (last.entry?.id ?? 0)),
    isPlaying: true,
  });
  expect(earlier.entry?.id).toBeLessThan(last.entry?.id ?? 0);
  expect(nextNarration(earlier, { ...at, events, isPlaying: false }).entry).toBe(last.entry);
});

test("narrates another branch's event even if it has the same id", () => {
  const killed = (host: string): EventView => ({ id: 7, atUs: 5, host, event: { type: 'ProcessKilled' } });
  const now = { ...UNTOUCHED, focus: null, language: 'en', nowMs: 0, isPlaying: false } as const;
  const here = nextNarration(NO_NARRATION, { ...now, events: [killed('b1')] });
  expect(nextNarration(here, { ...now, events: [killed('b1')] })).toBe(here);
  expect(nextNarration(here, { ...now, events: [killed('b3')] }).entry?.host).toBe('b3');
});

const OLD: EventView = { id: 0, atUs: 0, host: 'zk1', event: { type: 'ZooKeeperQuorumLost', server: 1 } };
const KILLED: EventView = { id: 1, atUs: 100_000, host: 'b1', event: { type: 'ProcessKilled' } };
const DONE: EventView = {
  id: 1,
  atUs: 100_000,
  host: 'b1',
  event: { type: 'LinkChanged', to: 'b2' },
};
const PLAYING = { ...UNTOUCHED, focus: null, language: 'ko', nowMs: 100, isPlaying: true } as const;
const OPENING = nextNarration(NO_NARRATION, { ...PLAYING, events: [OLD], nowMs: 0 });

test('narrates a user command immediately but queues a scripted one', () => {
  expect(nextNarration(OPENING, { ...PLAYING, events: [OLD, KILLED] })).toBe(OPENING);
  const killed = nextNarration(OPENING, { ...PLAYING, events: [OLD, KILLED], lastEventBeforeCommand: 0 });
  expect(killed.entry).toBe(KILLED);
  expect(
    nextNarration(OPENING, {
      ...PLAYING,
      events: [OLD, { ...OLD, id: 1 }, { ...KILLED, id: 2 }],
      lastEventBeforeCommand: 1,
    }).skipped,
  ).toBe(0);
  expect(
    nextNarration(killed, {
      ...PLAYING,
      events: [OLD, KILLED, { ...OLD, id: 2, atUs: 200_000 }],
      lastEventBeforeCommand: 0,
      nowMs: 200,
    }),
  ).toBe(killed);
});

test('narrates a command without a headline until a newer event or a seek back', () => {
  const answered = nextNarration(OPENING, { ...PLAYING, events: [OLD, DONE], lastEventBeforeCommand: 0 });
  expect(answered.entry).toBe(DONE);
  expect(nextNarration(answered, { ...PLAYING, events: [OLD, DONE], lastEventBeforeCommand: 1 })).toBe(answered);
  expect(nextNarration(answered, { ...PLAYING, events: [OLD], lastEventBeforeCommand: 0 }).entry).toBe(OLD);
});

test('drops an old event after its reading time and narrates a recent minor one', () => {
  const late = { ...PLAYING, oldestUs: 50_000 };
  expect(nextNarration(NO_NARRATION, { ...late, events: [OLD] }).entry).toBeNull();
  expect(nextNarration(OPENING, { ...late, events: [OLD] })).toBe(OPENING);
  expect(nextNarration(OPENING, { ...late, events: [OLD], nowMs: OPENING.untilMs }).entry).toBeNull();
  expect(nextNarration(NO_NARRATION, { ...late, events: [OLD, DONE] }).entry).toBe(DONE);
});
