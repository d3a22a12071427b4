import { expect, test } from 'vitest';
import type { Lesson } from '../format/lesson.ts';
import { lookOfPart, openingLookOf, stageLookOf, type StageLook } from '../format/stage-look.ts';
import { inEachMode } from '../modes.ts';
import { textsOf } from '../texts.ts';
import { BUILT_IN_LESSONS } from './course.ts';

/** These paragraphs are about a broker as a whole: that it exists, runs, has failed or has no replica. */
const ABOUT_A_BROKER: Readonly<Record<string, readonly string[]>> = {
  'topic-names': ['situation[1]'],
  'one-replica': ['situation[1]', 'reply[0]'],
  'two-replicas': ['situation[1]', 'reply[2]'],
  'new-broker': ['situation[0]', 'reply[0]', 'reply[1]', 'reply[2]', 'explanation[0]'],
  'replacing-a-disk': ['explanation[0]'],
  'offsets-topic-unavailable': ['script[0]'],
  'isr-in-zookeeper': ['situation[0]', 'explanation[0]'],
  'not-enough-replicas': ['situation[0]'],
  'under-replicated-after-restart': ['explanation[3]'],
  'disk-full': ['situation[0]', 'reply[0]', 'reply[1]', 'explanation[0]'],
};

/** These paragraphs are about the control plane, but Controllers lacks their zones or replica lists, or uses untaught terms. */
const OUTSIDE_CONTROLLERS = [
  'one-replica situation[2]',
  'replacing-a-disk situation[1]',
  'two-data-centres situation[1]',
  'two-data-centres explanation[0]',
];

const OF_CONTROL_PLANE =
  /^(quorum|zookeeper|metadata-|snapshot:|election|observer|ensemble|znode:|watch:|controller-steps|failovers|c[\d{]|zk\d|\{controllerHost)/;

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
  const found = BUILT_IN_LESSONS.flatMap((lesson) => {
    const places = paragraphsOf(lesson).flatMap(({ place, target = '' }) => (/^b[\d{]/.test(target) ? place : []));
    return places.length === 0 ? [] : [[lesson.id, places] as const];
  });
  expect(Object.fromEntries(found)).toEqual(ABOUT_A_BROKER);
});

/** Returns each statement of a lesson in its mode, with what the stage shows beside it. */
function statementsWithLooks(lesson: Lesson): readonly (Paragraph & { readonly look: StageLook })[] {
  let current = stageLookOf(openingLookOf(lesson));
  const texts = textsOf(lesson);
  const ofPart = (pattern: RegExp) => texts.filter(({ place }) => pattern.test(place));
  const follow = (text: (typeof texts)[number]) => {
    current = lookOfPart(text) ?? current;
    return { place: text.place, target: text.at, look: current };
  };
  const situation = ofPart(/^situation/).map(follow);
  current = lookOfPart(lesson.task) ?? current;
  const replies = ofPart(/reply$/).map(({ place, at, look = current }) => ({ place, target: at, look }));
  return [...situation, ...replies, ...ofPart(/^explanation/).map(follow)];
}

test('a paragraph about the control plane has Controllers beside it, and one about failovers has their comparison', () => {
  const misplaced = BUILT_IN_LESSONS.flatMap(inEachMode).flatMap((lesson) =>
    statementsWithLooks(lesson)
      .filter(({ target = '' }) => OF_CONTROL_PLANE.test(target))
      .filter(
        ({ target, look }) => look.stage !== 'controllers' || (look.failovers === true) !== (target === 'failovers'),
      )
      .map(({ place }) => `${lesson.id} ${place}`),
  );
  expect(new Set(misplaced)).toEqual(new Set(OUTSIDE_CONTROLLERS));
});

test('every caption and question of a script has a target, without which any headline could appear beside it', () => {
  const without = BUILT_IN_LESSONS.flatMap((lesson) =>
    scriptedParagraphsOf(lesson).flatMap(({ place, target }) => (target === undefined ? `${lesson.id} ${place}` : [])),
  );
  expect(without).toEqual([]);
});
