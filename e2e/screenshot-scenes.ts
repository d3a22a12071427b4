import { expect, type Page } from '@playwright/test';
import { toPrediction } from './page-actions.ts';
import { LARGE_CLUSTER } from './scenes.ts';

/** A state of the page for screenshot tests, defined by a link. */
export interface ScreenshotScene {
  readonly name: string;
  /** The language, theme and size of its screenshot. Without one, only the text of its stage is compared. */
  readonly screenshot?: `${'en' | 'ko'}-${'dark' | 'light'}-${'desk' | 'phone'}`;
  /** The URL's query, without `?`, and its hash, with `#`. */
  readonly query?: string;
  readonly hash: string;
  /** A selector that matches, at both sizes, only after the history Worker has responded. */
  readonly filled?: string;
  /** Steps that a link cannot express. They run in English at desktop size. */
  readonly reach?: (page: Page) => Promise<void>;
}

const MESSAGE = '#/1/default-cluster?do=33s:produce(client=producer-1;topic=orders;partition=0;key=null;value=hello)';

/**
 * The states that screenshot tests cover. Each is a fixture or a prefix of a deterministic run, so it always looks the
 * same.
 */
export const SCREENSHOT_SCENES: readonly ScreenshotScene[] = [
  {
    name: 'simple-message',
    screenshot: 'en-light-desk',
    query: 'level=simple',
    hash: `${MESSAGE}&t=36500ms`,
    filled: '.record.mine',
  },
  {
    name: 'simple-failover',
    screenshot: 'ko-dark-phone',
    query: 'level=simple',
    hash: `${MESSAGE}&do=37s:killProcess(b1)&t=40s`,
    filled: '.record.mine',
  },
  { name: 'first-look', hash: '#/1/first-look?t=24s' },
  { name: 'leader-killed', screenshot: 'en-dark-desk', hash: '#/1/kill-the-leader?t=28s' },
  { name: 'new-leader', screenshot: 'ko-light-desk', hash: '#/1/kill-the-leader?t=45500ms&panel=events&view=stage' },
  { name: 'why-it-stands', screenshot: 'ko-dark-phone', hash: '#/1/kill-the-leader?t=30s&why=highWatermark:orders-0' },
  { name: 'refused', screenshot: 'en-light-desk', hash: '#/1/min-isr-refusal?t=54s&panel=events&view=stage' },
  {
    name: 'zombie-controller',
    screenshot: 'en-light-desk',
    hash: '#/1/zombie-controller?t=47s&panel=controller&view=stage',
  },
  { name: 'no-quorum', screenshot: 'en-light-desk', hash: '#/1/zookeeper-majority?t=50s&panel=znodes&view=stage' },
  {
    name: 'new-broker',
    screenshot: 'en-light-desk',
    hash: '#/1/add-a-broker?t=44s&select=b4&panel=details&view=stage',
  },
  {
    name: 'idle-consumer',
    screenshot: 'en-light-desk',
    hash: '#/1/one-consumer-too-many?t=50s&panel=clients&client=group:billing&view=stage',
  },
  {
    name: 'rebalance',
    screenshot: 'ko-dark-desk',
    hash: '#/1/rebalance?t=50s&panel=clients&client=group:eager&view=stage',
  },
  { name: 'codecs', hash: '#/1/compression-race?t=40s&panel=clients&client=producer:zstd' },
  { name: 'open-transaction', screenshot: 'ko-light-phone', hash: '#/1/transactions?t=46s&focus=debits-0' },
  { name: 'compacted', screenshot: 'en-dark-phone', hash: '#/1/compaction?t=80s&focus=prices-0' },
  {
    name: 'lost-record',
    screenshot: 'en-dark-desk',
    hash: '#/1/acks1-loses-data?t=64100ms&panel=events&view=stage',
    reach: expectLoss,
  },
  {
    name: 'cut-cable',
    screenshot: 'en-light-desk',
    hash: '#/1/first-look?do=20s:cutLink(from=b1;to=b3)&do=21s:pauseProcess(b2)&do=32s:cutLink(from=b2;to=b3)&t=33s&select=b1,b3',
    reach: expectStageText('isolated'),
  },
  {
    name: 'bytes',
    screenshot: 'en-light-desk',
    hash: '#/1/first-look?t=24s&file=b1:orders-0/00000000000000000000.log@61',
    filled: '.meaning-row',
  },
  { name: 'flow', screenshot: 'en-dark-desk', hash: '#/1/first-look?t=24s&view=flow', filled: '.flow [role=option]' },
  // Recovering such a small log takes only microseconds after `BrokerStarting`.
  {
    name: 'states',
    screenshot: 'ko-dark-desk',
    hash: '#/1/kill-the-leader?t=51686710us&select=b1&panel=states',
    reach: expectStageText('recovering'),
  },
  { name: 'large-cluster', screenshot: 'en-dark-desk', hash: `#/1/${LARGE_CLUSTER}` },
  { name: 'lesson', screenshot: 'ko-light-desk', hash: '#/1/lesson/what-a-broker-remembers', reach: toOutcome },
  { name: 'projector', screenshot: 'en-dark-desk', query: 'projector', hash: '#/1/kill-the-leader?t=45500ms' },
];

/**
 * Asserts that the stage shows a broker state, so that the test fails if an engine change moves that state to another
 * time.
 */
function expectStageText(word: string): (page: Page) => Promise<void> {
  return (page) => expect(page.locator('svg.stage').getByText(word, { exact: true })).toBeVisible();
}

function expectLoss(page: Page): Promise<void> {
  return expect(page.locator('.standing')).toContainText('1 acknowledged record was lost.');
}

/**
 * Makes a wrong prediction, starts the broker at once, and steps from event to event, so that the result does not
 * depend on real time.
 */
async function toOutcome(page: Page): Promise<void> {
  await toPrediction(page);
  await page.locator('.lesson-answers input').nth(1).check();
  // Click both in one task, so that no frame passes between them.
  const start = await page.getByRole('button', { name: 'Restart broker 2' }).elementHandle();
  await page.getByRole('button', { name: 'Try it' }).evaluate((run, then) => {
    for (const button of [run, then]) button?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  }, start);
  // The lesson pauses the run before its last event. Another key press reaches it, and extra presses do nothing.
  const stepOn = async (): Promise<string | null> => {
    await page.keyboard.press('n');
    return page.locator('.scrubber').textContent();
  };
  await expect.poll(stepOn, { intervals: [1300], timeout: 60_000 }).toContain('Broker 2 joined ISR');
  await expect(page.locator('.lesson-verdict.wrong')).toBeVisible();
  await expect(page.locator('.narrator-line')).toContainText('caught up');
}
