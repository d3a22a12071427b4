// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { readDraft } from '../lessons/drafts.ts';
import { controlsNamed, fieldOf, LivePage, textsOf } from '../lessons/live-page.test-support.tsx';
import { editors } from '../lessons/open-draft.ts';

const STEPS = '.script-steps > li';
const IMPOSSIBLE = 'This cannot happen here';

async function untilReplayed(page: LivePage): Promise<void> {
  await page.until(() => expect(textsOf('.script-body[aria-busy=false]')).toHaveLength(1));
}

async function untilSteps(page: LivePage, steps: readonly RegExp[]): Promise<void> {
  await page.until(() => expect(textsOf(STEPS)).toEqual(steps.map((step): unknown => expect.stringMatching(step))));
  await untilReplayed(page);
}

async function clickInStep(page: LivePage, index: number, selector: string): Promise<void> {
  required(document.querySelectorAll(STEPS)[index]?.querySelector<HTMLElement>(selector), selector).click();
  await page.draw();
  await untilReplayed(page);
}

async function copy(original: string): Promise<LivePage> {
  const page = new LivePage();
  await page.untilRunning();
  page.playground.session.pause();
  setUiState(page.playground.store, { dialog: 'teaching' });
  await page.fill('Or start from a built-in lesson or scenario', original);
  await page.click('Copy and edit');
  await untilReplayed(page);
  return page;
}

function shownLevel(): string {
  return textsOf('.level-tabs [aria-checked=true]').join();
}

async function scriptWithRestart(): Promise<LivePage> {
  const page = await copy('scenario:default-cluster');
  await page.click('Add: Action', 'Kill broker 1');
  await untilSteps(page, [/starts$/, /is killed$/]);
  await page.click('Add: Action', 'Start broker 1');
  await untilSteps(page, [/starts$/, /is killed$/, /is started$/]);
  await clickInStep(page, 2, '[aria-label=Edit]');
  await pressKeys(await page.fill('Time (m:ss)', 'soon'), 'Enter');
  await page.untilText('.script-form [role=alert]', 'such as 0:45');
  await pressKeys(await page.fill('Time (m:ss)', '1:05'), 'Enter');
  await untilSteps(page, [/starts$/, /is killed$/, /^01:05/]);
  return page;
}

test('a step that is moved or left where it cannot happen says why, and Ctrl+Z undoes an edit', async () => {
  const page = await scriptWithRestart();
  await page.click('Move up');
  await untilSteps(page, [/starts$/, new RegExp(IMPOSSIBLE), /is killed$/]);
  await page.click('Move down');
  await untilReplayed(page);
  expect(textsOf(STEPS).join()).not.toContain(IMPOSSIBLE);

  await clickInStep(page, 1, '[aria-label=Delete]');
  await untilSteps(page, [/starts$/, new RegExp(IMPOSSIBLE)]);
  document.body.dispatchEvent(
    new window.KeyboardEvent('keydown', { key: 'z', code: 'KeyZ', ctrlKey: true, bubbles: true }),
  );
  await untilSteps(page, [/starts$/, /Broker 1 is killed$/, /^01:05Broker 1 is started$/]);
});

test('an action in the past is inserted before the later steps, and Preview plays them all', async () => {
  const page = await scriptWithRestart();
  await page.click('Restart run');
  await page.fill('Message', '{"id": 1}');
  await page.click('Send');
  await untilSteps(page, [/starts$/, /is killed$/, /“\{"id": 1\}” is sent to orders-0$/, /^01:05Broker 1 is started$/]);

  await page.click('Preview', 'Continue');
  await page.untilText('.lesson-body', '“{"id": 1}” is sent');
  await page.click('Skip to the next step');
  await page.untilText('.lesson-body', 'Broker 1 is started');
  await page.click('Continue');
  await page.untilText('.lesson-body', 'End of the lesson');
  await page.click('Back to the script');
  await page.until(() => expect(textsOf(STEPS)).toHaveLength(4));
});

test('an action settles before the next step, which can follow an event after a delay', async () => {
  const page = await copy('scenario:default-cluster');
  await page.click('Add: Action', /^Send “/);
  await untilSteps(page, [/starts$/, /is sent/]);
  await page.click('Add: Question');
  await page.fill('Question', 'Is it safe?');
  await page.click('Add: Action', 'Kill broker 1');
  await untilSteps(page, [/starts$/, /is sent/, /./, /is killed$/]);
  await clickInStep(page, 2, '[aria-label=Edit]');
  const event = await page.until(() =>
    required(
      [...fieldOf('When').querySelectorAll('option')].find(({ text }) => text.includes('reads “hello”')),
      'the read',
    ),
  );
  await page.fill('When', event.value);
  await pressKeys(await page.fill('Delay (seconds)', '0.5'), 'Enter');
  await untilSteps(page, [/starts$/, /is sent/, /reads “hello” \(0.5 s later\)/, /is killed$/]);
  expect(fieldOf('Question').value).toBe('Is it safe?');
});

test('a copy shows its right answer, asks a new question after its introduction, and is duplicated', async () => {
  const page = await copy('high-watermark');
  expect(fieldOf('Answer 1 is correct').checked).toBe(true);
  await page.click('Add: Question');
  await untilSteps(page, [/starts$/, /the leader, broker 1,/, /log end offset/, /fetches/, /Question/]);
  await page.fill('Lesson title', 'Monday');
  setUiState(page.playground.store, { dialog: 'teaching' });
  await page.click('Duplicate: Monday');
  await page.until(() => expect(controlsNamed('Monday (2)')).toHaveLength(1));
});

test('a caption that shows Disk stores the chosen broker, and shows its files', async () => {
  const page = await copy('scenario:default-cluster');
  const stored = () => required(readDraft(required(editors.getState().editor, 'an editor').state.draft.id), 'a draft');
  await page.click('Add: Caption');
  await page.fill('Caption', 'First.');
  await page.fill('The stage shows', 'disk');
  await page.fill('Replica to show', 'orders-0 3');
  await untilReplayed(page);
  expect(stored().script).toMatchObject([{ look: { stage: 'disk', partition: 'orders-0', broker: 3 } }]);
  await page.untilText('.disk-bar h2', 'Broker 3');
});

test('a caption’s level is stored, and is shown from that step on to the teacher and the learner', async () => {
  const page = await copy('scenario:default-cluster');
  const stored = () => required(readDraft(required(editors.getState().editor, 'an editor').state.draft.id), 'a draft');
  await page.click('Partitions', 'Add: Caption');
  await page.fill('Caption', 'First.');
  await page.click('Add: Action', 'Kill broker 1');
  await untilSteps(page, [/starts$/, /First/, /is killed/]);
  await page.click('Add: Caption');
  await untilSteps(page, [/starts$/, /First/, /is killed/, /Caption/]);
  await page.fill('Caption', 'Second.');
  await page.fill('The stage shows', 'cluster');
  await untilReplayed(page);
  expect(shownLevel()).toBe('Cluster');
  expect(stored()).toMatchObject({ look: { stage: 'partitions' }, script: [{}, {}, { look: { stage: 'cluster' } }] });
  for (const [index, level] of [
    [0, 'Partitions'],
    [3, 'Cluster'],
  ] as const) {
    await clickInStep(page, index, '.script-sentence');
    await page.until(() => expect(shownLevel()).toBe(level));
  }
  await clickInStep(page, 3, '[aria-label=Edit]');
  await page.fill('The stage shows', 'unchanged');
  await page.until(() => expect(shownLevel()).toBe('Partitions'));
  await page.fill('The stage shows', 'details');
  await untilReplayed(page);
  expect(stored().look).toEqual(expect.objectContaining({ stage: 'partitions' }));

  await page.click('Preview');
  await page.untilText('.lesson-body', 'First.');
  expect(shownLevel()).toBe('Partitions');
  await page.click('Continue');
  await page.untilText('.lesson-body', 'Second.');
  expect([shownLevel(), page.state.uiState.showsDetails]).toEqual(['Replicas', true]);
});

test('a step that shows Producer chooses the producer and the data of the codec comparison', async () => {
  const page = await copy('scenario:default-cluster');
  await page.click('Add: Question');
  await page.fill('The stage shows', 'producer');
  await untilReplayed(page);
  expect(fieldOf('Producer to show').value).toBe('producer-1');
  await page.fill('Codec comparison', 'Log lines');
  await page.until(() =>
    expect(page.state.uiState).toMatchObject({
      level: 'producer',
      chosenProducer: 'producer-1',
      comparedSample: 'logs',
    }),
  );
  await page.fill('Codec comparison', 'None');
  await page.until(() => expect(page.state.uiState).toMatchObject({ level: 'producer', comparedSample: null }));
});
