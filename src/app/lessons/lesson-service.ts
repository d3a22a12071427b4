import type { Scenario } from '../../engine/world/scenario.ts';
import { attachCues } from '../../lessons/authoring/attach-cues.ts';
import { checkLesson, seedsOf, type CheckedLesson } from '../../lessons/check-lesson.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { runOfLesson, scriptOfLesson, type ResolvedLesson } from '../../lessons/lesson-run.ts';
import { resolveLesson } from '../../lessons/resolve-lesson.ts';
import type { LessonResult } from '../../lessons/results/result-link.ts';
import { resultVerifier } from '../../lessons/results/verify-result.ts';
import { ScriptPlayer } from '../../lessons/script/play-script.ts';
import { timeOf, type StepOutcome } from '../../lessons/script/step-outcome.ts';
import { surveyScript, type Survey } from '../../lessons/script/survey-script.ts';
import type { Verdict } from '../../lessons/verdict.ts';
import { readScenario } from '../../runtime/cues/read-scenario.ts';
import { resolveCues } from '../../runtime/cues/resolve-cues.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import type { Variant } from '../../scenario/built-in/built-in.ts';
import { caseService, type CaseService } from '../on-call/case-service.ts';
import { checkConnections } from '../../simulation/connections/check-connections.ts';
import type { ConnectionReport } from '../../simulation/connections/connection-report.ts';
import { reviewDraft, type Review } from '../../lessons/authoring/review-draft.ts';
import { shortenSolution } from '../../lessons/authoring/shorten-solution.ts';

/** What the page needs played for lessons and imports, which a Worker does for it. */
export interface LessonService extends CaseService {
  checkConnections(scenario: Scenario): ConnectionReport | null;
  readScenario(script: unknown): Parsed<Scenario>;
  resolve(request: { lesson: Lesson; seed: number }): Parsed<ResolvedLesson>;
  seeds(request: { lesson: Lesson; count: number }): readonly number[];
  check(request: { lesson: Lesson; seed: number; depth?: 'basic' }): CheckedLesson;
  /** Unlike `resolve`, this leaves out the steps that cannot happen. */
  playDraft(draft: Lesson): { readonly outcomes: readonly StepOutcome[]; readonly run: ResolvedLesson };
  review(request: { draft: Lesson; purpose: 'editing' | 'sharing' }): Review;
  shortenSolution(draft: Lesson): Lesson['solution'];
  survey(draft: Lesson): Survey;
  attachCues(request: { lesson: Lesson; source: Variant }): Lesson;
  verify(request: { lesson: Lesson; result: LessonResult }): Verdict;
}

export function lessonService(): LessonService {
  const playerOf = keepLast(({ run }) => run, newPlayer);
  const verifierOf = keepLast((lesson) => lesson, resultVerifier);
  const playDraft: LessonService['playDraft'] = (draft) => {
    const player = playerOf(draft);
    const outcomes = player.play(draft.script ?? []);
    return { outcomes, run: runOfLesson(draft, draft.run.seed, player.scenario, outcomes.map(timeOf)) };
  };
  return {
    ...caseService(),
    checkConnections,
    readScenario: (script) => readScenario(script),
    resolve: ({ lesson, seed }) => resolveLesson(lesson, seed),
    seeds: ({ lesson, count }) => seedsOf(lesson, count),
    check: ({ lesson, seed, depth }) => checkLesson(lesson, seed, depth),
    playDraft,
    review: ({ draft, purpose }) => reviewDraft(draft, playDraft(draft).run, purpose),
    shortenSolution: (draft) => shortenSolution(draft, playDraft(draft).run),
    survey: keepLast(
      ({ run, script = [] }) => [run, script.map((step) => (step.kind === 'action' ? step : step.at))],
      (draft) => surveyScript(playerOf(draft), draft.script ?? []),
    ),
    attachCues: ({ lesson, source }) => ({
      ...lesson,
      script: attachCues(playerOf(lesson), lesson.script ?? [], source),
    }),
    verify: ({ lesson, result }) => verifierOf(lesson)(result),
  };
}

function newPlayer(lesson: Lesson): ScriptPlayer {
  const scenario = resolveCues(scriptOfLesson(lesson));
  if (!scenario.ok) throw new Error(`run.${scenario.path} ${scenario.reason}`);
  return new ScriptPlayer(scenario.value, lesson.run.seed);
}

/** Computes again only if the selected part of the lesson has changed. */
function keepLast<T>(select: (lesson: Lesson) => unknown, compute: (lesson: Lesson) => T): (lesson: Lesson) => T {
  let last: { readonly key: string; readonly value: T } | undefined;
  return (lesson) => {
    const key = JSON.stringify(select(lesson));
    if (last?.key !== key) last = { key, value: compute(lesson) };
    return last.value;
  };
}
