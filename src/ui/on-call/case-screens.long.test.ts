// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { decodeResultLink } from '../../lessons/results/result-link.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { resetBrowserState, storedEntries, storeInAnotherTab } from '../app/browser-state.test-support.ts';
import { type LivePage, openLink, textsOf } from '../lessons/live-page.test-support.tsx';
import { pageWork } from '../lessons/page-work.ts';

const POPUP = 'dialog, [role=menu]';

async function openCase(name: string): Promise<LivePage> {
  const page = await openLink(`#/1/lesson/on-call-${name}`);
  await page.until(() => expect(textsOf('.case-chart')).toHaveLength(4));
  return page;
}

async function submit(page: LivePage, ...choices: readonly string[]): Promise<void> {
  for (const [i, choice] of choices.entries())
    await page.fill(required(document.querySelectorAll<HTMLElement>('dialog select')[i], 'a list'), choice);
  await page.clickOn('dialog [type=submit]');
  await page.untilTexts('dialog', []);
}

// This plays a whole case and the replays of its debrief, which take more than half of the default time limit.
test('a cut link is found after a harmful restart, and the debrief leads through both', async () => {
  const page = await openCase('under-replicated');
  await pressKeys(await page.fill('Command', 'kafka-topics.sh --describe --under-replicated-partitions'), 'Enter');
  await page.untilText('[role=log]', 'Isr: 1,3');
  await page.click('Broker 2', /Connection to b1:9092/);
  await page.untilText('.log-note', 'kafka.server.ReplicaFetcherThread');

  await page.click(/^Restart a machine/);
  await submit(page, 'Broker 3');
  await page.click('Name the cause', /^A link is cut/);
  await submit(page, 'Broker 2', 'Broker 1');
  await page.untilText('.case-actions', /Restarted broker 3.*Your answer: A link is cut/);
  await page.click('Wait 1 min');
  await page.untilText('.case-clock', /^14:05:1/);
  await page.click(/^Have a link checked/);
  await submit(page, 'Broker 1', 'Broker 2');
  await page.click('Finish');
  await page.untilText(':focus', 'The network link between brokers 1 and 2 was cut');

  await page.click(/This made it worse.*Restarted broker 3\. \d+ more orders were delayed/);
  await page.untilText('.case-clock', /^14:03:1/);
  await page.untilText('.main', 'NOT_ENOUGH_REPLICAS');
  await page.untilText('.debrief', /You repaired the shop.*No alert returned/);
  await page.untilText('.app', 'This fixed it');
  await page.clickOn('.debrief-evidence [data-cause=true] .case-link');
  await page.untilText('dialog', /Logs at 14:03:01.*Disconnecting from node 2/);
  await page.click('Close');

  expect(decodeResultLink(new URL(await page.linkFrom('Hand in')).hash)).toMatchObject({
    value: { attempt: { isOver: true, diagnosis: { name: 'cutLink' } } },
  });
  await page.click('Another case');
  await page.untilText('.app', 'On call, case 2');
  expect(page.addresses.at(-1)).toMatch(/on-call-under-replicated\?seed=2$/);
  await page.click('Course');
  await page.untilText('dialog', '1 of 4 causes solved');
});

async function openWorkOf(page: LivePage, studentNumber: string): Promise<void> {
  await page.click('Not you?');
  await page.fill('Student number', studentNumber);
  await page.click('Open my work');
  await page.untilText('.whose-work', studentNumber);
}

test('a case follows an action in another tab, and only its own learner sees it', async () => {
  for (const studentNumber of ['1002', '1001']) pageWork().open({ name: '', studentNumber });
  const other = await openCase('under-replicated');
  await other.click(/^Restart a machine/);
  await submit(other, 'Broker 3');
  await other.untilText('.case-actions', 'Restarted broker 3');
  other.close();
  const work = storedEntries();
  resetBrowserState();

  const page = await openCase('under-replicated');
  storeInAnotherTab(work);
  await page.untilText('.case-actions', 'Restarted broker 3');
  await openWorkOf(page, '1002');
  await page.untilTexts('.case-actions', [/^(?!.*Restarted)/]);
  await openWorkOf(page, '1001');
  await page.untilText('.case-actions', 'Restarted broker 3');
});

/** Returns the texts, values, accessible names and addresses of the page, with every number as 0. */
function readPage({ addresses }: LivePage): string {
  const names = [...document.querySelectorAll('[aria-label], [title]')].map(
    (one) => `${one.getAttribute('aria-label')} ${one.getAttribute('title')}`,
  );
  const values = [...document.querySelectorAll<HTMLInputElement>('input, textarea')].map(({ value }) => value);
  const copy = document.body.cloneNode(true) as HTMLElement;
  for (const chart of copy.querySelectorAll('.case-chart svg')) chart.remove();
  return [document.title, copy.textContent, ...names, ...values, JSON.stringify(addresses)]
    .join('\n')
    .replaceAll(/[\d.]+/g, '0');
}

test('a case reads the same for different causes, apart from figures, charts and logs', async () => {
  const readings = [];
  for (const seed of [2, 3]) {
    const page = await openCase(`failing-sends?seed=${seed}`);
    await page.fill('Find in the logs', 'nothing has this');
    await page.untilText('.log-lines', 'No line matches.');
    const texts = [readPage(page)];
    const openers = '.case-buttons button, .case-foot .pri, .case-runbook-button, .share, .more-menu';
    const openPalette = () => dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true }));
    for (const opener of [...document.querySelectorAll<HTMLElement>(openers), { click: openPalette }]) {
      opener.click();
      await page.untilText(POPUP, /./);
      texts.push(readPage(page));
      document.querySelector('dialog')?.close();
      await page.press('Escape');
      await page.untilTexts(POPUP, []);
    }
    readings.push(texts.join('\n'));
    page.close();
  }
  expect(readings[0]).toBe(readings[1]);
  expect(readings[0]).toMatch(/^Sends from checkout[^]*Roll back a client/);
  expect(readings[0]).not.toMatch(/Why\?|Events|Inspect|Details|Kill/);
});
