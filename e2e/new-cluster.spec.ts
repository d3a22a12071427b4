import { expect, test } from '@playwright/test';
import { openPaused, runPaletteAction, waitForMachines } from './page-actions.ts';
import { findings } from './axe-findings.ts';

/** Tests the New cluster form, and the dialogs that add to a cluster. */

test(
  'New cluster explains its settings, rejects impossible ones and starts the cluster',
  { tag: '@journey' },
  async ({ page }) => {
    await openPaused(page, 'first-look?t=24s');
    await page.getByRole('button', { name: 'New cluster' }).click();
    const dialog = page.getByRole('dialog');
    const count = (name: string) => dialog.getByRole('spinbutton', { name, exact: true });
    const create = dialog.getByRole('button', { name: 'Create cluster' });
    await expect(dialog.getByRole('listitem')).toHaveText([/A first look.*Open now/]);

    await dialog.getByRole('button', { name: 'Decrease: Brokers' }).click();
    await expect(dialog.getByRole('status')).toContainText(
      'Replication factor 3 needs 3 brokers, but the cluster has 2.',
    );
    await expect(create).toBeDisabled();

    await count('Brokers').fill('5');
    await count('Partitions').fill('6');
    await count('Consumers in the group').fill('3');
    await dialog.getByRole('textbox', { name: 'Topic' }).fill('payments');
    await expect(dialog.getByRole('status')).toHaveText(
      'Writes continue with 1 broker down. Each consumer gets 2 partitions.',
    );
    await dialog.getByRole('textbox', { name: 'Title' }).fill('Payments on five brokers');
    await dialog.getByRole('textbox', { name: 'Note' }).fill('Kill any broker.');
    expect(await findings(page, 'dialog')).toEqual([]);
    await create.click();

    await expect(page.getByRole('button', { name: /^Broker 5, running/ })).toBeVisible();
    await expect(page).toHaveURL(/#\/1\/~/);
    await page.reload();
    await waitForMachines(page);
    await expect(page.getByRole('region', { name: 'About this run' })).toHaveText(
      'Payments on five brokersKill any broker.',
    );
    await page.getByRole('button', { name: 'New cluster' }).click();
    await expect(dialog.getByRole('listitem')).toHaveText([/Payments on five brokers.*5 brokers/, /A first look/]);
  },
);

test('creating a topic warns about a broker until it has registered', async ({ page }) => {
  for (const [time, warnings] of [
    ['26s', 1],
    ['33s', 0],
  ] as const) {
    await openPaused(page, `add-a-broker?t=${time}`);
    await runPaletteAction(page, 'Add a topic');
    await expect(page.getByRole('dialog', { name: 'Create a topic' })).toBeVisible();
    await expect(page.getByText('Broker 4 is not registered yet.')).toHaveCount(warnings);
  }
});

test('adding a consumer offers the topic of the consumer that was added last', async ({ page }) => {
  await openPaused(page, 'zombie-controller?t=30s');
  const topic = page.getByRole('dialog').getByRole('combobox', { name: 'Topic' });
  await runPaletteAction(page, 'Add a consumer');
  await expect(topic).toHaveValue('orders');
  await topic.selectOption('payments');
  await page.getByRole('dialog').getByRole('button', { name: 'Add', exact: true }).click();
  await expect(page.getByRole('button', { name: /consumer-2/ }).first()).toBeVisible();
  await runPaletteAction(page, 'Add a consumer');
  await expect(topic).toHaveValue('payments');
});
