import { expect, test } from 'vitest';
import { scenarioOfRun } from '../scenario/links/exported-scenario.ts';
import { decodeLink } from '../scenario/links/link.ts';
import { timeOf } from '../testing/scenes.ts';
import { figuresOf } from './figures.test-support.ts';

/** What the articles say about each figure: at its opening, and within the next 20 seconds. */
const STATEMENTS = [
  [
    'replication',
    'log',
    "highWatermark('orders-0') == 19 && position('consumer-1', 'orders-0') == 19",
    "position('consumer-1', 'orders-0') > 25",
  ],
  [
    'replication',
    'partitions',
    "highWatermark('orders-0') > 0 && highWatermark('orders-1') > 0 && highWatermark('orders-2') > 0",
    "highWatermark('orders-0') > 25",
  ],
  [
    'replication',
    'fetch',
    "logEndOffset('orders-0', 1) == 19 && highWatermark('orders-0') == 19",
    "highWatermark('orders-0') == 20 && value('orders-0', 19) == 'hello'",
  ],
  [
    'replication',
    'isr',
    "size(isr('orders-0')) == 2 && logEndOffset('orders-0', 3) < highWatermark('orders-0')",
    "size(isr('orders-0')) == 3",
  ],
  [
    'replication',
    'high-watermark',
    "logEndOffset('orders-0', 1) == 20 && logEndOffset('orders-0', 2) == 20 && logEndOffset('orders-0', 3) == 19 && highWatermark('orders-0') == 19",
    "highWatermark('orders-0') == 20 && size(isr('orders-0')) == 3",
  ],
  ['replication', 'failover', "leader('orders-0') == 1", "leader('orders-0') == 2 && highWatermark('orders-0') > 25"],
  [
    'replication',
    'epochs',
    "leader('payments-0') == 2 && value('payments-0', 4, 2) == 'b0' && logEndOffset('payments-0', 2) == 5 && size(isr('payments-0')) == 1",
    "logEndOffset('payments-0', 1) == 4",
  ],
  [
    'why-kafka-is-fast',
    'page-cache',
    "flushedOffset('orders-0', 1) == 20 && logEndOffset('orders-0', 1) == 25",
    "flushedOffset('orders-0', 1) >= 25",
  ],
  [
    'why-kafka-is-fast',
    'segments',
    "segmentOffsets('orders-0', 1) == [0, 6, 11, 16, 21, 26]",
    "has(segmentOffsets('orders-0', 1), 31)",
  ],
  [
    'why-kafka-is-fast',
    'partitions',
    "leaders('orders') == [1] && latest('RecordsAcknowledged', 'recordCount') == 16",
    "leaders('orders') == [1, 2, 3]",
  ],
] as const;

test.each([
  ['replication', 7],
  ['why-kafka-is-fast', 8],
] as const)('both languages of the article %s show the same %i figures', (article, count) => {
  const addressesIn = (language: string) => [...figuresOf(article, language)].map(([name, { href }]) => [name, href]);
  expect(addressesIn('en')).toHaveLength(count);
  expect(addressesIn('ko')).toEqual(addressesIn('en'));
});

test.each(STATEMENTS)('in %s, the figure %s opens with %s, and then reaches %s', (article, name, opening, later) => {
  const decoded = decodeLink(figuresOf(article, 'en').get(name)?.hash ?? '');
  if (!decoded.ok) throw new Error(decoded.reason);
  const notBeforeMs = decoded.run.momentUs / 1000;
  const waitMs = (when: string) =>
    timeOf(scenarioOfRun(decoded.run), { when: `now() >= ${notBeforeMs / 1000} && ${when}` }) - notBeforeMs;
  // now() is rounded, so it may reach the opening a little early.
  expect(Math.max(0, waitMs(opening))).toBe(0);
  expect(waitMs(later)).toSatisfy((ms: number) => ms > 0 && ms < 20_000);
});
