import { expect, type Page } from '@playwright/test';
import { toPrediction } from './reader.ts';

/** A moment that the page can be judged by: what a link opens. */
export interface Moment {
  readonly name: string;
  /** Behind the question mark and from the hash on. */
  readonly query?: string;
  readonly hash?: string;
  /** Selects what is there, at either size, only once the history Worker has answered. */
  readonly filled?: string;
  /** What a link cannot say, done by hand, in English and on a desk. */
  readonly reach?: (page: Page) => Promise<void>;
}

/** What the page says in twenty pictures. Each is a prefix of a run, so it is the same whenever it is opened. */
export const MOMENTS: readonly Moment[] = [
  { name: 'first-look', hash: '#/1/first-look?t=24s' },
  { name: 'leader-killed', hash: '#/1/kill-the-leader?t=28s' },
  { name: 'new-leader', hash: '#/1/kill-the-leader?t=45500ms&panel=events' },
  { name: 'why-it-stands', hash: '#/1/kill-the-leader?t=30s&why=highWatermark:orders-0' },
  { name: 'refused', hash: '#/1/min-isr-refusal?t=54s&panel=events' },
  { name: 'zombie-controller', hash: '#/1/zombie-controller?t=47s&panel=controller' },
  { name: 'no-quorum', hash: '#/1/zookeeper-majority?t=50s&panel=znodes' },
  { name: 'new-broker', hash: '#/1/add-a-broker?t=44s&select=b4&panel=details' },
  { name: 'idle-consumer', hash: '#/1/one-consumer-too-many?t=50s&panel=clients&client=group:billing' },
  { name: 'rebalance', hash: '#/1/rebalance?t=50s&panel=clients&client=group:eager' },
  { name: 'codecs', hash: '#/1/compression-race?t=40s&panel=clients&client=producer:zstd' },
  { name: 'open-transaction', hash: '#/1/transactions?t=46s&focus=debits-0' },
  { name: 'compacted', hash: '#/1/compaction?t=80s&focus=prices-0' },
  { name: 'lost-record', hash: '#/1/acks1-loses-data?t=64100ms&panel=events' },
  { name: 'cut-cable', hash: '#/1/first-look?do=20s:cutLink(from=b1;to=b3)&do=21s:pauseProcess(b2)&t=33s&select=b1,b3' },
  { name: 'bytes', hash: '#/1/first-look?t=24s&file=b1:orders-0/00000000000000000000.log@61', filled: '.meaning-row' },
  { name: 'flow', hash: '#/1/first-look?t=24s&view=flow', filled: '.flow [role=option]' },
  { name: 'states', hash: '#/1/kill-the-leader?t=42s&select=b2&panel=states' },
  { name: 'large-cluster', query: 'fixture=cluster:brokers=12,replicas=200' },
  { name: 'lesson', hash: '#/1/lesson/high-watermark?seed=7', reach: toOutcome },
];

/** A wrong prediction, the cut while it stands, and on by presses on the timeline: no clock has a say in where it ends. */
async function toOutcome(page: Page): Promise<void> {
  await toPrediction(page);
  await page.getByLabel(/Nothing until broker 3 is back/).check();
  await page.getByRole('button', { name: /^Cable Broker 1 – Broker 3/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Cut/ }).press('Enter');
  await expect(page.getByRole('button', { name: /^Cable Broker 1 – Broker 3.*: cut/ })).toBeAttached();
  await page.getByRole('button', { name: 'Run it' }).click();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await pressTimeline(page, 0.87);
  await expect(page.locator('.goal-reached')).toHaveCount(1);
  await pressTimeline(page, 0.97);
  await expect(page.locator('.lesson-verdict')).toBeVisible();
}

async function pressTimeline(page: Page, share: number): Promise<void> {
  const scrubber = page.locator('.scrubber');
  const width = await scrubber.evaluate((element) => element.clientWidth);
  await scrubber.click({ position: { x: Math.round(width * share), y: 30 } });
}
