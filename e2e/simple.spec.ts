import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { chooseFromMore, expectAllInvariantsHold, playhead, setSpeed, waitForMachines } from './page-actions.ts';
import { clusterLink } from './scenes.ts';

/** These tests start with a fresh profile, which opens in Simple. */
test.use({ storageState: { cookies: [], origins: [] } });

const card = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

async function openSimple(page: Page, address = '/?mode=zookeeper'): Promise<void> {
  page.on('pageerror', (error) => {
    throw error;
  });
  await page.goto('about:blank');
  await page.goto(address);
  await waitForMachines(page);
  await expect(page.locator('.record').first()).toBeAttached();
}

async function send(page: Page, message: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Message' }).fill(message);
  await button(page, 'Send').click();
}

/** Returns the offset and value of each record that a broker shows. */
function recordsOn(page: Page, brokerId: number): Promise<string[]> {
  return card(page, `Broker ${brokerId}`).locator('.record').allTextContents();
}

test(
  'a message is replicated and read, and no record is lost through a failover and a reload',
  { tag: '@journey' },
  async ({ page }) => {
    await openSimple(page, '/');
    await expect(page.locator('.control-pill')).toHaveText('KRaft 3/3· Kafka 4.4');
    await send(page, 'hello, <b>Kafka</b>');
    await expect(card(page, 'Consumer').locator('.mine')).toContainText('hello, <b>Kafka</b>');
    await button(page, 'Pause').click();
    for (const id of [1, 2, 3])
      await expect(card(page, `Broker ${id}`).locator('.record.mine')).toContainText('hello, <b>');
    await expect(card(page, 'Your message').locator('.done span')).toHaveText([
      'Sent',
      'Appended by leader',
      'Replicated',
      'Committed',
      'Read',
    ]);

    await button(page, 'Kill the leader').click();
    await expect(card(page, 'Broker 1').getByRole('timer')).toContainText(/[1-6] suntil it is fenced/);
    await button(page, 'Play').click();
    await expect(card(page, 'Buffered')).toContainText('order #');
    await expect(card(page, 'Broker 2')).toContainText('Leadertakes writes');
    await button(page, 'Restart broker 1').click();
    await setSpeed(page, 2);
    await expect(card(page, 'Broker 1')).toContainText('Followerin sync', { timeout: 60_000 });
    await expect(button(page, 'Run preferred leader election')).toBeVisible();

    await button(page, 'Pause').click();
    await expect(button(page, 'Play')).toBeVisible();
    const [time, records] = [await playhead(page).innerText(), await recordsOn(page, 2)];
    await page.reload();
    await waitForMachines(page);
    await expect(playhead(page)).toHaveText(time);
    await expect.poll(() => recordsOn(page, 2)).toEqual(records);
    await expect(card(page, 'Your message').locator('.done')).toHaveCount(5);
    await expectAllInvariantsHold(page);
    await expect(page.locator('body')).not.toContainText(/\blost\b|data loss/i);

    // The producer numbers its orders from 1035. If none is missing or repeated, the message alone shifts their offsets.
    for (const id of [1, 2, 3]) {
      const rows = (await recordsOn(page, id)).map((row) => row.split('order #').map(Number));
      expect(new Set(rows.map(([offset = 0, number = 0]) => number - offset))).toEqual(new Set([1034]));
    }
  },
);

test('the first screen has a headline and at most 25 controls', { tag: '@journey' }, async ({ page }) => {
  await openSimple(page, '/?paused#/1/default-cluster?t=33s');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Apache Kafka');
  const controls = page.locator('button, a[href], input, select, textarea, summary, [tabindex]:not([tabindex="-1"])');
  expect((await controls.filter({ visible: true }).allTextContents()).slice(25)).toEqual([]);
});

test('switching levels keeps the run, and a click on a record shows its fields in both', async ({ page }) => {
  await openSimple(page, '/?paused#/1/default-cluster?t=33s');
  const records = await recordsOn(page, 1);
  for (const level of ['Detailed', 'Simple']) {
    await page.getByRole('radio', { name: level }).click();
    await page.locator('.record[data-offset="8"]').first().click();
    const details = page.getByRole('dialog', { name: 'Record at offset 8' });
    await expect(details).toContainText(/KeynullValueorder #1043HeadersnoneTimestamp2023-11-14T.*Leader epoch0/);
    await page.keyboard.press('Escape');
    await expect(details).toBeHidden();
  }
  expect(await recordsOn(page, 1)).toEqual(records);
  await card(page, 'Broker 2')
    .getByRole('button', { name: /^Records on/ })
    .press('Enter');
  await button(page, 'Previous record').press('Enter');
  await expect(page.getByRole('dialog')).toContainText('orders-0 on broker 2');
  await expect(playhead(page)).toHaveText('00:33');
});

test('a stopped consumer keeps its committed offset while its lag grows', async ({ page }) => {
  await openSimple(page);
  await button(page, 'Stop consumer').click();
  await setSpeed(page, 5);
  await expect(card(page, 'Consumer')).toContainText(/The consumer is stopped. It will resume at offset \d+/);
  const marker = await page.locator('.committed-offset').textContent();
  await expect(card(page, 'Consumer')).toContainText(/Lag\s*[1-9]\d/);
  await expect(page.locator('.committed-offset')).toHaveText(marker ?? '');
});

test('a message goes to the partition that the user picked', async ({ page }) => {
  await openSimple(page, '/#/1/first-look');
  await page.getByRole('combobox', { name: 'Partition' }).selectOption('orders-2');
  await expect(card(page, 'Broker 3')).toContainText('Leader');
  await send(page, 'to two');
  await expect(page.locator('.record.mine')).toHaveCount(3);
});

test('an image can be saved from Simple', async ({ page }) => {
  await openSimple(page, '/?paused#/1/default-cluster?t=33s');
  await chooseFromMore(page, /^Save/);
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'SVG' }).click();
  const text = Buffer.concat(await (await (await download).createReadStream()).toArray()).toString();
  expect(text).toContain('order #1043');
  await expect(page.locator('.simple-stage')).toBeAttached();
});

for (const [width, height] of [
  [1366, 768],
  [390, 844],
] as const) {
  test(`one to seven brokers each have a Kill button and nothing scrolls sideways at ${width} pixels`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    for (const brokerCount of [1, 4, 7]) {
      await openSimple(page, `/?paused#/1/${clusterLink({ brokerCount })}`);
      await expect(page.getByRole('button', { name: /^Kill broker/ })).toHaveCount(brokerCount);
      const overflowing = await page
        .locator('.simple-stage, .simple-broker > header')
        .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.textContent));
      expect(overflowing).toEqual([]);
    }
  });
}

for (const theme of ['light', 'dark']) {
  test(`Simple has no serious accessibility findings in the ${theme} theme`, async ({ page }) => {
    await openSimple(page, `/?theme=${theme}`);
    await send(page, 'hello');
    await expect(card(page, 'Consumer').locator('.mine')).toBeVisible();
    await button(page, 'Pause').click();
    expect(await findings(page, 'body')).toEqual([]);
    await button(page, 'Kill broker 1').click();
    await expect(page.getByRole('timer')).toBeVisible();
    await page.locator('.record.mine').last().click();
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await findings(page, 'body')).toEqual([]);
  });
}
