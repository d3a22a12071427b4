import { expect, test, type Page } from '@playwright/test';
import { choose, hasMachines, openMoment, openPanel, playhead, runs } from './reader.ts';

/** Parts of the page whose scripts come after the first picture. */

/** How far things moved that nobody touched, as the browser counts it, since the page was opened. */
function shifts(page: Page): Promise<string[]> {
  return page.evaluate(
    () =>
      new Promise((resolve) => {
        new PerformanceObserver((list) => {
          const entries = list.getEntries() as unknown as {
            value: number;
            hadRecentInput: boolean;
            sources: { node: Node | null }[];
          }[];
          resolve(
            entries
              .filter((entry) => !entry.hadRecentInput)
              .map(
                ({ value, sources }) =>
                  `${value} ${sources.map(({ node }) => node?.textContent?.slice(0, 40)).join(' | ')}`,
              ),
          );
        }).observe({ type: 'layout-shift', buffered: true });
        setTimeout(() => resolve([]), 500);
      }),
  );
}

/** Two readers, each with a browser of their own, where a test mostly waits for the clock on the wall. */
const sideBySide = test.extend<{ pages: readonly [Page, Page] }>({
  pages: async ({ page, browser }, run) => {
    const elsewhere = await browser.newContext();
    await run([page, await elsewhere.newPage()]);
    await elsewhere.close();
  },
});

sideBySide(
  'from the first picture on nothing moves that nobody touched, in either language',
  async ({ pages: [english, korean] }) => {
    await english.goto('/?lang=en');
    await hasMachines(english);
    await korean.goto('/?lang=ko');
    await hasMachines(korean);
    await korean.waitForTimeout(6000);
    expect(await Promise.all([shifts(english), shifts(korean)])).toEqual([[], []]);
  },
);

for (const panel of ['lens', 'clients', 'metrics', 'flow'])
  test(`nothing jumps while a link to the panel ${panel} opens and plays`, async ({ page }) => {
    // All of the panel is in sight.
    await page.setViewportSize({ width: 1440, height: 1500 });
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.goto(`/#/1/first-look?panel=${panel}`);
    await expect(page.locator('.playhead span')).toHaveText(/^00:2[4-9]|^00:[3-5]/, { timeout: 60_000 });
    expect(await shifts(page)).toEqual([]);
  });

const SIZES = { desk: { width: 1440, height: 1500 }, phone: { width: 390, height: 844 } } as const;

/** Runs in which much happens: where they begin, and the second at which all of it is over. */
const STORIES = {
  'the cluster starts': { link: 'first-look?t=1s', untilS: 26 },
  'the leader dies and returns': { link: 'kill-the-leader?t=22s', untilS: 70 },
  'the controller is killed': { link: 'first-look?do=18s:killProcess(b1)&t=18s', untilS: 36 },
  'a controller becomes a zombie': { link: 'zombie-controller?t=18s', untilS: 62 },
  'a replica moves': { link: 'add-a-broker?t=30s', untilS: 50 },
  'consumers come and go': { link: 'one-consumer-too-many?t=22s', untilS: 56 },
  'transactions begin and end': { link: 'transactions?t=22s', untilS: 62 },
} as const;

const WATCHED: readonly (readonly [story: keyof typeof STORIES, size: keyof typeof SIZES, looks: readonly string[]])[] =
  [
    [
      'the leader dies and returns',
      'desk',
      [
        'view=flow',
        'panel=events',
        'panel=znodes',
        'panel=clients',
        'panel=metrics',
        'panel=details&select=b1',
        'file=b1:orders-0/00000000000000000000.log',
      ],
    ],
    [
      'the leader dies and returns',
      'phone',
      ['focus=orders-0', 'panel=lens', 'panel=events', 'panel=controller', 'view=flow'],
    ],
    ['the cluster starts', 'desk', ['panel=znodes']],
    ['a controller becomes a zombie', 'desk', ['panel=controller', 'panel=states']],
    ['a replica moves', 'desk', ['panel=lens']],
    ['consumers come and go', 'desk', ['panel=clients&client=group:billing']],
    ['transactions begin and end', 'desk', ['panel=clients']],
  ];

/** So long after a press, also of a key, a browser excuses what moves: at 10× five seconds of the story. */
const EXCUSED_MS = 500;

/** Plays without a press, and not in the shelter of the last one. */
async function playUntil(page: Page, untilS: number): Promise<void> {
  await page.waitForTimeout(EXCUSED_MS);
  await page.locator('.transport .play').dispatchEvent('click');
  const second = async (): Promise<number> => {
    const [minutes = 0, seconds = 0] = ((await playhead(page).textContent()) ?? '').split(':').map(Number);
    return 60 * minutes + seconds;
  };
  await expect.poll(second, { timeout: 90_000, intervals: [300] }).toBeGreaterThanOrEqual(untilS);
}

/** The rows of stacks that lie on the one before, once all have come to rest. */
function overlapping(page: Page): Promise<(string | null)[]> {
  return page
    .locator('.stack > * + *')
    .evaluateAll((rows) =>
      rows
        .filter(
          (row) =>
            row.getBoundingClientRect().top < (row.previousElementSibling?.getBoundingClientRect().bottom ?? 0) - 1,
        )
        .map((row) => row.textContent),
    );
}

async function openStory(
  page: Page,
  story: keyof typeof STORIES,
  size: keyof typeof SIZES,
  look: string,
): Promise<void> {
  await page.setViewportSize(SIZES[size]);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openMoment(page, `${STORIES[story].link}&${look}`);
}

async function playsWithoutJumps(page: Page, story: keyof typeof STORIES, speed: 1 | 10): Promise<void> {
  const speeds = page.locator('.speed select');
  if (speed === 10) await speeds.press('End');
  await expect(speeds).toHaveValue(String(speed));
  await playUntil(page, STORIES[story].untilS);
  expect(await shifts(page)).toEqual([]);
  await page.locator('.transport .play').click();
  await expect.poll(() => overlapping(page)).toEqual([]);
}

for (const [story, size, looks] of WATCHED)
  for (const look of looks)
    test(`nothing jumps while ${story} (${size}, 10×, ${look})`, async ({ page }) => {
      await openStory(page, story, size, look);
      await playsWithoutJumps(page, story, 10);
    });

sideBySide(
  'nothing jumps while the controller is killed (1×; desk, panel=events; phone, panel=znodes)',
  async ({ pages: [desk, phone] }) => {
    const story = 'the controller is killed';
    await openStory(desk, story, 'desk', 'panel=events');
    await openStory(phone, story, 'phone', 'panel=znodes');
    await Promise.all([playsWithoutJumps(desk, story, 1), playsWithoutJumps(phone, story, 1)]);
  },
);

test('below the stage, what stands under the tree of files does not jump when files come', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 2400 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openMoment(page, 'first-look?t=16s&file=b1:meta.properties');
  const files = page.locator('.file-tree li');
  await expect(page.locator('.disk-actions')).toBeInViewport();
  const count = await files.count();
  await page.locator('.speed select').press('End');
  await playUntil(page, 24);
  expect(await files.count()).toBeGreaterThan(count);
  expect(await shifts(page)).toEqual([]);
});

test('a line of the log that the reader has scrolled to stays where it is while new ones come', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 640 });
  await openMoment(page, 'kill-the-leader?t=25s&panel=events');
  const lines = page.locator('.events li');
  const line = await lines.nth(3).elementHandle();
  await page.getByRole('tabpanel').evaluate((panel) => panel.scrollTo(0, 200));
  const [count, before] = [await lines.count(), await line?.boundingBox()];
  await page.locator('.speed select').press('End');
  await playUntil(page, 40);
  expect(await lines.count()).toBeGreaterThan(count);
  expect(await line?.boundingBox()).toEqual(before);
  expect(await shifts(page)).toEqual([]);
});

test('the lines of the log glide down when a new one comes', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openMoment(page, 'kill-the-leader?t=19s&panel=events');
  await expect(page.locator('.events li').first()).toBeVisible();
  await page.evaluate(() => {
    const list = document.querySelector('.events');
    if (list !== null)
      new MutationObserver(() =>
        list.toggleAttribute('data-glides', list.getAnimations({ subtree: true }).length > 0),
      ).observe(list, { childList: true });
  });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.locator('.events')).toHaveAttribute('data-glides', '', { timeout: 30_000 });
});

test('what is said of a long past a moment after its picture moves nothing', async ({ page }) => {
  await openMoment(page, 'acks1-loses-data?t=90s&panel=configs');
  await expect(page.locator('.standing')).toContainText('lost');
  await expect(page.getByRole('heading', { name: /invariants/i })).toBeVisible();
  expect(await shifts(page)).toEqual([]);
});

test('a panel whose script is late takes its place without moving anything', async ({ page }) => {
  // Longer than a browser excuses what moves after a press.
  const late = /\/assets\/(ZnodesPanel|FilesPanel|Flow|Dialogs)-[^/]*\.js$/;
  const held = new Set<string | undefined>();
  await page.route(late, async (route) => {
    held.add(late.exec(route.request().url())?.[1]);
    await new Promise((resolve) => setTimeout(resolve, 1200));
    await route.continue();
  });
  await page.goto('/');
  await runs(page);
  await openPanel(page, 'Znodes');
  await expect(page.getByRole('treeitem').first()).toBeVisible();
  await page.getByRole('button', { name: 'Scenarios' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await choose(page, 'Menu of Broker 1', /^Files/);
  await expect(page.getByRole('button', { name: 'Open a file' })).toBeVisible();
  expect(await shifts(page)).toEqual([]);
  expect([...held]).toEqual(expect.arrayContaining(['ZnodesPanel', 'FilesPanel', 'Dialogs']));
});
