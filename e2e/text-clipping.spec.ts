import { expect, test, type Locator, type Page } from '@playwright/test';
import type { PanelName } from '../src/app/store/playground-store.ts';
import { en, type Dictionary } from '../src/ui/i18n/en.ts';
import { ko } from '../src/ui/i18n/ko.ts';
import { panelText } from '../src/ui/panels/frame/panel-text.ts';
import { clippedTexts } from './clipped-texts.ts';
import { installTestFonts } from './fonts.ts';
import { ZOOKEEPER_PANELS, openPaused, openPanel, switchLanguage } from './page-actions.ts';

/** Tests that no panel clips text, wherever it is docked. */

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };
const SCENES = { calm: 'first-look?t=24s', eventful: 'acks1-loses-data?t=64100ms&select=b1' };

type Press = readonly [selector: string, text: string];

/**
 * Clicks those of the named buttons that exist, and waits for `filled` to be laid out. It runs in the page, because
 * hundreds of pointer clicks would take minutes.
 */
async function press(page: Page, presses: readonly Press[], filled: string): Promise<void> {
  await page.evaluate(
    async ([all, wanted]) => {
      for (const [selector, text] of all) {
        const button = [...document.querySelectorAll<HTMLElement>(selector)].find((one) =>
          [one.textContent, one.ariaLabel].includes(text),
        );
        if (button === undefined) continue;
        button.click();
        // A menu opens in the frame after its button was pressed.
        await new Promise(requestAnimationFrame);
      }
      do await new Promise(requestAnimationFrame);
      while (document.querySelector(wanted) === null);
      await new Promise(requestAnimationFrame);
    },
    [presses, filled] as const,
  );
}

/** The container of a panel in each dock position. A phone has only one. */
const PLACES = {
  desk: [
    ['right', '.side'],
    ['below', '.lower:not(.full)'],
    ['full', '.lower.full'],
  ],
  phone: [['full', '.main']],
} as const;

/** Returns the clicks that open a panel and dock it at a position. */
function clicksToDock(
  { panels }: Dictionary,
  name: string,
  dock: keyof Dictionary['panels']['docks'],
): readonly Press[] {
  return [
    ['.tabs button', panels.more],
    ['.nav button', panels.list],
    [':is(.tabs, .nav) button, .menu-item', name],
    ['.tabs [aria-expanded=true]', panels.more],
    ['.nav [aria-expanded=true]', panels.list],
    ['button', panels.dock(name)],
    ['.menu-item', panels.docks[dock]],
  ];
}

/** Every pair of size, scene and language occurs once. */
const CASES = [
  ['desk', 'calm', 'en'],
  ['desk', 'eventful', 'ko'],
  ['phone', 'calm', 'ko'],
  ['phone', 'eventful', 'en'],
] as const;

for (const [size, scene, language] of CASES)
  test(`no text of any panel is cut off, in any place (${size}, ${scene}, ${language})`, async ({ page }) => {
    await page.setViewportSize(SIZES[size]);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await installTestFonts(page);
    await openPaused(page, SCENES[scene], `lang=${language}`);
    const found = new Map<string, string>();
    const words = { en, ko }[language];
    for (const [dock, holder] of PLACES[size])
      for (const [panel, filled] of Object.entries(ZOOKEEPER_PANELS)) {
        await press(page, clicksToDock(words, panelText(words, panel as PanelName), dock), `${holder} :is(${filled})`);
        for (const text of await clippedTexts(page)) found.set(text, found.get(text) ?? `${panel} in ${holder}`);
      }
    expect([...found].map(([text, where]) => `${where}, ${text}`)).toEqual([]);
  });

for (const link of ['duplicates-and-idempotence?t=1s', 'before-leader-epochs?t=45s'])
  test(`shows the full title of ${link} and the brokers' full sentences`, async ({ page }) => {
    await installTestFonts(page);
    await openPaused(page, link);
    for (const width of [1440, 1431, 1280, 1181, 1081, 1024, 900, 390]) {
      await page.setViewportSize({ width, height: 800 });
      await expect(page.locator('.crumb')).toBeVisible();
      await expect.soft(page.locator('svg.stage text', { hasText: / .*…/ }), `at ${width}`).toHaveCount(0);
      expect
        .soft(
          (await clippedTexts(page)).filter((text) => text.startsWith('crumb')),
          `at ${width}`,
        )
        .toEqual([]);
    }
  });

test('shows full file names in a narrow viewport', async ({ page }) => {
  await installTestFonts(page);
  await openPaused(page, 'first-look?t=24s&file=b1:orders-0/00000000000000000000.log');
  await expect(page.locator('.meaning-row').first()).toBeVisible();
  for (const width of [1440, 1130, 900, 360]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(page.locator(width < 900 ? '.phone .file-tree' : '.lower .file-tree')).toContainText(
      'recovery-point-offset-checkpoint',
    );
    expect
      .soft(
        (await clippedTexts(page)).filter((text) => /^(file-|zeros)/.test(text)),
        `at ${width}`,
      )
      .toEqual([]);
  }
});

const BROKEN = /(broker|epoch|브로커|에포크)\n\d|orders\n?-\n\d/i;

/** Returns the lines of the texts, without spaces, when they wrap at every possible point. */
function narrowest(texts: Locator): Promise<string> {
  return texts.evaluateAll((all) =>
    all
      .map((one) => {
        // Make it so narrow that lines break wherever they can.
        one.style.cssText = 'display: block; flex: none; width: 1px; overflow-wrap: normal';
        const nodes = document.createTreeWalker(one, NodeFilter.SHOW_TEXT);
        const range = new Range();
        let [read, lineBottom] = ['', -Infinity];
        for (let text = nodes.nextNode(); text !== null; text = nodes.nextNode())
          for (const { 0: letter, index } of (text.textContent ?? '').matchAll(/\S/g)) {
            range.setStart(text, index);
            range.setEnd(text, index + 1);
            const { bottom } = range.getBoundingClientRect();
            read += bottom > lineBottom + 8 ? `\n${letter}` : letter;
            lineBottom = bottom;
          }
        one.style.cssText = '';
        return read;
      })
      .join('\n'),
  );
}

test("fits the narrator's sentence on a 1024 by 768 projector, and keeps numbers with their terms", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await installTestFonts(page);
  await openPaused(page, 'zombie-controller?t=47s', 'projector&lang=en');
  const line = page.locator('.narrator-line');
  for (const word of ['diverges', '오프셋']) {
    if (word !== 'diverges') await switchLanguage(page, 'ko');
    await expect(line).toContainText(word);
    expect
      .soft((await clippedTexts(page)).filter((text) => /^(narrator|term|unbroken|standing)/.test(text)))
      .toEqual([]);
    expect
      .soft(await line.evaluate((one) => (one.parentElement?.clientHeight ?? 0) - one.clientHeight))
      .toBeGreaterThanOrEqual(4);
    expect.soft(await narrowest(line)).not.toMatch(BROKEN);
  }
});

test('keeps names unbroken and numbers with their terms in Why? and the event log', async ({ page }) => {
  for (const link of ['kill-the-leader?t=40s', 'add-a-broker?t=45s']) {
    await openPaused(page, link);
    const panel = page.getByRole('tabpanel');
    await page.getByRole('button', { name: /^Why is the high watermark/ }).click();
    await expect(page.locator('.why-panel li').first()).toBeVisible();
    const inWhy = await narrowest(page.locator('.why-panel :is(h3, li)'));
    await openPanel(page, 'Events');
    await expect(panel.locator('.event-told').first()).toBeVisible();
    const inLog = await narrowest(panel.locator('.event-told'));
    expect.soft(inLog).toMatch(/orders-\d/);
    for (const lines of [inWhy, inLog]) {
      expect.soft(lines).toMatch(/broker\d/i);
      expect.soft(lines).not.toMatch(BROKEN);
    }
  }
});

test('fits the skipped-event count on one line beside the full cluster health on a phone in Korean', async ({
  page,
}) => {
  await page.setViewportSize(SIZES.phone);
  await installTestFonts(page);
  await openPaused(page, SCENES.eventful, 'lang=ko');
  // The count appears only briefly during playback, so insert one.
  const lines = await page.locator('.standing.lost').evaluate((standing, textContent) => {
    const count = Object.assign(document.createElement('button'), { className: 'btn ghost passed-over', textContent });
    standing.before(count);
    const letters = new Range();
    letters.selectNodeContents(count);
    return [...letters.getClientRects()].filter(({ width }) => width > 0).length;
  }, ko.narrator.passedOver(3));
  expect([lines, await clippedTexts(page)]).toEqual([1, []]);
});
