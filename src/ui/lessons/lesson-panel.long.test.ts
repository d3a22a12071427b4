// @vitest-environment dom
import { expect, test } from 'vitest';
import { sidePanelOf, showTab } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import { twoGroups } from '../../lessons/course/first-steps/two-groups.ts';
import { inMode } from '../../lessons/modes.ts';
import { clusterHealthOf } from '../../projection/diagnosis/cluster-health.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { guideOf } from './guide.ts';
import { controlsNamed, fieldOf, LivePage, openLesson, textsOf } from './live-page.test-support.tsx';

const courseLesson = (id: string) => inMode(required(lessonOf(id), id), 'kraft');

test('a lesson is solved with the buttons of its task, and runs its command for production', async () => {
  const page = await openLesson(inMode(twoGroups, 'kraft'));
  await page.startTask();
  expect(controlsNamed('Stop consumer-1').map((one) => one.getAttribute('aria-disabled'))).toContain('true');
  await page.click('Add the group shipping');
  await page.until(() => expect(textsOf('.lesson-actions [aria-disabled=false]')).toContain('Stop consumer-1'));
  await page.click('Stop consumer-1');
  await page.untilText('.lesson-verdict', /./);
  await pressKeys(document.body, 'PageDown', 'PageDown', 'PageDown', 'PageDown', 'PageDown');
  await page.click('Run');
  await page.untilText('.terminal-log', 'shipping');
});

test('a task that ends as a replica joins the ISR stops once the stage shows it there', async () => {
  const page = await openLesson(courseLesson('three-replicas'));
  await page.startTask();
  await page.until(async () => {
    // At full speed, one frame would cover the leader's wait for the controller's response.
    if (textsOf('.goal-reached').length === 2 && textsOf('.isr-tab').join().includes('2 of 3'))
      page.playground.session.setSpeed(0.5);
    guideOf(page.playground).showMove();
    await page.draw();
    expect(textsOf('.lesson-verdict')).toHaveLength(1);
  });
  await page.untilControl('Play');
  expect(textsOf('.isr-tab').join()).toContain('3 of 3');
});

test('a task whose verdict replays an earlier moment also ends with the replica in the ISR', async () => {
  const page = await openLesson(courseLesson('what-a-broker-remembers'));
  await page.startTask();
  await page.until(async () => {
    if (page.state.view.brokers[1]?.process === 'running') page.playground.session.setSpeed(0.5);
    guideOf(page.playground).showMove();
    await page.draw();
    expect(textsOf('.lesson-verdict')).toHaveLength(1);
  });
  await page.until(() => expect(page.state.time.mode).not.toBe('live'));
  page.playground.session.returnToLive();
  await page.until(() => expect(page.state.time.mode).toBe('live'));
  expect(clusterHealthOf(page.state.view, null)).toEqual({ kind: 'whole' });
});

test('Why? closes when the task is solved, because it covers the verdict', async () => {
  const page = await openLesson(courseLesson('under-replicated-after-restart'));
  await page.startTask();
  await page.click('Broker 3', 'Network', 'Restore the link to Broker 1');
  page.playground.requestExplanation({ kind: 'machine', host: 'b3' });
  await page.draw();
  expect(sidePanelOf(page.state)).toBe('why');
  await page.untilText('.lesson-verdict', /./);
  expect(sidePanelOf(page.state)).toBeNull();
});

test('the Inspector closes when the script stops at a question, because it covers the question', async () => {
  const page = await openLesson(courseLesson('preferred-leaders'));
  await page.click('Continue');
  showTab(page.playground.store, 'events');
  await page.draw();
  expect(sidePanelOf(page.state)).toBe('inspector');
  await page.untilText('.lesson-answers', 'Broker 1');
  expect(sidePanelOf(page.state)).toBeNull();
});

test('a lesson that names a panel of an earlier release does not start covered', async () => {
  const page = await openLesson({ ...inMode(highWatermark, 'kraft'), look: { panel: 'events' } });
  expect(sidePanelOf(page.state)).toBeNull();
  await page.click('Inspector');
  expect(page.state.uiState.inspector).toBe('events');
});

test('a consumer’s menu opens its code, with the running line marked', async () => {
  const page = await openLesson(courseLesson('at-least-once'));
  await page.click('consumer-1', 'Show code');
  const listing = '[role=tabpanel] [aria-label="The code of consumer-1"]';
  await page.untilText(listing, /commitSync.*process\(record\)/);
  expect(textsOf(`${listing} [aria-current]`).join()).toContain('process(record);');
});

test('a lesson that is written as JSON lists its errors by location, keeps its text, and can be played', async () => {
  const page = new LivePage();
  const { store } = page.playground;
  await page.untilRunning();
  page.playground.session.pause();
  setUiState(store, { dialog: 'teaching' });
  await page.click(/write JSON$/, 'Start from an example');
  await page.untilText('dialog', 'The lesson is valid.');
  const example = fieldOf('The lesson as JSON').value;
  setUiState(store, { dialog: null });
  await page.draw();
  setUiState(store, { dialog: 'writeLesson' });
  await page.until(() => expect(fieldOf('The lesson as JSON').value).toBe(example));
  const broken = { ...(JSON.parse(example) as object), remember: { en: 'Broker {leader("x")}', ko: '' }, seed: 3 };
  await page.fill('The lesson as JSON', JSON.stringify(broken));
  await page.untilText('dialog', '2 problems');
  expect(textsOf('dialog li').join()).toContain('remember.en');

  const chooser = required(document.querySelector('dialog input[type=file]'), 'a file input');
  Object.defineProperty(chooser, 'files', { value: [new File([example], 'lesson.json')] });
  chooser.dispatchEvent(new window.Event('change', { bubbles: true }));
  await page.until(() => expect(fieldOf('The lesson as JSON').value).toBe(example));
  await page.click('Check with five seeds');
  await page.untilText('dialog [role=status]', 'All claims hold with five seeds');
  await page.click('Play it');
  await page.until(() => expect(textsOf('.lesson-head h2')).toHaveLength(1));
});
