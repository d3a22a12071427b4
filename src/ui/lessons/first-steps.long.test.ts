// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { FIRST_STEPS_CHAPTERS } from '../../lessons/course/first-steps/chapters.ts';
import { CONCEPTS } from '../../lessons/format/concepts.ts';
import { inMode } from '../../lessons/modes.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { guideOf } from './guide.ts';
import { answerQuestion, openLesson, textsOf } from './live-page.test-support.tsx';

/** Every rule of this style sheet hides something. */
const HIDING_SELECTORS = readFileSync('src/ui/theme/untaught.css', 'utf8')
  .replaceAll(/\/\*.*\*\//g, '')
  .split(/\{[^}]*\}|,\n/)
  .map((selector) => selector.trim())
  .filter((selector) => selector !== '');

/** Returns the texts on the stage and below it that have a glossary term which has not been taught. */
function untaughtTexts(): string[] {
  const untaught = document.body.dataset['untaught']?.split(' ') ?? [];
  const taught = new Set<string>(CONCEPTS.filter((one) => !untaught.includes(one)));
  const hidden = new Set(
    ['.sr-only', '[hidden]', 'title', 'option', ...HIDING_SELECTORS].flatMap((one) => [
      ...document.querySelectorAll(one),
    ]),
  );
  const visibleTexts = (node: Node): string[] => {
    if (!(node instanceof Element)) return [node.textContent ?? ''];
    return hidden.has(node) ? [] : [...node.childNodes].flatMap(visibleTexts);
  };
  return [...document.querySelectorAll('.main, .foot')]
    .flatMap(visibleTexts)
    .filter((text) => markTerms('en', text).some(({ term }) => term !== null && !taught.has(term)));
}

test.each(FIRST_STEPS_CHAPTERS)(
  'Next leads through $title.en, whose stage shows only terms that have been taught',
  async ({ lessons, taskId }) => {
    const early = new Set<string>();
    const page = await openLesson(inMode(required(lessons[0], 'a lesson'), 'kraft'));
    for (const id of [...lessons.map((one) => one.id), taskId]) {
      await page.until(() => expect(page.state.uiState.lesson).toBe(id));
      await page.untilRunning();
      await page.until(async () => {
        for (const text of untaughtTexts()) early.add(`${id}: ${text}`);
        answerQuestion();
        // This key reads on and makes the task's next move.
        if (textsOf('.lesson-outcome').length === 0) await pressKeys(document.body, 'PageDown');
        // At a verdict, the key would have to wait for a second.
        else guideOf(page.playground).next();
        // The key also presses Play, after which the first frame advances no time.
        await page.draw();
        expect(textsOf('.lesson-remember'), id).toHaveLength(1);
      });
      if (id !== taskId) await page.click(/^Next: /);
    }
    expect([...early]).toEqual([]);
  },
);
