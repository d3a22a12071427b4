import { describe, expect, test } from 'vitest';
import { loadedScenario } from '../../testing/loaded-cluster.ts';
import { linkedApis, sentencesOf, stepTypes } from '../../testing/why-helpers.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';

function playWithQuota(rates: object): WhyRun {
  const scenario = loadedScenario({
    assignment: [[1]],
    producer: { recordsPerSecond: 50, configs: { 'linger.ms': '500', 'buffer.memory': '1000000' } },
    cluster: { consumers: [{ name: 'c', config: { topic: 'orders', configs: { 'auto.offset.reset': 'earliest' } } }] },
  });
  const run = createWhyRun({
    ...scenario,
    commands: [{ atMs: 6000, command: { type: 'alterClientQuotas', ...rates } }],
  });
  run.playTo(15_000);
  return run;
}

describe('a quota', () => {
  test('explains why a producer waits, and all of its waiting records are counted', () => {
    const run = playWithQuota({ producerByteRate: 5000 });
    const answer = run.ask({ kind: 'machine', host: 'p' });
    expect(sentencesOf(answer)[1]).toBe('Broker 1 is throttling it, because its client.id has exceeded a quota.');
    expect(() => linkedApis(run, answer)).not.toThrow();
    const unsentCount = run.view().producers[0]?.waitingRecordCount;
    expect(unsentCount).toBeGreaterThan(100);
    expect(parseInt(sentencesOf(answer)[0] ?? '')).toBeGreaterThanOrEqual(unsentCount ?? Infinity);
  });

  test('explains why a consumer lags, and is not named for the producer', () => {
    const run = playWithQuota({ consumerByteRate: 5000 });
    expect(stepTypes(run.ask({ kind: 'machine', host: 'c' }))).toEqual(['behind', 'throttled']);
    run.playUntil(() => run.ask({ kind: 'machine', host: 'p' }).subject.type === 'produceWaits');
    expect(stepTypes(run.ask({ kind: 'machine', host: 'p' }))).not.toContain('throttled');
  });
});
