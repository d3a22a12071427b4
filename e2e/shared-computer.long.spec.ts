import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { decodeHandIn } from './bundled.ts';
import { button, holdMachines, loadPage, openCourse, openOwnWork } from './page-actions.ts';

/** Two learners use two tabs of one browser. `src/lessons/work/shared-computer.long.test.ts` tries random orders. */

test.use({ viewport: { width: 1366, height: 650 } });

const COURSE = { format: 1, title: 'Term', lessons: ['code-bill-once', 'on-call-under-replicated'] };
const EXERCISE = '/#/1/lesson/code-bill-once';

const pollSize = (page: Page) => page.getByLabel('max.poll.records');

/** Returns the course's hand-in, and leaves its dialog open. */
async function handIn(page: Page) {
  await openCourse(page);
  await button(page.getByRole('dialog'), 'Hand in').click();
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();
  const decoded = decodeHandIn(new URL(link).hash);
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.value;
}

async function download(page: Page, label: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  return file.path();
}

function dropFile(text: string): void {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'course.json'));
  window.dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
}

/** Fills localStorage, as other sites on the host might. */
function fillStorage(): void {
  for (let size = 2 ** 22, count = 0; size >= 1;) {
    try {
      localStorage.setItem(`filler.${count++}`, 'x'.repeat(size));
    } catch {
      size /= 2;
    }
  }
}

test(
  'two learners keep their own work through two tabs, a reload, a full disk, an export and an import',
  { tag: '@sweep-only' },
  async ({ page: first, context }) => {
    const second = await context.newPage();
    for (const page of [first, second]) await holdMachines(page);
    await loadPage(first, '/?paused');
    await openCourse(first);
    await expect(first.getByRole('dialog')).toBeVisible();
    await first.evaluate(dropFile, JSON.stringify(COURSE));
    await expect(button(first, 'Under-replicated partitions')).toBeVisible();
    await expect(button(first, 'My progress')).toHaveAttribute('aria-expanded', 'false');
    await expect(first.getByRole('dialog')).toContainText('Work of an unnamed learner');
    await first.locator('.course-continue button').click();
    const startingSize = await pollSize(first).inputValue();

    await test.step('a hint in the second tab keeps the code of the first, and each follows the other', async () => {
      await loadPage(second, EXERCISE);
      await expect(pollSize(second)).toBeVisible();
      await pollSize(first).selectOption('1');
      await button(second, 'Hint').click();
      await expect(pollSize(second)).toHaveValue('1');
      await first.reload();
      await expect(pollSize(first)).toHaveValue('1');
    });

    const ofOne =
      await test.step('the hand-in is the same whatever is open, and taking it names the work', async () => {
        await button(first, 'Leave the lesson').click();
        const unnamed = await handIn(first);
        expect(unnamed.results).toMatchObject([{ hints: 1, code: { configs: { 'max.poll.records': '1' } } }]);
        await first.getByLabel('Your name').fill('Learner One');
        await first.getByLabel('Student number').fill('1001');
        await download(first, 'Save as a file');
        await first.keyboard.press('Escape');
        const named = await handIn(second);
        expect(named).toEqual({ ...unnamed, name: 'Learner One', studentNumber: '1001' });
        await second.keyboard.press('Escape');
        return named;
      });

    await test.step('the next learner sees nothing of it, in either tab', async () => {
      await button(second, 'Not you?').click();
      expect(await findings(second, 'dialog')).toEqual([]);
      await second.keyboard.press('Escape');
      await openOwnWork(second, 'Learner Two', '1002');
      await expect(pollSize(second)).toHaveValue(startingSize);
      await loadPage(first, EXERCISE);
      await expect(first.getByText('Work of Learner Two (1002)')).toBeVisible();
    });

    const file = await test.step('a failed write is shown at once, and the export has that work', async () => {
      await second.evaluate(fillStorage);
      await button(second, 'Remove line 5').click();
      await expect(second.getByText('This browser cannot save your latest work')).toBeVisible();
      const path = await download(second, 'Export my progress');
      expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ learner: { studentNumber: '1002' } });
      await second.close();
      await first.evaluate(() => {
        for (const key of Object.keys(localStorage)) if (key.startsWith('filler')) localStorage.removeItem(key);
      });
      return path;
    });

    await test.step('an import goes to the learner whom the file names', async () => {
      await button(first, 'Not you?').click();
      await button(first, 'Learner One (1001)').click();
      await expect(pollSize(first)).toHaveValue('1');
      await openCourse(first);
      await button(first, 'My progress').click();
      await first.locator('dialog input[type=file]').setInputFiles(file);
      await expect(first.getByRole('dialog')).toContainText('Imported the work of Learner Two (1002)');
      await expect(pollSize(first)).toHaveValue(startingSize);
      await first.keyboard.press('Escape');
      const ofTwo = await handIn(first);
      expect(ofTwo).toMatchObject({ studentNumber: '1002', results: [{ hints: 0 }] });
      expect(ofTwo.results[0]?.code?.program).not.toContain('commitSync');
      await openOwnWork(first, '', '1001');
      await first.keyboard.press('Escape');
      expect(await handIn(first)).toEqual(ofOne);
    });
  },
);
