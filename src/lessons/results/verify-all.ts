import type { Verdict } from '../verdict.ts';
import type { Attempt, ClassResults } from './class-results.ts';
import { resultVerifier } from './verify-result.ts';

/** Verifies every attempt in this thread. */
export function verifyAll(results: ClassResults): ClassResults {
  const verdicts = new Map<Attempt, Verdict>();
  for (const lesson of new Set(results.attempts.map((attempt) => attempt.lesson))) {
    const verify = resultVerifier(lesson);
    for (const attempt of results.attempts)
      if (attempt.lesson === lesson) verdicts.set(attempt, verify(attempt.result));
  }
  return { ...results, verdicts };
}
