// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { LivePage } from '../lessons/live-page.test-support.tsx';

async function openPaused(): Promise<LivePage> {
  const page = new LivePage();
  await page.untilRunning();
  await page.click('Pause');
  await page.until(() => expect(page.state.phase).toBe('paused'));
  return page;
}

test('the slider reports the displayed time without waiting for an animation frame', async () => {
  const page = await openPaused();
  const { session } = page.playground;
  const presentMs = Math.floor(page.state.view.nowUs / 1000);
  const valueMs = () => Number(document.querySelector('.scrubber')?.getAttribute('aria-valuenow'));
  session.seekTo(1_234_000);
  await page.until(() => expect(page.state.view.nowUs).toBe(1_234_000));
  await page.draw();
  expect(valueMs()).toBe(1234);
  session.returnToLive();
  await page.until(() => expect(page.state.phase).toBe('paused'));
  await page.draw();
  expect(valueMs()).toBe(presentMs);
});

test('a dialog that waits for Kafka offers to play the run', async () => {
  const page = await openPaused();
  setUiState(page.playground.store, { dialog: 'createTopic' });
  await page.fill('Name', 'clicks');
  document.querySelector('dialog form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  await page.untilText('dialog .progress-paused button', 'Play');
  document.querySelector<HTMLElement>('dialog .progress-paused button')?.click();
  await page.until(() => expect(page.state.uiState.dialog).toBeNull());
  expect(page.state.view.topics.map(({ topic }) => topic)).toContain('clicks');
});
