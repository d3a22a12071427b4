import { readFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import { openPaused, openPage, openPanel, playhead, sharedLink } from './page-actions.ts';

/** Tests export and import: links, files, and clusters described by Kafka's tools. */

async function saved(
  page: Page,
  kind: string,
): Promise<{ readonly name: string; readonly text: string; readonly bytes: Buffer }> {
  const waiting = page.waitForEvent('download');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Save as ${kind}`, exact: true })
    .click();
  const download = await waiting;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), text: bytes.toString('utf8'), bytes };
}

/** Decodes a PNG in the browser and returns its size and the fraction of pixels that differ from its corner. */
function inspectPng(
  page: Page,
  png: Buffer,
): Promise<{ readonly size: readonly number[]; readonly drawnShare: number }> {
  return page.evaluate(async (base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    if (context === null) throw new Error('a canvas expected');
    context.drawImage(image, 0, 0);
    const pixels = new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer);
    return {
      size: [image.width, image.height],
      drawnShare: pixels.filter((pixel) => pixel !== pixels[0]).length / pixels.length,
    };
  }, png.toString('base64'));
}

test("restores the sender's UI state and language from a link", async ({ page, browser }) => {
  await openPage(page);
  await openPanel(page, 'Znodes');
  await page.getByRole('button', { name: 'Pause' }).click();
  const link = await sharedLink(page);
  expect(link).toContain('&panel=znodes&lang=en&');
  const context = await browser.newContext();
  const other = await context.newPage();
  await other.goto(link.replace('lang=en', 'lang=ko'));
  await expect(other.getByRole('tab', { name: 'Znodes', selected: true })).toBeVisible({ timeout: 60_000 });
  await expect(other.locator('html')).toHaveAttribute('lang', 'ko');
  await expect(other.getByText(/재생을 누르면 계속됩니다/)).toBeVisible({ timeout: 60_000 });
  await context.close();
});

test('warns about a link from another engine version and still plays it', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s&v=1&hash=0123456789abcdef');
  await expect(
    page.getByText(/differs from the one that was shared.*0123456789abcdef.*different engine version/),
  ).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(async () => (await playhead(page).innerText()) > '00:24.500').toBe(true);
});

test(
  'exports a scenario, trace, image and docker-compose file, and plays the scenario when it is dropped on the page',
  { tag: '@journey' },
  async ({ page }) => {
    await openPage(page);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Save as a file…' }).click();
    const scenario = await saved(page, 'JSON');
    expect(JSON.parse(scenario.text)).toMatchObject({ format: 1, name: 'default-cluster' });
    const trace = await saved(page, 'JSON Lines');
    expect(
      trace.text
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { event: { type: string } }).event.type),
    ).toContain('BecameLeader');
    expect((await saved(page, 'YAML')).text).toContain('--replica-assignment 1:2:3');
    const picture = await saved(page, 'SVG');
    // The SVG is self-contained, with no variables, classes or URLs.
    expect(picture.text).not.toMatch(/var\(| class=| style=|https?:\/\/(?!www\.w3\.org)|<script/);
    expect(picture.text).toMatch(/>Broker 1<[\s\S]*>orders-0</);
    const png = await saved(page, 'PNG');
    expect([png.name, png.bytes.toString('hex', 0, 8)]).toEqual(['default-cluster.png', '89504e470d0a1a0a']);
    const { size, drawnShare } = await inspectPng(page, png.bytes);
    expect(size).toEqual(
      ['width', 'height'].map((side) =>
        Math.floor(2 * Number(new RegExp(`<svg[^>]* ${side}="([\\d.]+)"`).exec(picture.text)?.[1])),
      ),
    );
    expect(drawnShare).toBeGreaterThan(0.1);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();

    const dropped = await page.evaluateHandle(
      ([name, text]) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([text ?? ''], name ?? ''));
        return transfer;
      },
      ['mine.json', scenario.text.replace('"Default cluster"', '"Mine <b>own</b>"')] as const,
    );
    await page.dispatchEvent('body', 'drop', { dataTransfer: dropped });
    await expect(page.getByRole('dialog').getByRole('heading', { name: 'Mine <b>own</b>' })).toBeVisible();
    await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
    await expect(page.getByRole('banner').getByText('Mine <b>own</b>')).toBeVisible({ timeout: 60_000 });
    await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible({ timeout: 60_000 });
  },
);

test('builds a cluster from pasted kafka-topics.sh --describe output', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.getByRole('button', { name: /cluster description/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('Topic: pay\tPartition: 0\tLeader: 2\tReplicas: x\tIsr: 2');
  await expect(dialog.getByRole('alert')).toHaveText(
    /Line 1.*expected brokers such as 1,2,3 after "Replicas:", got "x"/,
  );
  await dialog.getByRole('textbox').fill('Topic: pay\tPartition: 0\tLeader: 5\tReplicas: 5,4\tIsr: 5,4');
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('button', { name: /^Broker 5, running/ })).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole('button', { name: /pay\/partitions\/0\/state: leader 5, epoch 0, ISR 5,4/ })).toBeVisible(
    { timeout: 60_000 },
  );
});

test('builds a group on two brokers from pasted kafka-consumer-groups.sh output and a reassignment plan', async ({
  page,
}) => {
  await openPaused(page, 'first-look?t=1s');
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await page.getByRole('button', { name: /cluster description/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill(`
GROUP   TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST      CLIENT-ID
billing pay   0         7              9              2   till-1f     /10.0.0.7 till

Warning: Consumer group 'audit' is rebalancing.

{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[5,4]}]}`);
  await expect(dialog.getByRole('status')).toContainText(
    /With 2 brokers, offsets\.topic\.replication\.factor.*members of group audit are not listed/,
  );
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('button', { name: /pay\/partitions\/0\/state: leader 5, epoch 0, ISR 5,4/ })).toBeVisible(
    { timeout: 60_000 },
  );
  await openPanel(page, 'Clients');
  await page.getByRole('tabpanel').getByText('billing').first().click();
  await expect(page.getByRole('tabpanel')).toContainText(/Stable/);
});
