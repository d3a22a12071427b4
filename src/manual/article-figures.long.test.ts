import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioOfRun } from '../scenario/links/exported-scenario.ts';
import { decodeLink } from '../scenario/links/link.ts';
import { timeOf } from '../testing/scenes.ts';

const figuresIn = (path: string) =>
  new Map(
    [...readFileSync(path, 'utf8').matchAll(/replication-([a-z-]+)-\w\w\.webp\)\]\(.*?(#.*)\)/g)].map(
      ([, name, link]) => [name, link],
    ),
  );
const figures = figuresIn('docs/learn/replication.md');

/** What the article says about each figure: at its opening, and within the next 20 seconds. */
const STATEMENTS = [
  ['log', "position('consumer-1', 'orders-0') > 10", "position('consumer-1', 'orders-0') > 25"],
  [
    'partitions',
    "highWatermark('orders-0') > 0 && highWatermark('orders-1') > 0 && highWatermark('orders-2') > 0",
    "highWatermark('orders-0') > 25",
  ],
  [
    'fetch',
    "logEndOffset('orders-0', 1) == 19 && highWatermark('orders-0') == 19",
    "highWatermark('orders-0') == 20 && value('orders-0', 19) == 'hello'",
  ],
  [
    'isr',
    "size(isr('orders-0')) == 2 && logEndOffset('orders-0', 3) < highWatermark('orders-0')",
    "size(isr('orders-0')) == 3",
  ],
  [
    'high-watermark',
    "logEndOffset('orders-0', 1) == 20 && logEndOffset('orders-0', 2) == 20 && logEndOffset('orders-0', 3) == 19 && highWatermark('orders-0') == 19",
    "highWatermark('orders-0') == 20 && size(isr('orders-0')) == 3",
  ],
  ['failover', "leader('orders-0') == 1", "leader('orders-0') == 2 && highWatermark('orders-0') > 25"],
  [
    'epochs',
    "leader('payments-0') == 2 && value('payments-0', 4, 2) == 'b0' && logEndOffset('payments-0', 2) == 5 && size(isr('payments-0')) == 1",
    "logEndOffset('payments-0', 1) == 4",
  ],
];

test('both languages show the same figures', () => {
  expect([...figures.keys()]).toEqual(STATEMENTS.map(([name]) => name));
  expect(figuresIn('docs/ko/learn/replication.md')).toEqual(figures);
});

test.each(STATEMENTS)('the figure %s opens with %s, and then reaches %s', (name, opening, later) => {
  const decoded = decodeLink(figures.get(name) ?? '');
  if (!decoded.ok) throw new Error(decoded.reason);
  const notBeforeMs = decoded.run.momentUs / 1000;
  const waitMs = (when: string) =>
    timeOf(scenarioOfRun(decoded.run), { when: `now() >= ${notBeforeMs / 1000} && ${when}` }) - notBeforeMs;
  expect(waitMs(opening)).toBe(0);
  expect(waitMs(later)).toSatisfy((ms: number) => ms > 0 && ms < 20_000);
});
