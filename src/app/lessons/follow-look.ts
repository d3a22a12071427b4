import { lookOfPart, lookOfStep, openingLookOf, stageLookOf, type StageLook } from '../../lessons/format/stage-look.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { countVisibleSteps, replyAt, type OpenLesson } from '../../lessons/open-lesson.ts';
import { setUiState, type PlaygroundStore } from '../store/playground-store.ts';

/** Returns the look of the latest step that the learner has reached and that has one. A reply's lasts for its own page. */
export function lookAt(open: OpenLesson, nowUs: number): StageLook | undefined {
  const { lesson, steps, at } = open;
  return [
    ...(lesson.script ?? []).slice(0, countVisibleSteps(open, nowUs)).map(lookOfStep),
    ...steps
      .slice(0, at + 1)
      .map((step) =>
        'text' in step ? lookOfPart(step.text) : step.kind === 'task' ? lookOfPart(lesson.task) : undefined,
      ),
    steps[at]?.kind === 'reply' ? replyAt(open)?.look : undefined,
  ].findLast((look) => look !== undefined);
}

export function showLook(store: PlaygroundStore, look: StageLook): void {
  const { stage, details = false, partition, topics, broker = null, batch = null, producer, codecs } = look;
  setUiState(store, {
    level: stage,
    showsDetails: details,
    topicFilter: topics ?? null,
    chosenBroker: broker,
    openBatch: batch,
    chosenProducer: producer ?? null,
    comparedSample: codecs ?? null,
    comparesFailovers: look.failovers === true,
    ...(partition === undefined ? {} : { chosenPartition: partition }),
  });
}

/**
 * Returns a function that is called with the look of the step that has been reached. It changes the stage only when
 * that is another one, so that the user can look elsewhere in between. Before the first, the lesson's own applies.
 */
export function lookFollower(store: PlaygroundStore): (lesson: Lesson, reached: StageLook | undefined) => void {
  let shown: StageLook | undefined;
  return (lesson, reached) => {
    if (reached === shown) return;
    shown = reached;
    showLook(store, reached ?? stageLookOf(openingLookOf(lesson)));
  };
}
