import { expect, test } from 'vitest';
import { PREDICTION_LESSONS, lessonOf } from './course/course.ts';
import type { Lesson, Statement } from './format/lesson.ts';
import { revealedBy } from './revealed.ts';

function lesson(id: string): Lesson {
  const found = lessonOf(id);
  if (found === undefined) throw new Error(`expected the lesson ${id}`);
  return found;
}

const textsOf = (statements: readonly Statement[]) => statements.map((words) => ({ ...words, words }));

const undeclared = (one: Lesson): Lesson =>
  JSON.parse(JSON.stringify(one, (key, value: unknown) => (key === 'reveals' ? undefined : value))) as Lesson;

test('every built-in lesson declares what it reveals, so that its wording does not change the stage', () => {
  const text = { words: { en: 'A producer, a consumer, an epoch, a flush and the controller.', ko: '' } };
  for (const one of PREDICTION_LESSONS)
    expect(revealedBy(one, [text], false), one.id).toEqual(revealedBy(one, [], false));
});

test.each([
  ['declarations', lesson('the-cast')],
  ['English text alone', undeclared(lesson('the-cast'))],
])('by its %s, the-cast introduces the producer, then the consumer, and nothing else', (_, first) => {
  const after = (count: number) => revealedBy(first, textsOf(first.situation.slice(0, count)), false);
  expect(after(1)).toMatchObject({ producers: true, consumers: false });
  expect(after(3)).toMatchObject({ producers: true, consumers: true });
  expect(revealedBy(first, textsOf([...first.situation, ...first.explanation]), true)).toMatchObject({
    controlPlane: false,
    offsets: false,
    epochs: false,
    disk: false,
  });
});

test('a button for adding something appears with the task that needs it', () => {
  expect(revealedBy(lesson('new-broker'), [], false).dialogs).toEqual([]);
  expect(revealedBy(lesson('new-broker'), [], true).dialogs).toEqual(['addBroker']);
});

test.each([
  ['compaction', false, false],
  ['growing-moves-keys', true, false],
  ['idle-consumer', false, true],
  ['process-twice', false, false],
])('%s has only the buttons for partitions and consumers that its task uses', (id, addsPartitions, addsReaders) => {
  expect(revealedBy(lesson(id), [], true)).toMatchObject({ addsPartitions, addsReaders });
});
