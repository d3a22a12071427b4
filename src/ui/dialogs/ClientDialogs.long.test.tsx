// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { AddProducerDialog } from './ClientDialogs.tsx';

test('a producer from the dialog gets named keys and readable values', async () => {
  const session = new LearnerSession(bootedRun('default', 'kraft').shown);
  const page = new LearnerPage(session, <AddProducerDialog />);
  onTestFinished(() => page.close());
  await page.draw();
  page.container.querySelector('form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  await page.draw();
  expect(session.shown.line.world.commands.at(-1)?.command).toMatchObject({
    name: 'producer-2',
    config: { topic: 'orders', valueLabel: 'web order', keys: expect.arrayContaining(['seoul']) as unknown },
  });
});
