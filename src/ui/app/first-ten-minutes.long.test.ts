// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { openLink, textsOf } from '../lessons/live-page.test-support.tsx';

const card = (name: string) => `[aria-label="${name}"]`;

test('the first ten minutes go as docs/learn/first-steps.md describes them', async () => {
  const page = await openLink();
  await page.untilText(card('Broker 1'), 'Leader');
  await page.fill('Message', 'hello');
  await page.click('Send');
  await page.until(() => expect(textsOf(`${card('Your message')} .done`)).toHaveLength(6));

  const killedAtUs = page.state.view.nowUs;
  await page.click('Kill the leader');
  await page.untilText(`${card('Control plane')} [role=timer]`, 'Session expires in');
  await page.untilText(card('Buffered'), 'order #');
  await page.untilControl('Next: restart broker 1');
  await page.click('Pause', 'Why?');
  await page.untilText('.why-step:last-child', 'Broker 1 was killed');
  expect(textsOf(card('Broker 2')).join()).toContain('Leader');

  await page.click('Close the explanation', 'Next: restart broker 1', 'Play');
  await page.untilText(card('Broker 1'), /Follower\s*in sync/);
  await page.click('Run preferred leader election');
  await page.untilText(`${card('Broker 1')} .role-chip`, 'Leader');
  await page.click('Pause');

  await page.until(async () => {
    await pressKeys(required(document.querySelector(card('Displayed time')), 'the timeline'), 'PageDown');
    expect(page.state.view.nowUs).toBeLessThan(killedAtUs);
  });
  await page.untilControl(/^Back to the present/);
  await page.click('Kill broker 3');
  await page.untilControl('Next: restart broker 3');
  expect(textsOf(card('Broker 1')).join()).toContain('takes writes');
  await page.click('2 branches');
  await page.untilControl('Switch');
  await page.click('Close', 'Start the course');
  await page.untilText(card('Lesson'), 'Your first message');
});

test('each figure of docs/learn/replication.md opens with records on its stage', async () => {
  const links = readFileSync('docs/learn/replication.md', 'utf8').match(/(?<=-en\.webp\)\]\()http:.*(?=\))/g) ?? [];
  expect(links).toHaveLength(7);
  for (const link of links) {
    const page = await openLink(link.replace('?', '?paused&'));
    // A lane has only a folded cell until its records have arrived.
    await page.until(() =>
      expect([...textsOf('.record'), ...textsOf('.log-cell').filter((text) => /#\d/.test(text))], link).not.toEqual([]),
    );
    page.close();
  }
});
