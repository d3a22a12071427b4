// @vitest-environment dom
import { expect, test } from 'vitest';
import { serveEmbedding } from '../../app/embed/serve-embedding.ts';
import { controlsNamed, openLink, textsOf, type LivePage } from '../lessons/live-page.test-support.tsx';

const KILL_US = 34_000_000;
const HEAD_US = 50_000_000;

/** Opens a paused run in which the leader was killed some seconds ago. */
function openAfterKill(): Promise<LivePage> {
  return openLink('?paused#/1/default-cluster?mode=kraft&do=34s:killProcess(b1)&t=50s');
}

test.each([
  ['in the past', KILL_US + 2_000_000, 'history'],
  ['beyond the present', HEAD_US + 2_000_000, 'paused'],
])('an interval that ends %s is replayed to its end without a branch', async (_, untilUs, phase) => {
  const page = await openAfterKill();
  expect(page.state.view.nowUs).toBe(HEAD_US);
  page.playground.replayInterval(KILL_US - 1_000_000, untilUs);
  await page.until(() => expect(page.state.view.nowUs).toBeLessThan(KILL_US + 1_000_000));
  await page.until(() => expect([page.state.view.nowUs, page.state.phase]).toEqual([untilUs, phase]));
  expect(page.state.time.branches).toHaveLength(1);
});

async function rewind(page: LivePage, atUs: number): Promise<void> {
  page.playground.session.seekTo(atUs);
  await page.until(() => expect(page.state.view.nowUs).toBe(atUs));
}

const isRunning = ({ state }: LivePage): boolean => state.view.brokers[0]?.process === 'running';

test('Play after a rewind replays the later actions, and plays on beyond the present', async () => {
  const page = await openAfterKill();
  await rewind(page, KILL_US - 500_000);
  await page.click('Play');
  await page.untilText('.time .past-bar', 'Replaying the past');
  await page.until(() => expect(page.state.view.nowUs).toBeGreaterThan(HEAD_US + 1_000_000));
  expect([page.state.phase, page.state.time.branches.length, isRunning(page)]).toEqual(['playing', 1, false]);
  expect(textsOf('.past-bar')).toEqual([]);
});

test('the timeline offers to continue without the later actions only while there are some', async () => {
  const page = await openAfterKill();
  await rewind(page, KILL_US + 500_000);
  await page.untilControl('Back to the present');
  expect(controlsNamed('Continue without later actions')).toEqual([]);
  await rewind(page, KILL_US - 500_000);
  await page.click('Continue without later actions');
  await page.until(() => expect(page.state.view.nowUs).toBeGreaterThan(KILL_US + 1_000_000));
  expect([page.state.phase, page.state.time.branches.length, isRunning(page)]).toEqual(['playing', 2, true]);
});

test('Previous event returns through the stops of Next event, down to the action', async () => {
  const page = await openAfterKill();
  await rewind(page, KILL_US + 1);
  const press = async (name: string): Promise<number> => {
    const fromUs = page.state.view.nowUs;
    await page.click(name);
    await page.until(() => expect([page.state.phase, page.state.view.nowUs === fromUs]).toEqual(['history', false]));
    // A replay reports its pause before it shows its last frame.
    await page.draw();
    return page.state.view.nowUs;
  };
  const stopsUs = [KILL_US + 1];
  for (let i = 0; i < 5; i++) stopsUs.push(await press('Next event'));
  for (const atUs of stopsUs.toReversed().slice(1)) expect(await press('Previous event')).toBe(atUs);
  expect(await press('Previous event')).toBeLessThan(KILL_US);
  expect(page.state.time.branches).toHaveLength(1);
});

test("an embedding page's play after its seek goes live without the later commands, as released", async () => {
  const page = await openAfterKill();
  const received: unknown[] = [];
  const parent = { postMessage: (message: unknown) => void received.push(message) };
  let listener: (event: MessageEvent) => void = () => undefined;
  serveEmbedding(
    page.playground,
    { parent, addEventListener: (_, added) => (listener = added), setTimeout: (work) => setTimeout(work) },
    null,
  );
  const post = (data: object): void => listener({ source: parent, data: { highwater: 1, ...data } } as MessageEvent);
  const atUs = KILL_US - 500_000;
  post({ type: 'seek', atUs });
  await page.until(() =>
    expect(received.at(-1)).toEqual({ highwater: 1, type: 'state', atUs, playing: false, standing: 'history' }),
  );
  post({ type: 'play' });
  await page.until(() => expect(page.state.view.nowUs).toBeGreaterThan(KILL_US + 1_000_000));
  expect(received.at(-1)).toMatchObject({ playing: true, standing: 'live' });
  expect(isRunning(page)).toBe(true);
});
