// @vitest-environment dom
import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fieldOf, type LivePage, openLink, textsOf } from '../lessons/live-page.test-support.tsx';
import { download } from '../lessons/user-files.test-support.ts';

/** A caption that must not be read as an expression or as HTML. */
const CAPTION = 'Broker 2 has {"id": 1} <b>too</b>.';
const DOCK = '.left-dock';

async function writeScript(page: LivePage): Promise<void> {
  await page.click('Course', 'For teachers', /^Teach/, 'Make a lesson from this run');
  await page.fill('Lesson title', 'When the leader fails');
  await page.untilRunning();
  await page.click('Add: Question');
  await page.fill('Question', 'What happens if the leader fails?');
  await page.fill('Answer 1', 'The partition is lost');
  await page.fill('Answer 2', 'A follower takes over');
  await page.clickOn('[aria-label="Answer 2 is correct"]');
  await page.click('Kill broker 1');
  await page.untilText(DOCK, 'Broker 1 is killed');

  await page.click('Add: Caption');
  await page.fill('Caption', CAPTION);
  const election = await page.until(() => {
    const options = textsOf(`${DOCK} option`).filter((text) => text.includes('a new leader of orders-0 is elected'));
    expect(options).not.toEqual([]);
    return options[0] ?? '';
  });
  await page.fill('When', election);
  await page.untilText('[aria-label="Broker 2"] .role-chip', 'Leader');
  await page.untilTexts('.story-caption', [CAPTION]);
  await page.click('Done');
}

async function setGoal(page: LivePage): Promise<void> {
  await page.click('Add a goal');
  await page.fill('Condition', 'inIsr');
  await page.click('Add a condition');
  await page.clickOn(`${DOCK} .pri`);
  await page.untilText('dialog', 'Record a solution');
  await page.click('Close', 'Record a solution', 'Restart broker 1');
  await page.untilControl('Record again');
}

async function share(page: LivePage): Promise<string> {
  await page.untilControl('Record again');
  await page.clickOn(`${DOCK} .pri`);
  await page.untilText('dialog', 'Your solution reaches the goal.');
  expect(textsOf('dialog').join()).toContain('This link names localhost');
  return fieldOf('Link').value;
}

async function solve(page: LivePage): Promise<void> {
  await page.click(/A follower takes over/, 'Continue');
  await page.untilText(DOCK, CAPTION);
  await page.click('Continue', 'Try it', 'Restart broker 1');
  await page.untilText(DOCK, 'Goal reached');
}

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

test('docs/teach/first-lesson.md ends with a verified result, and doubtful results are marked', async () => {
  const teacher = await openLink('#/1/default-cluster?mode=kraft');
  await writeScript(teacher);
  await setGoal(teacher);
  teacher.close();
  const [draftId]: string[] = JSON.parse(localStorage.getItem('highwater.drafts') ?? '');
  const reopened = await openLink(`#/1/draft/${draftId}`);
  const link = await share(reopened);
  reopened.close();

  const page = await openLink(link);
  await solve(page);
  await page.click('Hand in');
  await page.fill('Your name (optional)', 'Test');
  const result = fieldOf('Link').value;
  await page.click('Close', 'Course', 'For teachers', /^Teach/, 'Results');
  const lines = [
    result,
    `[10:02] Here it is ${withChanges(result, { name: '=1+1' })}`,
    withChanges(result, { name: 'Forged', commands: [] }),
    `Truncated\t${result.slice(0, -20)}`,
  ];
  await page.fill('Result links', lines.join('\n'));
  await page.click('Verify 4 links');
  await page.untilTexts('dialog tbody tr', [
    /TestreachedB \(correct\)01/,
    /=1\+1reachedB \(correct\)01/,
    /Forgednot reached.*does not confirm/,
    /Truncated.*damaged/,
  ]);
  expect(await (await download(page, 'Export as CSV')).text()).toContain(`"'=1+1","reached"`);

  const open = vi.spyOn(window, 'open').mockReturnValue(null);
  onTestFinished(() => open.mockRestore());
  await page.click('=1+1');
  const run = await page.until(() => (expect(open).toHaveBeenCalled(), String(open.mock.lastCall?.[0])));
  page.close();
  await (await openLink(run)).untilText('.story', '=1+1');
});
