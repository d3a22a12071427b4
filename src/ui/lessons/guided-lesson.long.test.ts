// @vitest-environment dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import { inSyncReplicas } from '../../lessons/course/first-steps/in-sync-replicas.ts';
import { packJson } from '../../scenario/links/packed-link.ts';
import { controlsNamed, type LivePage, namesOf, openLink, textsOf } from './live-page.test-support.tsx';

const LESSON = '[aria-label=Lesson]';
const RECORDS = '.log-cell b';

async function readToPrediction(page: LivePage): Promise<void> {
  await page.untilText(`${LESSON} li`, /./);
  while (textsOf('.lesson-answers').length === 0) await page.click('Next');
}

test('lesson 1 starts with the first message, and replays it in the explanation', async () => {
  const page = await openLink();
  const send = async (text: string): Promise<void> => {
    await page.fill('Message', text);
    await page.click('Send');
  };
  await page.click('Start the course');
  await page.untilText('.narrator', 'The log is empty.');
  await page.untilRunning();
  await page.click('Next');
  await send('undone');
  await page.untilTexts(RECORDS, ['undone']);
  await page.click('Back');
  await page.untilTexts(RECORDS, []);
  const sent = [];
  for (const text of ['<b>one</b>', 'two']) {
    await send(text);
    sent.push(text);
    await page.untilTexts(RECORDS, sent);
    expect([...textsOf('.notice'), ...controlsNamed('Hand in')]).toEqual([]);
  }
  await page.click('Next');
  await page.untilTexts(RECORDS, ['<b>one</b>']);
  await page.click('Next', 'Next');
  await page.untilTexts(RECORDS, sent);
  const link = document.querySelector('[aria-label="In production"] a');
  expect(link?.getAttribute('href')).toMatch(/^https:\/\/kafka\.apache\.org\/./);
});

test.each(['kraft', 'zookeeper'])('a lesson opens on the Fetch that its text describes (%s)', async (mode) => {
  const page = await openLink(`#/1/lesson/next-fetch-tells?mode=${mode}`);
  await readToPrediction(page);
  await page.until(() => expect(namesOf('[role=img]').join('\n')).toMatch(/^Fetch request, waiting.*offset 2/m));
});

test('the first answer counts, the last hint does the task, and the task can restart', async () => {
  const page = await openLink('?paused#/1/lesson/high-watermark?seed=7&mode=kraft');
  await readToPrediction(page);
  await page.click(/Nothing, until broker 3/, 'Try it');
  await page.untilControl('Pause');
  await page.click('Back', /Nothing at first/, 'Try it');
  await page.click('Give me a hint', 'Tell me what to press', 'Show me the next step');
  await page.untilText('.stage-frame', /link to leader cut| in \d+ s/);
  await page.untilText(LESSON, /Correct this time.*Your first answer: /);
  await page.click('Back', 'Restart the task');
  await page.untilControl('Try it');
  await page.untilText('.stage-frame', /^(?!.*(link to leader cut| in \d+ s)).*Broker 3/);
});

test('a wrong prediction gets its reply, the explanation pauses the run, and the lesson counts as done', async () => {
  const page = await openLink('#/1/lesson/high-watermark?mode=kraft');
  await readToPrediction(page);
  expect(controlsNamed('Try it').map((one) => one.matches(':disabled, [aria-disabled=true]'))).toEqual([true]);
  await page.click(/Nothing, until broker 3/, 'Try it', 'Broker 3', 'Network', /^Cut the link to Broker 1/);
  await page.untilText('.lesson-verdict.wrong', /./);
  expect(textsOf('.lesson-question').join()).toContain(highWatermark.prediction.question.en.slice(0, 20));
  expect(textsOf('dd:has(.lesson-reply)')).toContainEqual(expect.stringContaining('Nothing, until broker 3'));
  await page.click('Next');
  await page.untilControl('Play');
  await page.press(...Array.from({ length: 8 }, () => 'ArrowRight'));
  await page.fill('Seed (a different seed gives a different run)', '3');
  await page.click('Copy a link to this lesson');
  expect(await navigator.clipboard.readText()).toContain('high-watermark?seed=3');
  await page.click('Continue in the sandbox');
  await page.untilTexts(LESSON, []);
  await page.click('Course');
  await page.untilText('dialog [aria-label="First steps"]', /\D1 of \d+ lessons/);
});

test('a teacher’s lesson is completed by keyboard, and is shared on its own seed', async () => {
  const own = { ...inSyncReplicas, id: 'for-my-class', title: { en: 'For my class', ko: '우리 반 레슨' } };
  // The recordings from Apache Kafka are shown only in ZooKeeper mode.
  const page = await openLink(`?paused#/1/lesson/~${packJson(own)}?mode=zookeeper`);
  await page.untilText('.lesson-head h2', own.title.en);
  await page.press('ArrowRight', 'ArrowRight');
  await page.press('ArrowDown');
  // From the first answer on, a browser handles this key, which `e2e/lessons.long.spec.ts` tests.
  expect(document.activeElement?.matches('.lesson-answers label:first-of-type input:checked')).toBe(true);
  document.querySelectorAll<HTMLElement>('.lesson-answers input')[2]?.click();
  await page.press('ArrowRight');
  await page.untilText(LESSON, 'Your turn');
  await page.press('ArrowRight');
  await page.untilTexts('.goal-reached', [/./]);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldClearNativeTimers: true });
  onTestFinished(() => void vi.useRealTimers());
  await page.press('ArrowRight');
  await page.untilText(LESSON, 'As you predicted');
  // A press that was meant for the next move must not pass the verdict.
  controlsNamed('Next')[0]?.click();
  await page.press('ArrowRight');
  expect(textsOf('.lesson-texts li')).toEqual([]);
  vi.advanceTimersByTime(1000);
  vi.useRealTimers();
  await page.untilControl('Next');
  await page.press('PageDown', 'PageDown', 'PageDown', 'PageDown');
  await page.click(/^Compare with a recording/);
  await page.until(() =>
    expect(textsOf('.recorded .deed').filter((text) => text.includes('+0.0 s'))).toEqual([
      expect.stringContaining('Broker 3 paused'),
      expect.stringContaining('SIGSTOP'),
    ]),
  );
  await page.click(/^For a class/);
  expect(controlsNamed(/^Seed/)).toEqual([]);
  expect(await page.linkFrom('Share this lesson')).toMatch(/#\/1\/lesson\/~[^?]+$/);
});

test('a task in Controllers leads to a reply about writes in Replicas, and back to the election', async () => {
  const page = await openLink('#/1/lesson/active-controller?mode=kraft');
  await page.startTask();
  await page.clickOn('[data-controller="102"] [aria-label^="Kill controller"]');
  await page.untilText('.lesson-verdict', 'Records never pass through a controller');
  expect(page.state.uiState.level).toBe('replicas');
  await page.click('Next', 'Next');
  await page.untilText('.election[data-stage=won] .candidates', /^Won by controller 10[13]$/);
});

test('a dead end rewinds to before its cause', async () => {
  const page = await openLink('#/1/lesson/last-replica-standing?mode=kraft');
  await page.startTask();
  await page.click('Give me a hint', 'Tell me what to press', 'Restart broker 1', 'Run');
  await page.untilTexts('.goal-reached', [/./]);
  await page.click('Kill broker 2');
  await page.untilText('.lesson-dead-end', 'ELR');
  await page.click('Rewind and try again');
  await page.untilControl('Kill broker 2');
  await page.untilTexts('.past-bar', []);
  expect(textsOf('.goal-reached')).toHaveLength(1);
  await page.click('Stop broker 2');
  await page.untilTexts('.goal-reached', [/./, /./]);
  await page.untilText('[aria-label="Broker 2"]', 'stopped');
  expect(textsOf('.lesson-dead-end')).toEqual([]);
});
