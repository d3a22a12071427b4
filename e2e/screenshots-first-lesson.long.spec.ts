import { expect, test, type Page } from '@playwright/test';
import { installTestFonts } from './fonts.ts';
import { manualPicture } from './manual-picture.ts';
import { button, loadPage, resize, setSpeed, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

/** Returns the English or the Korean wording of docs/teach/first-lesson.md. */
type Localize = (en: string, ko: string) => string;

// The steps are the same in both languages, so the second is played only for its pictures.
for (const language of process.env['HIGHWATER_RETAKE'] === undefined ? ['en'] : ['en', 'ko'])
  test(`the teacher's tutorial ends with a verified result (${language})`, { tag: '@sweep-only' }, async ({ page }) => {
    const t: Localize = (en, ko) => (language === 'en' ? en : ko);
    const dialog = page.getByRole('dialog');
    await installTestFonts(page);
    await loadPage(page, `/?lang=${language}#/1/default-cluster?mode=kraft`);
    await waitForMachines(page);
    await writeScript(page, t);
    await manualPicture(page.locator('.left-dock'), `first-lesson-script-${language}`);
    await setGoal(page, t);

    await page.reload();
    await button(page.locator('.left-dock'), t('Share', '공유')).click();
    await expect(dialog).toContainText(t('Your solution reaches the goal.', '풀이가 목표를 달성합니다.'));
    await expect(dialog).toContainText(t('This link names localhost', '이 링크는 localhost'));
    const link = await dialog.getByRole('textbox').inputValue();
    const result = await handIn(page, t, link);

    await openTeach(page, t);
    await dialog.getByRole('radio', { name: t('Results', '결과') }).click();
    await dialog.getByLabel(t('Result links', '결과 링크')).fill(result);
    await button(dialog, t('Verify 1 link', '링크 1개 검증')).click();
    await expect(dialog.locator('tbody tr')).toContainText([t('TestreachedB (correct)', '테스트달성B (정답)')]);
    // The dialog fills the window, and a wider picture would be too small to read in the manual.
    await resize(page, 900, 650);
    await manualPicture(dialog, `first-lesson-results-${language}`);
  });

async function openTeach(page: Page, t: Localize): Promise<void> {
  await button(page, t('Course', '코스')).click();
  await button(page, t('For teachers', '선생님용')).click();
  await page.getByRole('button', { name: /^(Teach|가르치기)/ }).click();
}

async function writeScript(page: Page, t: Localize): Promise<void> {
  const script = page.locator('.left-dock');
  const type = (name: string, text: string) => script.getByRole('textbox', { name }).fill(text);
  await openTeach(page, t);
  await button(page, t('Make a lesson from this run', '이 실행으로 레슨 만들기')).click();
  await type(t('Lesson title', '레슨 제목'), t('When the leader fails', '리더가 멈추면'));
  await waitForMachines(page);

  await button(script, t('Add: Question', '질문 추가')).click();
  await type(t('Question', '질문'), t('What happens if the leader fails?', '리더가 멈추면 어떻게 될까요?'));
  await type(t('Answer 1', '답 1'), t('The partition is lost', '파티션이 사라진다'));
  await type(t('Answer 2', '답 2'), t('A follower takes over', '팔로워가 이어받는다'));
  await script.getByRole('radio', { name: t('Answer 2 is correct', '정답은 2번') }).check();
  await clickOnStage(page, /^Kill|강제 종료/);
  await expect(script).toContainText(t('Broker 1 is killed', '브로커 1이 강제 종료됩니다'));

  await button(script, t('Add: Caption', '자막 추가')).click();
  await type(t('Caption', '자막'), t('Broker 2 is the new leader.', '브로커 2가 새 리더입니다.'));
  const election = script.locator('option', {
    hasText: t('a new leader of orders-0 is elected', 'orders-0의 새 리더가 선출될 때'),
  });
  await script.getByRole('combobox', { name: t('When', '시점') }).selectOption(await election.getAttribute('value'));
  await expect(page.locator('.story-caption')).toBeVisible();
  await expect(page.getByRole('region', { name: t('Broker 2', '브로커 2') })).toContainText(t('Leader', '리더'));
  await button(script, t('Done', '완료')).click();
}

async function setGoal(page: Page, t: Localize): Promise<void> {
  const script = page.locator('.left-dock');
  await button(script, t('Add a goal', '목표 추가')).click();
  await script.getByRole('combobox', { name: /^(Condition|조건)/ }).selectOption('inIsr');
  await button(script, t('Add a condition', '조건 추가')).click();
  await setSpeed(page, 5);
  await button(script, t('Record a solution', '풀이 기록')).click();
  await clickOnStage(page, /^Restart|재시작/);
  await expect(button(script, t('Record again', '다시 기록'))).toBeVisible();
}

/** Plays the lesson as a learner, and returns the result link. */
async function handIn(page: Page, t: Localize, link: string): Promise<string> {
  const lesson = page.locator('.left-dock');
  await loadPage(page, link.replace('#', `?lang=${t('en', 'ko')}#`));
  await waitForMachines(page);
  await expect(button(lesson, t('Continue', '계속'))).toBeDisabled();
  await lesson.getByLabel(t('A follower takes over', '팔로워가 이어받는다')).check();
  await setSpeed(page, 5);
  await button(lesson, t('Continue', '계속')).click();
  await expect(lesson).toContainText(t('Broker 2 is the new leader.', '브로커 2가 새 리더입니다.'));
  await button(lesson, t('Continue', '계속')).click();
  await button(lesson, t('Try it', '해 보기')).click();
  await clickOnStage(page, /^Restart|재시작/);
  await setSpeed(page, 5);
  await expect(lesson).toContainText(t('Goal reached', '목표 달성'));
  await button(lesson, t('Hand in', '제출')).click();
  await page.getByLabel(t('Your name', '이름 (선택)')).fill(t('Test', '테스트'));
  const result = await page.getByRole('textbox', { name: t('Link', '링크') }).inputValue();
  await page.keyboard.press('Escape');
  return result;
}

async function clickOnStage(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('main').getByRole('button', { name }).first().click();
}
