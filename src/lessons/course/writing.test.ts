import { describe, expect, test } from 'vitest';
import { seedsOf } from '../check-lesson.ts';
import { CLASS_SEEDS } from '../lesson-link.ts';
import { expressionsIn, renderTemplate } from '../../runtime/expressions/template.ts';
import { inEachMode } from '../modes.ts';
import { RECORDED_NAMES } from '../recorded/recorded.ts';
import { revealedBy } from '../revealed.ts';
import { textsOf } from '../texts.ts';
import { PREDICTION_LESSONS, BUILT_IN_LESSONS, COURSE, lessonOf } from './course.ts';

const MAX_WORDS = 30;
const sentencesOf = (text: string): readonly string[] =>
  renderTemplate(text, 'en', () => 0).split(/(?<=[.?])\s+|(?<=”) (?=[A-Z])/);

test('every recorded timeline is used by a lesson', () => {
  const shown = PREDICTION_LESSONS.flatMap(({ recorded, alsoRecorded }) => [recorded, alsoRecorded?.recorded]);
  expect(RECORDED_NAMES.filter((name) => !shown.includes(name))).toEqual([]);
});

test('no two lessons have the same title', () => {
  const titles = BUILT_IN_LESSONS.flatMap(({ title }) => [...new Set([title.en, title.ko])]);
  expect(titles.filter((one, i) => titles.indexOf(one) < i)).toEqual([]);
});

test.each(COURSE.flatMap(({ lessons }) => lessons))(
  '$id shows the moments that it explains',
  ({ script = [], explanation }) => {
    const replays = explanation.flatMap(({ replay }) => replay ?? []);
    expect([...replays, ...script.filter(({ kind }) => kind === 'caption')]).not.toEqual([]);
    expect(replays.filter(({ shows }) => shows === undefined)).toEqual([]);
  },
);

test.each(COURSE)('the chapter $id ends with a task that states only a goal', ({ taskId = '' }) => {
  expect(lessonOf(taskId)).toMatchObject({ situation: [], prediction: { answers: [] } });
  expect(lessonOf(taskId)?.task.showsActions).toBeUndefined();
});

describe.each(PREDICTION_LESSONS.flatMap(inEachMode))('$id in $run.cluster.mode mode', (lesson) => {
  test('gives each answer a distinct two-sentence reply that points at the stage', () => {
    const replies = lesson.prediction.answers.map(({ reply }) => reply);
    expect(replies.length).toBeGreaterThanOrEqual(3);
    expect(new Set(replies.flatMap(({ en, ko }) => [en, ko])).size).toBe(2 * replies.length);
    expect(
      replies.filter(
        ({ en, ko, at }) => at === undefined || sentencesOf(en).length !== 2 || sentencesOf(ko).length !== 2,
      ),
    ).toEqual([]);
  });

  test('uses short sentences without exclamation marks', () => {
    const sentences = textsOf(lesson).flatMap(({ words }) => [words.en, words.ko].flatMap(sentencesOf));
    expect(sentences.filter((one) => /[!！]/.test(one) || one.split(' ').length > MAX_WORDS)).toEqual([]);
  });

  test('names only the add buttons that the stage shows during its task', () => {
    const dialogs = { topic: 'createTopic', broker: 'addBroker', producer: 'addProducer', consumer: 'addConsumer' };
    const named = Object.entries(dialogs).flatMap(([label, dialog]) =>
      textsOf(lesson).some(({ words }) => words.en.includes(`+ ${label}`)) ? [dialog] : [],
    );
    expect(revealedBy(lesson, [], true).dialogs).toEqual(expect.arrayContaining(named));
  });

  test('lists its simplifications, cites documentation without URLs, and has three levels of hints', () => {
    expect(lesson.simplified?.ko).toMatch(/[가-힣]/);
    expect(lesson.documentation).not.toEqual([]);
    expect(lesson.documentation.join()).not.toContain('://');
    expect(new Set(lesson.task.hints.flatMap(({ en, ko }) => [en, ko])).size).toBe(4);
    expect(lesson.solution).not.toEqual([]);
  });

  test('gives each statement a condition, or marks it as general and free of expressions', () => {
    const statements = [
      ...lesson.situation,
      ...lesson.prediction.answers.map(({ reply }) => reply),
      ...lesson.explanation,
    ];
    expect(statements.filter(({ holds, general = false }) => general === (holds !== undefined))).toEqual([]);
    expect(statements.filter(({ general, en, ko }) => general === true && expressionsIn(en + ko).length > 0)).toEqual(
      [],
    );
  });

  test('has an anchor exactly if it has a recording', () => {
    expect(lesson.anchor === undefined).toBe(lesson.recorded === undefined);
  });

  test('is tested on all class seeds', () => {
    expect(seedsOf(lesson, 5)).toEqual(expect.arrayContaining([...CLASS_SEEDS]));
  });
});
