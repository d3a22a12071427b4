import type { Command } from '../engine/world/command.ts';
import type { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import { createPrng, oneIn, pick, type Prng } from '../simulation/prng.ts';
import { machineActions } from '../ui/menus/machine-actions.ts';
import { deadEndOf } from './dead-end.ts';
import type { Lesson } from './format/lesson.ts';
import { expressionsOf, firstStepOf, openLesson, withReadings, type OpenLesson } from './open-lesson.ts';
import { lessonRun, playToOpening } from './play-lesson.test-support.ts';
import { commandOfMove, MAX_SOLUTION_S } from './solution.ts';
import { isShowable, renderLessonText, textsOf } from './texts.ts';

/** A learner at a lesson's task, with the state that the page keeps. */
export class Learner {
  open: OpenLesson;
  run: EvaluatedRun;
  private readonly expressions: readonly string[];

  constructor(lesson: Lesson) {
    const open = openLesson(lesson, lessonRun(lesson));
    this.open = { ...open, at: firstStepOf(open, 'doing') };
    this.run = playToOpening(lesson, open.seed);
    this.expressions = expressionsOf(lesson);
    this.step(false);
  }

  deadEnd(): ReturnType<typeof deadEndOf> {
    return deadEndOf(this.open, this.run.nowUs);
  }

  /** Plays a quarter of a second, and performs the solution's next move if the learner follows it and it is due. */
  step(followsSolution: boolean): void {
    const { run } = this;
    run.runTo(run.nowUs + 250_000 * (this.open.lesson.run.speed ?? 1));
    const readings = {
      values: run.read(this.expressions),
      atUs: run.nowUs,
      commands: run.shown.world().commands,
      isPast: false,
    };
    const { open, command } = withReadings({ ...this.open, isShowing: followsSolution }, readings);
    this.open = open;
    if (command !== null) run.give(command);
  }

  /** Follows the solution until the task is solved, a dead end is reported, or `isDone` holds. */
  follow(isDone: () => boolean = () => false): 'solved' | 'reported' | 'interrupted' | 'silent' {
    for (let i = 0; i < 4 * 3 * MAX_SOLUTION_S; i++) {
      if (isDone()) return 'interrupted';
      this.step(true);
      if (this.open.end !== null) return 'solved';
      if (this.deadEnd() !== null) return 'reported';
    }
    return 'silent';
  }

  rewind(): void {
    this.run = this.run.fork(this.deadEnd()?.rewindUs);
  }
}

/** Returns an action from a machine's menu, or one of the solution's moves out of turn. */
function randomDetour({ open: { lesson, values }, run }: Learner, prng: Prng): readonly Command[] {
  if (oneIn(prng, 3)) return [commandOfMove(pick(prng, lesson.solution), values)];
  const view = run.view();
  return pick(
    prng,
    machineActions(
      view,
      pick(
        prng,
        run.hosts.filter((host) => host !== 'admin' && machineActions(view, host).length > 0),
      ),
    ),
  ).commands;
}

/** Plays a lesson with random detours, and accepts an offer to rewind. Returns what went wrong. */
export function playWithDetours(lesson: Lesson, seed: number): readonly string[] {
  const prng = createPrng(seed, lesson.id);
  const learner = new Learner(lesson);
  const moveCount = pick(prng, [0, ...lesson.solution.map((_, i) => i + 1)]);
  if (learner.follow(() => learner.open.progress.given >= moveCount) === 'reported')
    return ['a dead end is reported to a learner who follows the solution'];
  for (let left = pick(prng, [1, 2, 3]); left > 0; left--) {
    learner.step(false);
    for (const command of randomDetour(learner, prng)) learner.run.give(command);
    for (let steps = pick(prng, [1, 4, 32]); steps > 0; steps--) learner.step(false);
  }
  let outcome = learner.follow();
  const actions = JSON.stringify(learner.open.actions);
  if (outcome === 'silent') return [`a silent dead end after ${actions}`];
  // If the mistake was in the timing of a move, the second offer goes back to the opening.
  for (let offers = 0; offers < 2 && outcome === 'reported'; offers++) {
    learner.rewind();
    outcome = learner.follow();
  }
  const { end } = learner.open;
  if (end === null) return [`rewinding does not help after ${actions}`];
  const shown = textsOf(lesson).filter((text) => isShowable(text, end));
  return shown
    .flatMap((text) => [renderLessonText(text, 'en', end) ?? '', renderLessonText(text, 'ko', end) ?? ''])
    .filter((text) => /(^|\s)–|NaN|Infinity|(roker|브로커|ontroller) -1/.test(text))
    .map((text) => `"${text}" lacks a value after ${actions}`);
}
