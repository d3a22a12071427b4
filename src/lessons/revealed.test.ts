import { expect, test } from 'vitest';
import { lessonOf } from './course/course.ts';
import type { Lesson, Statement } from './format/lesson.ts';
import { revealedBy } from './revealed.ts';

function lesson(id: string): Lesson {
  const found = lessonOf(id);
  if (found === undefined) throw new Error(`expected the lesson ${id}`);
  return found;
}

const textsOf = (statements: readonly Statement[]) =>
  statements.map((words) => ({ words, ...(words.at === undefined ? {} : { at: words.at }) }));

test('the first lesson introduces the producer, then the consumer, and never the control plane', () => {
  const first = lesson('the-cast');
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
