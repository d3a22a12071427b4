// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { en } from '../i18n/en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { paletteActions } from './actions.ts';

test('a consumer that is shutting down offers no pause of its reading', async () => {
  const page = new LearnerPage(new LearnerSession(bootedRun('default', 'kraft').shown), 'simple', <div />);
  onTestFinished(() => page.close());
  const offeredIds = (): string[] => paletteActions(page.playground, en).map(({ id }) => id);
  await page.draw();
  expect(offeredIds()).toContain('consumer-1 pauseConsumer');
  sendCommands(page.playground, [{ type: 'stopProcess', machine: 'consumer-1' }]);
  page.session.advance(1);
  await page.draw();
  expect(offeredIds()).not.toContain('consumer-1 pauseConsumer');
});
