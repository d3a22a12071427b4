import { expect, test } from 'vitest';
import { recordTooLarge } from '../../../lessons/course/applications/record-too-large.ts';
import { lessonRun } from '../../../lessons/play-lesson.test-support.ts';
import { createWhyRun } from '../../../testing/why-run.ts';
import { reportOn } from './narration.test-support.ts';

/** The producer sends a record every 3.3 s, so one is in flight during some of these changes. */
const DELAYS_MS = [0, 800, 1600, 2400];

function headlineAfter(limit: string, delayMs: number): string {
  const { scenario, openedUs } = lessonRun(recordTooLarge);
  const run = createWhyRun(scenario);
  run.playTo(openedUs / 1000 + delayMs);
  run.issue({ type: 'alterConfig', topic: 'orders', set: { 'max.message.bytes': limit } });
  if (limit === '4000') run.playToEvent('RecordsAcknowledged');
  else run.playTo(openedUs / 1000 + delayMs + 8000);
  return reportOn(run.view()).headline;
}

test.each(DELAYS_MS)('a rejection under the old config does not outrank its change after %i ms', (delayMs) => {
  expect(headlineAfter('4000', delayMs)).toMatch(/max\.message\.bytes/);
});

test('a rejection under the new config is reported', () => {
  expect(headlineAfter('3000', 0)).toMatch(/failed to send/);
});
