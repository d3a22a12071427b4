import { expect, test } from 'vitest';
import type { Lesson } from '../format/lesson.ts';
import { BUILT_IN_LESSONS } from './course.ts';

/** The stage has no close-up of these lessons' subjects yet, so their paragraphs may point at the machine around them. */
const AWAITING_CLOSE_UP = {
  controllers: ['controller', 'metadata-is-a-log', 'controller-failover', 'failover-in-both-modes'],
};

/** These paragraphs are about a broker as a whole: that it exists, runs, has failed or has no replica. */
const ABOUT_A_BROKER: Readonly<Record<string, readonly string[]>> = {
  'topic-names': ['situation[1]'],
  'one-replica': ['situation[1]', 'reply[0]'],
  'two-replicas': ['situation[1]', 'reply[2]'],
  'in-sync-replicas': ['situation[1]'],
  'find-the-leader': ['explanation[1]'],
  'new-broker': ['situation[0]', 'reply[0]', 'reply[1]', 'explanation[0]'],
  'replacing-a-disk': ['explanation[0]'],
  'offsets-topic-unavailable': ['script[0]'],
  'isr-in-zookeeper': ['situation[0]', 'explanation[0]'],
  'not-enough-replicas': ['situation[0]'],
  'under-replicated-after-restart': ['explanation[3]'],
  'disk-full': ['situation[0]', 'reply[0]', 'reply[1]', 'explanation[0]'],
};

interface Paragraph {
  readonly place: string;
  readonly target: string | undefined;
}

function scriptedParagraphsOf({ script = [] }: Lesson): readonly Paragraph[] {
  return script.flatMap((step, i) => (step.kind === 'action' ? [] : { place: `script[${i}]`, target: step.target }));
}

function paragraphsOf(lesson: Lesson): readonly Paragraph[] {
  const { situation, prediction, explanation } = lesson;
  const parts = { situation, reply: prediction.answers.map(({ reply }) => reply), explanation };
  return [
    ...scriptedParagraphsOf(lesson),
    ...Object.entries(parts).flatMap(([part, all]) => all.map(({ at }, i) => ({ place: `${part}[${i}]`, target: at }))),
  ];
}

test('only a paragraph about a broker has the whole broker as its target', () => {
  const awaiting = Object.values(AWAITING_CLOSE_UP).flat();
  const found = BUILT_IN_LESSONS.filter(({ id }) => !awaiting.includes(id)).flatMap((lesson) => {
    const places = paragraphsOf(lesson).flatMap(({ place, target = '' }) => (/^b[\d{]/.test(target) ? place : []));
    return places.length === 0 ? [] : [[lesson.id, places] as const];
  });
  expect(Object.fromEntries(found)).toEqual(ABOUT_A_BROKER);
  expect(BUILT_IN_LESSONS.map(({ id }) => id)).toEqual(expect.arrayContaining(awaiting));
});

test('every caption and question of a script has a target, without which any headline could appear beside it', () => {
  const without = BUILT_IN_LESSONS.flatMap((lesson) =>
    scriptedParagraphsOf(lesson).flatMap(({ place, target }) => (target === undefined ? `${lesson.id} ${place}` : [])),
  );
  expect(without).toEqual([]);
});
