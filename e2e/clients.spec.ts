import { expect, test, type Locator, type Page } from '@playwright/test';
import { choose, expectAllInvariantsHold, openPage, openPanel, runs } from './reader.ts';

/** What a person does with producers, consumers and their groups, by the page alone. */

/** For what takes the cluster many virtual seconds. */
const SOON = { timeout: 60_000 };

test('a record that is typed by hand is followed from the accumulator to the consumer that reads it', async ({ page }) => {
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
});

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
  await panel.getByRole('button', { name: 'Pause consumer-2' }).click();
  await expect(member.getByText(/^paused/)).toBeVisible();
  const lag = async (): Promise<number> => Number(await panel.locator('.facts div', { hasText: 'Lag' }).locator('dd').innerText());
  const atPause = await lag();
  await expect.poll(lag, SOON).toBeGreaterThan(atPause + 3);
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

test('Kafka’s metrics are drawn by their JMX names, and read at a moment by the keyboard', async ({ page }) => {
  await openPage(page);
  await openPanel(page, 'Metrics');
  const panel = page.getByRole('tabpanel');
  const messages = panel.getByRole('slider', { name: 'MessagesInPerSec' });
  await expect(messages).toHaveAttribute('aria-valuetext', /^b1 \d[\d.]*, b2 \d[\d.]*, b3 \d/);
  await messages.press('ArrowLeft');
  await expect(messages).toHaveAttribute('aria-valuetext', /^00:\d\d\.\d: b1 /);
  await panel.getByRole('radio', { name: 'Producers' }).click();
  await expect(panel.getByRole('slider', { name: 'request-latency-avg' })).toHaveAttribute('aria-valuetext', /^P1 \d/);
});

/** Plays on fast from a moment after the scenario's last command, so that nobody but the test does anything. */
async function playFrom(page: Page, link: string): Promise<Locator> {
  await page.goto(`/?paused&lang=en#/1/${link}&panel=clients`);
  await runs(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '10×' });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  return page.getByRole('tabpanel');
}

test('a group takes another assignor, and so do a member that was down and one that is added', async ({ page }) => {
  const panel = await playFrom(page, 'one-consumer-too-many?do=110s:killProcess(consumer-1)&t=135s&client=group:billing');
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

test('the offsets of a group are reset while its consumers are stopped: they start again, and read all once more', async ({ page }) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=group:billing');
  const repeated = async (): Promise<number> => Number(await panel.locator('.delivery div', { hasText: 'repeated' }).locator('dd').innerText());
  expect(await repeated()).toBeLessThan(50);
  await panel.getByRole('button', { name: 'Reset offsets…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Stop its 4 consumers' }).click();
  await expect(dialog.getByRole('button', { name: /^Stop its/ })).toBeHidden(SOON);
  await dialog.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(page.getByText('Offsets of billing are reset in 4 partitions, and its consumers start again.')).toBeVisible(SOON);
  await expect.poll(repeated, SOON).toBeGreaterThan(300);
});

test('clients go by their sliders and choices, also when the reader looks at another client at once', async ({ page }) => {
  const panel = await playFrom(page, 'one-consumer-too-many?t=120s&client=producer:producer-1');
  const pick = (config: string, name: string): Locator => panel.getByRole('radiogroup', { name: config }).getByRole('radio', { name, exact: true });
  await pick('enable.idempotence', 'false').click();
  await expect(panel.getByRole('heading', { name: 'not idempotent' })).toBeVisible(SOON);
  await pick('compression.type', 'gzip').click();
  await expect(pick('compression.type', 'gzip')).toBeChecked();
  await panel.getByRole('slider', { name: 'linger.ms' }).press('End');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await panel.getByRole('radio', { name: 'before', exact: true }).click();
  await expect(panel.getByText(/at most once/)).toBeVisible();
  await panel.getByRole('slider', { name: 'max.poll.records' }).press('Home');
  // What stands there when one comes back is what the client goes by.
  await panel.getByRole('radio', { name: 'producer-1' }).click();
  await expect(panel.getByRole('slider', { name: 'linger.ms' })).toHaveAttribute('aria-valuetext', '5000 ms');
  await panel.getByRole('radio', { name: 'billing' }).click();
  await expect(panel.getByRole('slider', { name: 'max.poll.records' })).toHaveAttribute('aria-valuetext', '1');
  await expectAllInvariantsHold(page);
});

test('a transaction that is begun by hand holds the last stable offset back until it is aborted', async ({ page }) => {
  const panel = await playFrom(page, 'transactions?t=150s&focus=debits-0&client=producer:successor');
  const lastStable = page.getByRole('group', { name: 'Cluster' }).getByText(/^LSO \d/);
  await expect(lastStable).toHaveCount(0);
  await panel.getByRole('textbox', { name: 'Key' }).fill('alice');
  await panel.getByRole('textbox', { name: 'Headers' }).fill('trace=7');
  // At this speed the transaction's own timeout is a minute away.
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '1×' });
  await panel.getByRole('button', { name: 'Begin' }).click();
  await panel.getByRole('button', { name: 'Send and follow it' }).click();
  await expect(lastStable.first()).toBeVisible(SOON);
  await panel.getByRole('button', { name: 'Abort' }).click();
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '10×' });
  await expect(lastStable).toHaveCount(0, SOON);
  await expect(panel.getByRole('button', { name: 'Begin' })).toBeEnabled();
});
