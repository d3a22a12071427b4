import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { clicksOf } from '../actions.ts';
import { EMPTY_PARTS } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { stageLookOf } from '../format/stage-look.ts';
import { atTime, insertCommand, insertStep, type TimedStep } from '../script/edit-script.ts';

/** A learner does not wait longer than this for the first step. */
const LEAD_IN_US = 5_000_000;

/** Returns a lesson whose script has the run's commands and its scenario's captions, at fixed times. */
export function lessonOfRun(id: string, run: SharedRun): Lesson {
  const { scenario, seed, look } = run;
  const openingUs = openingTimeOf(scenario);
  const commands = commandsOfRun(run);
  let steps = clicksOf(commands.filter(({ atUs }) => atUs >= openingUs))
    .flat()
    .reduce<readonly TimedStep[]>(insertCommand, []);
  for (const { atMs, text, pauses = false } of scenario.captions ?? []) {
    const atUs = Math.max(openingUs, Math.round(atMs * 1000));
    if (text.en !== '') steps = insertStep(steps, { kind: 'caption', at: atTime(atUs), text, pauses }, atUs);
  }
  return {
    format: 1,
    id,
    title: scenario.title,
    run: {
      seed,
      cluster: scenario.cluster,
      commands: commands
        .filter(({ atUs }) => atUs < openingUs)
        .map(({ atUs, command }) => ({ atMs: atUs / 1000, command })),
      openMs: Math.max(openingUs, (steps[0]?.atUs ?? 0) - LEAD_IN_US) / 1000,
    },
    ...(look.stage === undefined ? {} : { look: stageLookOf(look) }),
    reveals: ['producers', 'consumers', 'controlPlane', 'brokers'],
    script: steps.map(({ step }) => step),
    ...EMPTY_PARTS,
  };
}

/**
 * Returns a copy to edit. It keeps only its current mode, because edits are made and checked in that mode alone. It
 * hides nothing from beginners, because a new goal may need any control.
 */
export function copyOfLesson(id: string, original: Lesson): Lesson {
  const { modes: _modes, assumes: _assumes, ...lesson } = original;
  const isInMode = ({ mode = lesson.run.cluster.mode }): boolean => mode === lesson.run.cluster.mode;
  return {
    ...lesson,
    id,
    situation: lesson.situation.filter(isInMode),
    explanation: lesson.explanation.filter(isInMode),
  };
}

export function newLessonId(): string {
  return `own-${Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('')}`;
}
