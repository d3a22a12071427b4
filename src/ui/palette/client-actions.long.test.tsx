// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { en } from '../i18n/en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { Members } from '../panels/clients/Members.tsx';
import { paletteActions } from './actions.ts';

test('a consumer that is shutting down offers no pause of its reading', async () => {
  const page = new LearnerPage(
    new LearnerSession(bootedRun('default', 'kraft').shown),
    <Members groupId="billing" group={null} />,
  );
  onTestFinished(() => page.close());
  const offeredIds = (): string[] => paletteActions(page.playground, en).map(({ id }) => id);
  const panelButton = () => page.container.querySelector<HTMLButtonElement>('[aria-label="Pause consumer-1"]');
  await page.draw();
  expect(offeredIds()).toContain('consumer-1 pauseConsumer');
  expect(panelButton()?.disabled).toBe(false);
  sendCommands(page.playground, [{ type: 'stopProcess', machine: 'consumer-1' }]);
  page.session.advance(1);
  await page.draw();
  expect(offeredIds()).not.toContain('consumer-1 pauseConsumer');
  expect(panelButton()?.disabled).toBe(true);
});
