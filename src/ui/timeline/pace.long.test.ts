// @vitest-environment dom
import { expect, test } from 'vitest';
import { namesOf, openLink } from '../lessons/live-page.test-support.tsx';

test('Next event steps a record to its acknowledgment, and Auto then hurries through a failover', async () => {
  const page = await openLink('?paused#/1/default-cluster?mode=kraft');
  const seen = new Set<string>();
  const messages = (): string => {
    for (const name of namesOf('.story-message.labelled')) seen.add(name);
    return [...seen].join('\n');
  };
  await page.click(/^Pace/, /^Auto/);
  await page.fill('Message', 'hello');
  await page.click('Send');
  await page.until(async () => {
    if (page.state.phase === 'paused') await page.click('Next event');
    expect(messages()).toContain('Acknowledged');
  });
  expect(messages()).toMatch(
    /Produce request, on its way: .*hello[^]*Fetch response, on its way: .*hello[^]*Fetch request, on its way[^]*Acknowledged/,
  );

  await page.click('Kill the leader', 'Play');
  await page.untilText('.timing-note', 'Hurrying until broker 1’s session expires');
  await page.until(() => expect(messages()).toContain('Leader: broker 2'));
});
