import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { ENGINE_VERSION } from '../src/scenario/engine-version.ts';
import stored from '../src/testing/released/f7a3ddf0/local-storage.json' with { type: 'json' };
import progress from '../src/testing/released/f7a3ddf0/progress.json' with { type: 'json' };
import term from '../src/testing/released/f7a3ddf0/term.json' with { type: 'json' };
import { changedCells, parseCsv } from '../src/testing/released/score-tables.ts';
import { findings } from './axe-findings.ts';
import { decodeHandIn } from './bundled.ts';
import { COMMAND } from './command.ts';
import { button, holdMachines, loadPage, openCourse, openOwnWork } from './page-actions.ts';
import { test } from './serve-page-fixture.ts';

/** The page must open the term that a teacher and two learners left with release f7a3ddf0. */

const FOLDER = 'src/testing/released/f7a3ddf0';

test.beforeEach(({ page }) => holdMachines(page));

function resultsIn(link: string) {
  const handIn = decodeHandIn(link.slice(link.indexOf('#')));
  if (!handIn.ok) throw new Error(handIn.reason);
  return handIn.value.results;
}

async function handedInResults(page: Page) {
  await button(page.getByRole('dialog'), 'Hand in').click();
  return resultsIn(await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue());
}

test("the teacher's storage marks the hand-ins without another file", async ({ page }) => {
  await page.addInitScript((entries) => Object.assign(localStorage, entries), stored.teacher);
  await loadPage(page, `/?paused${term.handIn}`);
  const dialog = page.getByRole('dialog');
  await dialog.locator('textarea').fill(readFileSync(`${FOLDER}/results.txt`, 'utf8'));
  await button(dialog, 'Verify 2 links').click();
  await expect(dialog.locator('tbody tr')).toHaveCount(2);
  await expect(dialog.getByRole('progressbar')).toBeHidden({ timeout: 120_000 });
  expect(await findings(page, 'dialog')).toEqual([]);
  const [file] = await Promise.all([page.waitForEvent('download'), button(dialog, 'Export as CSV').click()]);
  const table = parseCsv(readFileSync(await file.path(), 'utf8'));
  const isSameEngine = term.engineVersion === ENGINE_VERSION;
  expect(changedCells(table, term.tables[0]?.rows ?? [], { isSameEngine })).toEqual([]);
});

test("the learner's storage gives the released hand-in, and nothing to another student", async ({ page }) => {
  await page.addInitScript((entries) => Object.assign(localStorage, entries), stored.learner);
  await loadPage(page, '/?paused');
  await openCourse(page);
  expect(await handedInResults(page)).toEqual(resultsIn(term.handIn));
  expect(await findings(page, 'dialog')).toEqual([]);
  await openOwnWork(page, '', '7');
  await expect(page.getByRole('dialog').getByText('No result', { exact: true })).toHaveCount(term.course.size);
});

test('the hosted files open under their short links, and the progress file restores its results', async ({
  page,
  servePage,
}) => {
  const root = test.info().outputPath('site');
  const files = Object.keys(term.site).map((name) => `${FOLDER}/${name}`);
  execFileSync(process.execPath, [COMMAND, 'site', root, ...files]);
  const server = await servePage({ root });
  await loadPage(page, `${server.address}?paused${term.site['course.json']}`);
  await button(page, 'My progress').click();
  await page.locator('dialog input[type=file]').setInputFiles(`${FOLDER}/progress.json`);
  // That release did not count the solved case as done.
  await expect(page.getByRole('dialog')).toContainText(`${term.course.done + 1} of ${term.course.size} done`);
  expect(await handedInResults(page)).toEqual(progress.results.flatMap(resultsIn));
  for (const { link, texts } of term.links) {
    await loadPage(page, `${server.address}?paused${link}`);
    for (const text of texts) await expect(page.getByText(text).first()).toBeVisible();
  }
});
