// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { batches } from '../../lessons/course/applications/batches.ts';
import { whatSendPromises } from '../../lessons/course/applications/what-send-promises.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { en } from '../i18n/en.ts';
import { guideOf } from './guide.ts';
import { openLesson } from './live-page.test-support.tsx';
import { taskActions } from './task-actions.ts';

test.each([
  ['linger.ms', { level: 'producer', chosenProducer: 'producer-1', inspector: null }],
  ['max.block.ms', { inspector: 'configs', selected: { kind: 'machine', host: 'producer-1' } }],
])('the button that configures a producer opens the place where %s is changed', async (name, uiState) => {
  const page = await openLesson(batches);
  const open = required(guideOf(page.playground).store.getState().open, 'an open lesson');
  const command = { type: 'alterProducer', client: 'producer-1', configs: { [name]: '5000' } } as const;
  const lesson: Lesson = { ...open.lesson, solution: [{ command }] };
  taskActions(page.playground, en, { ...open, lesson })[0]?.press();
  expect(page.state.uiState).toMatchObject(uiState);
});

test('a task in Producer can start the broker that has no card there', async () => {
  const page = await openLesson(whatSendPromises);
  await page.startTask();
  await page.click('Allow two minutes', 'Send an order', 'Start broker 2');
  await page.untilText('.lesson-remember', 'promises only to try');
});
