import { expect, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  brokerCard,
  button,
  chooseMenuItem,
  expectAllInvariantsHold,
  expectProgress,
  lessonPanel,
  loadPage,
  openLoading,
  openPaused,
  openWithDelayedScript,
  pause,
  readPartitionState,
  runPaletteAction,
  setSpeed,
  toPrediction,
  waitForMachines,
  waitUntilRunning,
} from './page-actions.ts';
import type { PageServer } from './page-server.ts';
import { healthy } from './scenes.ts';
import { lightenPage } from './lighter-page.ts';
import { test } from './serve-page-fixture.ts';
import { IS_SWEEP } from './sweep.ts';

/** Browser failures: missing or full storage, a second tab, and errors in a Worker. */

async function highWatermark(page: Page): Promise<number> {
  return (await readPartitionState(page)).highWatermark;
}

/** Returns the button that only a broker that is down has. */
function killed(page: Page, brokerId: number): Locator {
  return button(brokerCard(page, brokerId), `Restart broker ${brokerId}`);
}

async function expectMemoryNotice(page: Page, reason: string): Promise<void> {
  await expect(page.locator('.banner')).toHaveText(new RegExp(`This run is in memory only: ${reason}`));
}

/** Opens the page of a server that has added faults to the Workers' scripts. */
async function openWithFaults(page: Page, { address }: PageServer): Promise<void> {
  await lightenPage(page);
  await page.goto(address);
}

const THROWING = `indexedDB.open = () => { throw new DOMException('no storage in this window', 'SecurityError'); }`;
const SILENT = `indexedDB.open = () => Object.create(IDBOpenDBRequest.prototype, { addEventListener: { value() {} }, removeEventListener: { value() {} } })`;
/** Returns Worker code that allows this many writes and then reports that storage is full. */
const fullAfter = (writes: number): string => `
  const put = IDBObjectStore.prototype.put;
  let left = ${writes};
  IDBObjectStore.prototype.put = function (...values) {
    if (left-- <= 0) throw new DOMException('the disk is full', 'QuotaExceededError');
    return put.apply(this, values);
  }`;

/** Wraps Worker code so that it runs when the test calls `arm`. */
const whenArmed = (fault: string): string =>
  `new BroadcastChannel('fault').addEventListener('message', () => { ${fault} }, { once: true })`;

async function arm(page: Page): Promise<void> {
  await page.evaluate(`new BroadcastChannel('fault').postMessage('now')`);
}

for (const [problem, spoil, tag] of [
  ['the browser blocks storage', { 'run-worker': THROWING }, '@sweep'],
  ['storage never responds', { 'run-worker': SILENT }, '@sweep-only'],
  ['a disk cannot be opened', { 'machine-worker': THROWING }, '@sweep'],
] as const)
  test(`shows a notice and runs in memory if ${problem}`, { tag }, async ({ page, servePage }) => {
    await openWithFaults(page, await servePage({ spoil }));
    await waitUntilRunning(page);
    await expectMemoryNotice(page, 'this browser blocks storage');
    await setSpeed(page, 5);
    await expectProgress(page);
  });

test(
  'shows a notice and continues in memory without losing state if storage fills up mid-run',
  { tag: '@sweep-only' },
  async ({ page, servePage }) => {
    await openWithFaults(page, await servePage({ spoil: { 'machine-worker': whenArmed(fullAfter(0)) } }));
    await waitUntilRunning(page);
    await expect(page.locator('.banner')).toHaveCount(0);
    await chooseMenuItem(page, 'Broker 3', /^Kill/);
    await expect(killed(page, 3)).toBeVisible();
    const reached = await highWatermark(page);
    await arm(page);
    await expectMemoryNotice(page, 'the browser’s storage is full');
    await expect(killed(page, 3)).toBeVisible();
    expect(await highWatermark(page)).toBeGreaterThanOrEqual(reached);
    // Nothing is committed until the dead broker has left the ISR.
    await setSpeed(page, 10);
    await expectProgress(page);
  },
);

test('accepts commands in memory if the run store is full', { tag: '@sweep-only' }, async ({ page, servePage }) => {
  await openWithFaults(page, await servePage({ spoil: { 'run-worker': fullAfter(12) } }));
  await waitUntilRunning(page);
  await setSpeed(page, 10);
  await expectMemoryNotice(page, 'the browser’s storage is full');
  await chooseMenuItem(page, 'Broker 3', /^Kill/);
  await expect(killed(page, 3)).toBeVisible();
  await expectProgress(page);
});

test(
  'runs a second tab in memory, and takes over the stored runs when they become free',
  { tag: '@sweep' },
  async ({ context }) => {
    const [first, second, third] = [await context.newPage(), await context.newPage(), await context.newPage()];
    const expectWaiting = (page: Page): Promise<void> =>
      expectMemoryNotice(page, 'another tab is using the stored run');
    await openPaused(first, healthy());
    await chooseMenuItem(first, 'Broker 2', /^Kill/);
    await expect(killed(first, 2)).toBeVisible();
    await loadPage(second, '/');
    await waitUntilRunning(second);
    await expectWaiting(second);
    await expect(first.locator('.banner')).toHaveCount(0);
    await test.step('a tab that was not touched gets the stored run', async () => {
      await first.close();
      await expect(killed(second, 2)).toBeVisible();
      await expect(second.locator('.banner')).toHaveCount(0);
    });
    if (!IS_SWEEP) return;
    await test.step('a tab that was used stores its own run beside it', async () => {
      await loadPage(third, '/');
      await waitUntilRunning(third);
      await expectWaiting(third);
      await chooseMenuItem(third, 'Broker 3', /^Kill/);
      await expect(killed(third, 3)).toBeVisible();
      await second.close();
      await expect(third.getByText('This run is now saved')).toBeVisible();
      await expect(third.locator('.banner')).toHaveCount(0);
      await third.reload();
      await expect(killed(third, 3)).toBeVisible();
      await waitForMachines(third);
      await pause(third);
      await runPaletteAction(third, 'Recent runs');
      await expect(third.locator('.recent-runs li')).toHaveText([/Open now.*1 action/, /1 action/]);
    });
    const lesson = await context.newPage();
    await test.step('a lesson goes on through the takeover, which waits while the other tab changes its run', async () => {
      await openPaused(lesson, 'lesson/high-watermark?seed=7&mode=kraft');
      await expectWaiting(lesson);
      await third.locator('.recent-runs .run-name').last().click();
      await expect(killed(third, 2)).toBeVisible();
      await expect(third.locator('.banner')).toHaveCount(0);
      await toPrediction(lesson);
      await lessonPanel(lesson).getByRole('radio').first().check();
      await button(lessonPanel(lesson), 'Try it').click();
      await button(lessonPanel(lesson), 'Give me a hint').click();
      await third.close();
      await expect(lesson.locator('.banner')).toHaveCount(0);
      await expect(button(lessonPanel(lesson), 'Tell me what to press')).toBeVisible();
    });
    await test.step('a reloaded lesson gets its progress back once a slow previous page has let go', async () => {
      await pause(lesson);
      const slow = await context.newPage();
      await slow.goto('/icon.svg');
      await slow.evaluate(() => void navigator.locks.request('highwater-runs', () => new Promise(() => undefined)));
      await lesson.reload();
      await expectWaiting(lesson);
      await slow.close();
      await expect(lesson.locator('.banner')).toHaveCount(0);
      await waitForMachines(lesson);
      await expect(button(lessonPanel(lesson), 'Tell me what to press')).toBeVisible();
    });
  },
);

/** A corrupted packet triggers an assertion in the engine. */
const CORRUPT_PACKET = `
  if (self.name === 'machine b2') {
    let faults = 0;
    ${whenArmed('faults = 1')};
    const { get, set } = Object.getOwnPropertyDescriptor(self, 'onmessage');
    Object.defineProperty(self, 'onmessage', { get, set(handle) {
      set.call(self, (event) => {
        if (event.data.type === 'window' && faults-- > 0) event.data.events.push({ atUs: 1, class: 0, source: -1, sequence: 0, input: { type: 'command', command: { type: 'kill' } } });
        return handle(event);
      });
    } });
  }`;

test('stops the run on an assertion in a Worker, shows the error and offers a replay link', async ({
  page,
  browser,
  servePage,
}) => {
  await openWithFaults(page, await servePage({ spoil: { 'machine-worker': CORRUPT_PACKET } }));
  await waitUntilRunning(page);
  await arm(page);
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('This run has stopped');
  await expect(alert).toContainText('b2');
  await expect(alert).toContainText('time to go forward');
  const href = (await alert.getByRole('link', { name: 'Replay this run' }).getAttribute('href')) ?? '';
  expect(href).toMatch(/^#\/1\/default-cluster/);
  // Without the injected fault, the link opens just before the failure and plays past it.
  const context = await browser.newContext();
  const other = await context.newPage();
  await loadPage(other, `/${href}`);
  await waitUntilRunning(other);
  await expectProgress(other);
  await context.close();
});

test('stops the run and names a Worker that fails to start', async ({ page, servePage }) => {
  await openWithFaults(
    page,
    await servePage({
      spoil: { 'machine-worker': `if (self.name === 'machine c101') throw new Error('no such luck')` },
    }),
  );
  await expect(page.getByRole('alert')).toContainText('c101');
  await expect(page.getByRole('alert')).toContainText('no such luck');
  await expect(page.getByRole('link', { name: 'Replay this run' })).toBeVisible();
});

test('explains that a run that failed to open cannot be shared or saved', async ({ page, servePage }) => {
  await openWithFaults(page, await servePage({ spoil: { 'history-worker': `throw new Error('no such luck')` } }));
  await expect(page.getByRole('alert')).toContainText('no such luck');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('The cluster did not start');
  await page.getByRole('button', { name: 'Save as a file…' }).click();
  await page.getByRole('button', { name: 'Save as YAML' }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('The cluster did not start');
});

const WRONG_HASH = `
  if (self.name === 'machine b2') {
    const post = self.postMessage.bind(self);
    self.postMessage = (message, ...rest) => post(message.lanes === undefined ? message : { ...message, lanes: { a: 1, b: 2 } }, ...rest);
  }`;

test('reports a hash mismatch between a machine and its replay, with a link', async ({ page, servePage }) => {
  await openWithFaults(page, await servePage({ spoil: { 'machine-worker': WRONG_HASH } }));
  const alert = page.getByRole('alert');
  await expect(alert).toContainText(/A machine’s state differs from its replay.*b2/);
  await expect(alert.getByRole('link', { name: 'Replay this run' })).toHaveAttribute(
    'href',
    /^#\/1\/default-cluster.*t=/,
  );
});

test(
  'stops the run with an error if the history Worker crashes, and can still open another scenario',
  { tag: '@sweep-only' },
  async ({ page, servePage }) => {
    await openWithFaults(
      page,
      await servePage({ spoil: { 'history-worker': whenArmed(`throw new Error('no memory left')`) } }),
    );
    await waitUntilRunning(page);
    await arm(page);
    await expect(page.getByRole('alert')).toContainText('no memory left');
    await page.getByRole('button', { name: 'Course', exact: true }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Replication/ })
      .click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /Kill the leader/ })
      .click();
    await waitUntilRunning(page);
    await expectProgress(page);
  },
);

test('reports blocked Workers without blaming the engine', async ({ page }) => {
  await page.addInitScript(`window.Worker = function () { throw new DOMException('not here', 'SecurityError'); }`);
  await page.goto('/?lang=en');
  await expect(page.getByRole('alert')).toContainText('Part of Highwater failed to load');
  await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
  expect(await findings(page, 'html')).toEqual([]);
});

test('shows a skeleton while loading, and a message in an unsupported browser', async ({ page }) => {
  await openLoading(page);
  await expect(page.locator('.skeleton rect').nth(4)).toBeVisible();
  await expect(page.locator('.transport .play')).toBeDisabled();
  expect(await findings(page, 'html')).toEqual([]);
  await page.addInitScript('delete Array.prototype.toSorted');
  await page.reload();
  await expect(page.getByText(/This browser is too old for Highwater/)).toBeVisible();
});

test('shows notices after the tab was hidden and when the network is lost', async ({ page, context }) => {
  await page.addInitScript(() => {
    const hidden = { value: false };
    Object.defineProperty(document, 'hidden', { get: () => hidden.value });
    Object.assign(window, {
      hide: (value: boolean) => {
        hidden.value = value;
        document.dispatchEvent(new Event('visibilitychange'));
      },
    });
  });
  await page.clock.install();
  await openPaused(page, healthy());
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  const hide = (value: boolean): Promise<void> =>
    page.evaluate((is) => (window as unknown as { hide: (is: boolean) => void }).hide(is), value);
  await hide(true);
  await page.clock.fastForward(5000);
  await hide(false);
  await expect(page.getByText(/The cluster was paused while this tab was hidden/)).toBeVisible();
  await context.setOffline(true);
  await expect(page.getByText(/You are offline. The cluster keeps running/)).toBeVisible();
});

test(
  'the cluster is shown while the machines start, and a command waits until they run',
  { tag: '@sweep-only' },
  async ({ page }) => {
    const releaseScript = await openWithDelayedScript(page, /\/assets\/machine-worker-/);
    await expect(button(page, 'Kill broker 1')).toBeVisible();
    await chooseMenuItem(page, 'Broker 2', /^Kill/);
    releaseScript();
    await expect(killed(page, 2)).toBeVisible();
    await setSpeed(page, 10);
    // The high watermark rises again once the dead broker has left the ISR.
    await expectProgress(page);
    await expectAllInvariantsHold(page);
  },
);
