import type { Command } from '../../engine/world/command.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import type { Value } from '../../runtime/expressions/value.ts';
import { checkIdleRun, checkSolution, NOT_REACHED, trueAnswers } from '../check-guided.ts';
import type { LessonError } from '../check-lesson.ts';
import type { Lesson } from '../format/lesson.ts';
import type { ResolvedLesson } from '../lesson-run.ts';
import { textExpressions, textsOf } from '../texts.ts';
import { statedAnswer } from './edit-prediction.ts';

/** What an error of the lesson's check means, by its place. The first match counts. */
const KINDS = [
  ['setUpRejected', /^run\./],
  ['moveRejected', /^solution/],
  ['forbidden', /^task\.allowed/],
  ['overPar', /^task\.par/],
  ['idle', /\.when$/],
  ['falseAnswer', /^prediction\.expects/],
  ['noAnswer', /^prediction\.answers$/],
  ['noAnchor', /anchor\./],
  ['falseText', /\.(holds|at|replay\.shows)$/],
  ['unfilled', /\.(en|ko)$/],
] as const;

export interface Finding {
  readonly kind: (typeof KINDS)[number][0] | 'missed' | 'noValue' | 'doubtfulAnswer';
  /** The place of the text that the finding is about, if it is about one. */
  readonly place: string;
}

/** What playing a draft's solution shows. */
export interface Review {
  readonly findings: readonly Finding[];
  /** The values that the draft's texts mention. */
  readonly values: Readonly<Record<string, Value>>;
  /** The solution's commands as they were issued, without expressions. */
  readonly moves: readonly Command[];
  /** The answer to the prediction that came true, if exactly one did. */
  readonly trueAnswer: number | null;
}

/** Plays a draft's solution. Before `sharing`, it also tries doing nothing. */
export function reviewDraft(draft: Lesson, run: ResolvedLesson, purpose: 'editing' | 'sharing'): Review {
  const player = EvaluatedRun.start(run.scenario, run.seed, run.openedUs);
  const idle = purpose === 'sharing' ? player.fork() : null;
  const moves: Command[] = [];
  const { problems, solvedS } = checkSolution(draft, player, { onMove: (command) => moves.push(command) });
  const [answer = null, ...others] = solvedS === null ? [] : trueAnswers(draft, player);
  const trueAnswer = others.length === 0 ? answer : null;
  const idleErrors = idle === null || solvedS === null ? [] : checkIdleRun(draft, idle, player.nowUs);
  const texts = textsOf(draft);
  const values = player.read(texts.flatMap(textExpressions));
  // A value that only a replay or a mark needs cannot be typed over, so its text has to be confirmed instead.
  const showsGap = (at: string): boolean =>
    texts.some(
      ({ place, words, refersTo }) =>
        place === at && textExpressions({ place, words, refersTo }).some((source) => values[source] === null),
    );
  const findings = [...problems, ...idleErrors]
    .map(findingOf)
    .map((one): Finding => (one.kind === 'noValue' && !showsGap(one.place) ? { ...one, kind: 'falseText' } : one));
  // A copy that an earlier release changed states no answer, but its replies still describe the original one.
  const hasFalseReply = findings.some(({ kind, place }) => kind === 'falseText' && place.endsWith('.reply'));
  if (hasFalseReply && trueAnswer !== null && statedAnswer(draft.prediction) === null)
    findings.push({ kind: 'doubtfulAnswer', place: 'prediction' });
  return { findings, moves, trueAnswer, values };
}

function findingOf({ place, reason }: LessonError): Finding {
  return {
    kind: reason === NOT_REACHED ? 'missed' : (KINDS.find(([, pattern]) => pattern.test(place))?.[0] ?? 'noValue'),
    place: place.replace(/\.(holds|at|replay\.shows|en|ko|when|expects|answers)$/, ''),
  };
}
