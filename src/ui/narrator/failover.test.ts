import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { firstLook } from '../../playground/scenarios/first-look.ts';
import { killTheLeader } from '../../playground/scenarios/kill-the-leader.ts';
import { narrate } from '../../projection/narration/narrate.ts';
import { plainText, type Language } from '../../projection/narration/sentence.ts';
import type { View } from '../../projection/view.ts';
import { askedRun } from '../../testing/asked-run.ts';
import { logOf, EVERYTHING } from './log.ts';
import { NOTHING_READ, readingMs, readOn, sentenceOf, type Reading } from './reading.ts';

const FRAME_MS = 200;
const FROM_MS = 26_000;
const UNTIL_MS = 64_000;

/** From the kill on, a view for each frame. */
function viewsOf(scenario: Scenario): readonly View[] {
  const run = askedRun({ ...scenario, untilMs: UNTIL_MS });
  return Array.from({ length: (UNTIL_MS - FROM_MS) / FRAME_MS }, (_, i) => (run.playTo(FROM_MS + (i + 1) * FRAME_MS), run.view()));
}

/** Broker 1 leads orders-0; in the first it is the controller too. */
const FIRST_LOOK = viewsOf({ ...firstLook, commands: killTheLeader.commands.slice(0, 2) });
const KILL_THE_LEADER = viewsOf(killTheLeader);

function hearing(view: View | undefined, focus: string, language: Language = 'en'): Parameters<typeof readOn>[1] {
  if (view === undefined) throw new Error('expected a view');
  return { events: view.events, cluster: view, focus, lastBeforeDeed: null, oldestUs: 0, language, nowMs: 0, isPlaying: false };
}

function textOf(reading: Reading, language: Language = 'en'): string {
  return plainText(sentenceOf(language, reading));
}

function pausedAt(atMs: number, focus: string, language: Language = 'en'): string {
  return textOf(readOn(NOTHING_READ, hearing(FIRST_LOOK[(atMs - FROM_MS) / FRAME_MS - 1], focus, language)), language);
}

/** All that is read while the run plays, and a while after. None of it may go before it is read. */
function story(views: readonly View[], speed: number): readonly string[] {
  const read: string[] = [];
  let reading = NOTHING_READ;
  let dueMs = 0;
  for (let i = 0; i < views.length + 150 * speed; i++) {
    const nowMs = (i * FRAME_MS) / speed;
    const next = readOn(reading, { ...hearing(views[i] ?? views.at(-1), 'orders-0'), nowMs, isPlaying: true });
    if (next === reading) continue;
    expect(nowMs).toBeGreaterThanOrEqual(dueMs);
    dueMs = nowMs + readingMs('en', next);
    read.push(textOf(next));
    reading = next;
  }
  return read;
}

describe('the story of a failover', () => {
  test('[R26] in the first scene it is whole', () => {
    expect(story(FIRST_LOOK, 1)).toEqual([
      'Broker 1 was killed (SIGKILL): orders-0 has lost its leader. producer-1 cannot reach it and keeps trying.',
      'The ZooKeeper session of broker 1 expired; gone with it: /brokers/ids/1, /controller.',
      'Broker 2 is the controller, controller epoch 2.',
      'The controller chose broker 2 to lead orders-0 in epoch 2, from the ISR. The old leader was removed in epoch 1.',
      'Broker 1 starts.',
      'Broker 1 caught up and is in the ISR of orders-0: 2, 3, 1.',
      'Broker 1 caught up and is in the ISR of orders-0: 2, 3, 1. Likewise for orders-1, orders-2.',
    ]);
  });

  test.each([1, 2, 4, 16])('[R26] at %s times the speed no turn of the partition in focus is passed over', (speed) => {
    for (const views of [FIRST_LOOK, KILL_THE_LEADER])
      expect(story(views, speed).join('\n')).toMatch(/orders-0 has lost its leader.*session of broker 1 expired.*to lead orders-0.*in the ISR of orders-0/s);
  });

  test('[R26] who pauses is told of the partition in focus first, whichever it is', () => {
    expect(pausedAt(37_000, 'orders-0')).toMatch(/^orders-0 has no leader/);
    expect(pausedAt(37_000, 'orders-1')).toBe('Broker 1 is out of the ISR of orders-1; it is now 2, 3. Likewise for orders-2.');
    expect(pausedAt(62_000, 'orders-2')).toMatch(/ISR of orders-2: 3, 2, 1. Likewise for orders-0, orders-1.$/);
    expect(pausedAt(62_000, 'orders-0', 'ko')).toMatch(/orders-0의 ISR에.* orders-1, orders-2도 마찬가지입니다.$/);
  });

  test('[R26] only a partition that the dead broker led has lost its leader, and only a producer that runs keeps trying', () => {
    expect(pausedAt(28_000, 'orders-0', 'ko')).toContain('orders-0이 리더를 잃었습니다. producer-1은');
    expect(pausedAt(28_000, 'orders-1')).not.toContain('leader');
    const now = hearing(FIRST_LOOK[0], 'orders-0');
    const producers = now.cluster.producers.map((row) => ({ ...row, process: 'paused' }) as const);
    expect(textOf(readOn(NOTHING_READ, { ...now, cluster: { ...now.cluster, producers } }))).toMatch(/has lost its leader\.$/);
  });

  test.each([{ process: 'killed' }, { offlineLogDirs: ['/tmp/kafka-logs'] }] as const)(
    '[R26] where nobody can lead (%o), that is told while the run plays too',
    (trouble) => {
      const now = hearing(FIRST_LOOK[(37_000 - FROM_MS) / FRAME_MS], 'orders-0');
      const brokers = now.cluster.brokers.map((row) => ({ ...row, ...trouble }));
      expect(textOf(readOn(NOTHING_READ, { ...now, cluster: { ...now.cluster, brokers }, isPlaying: true }))).toMatch(/^orders-0 has no leader/);
    },
  );

  test('[R26] the log says why writes to the other partitions time out meanwhile', () => {
    const refusals = logOf(FIRST_LOOK.at(-1)?.events ?? [], { ...EVERYTHING, text: 'refuses Produce' }, 'en');
    expect(refusals.map((told) => plainText(narrate('en', told))).at(-1)).toContain('REQUEST_TIMED_OUT (acks=all waited in vain for a replica in the ISR)');
  });
});
