import { readFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { chooseMenuItem, expectAllInvariantsHold, openPage, openPanel, waitUntilRunning } from './page-actions.ts';

/** Tests producers, consumers and consumer groups through the UI. */

/** For conditions that take many virtual seconds. */
const LONG_TIMEOUT = { timeout: 60_000 };
/** For transient conditions. */
const FAST_POLL = { ...LONG_TIMEOUT, intervals: [70] };

test('follows a manually sent record from the accumulator to the consumer', { tag: '@journey' }, async ({ page }) => {
  test.setTimeout(240_000);
  await openPage(page, '/#/1/first-look');
  await openPanel(page, 'Clients');
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByRole('listitem', { name: /^orders-0: \d+ records waiting/ })).toBeVisible();
  await panel.getByRole('textbox', { name: 'Message' }).fill('follow me');
  await panel.getByText('Key, headers and partition').click();
  await panel.getByRole('combobox', { name: 'Partition' }).selectOption('1');
  await panel.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(panel.getByText('send() called on producer-1')).toBeVisible();
  await expect(panel.getByText(/committed: the high watermark is \d+/)).toBeVisible(LONG_TIMEOUT);
  await expect(panel.getByText('read by consumer-1')).toBeVisible(LONG_TIMEOUT);
  await expect(panel.getByRole('heading', { name: /“follow me” → orders-1 @ \d+/ })).toBeVisible();
});

test('assigns a new consumer every partition, keeps it in the group while paused, and removes it on session timeout after a kill', async ({
  page,
}) => {
  test.setTimeout(240_000);
  await openPage(page, '/#/1/first-look');
  await page.getByRole('combobox').first().selectOption({ label: '5×' });
  await page.getByRole('button', { name: 'Add a consumer' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Consumer group').fill('readers');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(dialog).toBeHidden();
  await openPanel(page, 'Clients');
  const panel = page.getByRole('tabpanel');
  await panel.getByRole('radio', { name: 'readers' }).click();
  const member = panel.getByRole('list', { name: 'Members' }).getByRole('listitem');
  await expect(member.getByText(/^orders-\d/)).toHaveCount(3, { timeout: 120_000 });
  await expect(panel.getByText('consumer-2 joined.')).toBeVisible();
  const sequence = panel.getByRole('img', { name: /^A rebalance of 1 members that took [1-9]\d* ms$/ });
  await expect(sequence.locator('text')).toHaveText(['all joined', /./, 'consumer-2']);
  await expect
    .poll(() => sequence.locator('rect').evaluateAll((bars) => bars.map((bar) => bar.getAttribute('class'))))
    .toEqual(['join', 'sync', 'stable']);
  await expect(panel.locator('.moved li')).toHaveText(/consumer-2\+orders-0\s+\+orders-1\s+\+orders-2/);
  await panel.getByRole('button', { name: 'Pause consumer-2' }).click();
  await expect(member.getByText(/^paused/)).toBeVisible();
  const lag = async (): Promise<number> =>
    Number(await panel.locator('.facts div', { hasText: 'Lag' }).locator('dd').innerText());
  const atPause = await lag();
  await expect.poll(lag, LONG_TIMEOUT).toBeGreaterThan(atPause + 3);
  const drawnLag = async (): Promise<number> => {
    const lines =
      (await panel.getByRole('slider', { name: 'Committed lag by partition' }).getAttribute('aria-valuetext')) ?? '';
    return [...lines.matchAll(/orders-\d (\d+)/g)].reduce((sum, [, value]) => sum + Number(value), 0);
  };
  await expect.poll(drawnLag, LONG_TIMEOUT).toBeGreaterThan(atPause + 3);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await panel.getByRole('button', { name: 'Kill consumer-2' }).click();
  await expect(member.getByText('down; session not expired yet')).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(panel.getByText('consumer-2 sent no heartbeat within session.timeout.ms.')).toBeVisible(LONG_TIMEOUT);
});

test('closes a removed consumer cleanly and takes it off the stage', async ({ page }) => {
  await openPage(page, '/#/1/first-look');
  await chooseMenuItem(page, 'consumer consumer-1', /^Remove/);
  await expect(page.getByRole('button', { name: 'consumer consumer-1' })).toHaveCount(0, LONG_TIMEOUT);
  await openPanel(page, 'Events');
  await expect(page.getByRole('tabpanel').getByText(/consumer-1 was removed/i)).toBeVisible();
});

test('charts metrics under their JMX names and reads values by keyboard', { tag: '@journey' }, async ({ page }) => {
  await openPage(page, '/#/1/first-look');
  await openPanel(page, 'Metrics');
  const panel = page.getByRole('tabpanel');
  const messages = panel.getByRole('slider', { name: 'MessagesInPerSec' });
  await expect(messages).toHaveAttribute('aria-valuetext', /^b1 \d[\d.]*, b2 \d[\d.]*, b3 \d/);
  await messages.press('ArrowLeft');
  await expect(messages).toHaveAttribute('aria-valuetext', /^00:\d\d\.\d: b1 /);
  await panel.getByRole('radio', { name: 'Producers' }).click();
  await expect(panel.getByRole('slider', { name: 'request-latency-avg' })).toHaveAttribute('aria-valuetext', /^P1 \d/);
});

/** Plays at high speed from after the scenario's last command, so that only the test issues commands. */
async function playFrom(page: Page, link: string): Promise<Locator> {
  await page.goto(`/?paused&lang=en#/1/${link}&panel=clients`);
  await waitUntilRunning(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '10×' });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  return page.getByRole('tabpanel');
}

function pick(panel: Locator, config: string, name: string): Locator {
  return panel.getByRole('radiogroup', { name: config }).getByRole('radio', { name, exact: true });
}

/** Moves a slider to the given step and checks its text. */
async function slideTo(panel: Locator, name: string, step: number, text: string): Promise<void> {
  const slider = panel.getByRole('slider', { name, exact: true });
  await slider.fill(String(step));
  await expect(slider).toHaveAttribute('aria-valuetext', text);
}

test('applies a new assignor to a group, including a restarted member and a new one', async ({ page }) => {
  const panel = await playFrom(
    page,
    'one-consumer-too-many?do=110s:killProcess(consumer-1)&t=135s&client=group:billing',
  );
  await panel.getByRole('button', { name: 'roundrobin' }).click();
  const spread = panel
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name: 'roundrobin', pressed: true }) })
    .getByRole('cell')
    .first();
  await expect(spread).toHaveText('2 1 1', LONG_TIMEOUT);
  await panel.getByRole('button', { name: 'Restart consumer-1' }).click();
  await expect(spread).toHaveText('1 1 1 1', LONG_TIMEOUT);
  await panel.getByRole('button', { name: 'consumer', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Add', exact: true }).click();
  await expect(spread).toHaveText('1 1 1 1 0', LONG_TIMEOUT);
});

test("resets a stopped group's offsets, after which its consumers read everything again", async ({ page }) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=group:billing');
  const repeated = async (): Promise<number> =>
    Number(await panel.locator('.delivery div', { hasText: 'repeated' }).locator('dd').innerText());
  expect(await repeated()).toBeLessThan(50);
  await panel.getByRole('button', { name: 'Reset offsets…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Stop its 4 consumers' }).click();
  await expect(dialog.getByRole('button', { name: /^Stop its/ })).toBeHidden(LONG_TIMEOUT);
  await dialog.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(
    page.getByText('Offsets of billing were reset in 4 partitions, and its consumers are restarting.'),
  ).toBeVisible(LONG_TIMEOUT);
  await expect.poll(repeated, LONG_TIMEOUT).toBeGreaterThan(300);
});

test('applies client settings, even if the user selects another client immediately', async ({ page }) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=producer:producer-1');
  await pick(panel, 'enable.idempotence', 'false').click();
  await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible(LONG_TIMEOUT);
  await pick(panel, 'enable.idempotence', 'true').click();
  await expect(panel.getByRole('heading', { name: /producer id \d+, epoch 0/ })).toBeVisible(LONG_TIMEOUT);
  // With acks=1 the leader does not wait for its followers, so latency drops.
  const latency = panel.getByRole('slider', { name: 'request-latency-avg' });
  const latencyMs = async (): Promise<number> =>
    Number(/^P1 ([\d,.]+)/.exec((await latency.getAttribute('aria-valuetext')) ?? '')?.[1]?.replace(',', ''));
  // Past metrics load after the first view.
  await expect(latency).toHaveAttribute('aria-valuetext', /^P1 \d/);
  const withAllMs = await latencyMs();
  await pick(panel, 'acks', '1').click();
  await expect.poll(latencyMs, LONG_TIMEOUT).toBeLessThan(withAllMs * 0.7);
  await pick(panel, 'compression.type', 'gzip').click();
  await expect(pick(panel, 'compression.type', 'gzip')).toBeChecked();
  await panel.getByRole('slider', { name: 'linger.ms' }).press('End');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await panel.getByRole('radio', { name: 'before', exact: true }).click();
  await expect(panel.getByText(/at-most-once/)).toBeVisible();
  await panel.getByRole('slider', { name: 'max.poll.records' }).press('Home');
  await expect(panel.getByRole('slider', { name: 'Failures' })).toHaveAttribute('aria-valuetext', 'none');
  await slideTo(panel, 'Failures', 6, '1 in 2');
  // After switching back, the controls show the client's actual settings.
  await panel.getByRole('radio', { name: 'producer-1' }).click();
  await expect(panel.getByRole('slider', { name: 'linger.ms' })).toHaveAttribute('aria-valuetext', '5000 ms');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await expect(panel.getByRole('slider', { name: 'max.poll.records' })).toHaveAttribute('aria-valuetext', '1');
  await expect(panel.getByText(/^Records retried since the consumers started: \d+$/)).toBeVisible(LONG_TIMEOUT);
  await expectAllInvariantsHold(page);
});

/** Reads the waiting or in-flight record count of each partition from the accumulator diagram, largest first. */
async function queued(panel: Locator, where: 'records waiting' | 'in flight'): Promise<number[]> {
  const rows = await panel
    .locator('.accumulator li')
    .evaluateAll((items) => items.map((item) => item.getAttribute('aria-label') ?? ''));
  return rows.map((row) => Number(new RegExp(`(\\d+) ${where}`).exec(row)?.[1])).toSorted((a, b) => b - a);
}

test('shows the effect of rate, keys, skew, value size, batch size and in-flight limit in the accumulator', async ({
  page,
}) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=producer:producer-1');
  const expectQueued = (
    where: Parameters<typeof queued>[1],
    holds: (counts: readonly number[]) => boolean,
  ): Promise<void> => expect.poll(async () => holds(await queued(panel, where)), FAST_POLL).toBe(true);
  // With a linger of five seconds, 20 records accumulate at the scenario's rate and 250 at this one.
  await slideTo(panel, 'linger.ms', 7, '5000 ms');
  await slideTo(panel, 'Records', 8, '50 per second');
  await slideTo(panel, 'Distinct keys', 1, '1');
  // A partition without a batch since the producer restarted has no row.
  await expectQueued('records waiting', ([most = 0, next = 0]) => most > 150 && next === 0);
  await slideTo(panel, 'Distinct keys', 6, '1000');
  await expectQueued('records waiting', ([most = 0, , , least = 0]) => least > 25 && most < 2 * least);
  await slideTo(panel, 'Key skew', 5, '3');
  await expectQueued('records waiting', ([most = 0, next = 0]) => most > 150 && next > 0);

  const batch = (title: RegExp): Promise<void> =>
    expect.poll(() => panel.getByTitle(title).count(), FAST_POLL).toBeGreaterThan(0);
  await slideTo(panel, 'Records', 6, '20 per second');
  await slideTo(panel, 'batch.size', 2, '1000 B');
  await slideTo(panel, 'max.in.flight.requests.per.connection', 5, '10');
  await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible(LONG_TIMEOUT);
  await batch(/^\d\d records, \d+ B of 1000 B$/);
  // Now each record fills a batch, and batches outpace responses, so more are in flight than the default of 5 allows.
  await slideTo(panel, 'Value', 3, '500 B');
  await batch(/^1 record, 5\d\d B of 1000 B$/);
  await expectQueued('in flight', ([most = 0]) => most > 5);
});

test('produces pasted lines and the lines of a dropped file in order, as seen by a consumer and in the log', async ({
  page,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem('highwater.panels', JSON.stringify({ places: { files: 'full' } })),
  );
  // All records with this key go to this partition.
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&focus=orders-1&client=producer:producer-1');
  await slideTo(panel, 'Distinct keys', 1, '1');
  await slideTo(panel, 'Records', 0, 'manual only');
  await panel.getByRole('textbox', { name: 'Message' }).fill('before');
  await panel.getByText('Key, headers and partition').click();
  await panel.getByRole('combobox', { name: 'Partition' }).selectOption('1');
  const followed = panel.locator('.journey');
  await panel.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(followed).toContainText(/“before” → orders-1 @ \d+/, LONG_TIMEOUT);
  let lastOffset = Number(/@ (\d+)/.exec(await followed.innerText())?.[1]);
  const replay = async (lineCount: number): Promise<void> => {
    await expect(panel.getByText(`${lineCount} lines: each is a record`)).toBeVisible();
    await panel.getByRole('button', { name: 'Replay lines' }).click();
    await expect(panel.getByText(`The producer sends the ${lineCount} lines`)).toBeVisible();
    lastOffset += lineCount;
    await panel.getByLabel('Record of orders-1 at offset').fill(String(lastOffset));
    await panel.getByRole('button', { name: 'Trace it', exact: true }).click();
    await expect(followed).toContainText(new RegExp(`@ ${lastOffset}.*read by`), LONG_TIMEOUT);
  };
  const text = panel.getByRole('textbox', { name: 'Lines to replay' });
  await text.fill('pasted one\npasted two');
  await replay(2);
  await expect(panel.getByRole('slider', { name: 'Value' })).toHaveCount(0);
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['파일 하나\r\n파일 둘\r\n파일 셋\r\n'], 'lines.txt'));
    return transfer;
  });
  await text.dispatchEvent('drop', { dataTransfer });
  await replay(3);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await chooseMenuItem(page, 'Menu of Broker 1', /^Files/);
  const [log] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  const values = readFileSync(await log.path(), 'utf8').match(/pasted [a-z]+|파일 [가-힣]+/g);
  expect(values).toEqual(['pasted one', 'pasted two', '파일 하나', '파일 둘', '파일 셋']);
});
