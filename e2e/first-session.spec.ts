import { expect, test } from '@playwright/test';
import {
  chooseMenuItem,
  expectAllInvariantsHold,
  readPartitionState,
  openPage,
  playhead,
  setSpeed,
  sharedLink,
  openWithDelayedScript,
  waitUntilRunning,
  chooseFromMore,
} from './page-actions.ts';

/**
 * A user's first minutes: records are committed, the leader is killed and replaced, the tab is reloaded and a link is
 * shared.
 */

test('commits and consumes records without any interaction', { tag: '@journey' }, async ({ page }) => {
  await openPage(page);
  const before = await readPartitionState(page);
  expect(before).toMatchObject({ leader: 1, epoch: 0 });
  await expect.poll(async () => (await readPartitionState(page)).highWatermark).toBeGreaterThan(before.highWatermark);
  await expectAllInvariantsHold(page);
  await expect(page.getByRole('button', { name: /^consumer/ })).toBeVisible();
});

test('a slow start shows progress until the cluster runs', { tag: '@journey' }, async ({ page }) => {
  const releaseScript = await openWithDelayedScript(page, /\/assets\/history-worker-/);
  await expect(page.locator('.loading').getByRole('heading')).toBeVisible();
  await expect(page.locator('.skeleton')).toBeVisible();
  await expect(page.locator('.transport .play')).toBeDisabled();
  releaseScript();
  await waitUntilRunning(page);
  await expect(page.locator('.loading')).toBeHidden();
});

test('the cluster is shown while the machines start, and a command waits until they run', async ({ page }) => {
  const releaseScript = await openWithDelayedScript(page, /\/assets\/machine-worker-/);
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
  await chooseMenuItem(page, 'Menu of Broker 2', /^Kill/);
  releaseScript();
  await expect(page.getByRole('button', { name: /^Broker 2, killed/ })).toBeVisible({ timeout: 60_000 });
  await setSpeed(page, 10);
  // By then their hashes have been compared many times.
  const killedAt = await playhead(page).innerText();
  await expect.poll(async () => seconds(await playhead(page).innerText()) - seconds(killedAt)).toBeGreaterThan(6);
  await expectAllInvariantsHold(page);
});

test(
  'fails over after the leader is killed, replays the run from its link, and recovers from a power cut',
  { tag: '@journey' },
  async ({ page, browser }) => {
    test.setTimeout(240_000);
    await openPage(page);
    await setSpeed(page, 5);
    await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
    await expect(page.getByRole('button', { name: /^Broker 1, killed/ })).toBeVisible();
    await expect.poll(async () => (await readPartitionState(page)).leader, { timeout: 60_000 }).toBe(2);
    expect((await readPartitionState(page)).epoch).toBeGreaterThan(0);
    const killed = await readPartitionState(page);
    await expect
      .poll(async () => (await readPartitionState(page)).highWatermark, { timeout: 60_000 })
      .toBeGreaterThan(killed.highWatermark);

    await page.getByRole('button', { name: 'Pause' }).click();
    const shared = await sharedLink(page);
    expect(shared).toMatch(/#\/1\/default-cluster\?seed=1.*killProcess\(b1\)/);
    const atShare = await readPartitionState(page);
    const elsewhere = await browser.newContext({ storageState: await page.context().storageState() });
    const other = await elsewhere.newPage();
    await other.goto(shared);
    await expect(other.getByRole('button', { name: /^Broker 1, killed/ })).toBeVisible({ timeout: 60_000 });
    await expect(other.getByText(/trace hash/)).toBeHidden();
    await expect.poll(() => readPartitionState(other)).toEqual(atShare);
    await other.getByRole('button', { name: 'Play' }).click();
    await expect
      .poll(async () => (await readPartitionState(other)).highWatermark, { timeout: 60_000 })
      .toBeGreaterThan(atShare.highWatermark);
    await other.goto('about:blank');
    await other.goto(shared.replace(/hash=[0-9a-f]{16}/, 'hash=0123456789abcdef'));
    await expect(other.getByText(/trace hash 0123456789abcdef/)).toBeVisible({
      timeout: 60_000,
    });
    await elsewhere.close();

    await page.getByRole('button', { name: 'Play' }).click();
    await chooseFromMore(page, 'Cut power to the whole cluster');
    await expect(page.getByRole('button', { name: /^Broker 1, (starting|running)/ })).toBeVisible({ timeout: 60_000 });
    await setSpeed(page, 10);
    await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
    await expect.poll(async () => (await readPartitionState(page)).isr.split(' ').length, { timeout: 90_000 }).toBe(3);
    const recovered = await readPartitionState(page);
    await expect
      .poll(async () => (await readPartitionState(page)).highWatermark, { timeout: 60_000 })
      .toBeGreaterThan(recovered.highWatermark);
  },
);

test("shows a command's effect at once while paused, and plays on until a dialog gets its response", async ({
  page,
}) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Pause' }).click();
  await setSpeed(page, 10);
  await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
  await expect(page.getByRole('button', { name: /^Broker 1, killed/ })).toBeVisible();
  await expect(page.getByRole('status', { name: 'Narrator' })).toHaveText(/Broker 1 was killed/);
  await page.getByRole('button', { name: 'Add a topic' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(/name/i).first().fill('two words');
  // Kafka validates the replication factor first, and one broker is down.
  await dialog.getByLabel('Replication factor').fill('2');
  await dialog.getByRole('button', { name: /create/i }).click();
  await dialog.getByRole('button', { name: 'Play' }).click();
  await expect(dialog.getByText(/contains one or more characters other than ASCII alphanumerics/)).toBeVisible({
    timeout: 60_000,
  });
});

test(
  "switches to Korean and the dark theme, and rejects a malformed link with the error's position",
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page);
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
    await chooseFromMore(page, 'Dark theme');
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await chooseFromMore(page, '한국어');
    await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
    await expect(page.getByText('커밋').first()).toBeVisible();
    await page.goto('/?#/1/no-such-scenario?t=1s');
    const refusal = page.getByRole('alert');
    await expect(refusal.getByText(/no-such-scenario/)).toBeVisible({ timeout: 60_000 });
    await refusal.getByRole('button', { name: '현재 실행으로 돌아가기' }).click();
    await expect(refusal).toBeHidden();
    await expect(page.getByRole('button', { name: /^브로커 1, / })).toBeVisible({ timeout: 60_000 });
    expect(new URL(page.url()).hash).toBe('');
  },
);

function seconds(clock: string): number {
  return Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));
}
