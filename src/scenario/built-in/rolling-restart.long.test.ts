import { expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { steadyProducer } from '../format/building-blocks.ts';
import { rollingRestart } from './rolling-restart.ts';

/** Returns the scenario with different timing and a higher produce rate. Its own claims assume `classroom` timing. */
function rolled(timing: 'classroom' | 'kafka', recordsPerSecond: number): Scenario {
  const { cluster, untilMs } = rollingRestart;
  return {
    ...rollingRestart,
    cluster: { ...cluster, timing, producers: [{ name: 'producer-1', config: steadyProducer(recordsPerSecond) }] },
    claims: [
      {
        type: 'traceCount',
        atMs: untilMs,
        event: 'ProcessExited',
        where: { reason: 'SIGTERM' },
        atLeast: 3,
        atMost: 3,
      },
      { type: 'traceCount', atMs: untilMs, event: 'RecordsFailed', atMost: 0 },
      { type: 'traceCount', sinceMs: untilMs - 10_000, atMs: untilMs, event: 'RecordsConsumed', atLeast: 10 },
      { type: 'acknowledged', atMs: untilMs, acks: -1, atLeast: 75 * recordsPerSecond },
      { type: 'noAcknowledgedRecordLost', atMs: untilMs, acks: -1 },
      { type: 'invariantsHold', atMs: untilMs },
    ],
  };
}

test.each([
  ['kafka', 30, 1],
  ['kafka', 30, 2],
  ['classroom', 30, 3],
] as const)(
  'rejects and loses no record during a rolling restart: %s timing, %i records per second, seed %i',
  (timing, rate, seed) => {
    const run = playScenario(rolled(timing, rate), { seed });
    expect(run.claims.map(({ claim, verdict }) => [claim.type, verdict?.holds, verdict?.found.en])).toEqual(
      run.claims.map(({ claim, verdict }) => [claim.type, true, verdict?.found.en]),
    );
  },
);
