import { describe, expect, test } from 'vitest';
import type { AlertName } from '../../lessons/format/lesson.ts';
import { CAUSE_IDS } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT } from '../../lessons/on-call/attempt.ts';
import { PLACES } from '../../lessons/on-call/cause.ts';
import { performRepair } from '../../lessons/on-call/intended-repair.ts';
import { OnCallRun } from '../../lessons/on-call/on-call-run.ts';
import { CAUSES } from '../../lessons/on-call/plan-case.ts';
import { awaitRecovery } from '../../lessons/on-call/recovery.ts';
import { choose } from '../../lessons/on-call/seeds.ts';
import { runLine } from './case-host.ts';
import { caseWith, localCaseWorker } from './case.test-support.ts';
import { readEvidence } from './read-evidence.ts';
import { IS_SWEEP, seedCount } from '../../testing/sweep/seeds.ts';

const SEED_COUNT = seedCount({ ci: 1, sweep: 10 });
/** The wait outlasts the controller's first check for preferred leaders, and every timeout of the clients. */
const WAIT_UNTIL_MS = 360_000;

/** Declares the tests that make the cases of an alert fair. They use the Worker's calls and the terminal, as the page does. */
export function testFairness(alert: AlertName): void {
  describe.each(CAUSE_IDS[alert])('%s', (causeId) => {
    const plans = Array.from({ length: SEED_COUNT }, (_, i) => caseWith(causeId, i));
    test.each(plans)('with seed $seed shows only its own symptom, and fires until it is repaired', async (plan) => {
      const worker = localCaseWorker();
      const evidence = await readEvidence(worker, plan);
      const causeIds: readonly string[] = CAUSE_IDS[alert];
      expect(evidence.map((one) => one.causeId).sort()).toEqual(causeIds.toSorted());
      expect(JSON.stringify(evidence.map(({ text }) => text))).not.toMatch(/NaN|undefined|\b[01] times/);
      const { nowMs, alertMs } = await worker.call('advanceCase', 0);
      expect(alertMs).toBeGreaterThan(plan.causeMs);
      expect((await worker.call('advanceCase', WAIT_UNTIL_MS - nowMs)).firing.get(alert)).toBe(alertMs);
      for (const step of plan.cause.repair)
        await (step.type === 'terminal' ? runLine(worker, step.line) : worker.call('performAction', step));
      const { outcome } = await worker.call('concludeCase', null);
      expect(outcome.recoveryMs).toBeGreaterThan(WAIT_UNTIL_MS);
      expect(outcome.verdict).toEqual({
        outcome: 'passed',
        checked: ['alerts', 'guarantee', 'config', 'stress', 'damage'],
      });
    });

    // Replacing a disk also starts its broker.
    const others = CAUSE_IDS[alert].filter(
      (id) => id !== causeId && !(causeId === 'dead-broker' && id === 'failed-disk'),
    );
    // CI tries one wrong repair for each alert.
    const inCi = causeId === CAUSE_IDS[alert][0] ? others.slice(0, 1) : [];
    test.each(IS_SWEEP ? others : inCi)('is not solved by the repair of %s', (other) => {
      const run = new OnCallRun(caseWith(causeId));
      run.open(NEW_ATTEMPT);
      performRepair(run, CAUSES[other](choose(run.plan, 'place', PLACES)));
      expect(awaitRecovery(run)).toBe(false);
    });
  });
}
