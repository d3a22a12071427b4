import { readFileSync } from 'node:fs';
import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, loadPage, setSpeed, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 }, storageState: { cookies: [], origins: [] } });

/** Edits a result link as a learner who knows its format could. */
function withChanges(link: string, changes: object): string {
  return link.replace(/[\w-]+$/, (packed) => {
    const result = JSON.parse(inflateRawSync(Buffer.from(packed, 'base64url').subarray(4)).toString()) as object;
    const json = JSON.stringify({ ...result, ...changes });
    const checksum = Buffer.alloc(4);
    checksum.writeUInt32BE(crc32(json));
    return Buffer.concat([checksum, deflateRawSync(json)]).toString('base64url');
  });
}

test('a teacher builds a lesson in Korean, a learner hands it in, and the table verifies it', async ({
  page,
  browser,
}) => {
  const script = page.getByRole('complementary', { name: '스크립트' });
  const dialog = page.getByRole('dialog');
  await loadPage(page, '/?lang=ko');
  await waitForMachines(page);
  await button(page, '코스').click();
  await button(page, '선생님용').click();
  await page.getByRole('button', { name: /^가르치기/ }).click();
  await button(page, '이 실행으로 레슨 만들기').click();
  await script.getByLabel('레슨 제목').fill('리더가 멈추면');
  await waitForMachines(page);

  await button(script, '질문 추가').click();
  await script.getByRole('textbox', { name: '질문' }).fill('리더가 멈추면 레코드는 어떻게 될까요?');
  await script.getByRole('textbox', { name: '답 1' }).fill('사라진다');
  await script.getByRole('textbox', { name: '답 2' }).fill('팔로워에 남는다');
  await script.getByRole('radio', { name: '정답은 2번' }).check();
  await page
    .getByRole('main')
    .getByRole('button', { name: /강제 종료/ })
    .first()
    .click();
  await expect(script).toContainText('브로커 1이 강제 종료됩니다');
  await button(script, '자막 추가').click();
  await script.getByRole('textbox', { name: '자막' }).fill('브로커 2가 {"id": 1} <b>까지</b> 갖고 있습니다.');
  await script
    .getByLabel('시점')
    .selectOption(await script.locator('option', { hasText: '새 리더가 선출' }).getAttribute('value'));
  await expect(page.locator('.story-caption')).toHaveText('브로커 2가 {"id": 1} <b>까지</b> 갖고 있습니다.');
  await button(script, '목표 추가').click();
  await script.getByRole('combobox', { name: /^조건/ }).selectOption('inIsr');
  await button(script, '조건 추가').click();
  expect(await findings(page, '.left-dock')).toEqual([]);
  await button(script, '공유').click();
  await expect(dialog).toContainText('풀이를 기록하세요');
  await page.keyboard.press('Escape');

  await setSpeed(page, 5);
  await button(script, '풀이 기록').click();
  await page
    .getByRole('main')
    .getByRole('button', { name: /재시작/ })
    .last()
    .click();
  await expect(button(script, '다시 기록')).toBeVisible();
  await page.reload();
  await button(script, '공유').click();
  await expect(dialog).toContainText('풀이가 목표를 달성합니다');
  const lessonLink = await dialog.getByRole('textbox').inputValue();
  await page.keyboard.press('Escape');

  // The learner's page is in English, and shows the teacher's Korean.
  const learner = await browser.newPage();
  const lesson = learner.getByRole('complementary', { name: 'Lesson' });
  await loadPage(learner, lessonLink);
  await waitForMachines(learner);
  await expect(button(lesson, 'Continue')).toBeDisabled();
  await lesson.getByLabel('팔로워에 남는다').check();
  await setSpeed(learner, 5);
  await button(lesson, 'Continue').click();
  await expect(lesson).toContainText('브로커 2가 {"id": 1}');
  await button(lesson, 'Continue').click();
  await button(lesson, 'Try it').click();
  await learner
    .getByRole('main')
    .getByRole('button', { name: /^Restart/ })
    .click();
  await setSpeed(learner, 5);
  await expect(lesson).toContainText('Goal reached');
  await button(lesson, 'Hand in').click();
  await learner.getByLabel('Your name').fill('=1+1');
  const result = await learner.getByRole('textbox', { name: 'Link' }).inputValue();
  await learner.close();

  await button(page, '코스').click();
  await button(page, '선생님용').click();
  await page.getByRole('button', { name: /^가르치기/ }).click();
  await dialog.getByRole('radio', { name: '결과' }).click();
  const emptied = withChanges(result, { name: '빈 실행', commands: [] });
  await dialog
    .getByLabel('결과 링크')
    .fill(`[10:02] 제출합니다 ${result}\n${emptied}\n잘린 링크\t${result.slice(0, -20)}`);
  await button(dialog, '링크 3개 검증').click();
  await expect(dialog.locator('tbody tr')).toHaveText([
    /=1\+1달성B \(정답\)01$/,
    /빈 실행미달성.*확인되지 않습니다/,
    /잘린 링크.*잘렸거나/,
  ]);
  expect(await findings(page, 'dialog')).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), button(dialog, 'CSV로 내보내기').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toContain(`"'=1+1","달성"`);
  const [run] = await Promise.all([page.context().waitForEvent('page'), button(dialog, '=1+1').click()]);
  await expect(run.locator('.story')).toContainText('=1+1');
});
