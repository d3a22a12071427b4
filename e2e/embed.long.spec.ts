import { expect } from '@playwright/test';
import { scenarioAsChosen, firstLook, timeOf, packJson } from './bundled.ts';
import type { PageServer } from './page-server.ts';
import { failover, healthy } from './scenes.ts';
import { test } from './serve-page-fixture.ts';
import { holdMachines, loadPage } from './page-actions.ts';
import { clippedTexts } from './clipped-texts.ts';
import { spreadFailover } from './spread-links.ts';
import { storyProblems } from './story-problems.ts';

/** Tests Highwater embedded at 600 by 400 pixels in a page of another origin (`embedding.html`). */

const RUNNING = '.simple-broker.live[data-host=b1]';
const KILLED = '.simple-broker:not(.live)[data-host=b1]';

/** Returns the address of the embedding page. The same server under another host name is another origin. */
function embeddingUrl(server: PageServer, link: string): string {
  return `${server.address.replace('localhost', '127.0.0.1')}embedding.html?${encodeURIComponent(server.address + link)}`;
}

test('lets the embedding page play, receive the time, kill the leader, and seek backwards and past the head', async ({
  page,
  servePage,
}) => {
  const server = await servePage({ beside: 'e2e/embedding.html' });
  await loadPage(page, embeddingUrl(server, `?embed=minimal&lang=en#/1/${healthy()}&stage=replicas`));
  const frame = page.frameLocator('#highwater');
  await expect(frame.locator(RUNNING)).toBeVisible();
  await expect(page.locator('#clock')).toHaveText(/^\d\d\.\d s$/);
  // The embed shows only the stage, the narrator and three controls.
  await expect(frame.getByRole('button', { name: 'Share' })).toHaveCount(0);
  await page.getByRole('button', { name: 'Kill broker 1' }).click();
  await expect(page.locator('#answer')).toHaveText('done');
  await expect(frame.locator(KILLED)).toBeVisible();
  // The machines have taken a command, so they run inside the run Worker.
  expect(server.served.filter(({ path }) => path.includes('machine-worker'))).toEqual([]);
  await frame.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(() => page.evaluate('received.at(-1).playing')).toBe(false);

  const seek = async (atUs: number, standing: string): Promise<void> => {
    await page.evaluate(`say({ type: 'seek', atUs: ${atUs} })`);
    await expect
      .poll(() => page.evaluate('received.at(-1)'))
      .toEqual({ highwater: 1, type: 'state', atUs, playing: false, standing });
  };
  const headUs = await page.evaluate<number>('received.at(-1).atUs');
  await seek(timeOf(scenarioAsChosen(firstLook, { mode: 'kraft' }), { event: 'RecordsConsumed' }) * 1000, 'history');
  await expect(frame.locator(RUNNING)).toBeVisible();
  await seek(headUs + 15_000_000, 'live');
  await expect(frame.locator(KILLED)).toBeVisible();
});

test('exchanges no messages with an embedding page that is not the configured origin', async ({ page, servePage }) => {
  const server = await servePage({ beside: 'e2e/embedding.html' });
  await loadPage(page, embeddingUrl(server, '?embed&lang=en&origin=https://lessons.example'));
  const frame = page.frameLocator('#highwater');
  await expect(frame.locator(RUNNING)).toBeVisible();
  const label = frame.locator('.watermark text');
  const rises = async (): Promise<void> => {
    const highWatermark = async (): Promise<number> =>
      Number(/High watermark (\d+)/.exec((await label.textContent()) ?? '')?.[1]);
    await expect.poll(highWatermark).toBeGreaterThan(await highWatermark());
  };
  // Check that the run is playing both before and after the message.
  await rises();
  await page.getByRole('button', { name: 'Kill broker 1' }).click();
  await rises();
  await expect(frame.getByRole('button', { name: 'Play' })).toHaveCount(0);
  await expect(frame.locator(RUNNING)).toBeVisible();
  expect(await page.evaluate('received')).toEqual([]);
});

test('Replicas and Cluster fit 600 by 400 pixels without scrolling and without Details', async ({ page }) => {
  await page.setViewportSize({ width: 600, height: 400 });
  await holdMachines(page);
  const scrolling = (): Promise<string[]> =>
    page.locator('html, html *').evaluateAll((all) =>
      all
        .filter((one) => one.matches('html, body') || /auto|scroll/.test(getComputedStyle(one).overflow))
        .filter((one) => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1)
        .map((one) => `${one.tagName} ${one.className} scrolls`),
    );
  const problems = async (): Promise<string[]> =>
    (await Promise.all([scrolling(), storyProblems(page), clippedTexts(page)])).flat();
  for (const [link, language, brokerCount] of [
    [`${failover()}&stage=replicas&details=true`, 'ko', 3],
    [spreadFailover(), 'en', 4],
  ] as const) {
    await loadPage(page, `/?paused&embed=minimal&lang=${language}#/1/${link}`);
    await expect(page.locator('.stage-frame[aria-busy=false] :is(.simple-broker, .broker-column)')).toHaveCount(
      brokerCount,
    );
    await expect(page.locator('.replica-details, .details-switch')).toHaveCount(0);
    await expect.soft.poll(problems).toEqual([]);
  }
});

const LESSON = {
  format: 1,
  id: 'own-embedded',
  title: { en: 'Embedded' },
  run: {
    seed: 1,
    cluster: scenarioAsChosen(firstLook, { mode: 'kraft' }).cluster,
    commands: [],
    open: { event: 'RecordsConsumed' },
  },
  script: [
    {
      kind: 'action',
      at: {},
      commands: [{ type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: null, value: 'hello' }],
    },
    {
      kind: 'question',
      at: { afterMs: 1000 },
      text: { en: 'Is it safe?' },
      answers: [{ en: 'No' }, { en: 'Yes' }],
      correct: 1,
      explanation: { en: 'Three machines have it.' },
    },
    { kind: 'caption', at: { afterMs: 200 }, text: { en: 'Now try it.' }, pauses: true },
  ],
  task: {
    en: 'Kill broker 1.',
    goals: [{ en: 'It is down', when: '!isAvailable("orders-0")' }],
    hints: [],
    allowed: ['kill'],
  },
  solution: [{ command: { type: 'killProcess', machine: 'b1' } }],
  hidesSolution: true,
};

test('a remote leads through a lesson at 900 by 600 pixels, whose result reaches the embedding page', async ({
  page,
  servePage,
}) => {
  const server = await servePage({ beside: 'e2e/embedding.html' });
  server.change('/embedding.html', (html) =>
    html.replace('width="600" height="400"', 'width="900" height="600"').replace('<p>', '<p><input />'),
  );
  await loadPage(page, embeddingUrl(server, `?embed&lang=en#/1/lesson/~${packJson(LESSON)}`));
  const frame = page.frameLocator('#highwater');
  const button = (name: string) => frame.getByRole('button', { name, exact: true });
  const press = async (key: string, shown: string): Promise<void> => {
    await page.keyboard.press(key);
    await expect(frame.getByText(shown)).toBeVisible();
  };
  await button('Continue').click();
  await frame.getByText('Is it safe?').click();
  await expect(frame.locator('.record.mine').first()).toContainText('hello');
  await expect(frame.locator('.last-read')).toBeInViewport();
  const kill = frame.getByRole('button', { name: /^Kill broker 1/i });
  await expect(kill).toBeDisabled();
  const toggleProjector = async (): Promise<void> => {
    await frame.locator('.more-menu').click();
    await frame.getByRole('menu').getByText('Projector mode').click();
    await expect(frame.getByRole('menu')).toBeHidden();
  };
  // A learner who turns the pages quickly must not lose a question.
  for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
  await toggleProjector();
  await press('PageDown', 'press the key again');
  await press('PageDown', 'Now try it.');
  await toggleProjector();
  await press('PageDown', 'Your turn');
  await press('PageUp', 'Now try it.');
  await page.keyboard.press('PageUp');
  await expect(frame.getByText('Now try it.')).toBeHidden();
  await expect(frame.getByRole('radio', { name: 'Yes' })).toBeDisabled();
  await press('PageDown', 'Now try it.');
  await press('PageDown', 'Your turn');
  await page.keyboard.press('PageDown');
  await expect(button('Hand in')).toBeVisible();
  await expect(frame.locator('.lesson-help')).toHaveCount(0);
  await expect(button('Send')).toBeDisabled();
  await kill.click();
  await expect(frame.locator('.lesson-verdict.wrong')).toContainText(/Not answered.*Three machines have it/);

  const result = expect.stringContaining(`${server.address}#/1/result/`);
  await expect
    .poll(() => page.evaluate('received.filter(({ type }) => type === "completed")'))
    .toEqual([{ highwater: 1, type: 'completed', lesson: LESSON.id, result }]);
  await button('Hand in').click();
  await button('Copy the link').click();
  await expect(button('Copy the link')).toBeHidden();
  await page.getByRole('textbox').click();
  await page.keyboard.press('ControlOrMeta+V');
  await expect(page.getByRole('textbox')).toHaveValue(/#\/1\/result\//);
});
