import { highWatermark } from '../../lessons/course/commits/high-watermark.ts';
import { atPrediction, firstStepOf, openLesson, type OpenLesson } from '../../lessons/open-lesson.ts';
import type { Value } from '../../runtime/expressions/value.ts';
import { asked, textsOf } from '../../lessons/texts.ts';

const CAME_TRUE = 0;
const MISTAKEN = 2;

/** What the run of this lesson would answer. */
const VALUES: Readonly<Record<string, Value>> = {
  ...Object.fromEntries(
    textsOf(highWatermark).flatMap(({ holds, saidAt }) => (holds === undefined ? [] : [[asked(holds, saidAt), true]])),
  ),
  ...Object.fromEntries(highWatermark.prediction.answers.map(({ holds }, i) => [holds, i === CAME_TRUE])),
  'opening(leader("orders-0"))': 1,
  'opening(size(isr("orders-0")))': 3,
  'leader("orders-0")': 1,
  'isr("orders-0")': [1, 2],
  'seconds("LinkCut", "IsrShrunk topic=orders partition=0")': 7,
  'config("orders", "min.insync.replicas")': '2',
};

const situation: OpenLesson = { ...openLesson(highWatermark, highWatermark.run.seed), values: VALUES, at: 1 };
const act: OpenLesson = { ...situation, chosen: MISTAKEN, at: firstStepOf(situation, 'doing') };
const ended: OpenLesson = { ...act, reached: [1, 2], end: VALUES };

/** One lesson in each state of its card, without a run. */
export const LESSON_STATES: Readonly<Record<string, OpenLesson>> = {
  situation,
  predict: { ...atPrediction(situation), chosen: MISTAKEN },
  act,
  hint: { ...act, hints: 2, reached: [1, null] },
  explain: { ...ended, at: firstStepOf(ended, 'after') + 2 },
  done: { ...ended, chosen: CAME_TRUE, at: ended.steps.length - 1 },
};
