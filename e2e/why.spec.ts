import { expect, test, type Locator, type Page } from '@playwright/test';
import { chooseMenuItem, readPartitionState, openPaused, openPanel, playhead, sharedLink } from './page-actions.ts';

/** Tests Why? through the UI. */

function answer(page: Page): Locator {
  return page.getByRole('region', { name: 'Why?' });
}

test(
  'traces a new leader back to the kill, and links each step to its time and machine',
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(120_000);
    await openPaused(page, 'first-look?t=24s');
    await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
    await expect(page.getByRole('status', { name: 'Narrator' })).toContainText('killed');
    await page.getByRole('button', { name: 'Why?', exact: true }).last().click();
    await expect(answer(page).getByText('A command killed broker 1.')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(answer(page)).toBeHidden();
    await page.getByRole('combobox').first().selectOption({ label: '5×' });
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(async () => (await readPartitionState(page)).leader, { timeout: 60_000 }).toBe(2);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page
      .getByRole('tabpanel')
      .getByRole('button', { name: /^Why\? Broker 1, out of ISR/ })
      .click();
    const sentences = answer(page).getByRole('listitem');
    await expect(sentences.last()).toContainText('Broker 1 was killed (SIGKILL).');
    expect(await sentences.count()).toBeLessThanOrEqual(7);
    await expect(answer(page).getByRole('heading')).toContainText('out of the ISR for orders-0');
    await sentences.last().getByRole('button').first().click();
    await expect(playhead(page)).toHaveText('00:24.000');
    await expect(page.getByRole('button', { name: /state: leader 1, epoch 0/ })).toBeVisible();
    await openPanel(page, 'Details');
    await expect(page.getByRole('tabpanel')).toContainText('Broker 1');
  },
);

test('asks Why? about a machine by keyboard, in Korean', async ({ page }) => {
  await page.goto('/?lang=ko');
  await expect(page.getByRole('button', { name: /^브로커 2, / })).toBeVisible({ timeout: 60_000 });
  const menu = page.getByRole('button', { name: '브로커 2 메뉴' });
  await menu.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: /^왜\?/ }).focus();
  await page.keyboard.press('Enter');
  const region = page.getByRole('region', { name: '왜?' });
  await expect(region.getByRole('heading')).toBeFocused();
  await expect(region.getByRole('listitem').first()).toContainText(/브로커 2/);
});

test('traces a rejected record to a stopped broker, and a high watermark to the ISR', async ({ page }) => {
  await openPaused(page, 'min-isr-refusal?t=54s');
  await page.getByRole('button', { name: /^orders-0: leader, high watermark/ }).click();
  await page.getByRole('menuitem', { name: 'Why is the high watermark here?' }).click();
  await expect(answer(page).getByRole('heading')).toContainText('high watermark of orders-0');
  await expect(answer(page).getByRole('list')).toContainText('min.insync.replicas');
  await page.getByRole('button', { name: 'Close the explanation' }).click();
  await openPanel(page, 'Events');
  await page
    .getByRole('button', { name: /^Why\? producer-all (gave up|failed)/ })
    .first()
    .click();
  await expect(answer(page).getByRole('heading')).toContainText('NOT_ENOUGH_REPLICAS');
  await expect(answer(page).getByRole('listitem').last()).toContainText('Broker 3 began a graceful shutdown');
});

test('explains a lost record while its broker is still down, and includes the question in a link', async ({ page }) => {
  await openPaused(page, 'acks1-loses-data?t=47s');
  await page.getByRole('button', { name: /^payments-0: leader, high watermark/ }).click();
  await page.getByRole('menuitem', { name: 'Why were records lost?' }).click();
  await expect(answer(page).getByRole('heading')).toHaveText('Why was the record at offset 4 of payments-0 lost?');
  await expect(answer(page).getByRole('list')).toContainText('used acks=1');
  expect(await sharedLink(page)).toContain('&why=lost:payments-0&');
});

test('opens Why? from the lost-records marker on the stage and in the partition panel, by pointer and keyboard', async ({
  page,
}) => {
  await openPaused(page, 'acks1-loses-data?t=47s');
  const mark = page
    .getByRole('group', { name: 'Cluster' })
    .getByRole('button', { name: 'Why were records lost? payments-0, 1 lost' });
  const panel = page.getByRole('tabpanel');
  for (const ask of [
    () => mark.click(),
    () => mark.press('Enter'),
    async () => {
      await panel.getByText('Compare the replicas by offset').click();
      await panel.getByText('1 lost', { exact: true }).click();
    },
    () => panel.getByRole('button', { name: 'Why? payments-0, 1 lost' }).press('Enter'),
  ]) {
    await ask();
    await expect(answer(page).getByRole('heading')).toHaveText('Why was the record at offset 4 of payments-0 lost?');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(answer(page)).toBeHidden();
  }
});

test("offers each of a partition's two losses, and includes the selected one in a link", async ({ page }) => {
  const send = 'produce(client=producer-1;topic=payments;partition=0;value=again)';
  const again = ['100s:cutLink(from=b1;to=b2)', `100s:${send}`, '103s:powerOff(machine=b2)'];
  await openPaused(page, `acks1-loses-data?do=${again.join('&do=')}&why=lost:payments-0&t=120s`);
  const losses = answer(page).getByRole('group', { name: 'Each loss has its own cause' }).getByRole('button');
  await expect(losses).toHaveText([/^00:4\d.*1 lost$/, /^01:[45]\d.*1 lost$/]);
  await expect(losses.first()).toHaveAttribute('aria-pressed', 'true');
  await expect(answer(page).getByRole('list')).toContainText('Broker 1 was killed');
  await losses.last().press('Enter');
  await expect(answer(page).getByRole('list')).toContainText('Broker 2 lost power');
  await expect(losses.last()).toHaveAttribute('aria-pressed', 'true');
  const link = await sharedLink(page);
  await openPaused(page, link.slice(link.indexOf('#/1/') + '#/1/'.length));
  await expect(answer(page).getByRole('list')).toContainText('Broker 2 lost power');
});

test('explains an idle consumer by member and partition counts, and links to the message with its version', async ({
  page,
}) => {
  await openPaused(page, 'one-consumer-too-many?t=50s');
  await chooseMenuItem(page, 'consumer consumer-4', /^Why\?/);
  await expect(answer(page).getByRole('heading')).toHaveText('Why does consumer-4 have nothing to read?');
  await expect(answer(page)).toContainText('4 members for 3 partitions');
  await answer(page)
    .getByRole('button', { name: /^JoinGroup consumer-4/ })
    .click();
  await expect(page.getByText('You are viewing the past.')).toBeVisible();
  await openPanel(page, 'Details');
  await expect(page.getByRole('heading', { name: /JoinGroup.*request, version 9, \d+ bytes/ })).toBeVisible();
});

test('explains the high watermark in the partition panel only on request', async ({ page }) => {
  await openPaused(page, 'first-look?t=30s');
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByRole('heading', { name: /high watermark/ })).toHaveCount(0);
  await panel.getByRole('button', { name: /Why is the high watermark here/ }).click();
  await expect(answer(page).getByRole('heading')).toHaveText(/^Why is the high watermark of orders-0 at \d+\?$/);
});
