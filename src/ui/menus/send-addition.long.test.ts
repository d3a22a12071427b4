// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { notices } from '../components/notices.ts';
import { sendAddition, type Addition } from './send-addition.ts';
import { addMember, addProcessor, addShareGroup } from './topic-commands.ts';

const ADDITIONS: { name: string; clientCount: number; groupCount: number; addition: Addition }[] = [
  { name: 'group', clientCount: 1, groupCount: 1, addition: ({ view }) => [addMember(view, 'orders', null)] },
  { name: 'share group', clientCount: 3, groupCount: 1, addition: ({ view }) => addShareGroup(view, 'orders') },
  { name: 'processor', clientCount: 2, groupCount: 2, addition: ({ view }) => addProcessor(view, 'orders', false) },
];

test.each(ADDITIONS.flatMap((first) => ADDITIONS.map((second) => ({ first, second }))))(
  'adds a $first.name and a $second.name that are requested in one frame',
  async ({ first, second }) => {
    const page = new LearnerPage(new LearnerSession(bootedRun('default', 'kraft').shown), null);
    onTestFinished(() => page.close());
    const groups = () =>
      page.playground.store.getState().view.consumers.map((one) => one.group ?? one.share?.spec.group);
    const before = groups();
    for (const { addition } of [first, second]) sendAddition(page.playground, addition);
    for (const ms of [0, 0, 10_000]) {
      page.session.advance(ms);
      await page.draw();
    }
    expect(notices.getState()).toEqual([]);
    expect(groups()).toHaveLength(before.length + first.clientCount + second.clientCount);
    expect(new Set(groups()).size).toBe(new Set(before).size + first.groupCount + second.groupCount);
  },
);
