import { expect, test, type Page } from '@playwright/test';
import { en, type Dictionary } from '../src/ui/i18n/en.ts';
import { ko } from '../src/ui/i18n/ko.ts';
import { panelText } from '../src/ui/panels/frame/panel-text.ts';
import { cutTexts } from './cut-texts.ts';
import { bringOwnFonts } from './fonts.ts';
import { openMoment } from './reader.ts';

/** No text of any panel is cut off, wherever the panel stands. */

/** What a panel has only once its script and its answer have come. */
const PANELS = [
  ['lens', '.lens'],
  ['events', '.event-moment'],
  ['clients', 'h3'],
  ['znodes', '[role=treeitem]'],
  ['metrics', '.chart'],
  ['details', 'h3'],
  ['configs', '.configs'],
  ['controller', '.why-ask'],
  ['states', 'svg text'],
  ['files', '.meaning-row'],
  ['flow', '.flow [role=option]'],
] as const;

const SIZES = { desk: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };
const SCENES = { calm: 'first-look?t=24s', eventful: 'acks1-loses-data?t=64100ms&select=b1' };

type Press = readonly [selector: string, text: string];

/** Presses those of some buttons that are there, by what they say, and waits for `filled` to be laid out. With a pointer, hundreds of presses would take minutes. */
async function press(page: Page, presses: readonly Press[], filled: string): Promise<void> {
  await page.evaluate(
    async ([all, wanted]) => {
      for (const [selector, text] of all) {
        [...document.querySelectorAll<HTMLElement>(selector)].find((one) => [one.textContent, one.ariaLabel].includes(text))?.click();
        await Promise.resolve();
      }
      do await new Promise(requestAnimationFrame);
      while (document.querySelector(wanted) === null);
      await new Promise(requestAnimationFrame);
    },
    [presses, filled] as const,
  );
}

/** What holds a panel in each place that it can have; a phone has one. */
const PLACES = {
  desk: [
    ['right', '.side'],
    ['below', '.lower:not(.full)'],
    ['full', '.lower.full'],
  ],
  phone: [['full', '.main']],
} as const;

/** What opens a panel, from the row or from under More, and puts it in a place. */
function wayTo({ panels }: Dictionary, name: string, dock: keyof Dictionary['panels']['docks']): readonly Press[] {
  return [
    [':is(.tabs, .nav) button', panels.more],
    [':is(.tabs, .nav) button', name],
    [':is(.tabs, .nav) [aria-expanded=true]', panels.more],
    ['button', panels.dock(name)],
    ['.menu-item', panels.docks[dock]],
  ];
}

for (const size of ['desk', 'phone'] as const)
  for (const [scene, link] of Object.entries(SCENES))
    test(`no text of any panel is cut off, in any place and either language (${size}, ${scene})`, async ({ page }) => {
      await page.setViewportSize(SIZES[size]);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await bringOwnFonts(page);
      await openMoment(page, link);
      const found = new Map<string, string>();
      for (const words of [en, ko]) {
        await press(page, words === ko ? [['.top button', en.language.other]] : [], `[aria-label="${words.header.share}"]`);
        for (const [dock, holder] of PLACES[size])
          for (const [panel, filled] of PANELS) {
            await press(page, wayTo(words, panelText(words, panel), dock), `${holder} :is(${filled})`);
            for (const text of await cutTexts(page)) found.set(text, found.get(text) ?? `${panel} in ${holder}`);
          }
      }
      expect([...found].map(([text, where]) => `${where}, ${text}`)).toEqual([]);
    });

for (const link of ['duplicates-and-idempotence?t=1s', 'before-leader-epochs?t=45s'])
  test(`the title of ${link} is whole in the header, and so are the brokers’ sentences`, async ({ page }) => {
    await bringOwnFonts(page);
    await openMoment(page, link);
    for (const width of [1440, 1431, 1280, 1181, 1081, 1024, 900, 390]) {
      await page.setViewportSize({ width, height: 800 });
      await expect(page.locator(width < 900 ? '.phone-title' : '.crumb')).toBeVisible();
      await expect.soft(page.locator('svg.stage text', { hasText: / .*…/ }), `at ${width}`).toHaveCount(0);
      expect
        .soft(
          (await cutTexts(page)).filter((text) => /^(crumb|phone-title)/.test(text)),
          `at ${width}`,
        )
        .toEqual([]);
    }
  });

test('the names of files are whole in a narrow window too', async ({ page }) => {
  await bringOwnFonts(page);
  await openMoment(page, 'first-look?t=24s&file=b1:orders-0/00000000000000000000.log');
  await expect(page.locator('.meaning-row').first()).toBeVisible();
  for (const width of [1440, 1130, 900, 360]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(page.locator(width < 900 ? '.phone .file-tree' : '.lower .file-tree')).toContainText('recovery-point-offset-checkpoint');
    expect
      .soft(
        (await cutTexts(page)).filter((text) => /^(file-|zeros)/.test(text)),
        `at ${width}`,
      )
      .toEqual([]);
  }
});
