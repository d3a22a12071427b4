import { describe, expect, test } from 'vitest';
import { inEachMode } from '../../lessons/modes.ts';
import { paymentsTopic } from '../../lessons/course/operations/payments-topic.ts';
import { lessonRun } from '../../lessons/play-lesson.test-support.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { type Counterexample, violationIn } from '../../simulation/counterexample.ts';
import { prepareSearch, trySchedule } from '../../simulation/search.ts';
import { DEFAULT_FAULT_KINDS } from '../../simulation/fault-kinds.ts';

const SAFE_SCHEDULES = 30;

describe.each(inEachMode(paymentsTopic))('the closing lesson in $run.cluster.mode mode', (lesson) => {
  const scenario = lessonRun(lesson).scenario;
  const solved = {
    ...scenario,
    commands: lesson.solution.map(({ command }, i) => ({ atMs: (scenario.openMs ?? 0) + 1000 * (i + 1), command })),
  };
  const firstLoss = (of: Scenario, count: number): Counterexample | null => {
    const search = prepareSearch({ scenario: of, guarantees: ['no-loss'], faults: DEFAULT_FAULT_KINDS });
    for (let seed = 1; seed <= count; seed++) {
      const found = trySchedule(search, seed);
      if (found !== null) return found;
    }
    return null;
  };

  test('loses a payment with its initial settings', () => {
    expect(firstLoss(scenario, SAFE_SCHEDULES)).toMatchObject({ violation: { topic: 'payments' }, engineBug: null });
  });

  test('loses none with the settings of its solution', () => {
    expect(firstLoss(solved, SAFE_SCHEDULES)).toBeNull();
  });

  test('can lose a payment with those settings when all brokers lose power', () => {
    // Each disk keeps a random part of its unflushed data, so a single power cut may lose nothing.
    const losesAfter = (delayMs: number): boolean => {
      const atMs = (scenario.openMs ?? 0) + delayMs;
      const commands = [
        ...solved.commands.slice(0, 2),
        { atMs, command: { type: 'siteReload', flushSequences: {} } } as const,
      ];
      const claims = [{ type: 'guaranteeHolds', atMs: atMs + 55_000, guarantee: 'no-loss' } as const];
      return violationIn({ ...scenario, commands, claims })?.topic === 'payments';
    };
    expect(Array.from({ length: 10 }, (_, i) => 15_000 + 3000 * i).some(losesAfter)).toBe(true);
  });
});
