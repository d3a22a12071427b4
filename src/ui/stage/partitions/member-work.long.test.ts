// @vitest-environment dom
import { expect, test } from 'vitest';
import { openLink, textsOf } from '../../lessons/live-page.test-support.tsx';

test('a member that has a lag and no record at hand says that it is fetching', async () => {
  const page = await openLink(
    '?paused#/1/default-cluster?mode=kraft&stage=partitions&do=34s:cutLink(from=consumer-1;to=b1)&t=42s',
  );
  await page.untilText('.reader-member', /lag [1-9]/);
  expect(textsOf('.member-work')).toEqual(['Fetching records…']);
});
