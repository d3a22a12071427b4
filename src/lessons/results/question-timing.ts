import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson, ScriptStep } from '../format/lesson.ts';
import type { Question } from './marked-parts.ts';

/**
 * Whether two versions ask a question at the same moment of the run. It is `unknown` if steps were added or removed and
 * the waits differ, because the editor then rewrites a wait to keep its time, and only playing the script would tell.
 */
export type Timing = 'same' | 'different' | 'unknown';

interface Asked {
  readonly lesson: Lesson;
  readonly question: Question;
}

export function compareTiming(earlier: Asked, later: Asked): Timing {
  const [earlierSteps, laterSteps] = [stepsUpTo(earlier), stepsUpTo(later)];
  if (sortedJson(timelineOf(earlierSteps)) === sortedJson(timelineOf(laterSteps))) return 'same';
  return earlierSteps.length === laterSteps.length ? 'different' : 'unknown';
}

/** Returns the script up to and including a question. The prediction comes after all of it. */
function stepsUpTo({ lesson: { script = [] }, question }: Asked): readonly ScriptStep[] {
  const step = script.filter(({ kind }) => kind === 'question')[question.position];
  return step === undefined ? script : script.slice(0, script.indexOf(step) + 1);
}

/** Lists the actions and the waits for events, with the plain delays between them added up. */
function timelineOf(steps: readonly ScriptStep[]): readonly unknown[] {
  const timeline: unknown[] = [];
  let delayMs = 0;
  const add = (entry: unknown): void => {
    timeline.push([delayMs, entry]);
    delayMs = 0;
  };
  for (const { kind, at } of steps) {
    const { label: _, afterMs = 0, ...wait } = at;
    if (Object.keys(wait).length > 0) add(wait);
    delayMs += afterMs;
    if (kind === 'action') add('action');
  }
  add('end');
  return timeline;
}
