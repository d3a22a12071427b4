import type { Page } from '@playwright/test';
import { controllersFrameLink, diskFrameLink, producerFrameLink, sceneLink } from './bundled.ts';
import { toPrediction } from './page-actions.ts';
import { DEFAULT_CLUSTER, failover, healthy, lostRecord, processedTwice, rebalancing } from './scenes.ts';
import { spreadCutLink, spreadFailover, spreadOverZones } from './spread-links.ts';

/** A paused state of the page. */
export interface ScreenshotScene {
  readonly name: string;
  /** The language, theme and size of its screenshot. */
  readonly screenshot: `${'en' | 'ko'}-${'dark' | 'light'}-${'desk' | 'phone'}`;
  /** The URL's query, without `?`. */
  readonly query?: string;
  readonly link: () => string;
  /** A selector that matches, at both sizes, only once the scene shows its subject. */
  readonly filled?: string;
  /** Steps that a link cannot express. They run in English at desktop size. */
  readonly reach?: (page: Page) => Promise<void>;
}

const SEND_MESSAGE = {
  at: { event: 'OffsetsCommitted', afterMs: 2000 },
  command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: null, value: 'hello' },
} as const;
const MESSAGE_READ = {
  when: "position('consumer-1', 'orders-0') > offsetOf('orders-0', 'hello') && offsetOf('orders-0', 'hello') > 0",
  afterMs: 1000,
};
const JUST_KILLED = { event: 'ProcessKilled', afterMs: 2000 };

export const SCREENSHOT_SCENES: readonly ScreenshotScene[] = [
  {
    name: 'replicas-message',
    screenshot: 'en-light-desk',
    link: () => sceneLink(DEFAULT_CLUSTER, MESSAGE_READ, [SEND_MESSAGE]),
    filled: '.record.mine',
  },
  {
    name: 'partitions',
    screenshot: 'en-light-desk',
    link: () => processedTwice('hello'),
    filled: '.log-badge',
  },
  {
    name: 'exactly-once',
    screenshot: 'ko-dark-desk',
    link: () =>
      sceneLink('exactly-once?mode=kraft&stage=partitions', {
        when: "highWatermark('invoices-0') >= 8",
        afterMs: 1500,
      }),
    filled: '.lane-stable',
  },
  {
    name: 'replicas-failover',
    screenshot: 'ko-dark-phone',
    link: () =>
      sceneLink(DEFAULT_CLUSTER, JUST_KILLED, [
        SEND_MESSAGE,
        { at: MESSAGE_READ, command: { type: 'killProcess', machine: 'b1' } },
      ]),
    filled: '.record',
  },
  { name: 'cluster-failover', screenshot: 'en-light-desk', link: spreadFailover, filled: '.replica-cell' },
  { name: 'cluster-cut-link', screenshot: 'ko-light-phone', link: spreadCutLink, filled: '.fault-badge' },
  { name: 'cluster-zones', screenshot: 'en-dark-desk', link: spreadOverZones, filled: '.grid-zone' },
  {
    name: 'details',
    screenshot: 'en-dark-desk',
    link: () => `${lostRecord()}&stage=replicas&details=true`,
    filled: '.replica-details',
  },
  {
    name: 'inspector-partition',
    screenshot: 'ko-light-desk',
    link: () => `${failover()}&stage=replicas&details=true&select=partition:orders-0&inspector=overview`,
    filled: '.overview-table',
  },
  {
    name: 'inspector-group',
    screenshot: 'ko-dark-desk',
    link: () => `${rebalancing()}&stage=partitions&select=group:cooperative&inspector=overview`,
    filled: '.tab-panel .fold',
  },
  {
    name: 'zombie-controller',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('zombie-controller?mode=zookeeper&stage=cluster&select=quorum:all&inspector=overview', {
        event: 'ControlRequestRefused',
      }),
    filled: '.tab-panel .fold',
  },
  {
    name: 'no-quorum',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('zookeeper-majority?mode=zookeeper&stage=cluster', { event: 'ProcessKilled host=b1', afterMs: 2000 }),
    filled: '.replica-cell',
  },
  {
    name: 'open-transaction',
    screenshot: 'ko-light-phone',
    link: () =>
      sceneLink('transactions?mode=kraft&stage=partitions&focus=debits-0', {
        event: 'TransactionCommitted',
        when: "lastStableOffset('debits-0') > 0 && lastStableOffset('debits-0') < highWatermark('debits-0')",
      }),
    filled: '.lane-stable',
  },
  {
    name: 'refused',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('min-isr-refusal?mode=kraft&stage=replicas&why=highWatermark:orders-0', {
        event: 'RecordsFailed',
        afterMs: 2000,
      }),
    filled: '.why-panel li',
  },
  {
    name: 'compacted',
    screenshot: 'en-dark-phone',
    link: () =>
      sceneLink('compaction?mode=kraft&stage=partitions&focus=prices-0', { event: 'SegmentsDeleted brokerId=1' }),
    filled: '.log-cell',
  },
  {
    name: 'producer-duplicate',
    screenshot: 'en-light-desk',
    link: () => producerFrameLink('duplicate'),
    filled: '.verdict.duplicate',
  },
  {
    name: 'controllers-majority',
    screenshot: 'en-light-desk',
    link: () => controllersFrameLink('uncommitted'),
    filled: '.metadata-row.mine',
  },
  {
    name: 'controllers-watch',
    screenshot: 'ko-dark-desk',
    link: () => controllersFrameLink('watch'),
    filled: '.znode.deleted',
  },
  {
    name: 'disk-lookup',
    screenshot: 'en-light-desk',
    link: () => diskFrameLink('lookup'),
    filled: '.index-entry.found',
  },
  {
    name: 'disk-power-cut',
    screenshot: 'ko-dark-phone',
    link: () => diskFrameLink('powerCut'),
    filled: '.batch-tile.damaged',
  },
  {
    name: 'bytes',
    screenshot: 'en-light-desk',
    link: () => `${healthy()}&file=b1:orders-0/00000000000000000000.log@61`,
    filled: '.meaning-row.lit',
  },
  { name: 'flow', screenshot: 'en-dark-desk', link: () => `${healthy()}&view=flow`, filled: '.flow [role=option]' },
  { name: 'lesson', screenshot: 'ko-light-desk', link: () => 'lesson/high-watermark?mode=kraft', reach: toPrediction },
  { name: 'projector', screenshot: 'ko-dark-desk', query: 'projector', link: failover },
];
