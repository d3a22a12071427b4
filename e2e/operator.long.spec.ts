import { expect, test, type Page } from '@playwright/test';
import { dragOver } from './drag.ts';
import {
  button,
  chooseMenuItem,
  expectAllInvariantsHold,
  openPanel,
  openPaused,
  openPlaying,
  pause,
  play,
  readPartitionState,
  setSpeed,
  waitUntilRunning,
} from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests an operator's actions through the UI. */

async function choosePartitionAction(page: Page, action: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Menu of orders-0' }).click();
  await page.getByRole('menuitem', { name: action }).click();
}

test('adds a broker, a topic, a producer and a consumer to a running cluster', async ({ page }) => {
  await openPaused(page, healthy());
  await setSpeed(page, 10);
  // However a dialog is closed, focus returns to its opener.
  const opener = page.getByRole('button', { name: 'Add a broker' });
  const click = (name: string) => () => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  for (const leave of [click('Close'), click('Cancel'), () => page.mouse.click(4, 4), click('Add')]) {
    await opener.click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await leave();
    await expect(opener).toBeFocused();
  }
  await play(page);
  await expect(button(page, 'unfenced brokers: 1, 2, 3, 4')).toBeVisible();
  await pause(page);

  await test.step('reassigns a partition that is dragged to a new broker', async () => {
    const replica = page.locator('[data-host="b3"]').getByRole('button', { name: /^orders-0: / });
    await dragOver(page, replica, page.getByRole('button', { name: /^Broker 4, / }));
    await expect(page.getByText('Move orders-0 from Broker 3 to Broker 4')).toBeVisible();
    await page.mouse.up();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(async () => (await readPartitionState(page)).isr).toBe('1 2 4');
  });
  await pause(page);

  await page.getByRole('button', { name: 'Add a topic' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name', { exact: true }).fill('payments');
  await dialog.getByLabel('Replication factor').fill('5');
  await button(dialog, 'Create').click();
  // A paused run cannot respond, so the dialog offers to play it.
  await button(dialog, 'Play').click();
  await expect(dialog.getByText('InvalidReplicationFactorException')).toBeVisible();
  await dialog.getByLabel('Replication factor').fill('4');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await expect(dialog).toBeHidden();

  await pause(page);
  await page.getByRole('button', { name: 'Add a producer' }).click();
  await dialog.getByRole('combobox', { name: 'Topic' }).selectOption('payments');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('button', { name: 'Add a consumer' }).click();
  await dialog.getByRole('combobox', { name: 'Topic' }).selectOption('payments');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(page.getByRole('button', { name: 'consumer consumer-2' })).toBeVisible();
  await play(page);
  await page
    .getByRole('button', { name: /^payments-0: .*Press to select it/ })
    .first()
    .click();
  await expect.poll(async () => (await readPartitionState(page)).highWatermark).toBeGreaterThan(2);
  await expect(page.getByRole('tabpanel').getByRole('button', { name: 'Why? Broker 4, in ISR' })).toBeVisible();
});

test("the partition's menu reassigns replicas, cancels a reassignment, changes configs and deletes the topic", async ({
  page,
}) => {
  await openPlaying(page, healthy());
  const dialog = page.getByRole('dialog');
  const submit = async (name: string): Promise<void> => {
    await button(dialog, name).click();
    await expect(dialog).toBeHidden();
  };
  const toggleBroker1 = async (): Promise<void> => {
    await choosePartitionAction(page, /^Reassign replicas/);
    await dialog.getByRole('checkbox', { name: /Broker 1/ }).click();
    await submit('Reassign');
  };
  await toggleBroker1();
  await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 2, isr: '2 3' });

  // Broker 1 cannot catch up without its link to the leader.
  await chooseMenuItem(page, 'Menu of Broker 1', /^Network/, /^Cut link to broker 2/);
  await toggleBroker1();
  const replicas = page.locator('.facts div', { hasText: 'Replicas' }).getByRole('button');
  await expect(replicas).toHaveCount(3);
  await choosePartitionAction(page, /^Cancel reassignment/);
  await expect(replicas).toHaveText(['2', '3']);

  await choosePartitionAction(page, /^Topic settings/);
  const retention = dialog.getByLabel(/^retention\.ms/);
  await retention.fill('8000');
  await submit('Apply');
  await choosePartitionAction(page, /^Topic settings/);
  await expect(retention).toHaveValue('8000');
  await page.keyboard.press('Escape');

  await choosePartitionAction(page, /^Delete the topic/);
  await submit('Delete');
  await expect(page.getByRole('button', { name: /^orders-0: / })).toHaveCount(0);
  await expectAllInvariantsHold(page);
});

test("switches to ZooKeeper, where a killed broker's ephemeral znode vanishes and another controller takes over", async ({
  page,
}) => {
  await openPaused(page, `${healthy()}&panel=metadata`);
  await chooseMenuItem(page, 'Kafka 4.4, KRaft', /^Switch to Kafka 3.9, ZooKeeper/);
  await expect(page.getByRole('tabpanel', { name: 'Znodes' })).toBeVisible();
  await waitUntilRunning(page);
  const registration = page.getByRole('treeitem', { name: /^1 ephemeral/ });
  await registration.click();
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByText(/Broker 1, session 0x[0-9a-f]{16}/)).toBeVisible();
  await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
  await setSpeed(page, 10);
  await expect(registration).toBeHidden();
  await openPanel(page, 'Controller');
  await expect(panel.getByText('controller epoch 2')).toBeVisible();
});

test('a standby replaces a killed controller, and the metadata log records it', async ({ page }) => {
  await openPaused(page, healthy());
  const active = page.getByRole('button', { name: /^c10\d, active$/ });
  const activeHost = async (): Promise<string> => ((await active.getAttribute('aria-label')) ?? '').slice(0, 4);
  const killed = await activeHost();
  await chooseMenuItem(page, `${killed}, active`, /^Kill/);
  await expect(page.getByRole('button', { name: `${killed}, killed` })).toBeVisible();
  await setSpeed(page, 5);
  await play(page);
  await expect(active).toBeVisible();
  const elected = (await activeHost()).slice(1);
  await openPanel(page, 'Metadata');
  await expect(page.locator('.metadata-record.committed', { hasText: `Controller ${elected} elected` })).toBeVisible();
  await pause(page);
  await page.getByRole('checkbox', { name: /^Hide NoOpRecords/ }).uncheck();
  await expect(page.locator('.metadata-record').getByText('NoOpRecord').first()).toBeAttached();
  await expectAllInvariantsHold(page);
});
