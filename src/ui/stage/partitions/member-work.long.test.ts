// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../../engine/kernel/assert.ts';
import { lessonOf } from '../../../lessons/course/course.ts';
import { guideOf } from '../../lessons/guide.ts';
import { openLesson, openLink, textsOf } from '../../lessons/live-page.test-support.tsx';

test('a member that has a lag and no record at hand says that it is fetching', async () => {
  const page = await openLink(
    '?paused#/1/default-cluster?mode=kraft&stage=partitions&do=34s:cutLink(from=consumer-1;to=b1)&t=42s',
  );
  await page.untilText('.reader-member', /lag [1-9]/);
  expect(textsOf('.member-work')).toEqual(['Fetching records…']);
});

test('compact members report stale metadata in one short sentence, which leaves room for the totals', async () => {
  const page = await openLesson(required(lessonOf('how-many-partitions'), 'a lesson'), { stageHeight: 450 });
  await page.startTask();
  guideOf(page.playground).showMove();
  await page.untilText('.reader-member .stale', 'Knows of');
  expect(new Set(textsOf('.reader-member .stale'))).toEqual(new Set(['Knows of 1 partition.']));
});
