import { readFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { choose, expectAllInvariantsHold, openPage, openPanel, runs } from './reader.ts';

/** What a person does with producers, consumers and their groups, by the page alone. */

/** For what takes the cluster many virtual seconds. */
const SOON = { timeout: 60_000 };
/** For what comes and goes. */
const OFTEN = { ...SOON, intervals: [70] };

test(
  'a record that is typed by hand is followed from the accumulator to the consumer that reads it',
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(240_000);
    await openPage(page);
    await openPanel(page, 'Clients');
    const panel = page.getByRole('tabpanel');
    await expect(panel.getByRole('listitem', { name: /^orders-0: \d+ records wait/ })).toBeVisible();
    await panel.getByRole('textbox', { name: 'Value' }).fill('follow me');
    await panel.getByRole('combobox', { name: 'Partition' }).selectOption('1');
    await panel.getByRole('button', { name: 'Send and follow it' }).click();
    await expect(panel.getByText('producer-1 is given it')).toBeVisible();
    await expect(panel.getByText(/committed: the high watermark is \d+/)).toBeVisible(SOON);
    await expect(panel.getByText('consumer-1 reads it')).toBeVisible(SOON);
    await expect(panel.getByRole('heading', { name: /“follow me” → orders-1 @ \d+/ })).toBeVisible();
  },
);

test('a consumer joins a group, is given every partition, and is paused: it stays a member and falls behind; killed, it is counted out when its session is over', async ({
  page,
}) => {
  test.setTimeout(240_000);
  await openPage(page);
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
  await expect(panel.getByText('consumer-2 came.')).toBeVisible();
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
  await expect.poll(lag, SOON).toBeGreaterThan(atPause + 3);
  const drawnLag = async (): Promise<number> => {
    const lines = (await panel.getByRole('slider', { name: 'Lag by partition' }).getAttribute('aria-valuetext')) ?? '';
    return [...lines.matchAll(/orders-\d (\d+)/g)].reduce((sum, [, value]) => sum + Number(value), 0);
  };
  await expect.poll(drawnLag, SOON).toBeGreaterThan(atPause + 3);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await panel.getByRole('button', { name: 'Kill consumer-2' }).click();
  await expect(member.getByText('dead; its session runs out')).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(panel.getByText('consumer-2 was not heard of for session.timeout.ms.')).toBeVisible(SOON);
});

test('a consumer is removed for good: it closes in order, and its place on the stage is free', async ({ page }) => {
  await openPage(page);
  await choose(page, 'consumer consumer-1', /^Remove/);
  await expect(page.getByRole('button', { name: 'consumer consumer-1' })).toHaveCount(0, SOON);
  await openPanel(page, 'Events');
  await expect(page.getByRole('tabpanel').getByText(/consumer-1 is gone for good/i)).toBeVisible();
});

test(
  'Kafka’s metrics are drawn by their JMX names, and read at a moment by the keyboard',
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page);
    await openPanel(page, 'Metrics');
    const panel = page.getByRole('tabpanel');
    const messages = panel.getByRole('slider', { name: 'MessagesInPerSec' });
    await expect(messages).toHaveAttribute('aria-valuetext', /^b1 \d[\d.]*, b2 \d[\d.]*, b3 \d/);
    await messages.press('ArrowLeft');
    await expect(messages).toHaveAttribute('aria-valuetext', /^00:\d\d\.\d: b1 /);
    await panel.getByRole('radio', { name: 'Producers' }).click();
    await expect(panel.getByRole('slider', { name: 'request-latency-avg' })).toHaveAttribute(
      'aria-valuetext',
      /^P1 \d/,
    );
  },
);

/** Plays on fast from a moment after the scenario's last command, so that nobody but the test does anything. */
async function playFrom(page: Page, link: string): Promise<Locator> {
  await page.goto(`/?paused&lang=en#/1/${link}&panel=clients`);
  await runs(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '10×' });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  return page.getByRole('tabpanel');
}

function pick(panel: Locator, config: string, name: string): Locator {
  return panel.getByRole('radiogroup', { name: config }).getByRole('radio', { name, exact: true });
}

/** To the step of that number from the left, which must read so. */
async function slideTo(panel: Locator, name: string, step: number, text: string): Promise<void> {
  const slider = panel.getByRole('slider', { name, exact: true });
  await slider.fill(String(step));
  await expect(slider).toHaveAttribute('aria-valuetext', text);
}

test('a group takes another assignor, and so do a member that was down and one that is added', async ({ page }) => {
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
  await expect(spread).toHaveText('2 1 1', SOON);
  await panel.getByRole('button', { name: 'Start consumer-1' }).click();
  await expect(spread).toHaveText('1 1 1 1', SOON);
  await panel.getByRole('button', { name: 'consumer', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Add', exact: true }).click();
  await expect(spread).toHaveText('1 1 1 1 0', SOON);
});

test('the offsets of a group are reset while its consumers are stopped: they start again, and read all once more', async ({
  page,
}) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=group:billing');
  const repeated = async (): Promise<number> =>
    Number(await panel.locator('.delivery div', { hasText: 'repeated' }).locator('dd').innerText());
  expect(await repeated()).toBeLessThan(50);
  await panel.getByRole('button', { name: 'Reset offsets…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Stop its 4 consumers' }).click();
  await expect(dialog.getByRole('button', { name: /^Stop its/ })).toBeHidden(SOON);
  await dialog.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(
    page.getByText('Offsets of billing are reset in 4 partitions, and its consumers start again.'),
  ).toBeVisible(SOON);
  await expect.poll(repeated, SOON).toBeGreaterThan(300);
});

test('clients go by their sliders and choices, also when the reader looks at another client at once', async ({
  page,
}) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=producer:producer-1');
  await pick(panel, 'enable.idempotence', 'false').click();
  await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible(SOON);
  await pick(panel, 'enable.idempotence', 'true').click();
  await expect(panel.getByRole('heading', { name: /producer id \d+, epoch 0/ })).toBeVisible(SOON);
  // A leader that does not wait for its followers answers sooner.
  const latency = panel.getByRole('slider', { name: 'request-latency-avg' });
  const latencyMs = async (): Promise<number> =>
    Number(/^P1 ([\d,.]+)/.exec((await latency.getAttribute('aria-valuetext')) ?? '')?.[1]?.replace(',', ''));
  // The metrics of a link's past come after its picture.
  await expect(latency).toHaveAttribute('aria-valuetext', /^P1 \d/);
  const withAllMs = await latencyMs();
  await pick(panel, 'acks', '1').click();
  await expect.poll(latencyMs, SOON).toBeLessThan(withAllMs * 0.7);
  await pick(panel, 'compression.type', 'gzip').click();
  await expect(pick(panel, 'compression.type', 'gzip')).toBeChecked();
  await panel.getByRole('slider', { name: 'linger.ms' }).press('End');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await panel.getByRole('radio', { name: 'before', exact: true }).click();
  await expect(panel.getByText(/at most once/)).toBeVisible();
  await panel.getByRole('slider', { name: 'max.poll.records' }).press('Home');
  await expect(panel.getByRole('slider', { name: 'Failures' })).toHaveAttribute('aria-valuetext', 'none');
  await slideTo(panel, 'Failures', 6, '1 in 2');
  // What stands there when one comes back is what the client goes by.
  await panel.getByRole('radio', { name: 'producer-1' }).click();
  await expect(panel.getByRole('slider', { name: 'linger.ms' })).toHaveAttribute('aria-valuetext', '5000 ms');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await expect(panel.getByRole('slider', { name: 'max.poll.records' })).toHaveAttribute('aria-valuetext', '1');
  await expect(panel.getByText(/^Failed and read again since they were started: \d+$/)).toBeVisible(SOON);
  await expectAllInvariantsHold(page);
});

/** Of the accumulator's picture: how many records of each partition wait, or are in flight; the most first. */
async function queued(panel: Locator, where: 'records wait' | 'are in flight'): Promise<number[]> {
  const rows = await panel
    .locator('.accumulator li')
    .evaluateAll((items) => items.map((item) => item.getAttribute('aria-label') ?? ''));
  return rows.map((row) => Number(new RegExp(`(\\d+) ${where}`).exec(row)?.[1])).toSorted((a, b) => b - a);
}

test('the accumulator shows what a producer’s sliders do: rate, keys, skew, value size, batch size, requests in flight', async ({
  page,
}) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=producer:producer-1');
  const comesTo = (where: Parameters<typeof queued>[1], holds: (counts: readonly number[]) => boolean): Promise<void> =>
    expect.poll(async () => holds(await queued(panel, where)), OFTEN).toBe(true);
  // In five seconds of lingering come 20 records at the scenario's rate, and 250 at this one.
  await slideTo(panel, 'linger.ms', 7, '5000 ms');
  await slideTo(panel, 'Records', 8, '50 a second');
  await slideTo(panel, 'Different keys', 1, '1');
  // A partition that has had no batch since the producer started anew has no row.
  await comesTo('records wait', ([most = 0, next = 0]) => most > 150 && next === 0);
  await slideTo(panel, 'Different keys', 6, '1000');
  await comesTo('records wait', ([most = 0, , , least = 0]) => least > 25 && most < 2 * least);
  await slideTo(panel, 'Skew of keys', 5, '3');
  await comesTo('records wait', ([most = 0, next = 0]) => most > 150 && next > 0);

  const batch = (title: RegExp): Promise<void> =>
    expect.poll(() => panel.getByTitle(title).count(), OFTEN).toBeGreaterThan(0);
  await slideTo(panel, 'Records', 6, '20 a second');
  await slideTo(panel, 'batch.size', 2, '1000 B');
  await slideTo(panel, 'max.in.flight.requests.per.connection', 5, '10');
  await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible(SOON);
  await batch(/^\d\d records, \d+ B of 1000 B$/);
  // Each record is a batch from now on, and they come faster than they are answered: more are in flight than the default of 5 allows.
  await slideTo(panel, 'Value', 3, '500 B');
  await batch(/^1 record, 5\d\d B of 1000 B$/);
  await comesTo('are in flight', ([most = 0]) => most > 5);
});

test('lines that are pasted, and those of a text file that is dropped, are replayed in their order: a consumer reads them, and the log has them', async ({
  page,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem('highwater.panels', JSON.stringify({ places: { files: 'full' } })),
  );
  // All records of the one key go to this partition.
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&focus=orders-1&client=producer:producer-1');
  await slideTo(panel, 'Different keys', 1, '1');
  await slideTo(panel, 'Records', 0, 'only by hand');
  await panel.getByRole('textbox', { name: 'Value' }).fill('before');
  await panel.getByRole('combobox', { name: 'Partition' }).selectOption('1');
  const followed = panel.locator('.journey');
  await panel.getByRole('button', { name: 'Send and follow it' }).click();
  await expect(followed).toContainText(/“before” → orders-1 @ \d+/, SOON);
  let lastOffset = Number(/@ (\d+)/.exec(await followed.innerText())?.[1]);
  const replay = async (lineCount: number): Promise<void> => {
    await expect(panel.getByText(`${lineCount} lines: each is a record`)).toBeVisible();
    await panel.getByRole('button', { name: 'Replay them' }).click();
    await expect(panel.getByText(`It replays ${lineCount} lines`)).toBeVisible();
    lastOffset += lineCount;
    await panel.getByLabel('Record of orders-1 at offset').fill(String(lastOffset));
    await panel.getByRole('button', { name: 'Follow it', exact: true }).click();
    await expect(followed).toContainText(new RegExp(`@ ${lastOffset}.*reads it`), SOON);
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
  await choose(page, 'Menu of Broker 1', /^Files/);
  const [log] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  const values = readFileSync(await log.path(), 'utf8').match(/pasted [a-z]+|파일 [가-힣]+/g);
  expect(values).toEqual(['pasted one', 'pasted two', '파일 하나', '파일 둘', '파일 셋']);
});
