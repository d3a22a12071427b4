import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, holdMachines, loadPage } from './page-actions.ts';

const ARTICLE = '/help/learn/replication.html';

test('Help opens the manual in the language of the page, and a dialog opens its own page', async ({
  page,
  context,
}) => {
  await holdMachines(page);
  await loadPage(page, '/?lang=ko');
  await expect(page.getByRole('link', { name: '도움말' })).toHaveAttribute('href', 'help/ko/index.html');
  await button(page, '공유').click();
  await expect(button(page, '닫기')).toBeFocused();
  const opened = context.waitForEvent('page');
  await page.getByRole('dialog').getByRole('link', { name: '도움말' }).click();
  const manual = await opened;
  await expect(manual).toHaveURL(/help\/ko\/learn\/runs\.html$/);
  await manual.getByRole('link', { name: 'English' }).click();
  await expect(manual).toHaveURL(/help\/learn\/runs\.html$/);
});

test('the search leads to a heading, and the manual is accessible in both themes and fits a phone', async ({
  page,
}) => {
  await page.goto('/help/?theme=dark');
  const search = page.getByRole('searchbox');
  await search.fill('<xyzzyq>');
  await expect(page.getByRole('status')).toHaveText('0 results');
  await search.fill('github pages');
  await search.press('ArrowDown');
  await expect(page.getByRole('search').getByRole('link').first()).toBeFocused();
  expect(await findings(page, 'html')).toEqual([]);
  await search.press('Enter');
  await expect(page.getByRole('heading', { name: 'GitHub Pages' })).toBeInViewport();
  await page.setViewportSize({ width: 320, height: 600 });
  for (const path of [ARTICLE, '/help/reference/cli.html']) {
    await page.goto(path);
    expect(await findings(page, 'html')).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  }
});

test('the search reports a page that it cannot load', async ({ page }) => {
  await page.route('**/hosting.html', (route) => route.fulfill({ status: 404 }));
  await page.goto('/help/');
  await page.getByRole('searchbox').fill('leader');
  await expect(page.getByRole('status')).toContainText('could not be loaded');
});

test('only the figure in view runs', { tag: '@sweep-only' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(`${ARTICLE}#failover`);
  const figures = page.getByRole('figure');
  const clock = figures.nth(5).frameLocator('iframe').locator('.clock');
  await expect(clock).toHaveText(/[1-9]/);
  await expect(clock).not.toHaveText(await clock.innerText());
  await figures.nth(1).scrollIntoViewIfNeeded();
  await expect(figures.nth(1).locator('iframe:not([inert])')).toBeVisible();
  await expect(page.locator('iframe')).toHaveCount(1);
  await page.setViewportSize({ width: 1440, height: 300 });
  await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
  await expect(page.locator('iframe')).toHaveCount(0);
});

test('each figure fits in a laptop’s window with the text that introduces it', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  for (const language of ['', 'ko/'])
    for (const article of ['replication', 'why-kafka-is-fast']) {
      await page.goto(`/help/${language}learn/${article}.html`);
      await expect(page.getByRole('figure').first()).toBeAttached();
      const bottoms = await page.getByRole('figure').evaluateAll((figures) =>
        figures.map((figure) => {
          const top = figure.previousElementSibling?.getBoundingClientRect().top ?? NaN;
          return (document.querySelector('header')?.offsetHeight ?? NaN) + figure.getBoundingClientRect().bottom - top;
        }),
      );
      expect(Math.max(...bottoms), language + article).toBeLessThanOrEqual(650);
    }
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('the article has a picture in each section, and the navigation works', async ({ page }) => {
    await page.goto(ARTICLE);
    await expect(page.getByRole('heading', { level: 2 })).toHaveCount(7);
    await expect(page.getByRole('img')).toHaveCount(7);
    await page.getByRole('navigation').getByText('Teach', { exact: true }).click();
    await page.getByRole('link', { name: 'Publishing a copy' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Publishing a copy');
  });
});
