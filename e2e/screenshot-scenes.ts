import type { Page } from '@playwright/test';
import { sceneLink } from './bundled.ts';
import { toPrediction } from './page-actions.ts';
import {
  DEFAULT_CLUSTER,
  failover,
  FIRST_LOOK,
  healthy,
  largeCluster,
  lostRecord,
  rebalancing,
  SERVING,
} from './scenes.ts';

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
    name: 'simple-message',
    screenshot: 'en-light-desk',
    query: 'level=simple',
    link: () => sceneLink(DEFAULT_CLUSTER, MESSAGE_READ, [SEND_MESSAGE]),
    filled: '.record.mine',
  },
  {
    name: 'partitions',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink(`${DEFAULT_CLUSTER}&stage=partitions`, { when: "repeated('billing') > 0", afterMs: 1500 }, [
        { at: SERVING, command: { type: 'createPartitions', topic: 'orders', totalCount: 3 } },
        ...['consumer-2', 'consumer-3'].map(
          (name) =>
            ({
              at: { afterMs: 100 },
              command: {
                type: 'addConsumer',
                name,
                config: { topic: 'orders', group: 'billing', configs: { 'auto.offset.reset': 'earliest' } },
              },
            }) as const,
        ),
        {
          at: { when: "position('consumer-2', 'orders-1') >= max(6, committed('billing', 'orders-1') + 2)" },
          command: { type: 'killProcess', machine: 'consumer-2' },
        },
        {
          at: { afterMs: 6000 },
          command: {
            type: 'produce',
            client: 'producer-1',
            topic: 'orders',
            partition: null,
            key: 'paris',
            value: 'hello',
          },
        },
      ]),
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
    name: 'simple-failover',
    screenshot: 'ko-dark-phone',
    query: 'level=simple',
    link: () =>
      sceneLink(DEFAULT_CLUSTER, JUST_KILLED, [
        SEND_MESSAGE,
        { at: MESSAGE_READ, command: { type: 'killProcess', machine: 'b1' } },
      ]),
    filled: '.record',
  },
  {
    name: 'leader-killed',
    screenshot: 'en-dark-desk',
    link: () => sceneLink('kill-the-leader?mode=kraft', JUST_KILLED),
  },
  { name: 'new-leader', screenshot: 'ko-light-desk', link: () => `${failover()}&panel=metadata&view=stage` },
  {
    name: 'refused',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('min-isr-refusal?mode=kraft&why=highWatermark:orders-0', { event: 'RecordsFailed', afterMs: 2000 }),
    filled: '.why-panel li',
  },
  {
    name: 'zombie-controller',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('zombie-controller?mode=zookeeper&panel=controller&view=stage', { event: 'ControlRequestRefused' }),
  },
  {
    name: 'no-quorum',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink('zookeeper-majority?mode=zookeeper&panel=znodes&view=stage', {
        event: 'ProcessKilled host=b1',
        afterMs: 2000,
      }),
  },
  {
    name: 'rebalance',
    screenshot: 'ko-dark-desk',
    link: () => `${rebalancing()}&panel=clients&client=group:eager&view=stage`,
  },
  {
    name: 'open-transaction',
    screenshot: 'ko-light-phone',
    link: () =>
      sceneLink('transactions?mode=kraft&focus=debits-0', {
        event: 'TransactionCommitted',
        when: "lastStableOffset('debits-0') > 0 && lastStableOffset('debits-0') < highWatermark('debits-0')",
      }),
  },
  {
    name: 'compacted',
    screenshot: 'en-dark-phone',
    link: () => sceneLink('compaction?mode=kraft&focus=prices-0', { event: 'SegmentsDeleted brokerId=1' }),
  },
  {
    name: 'lost-record',
    screenshot: 'en-dark-desk',
    link: () => `${lostRecord()}&panel=events&view=stage`,
    filled: '.lost-mark',
  },
  {
    name: 'cut-cable',
    screenshot: 'en-light-desk',
    link: () =>
      sceneLink(`${FIRST_LOOK}&select=b1,b3`, { when: "isCut('b2', 'b3')", afterMs: 1000 }, [
        { at: SERVING, command: { type: 'cutLink', from: 'b1', to: 'b3' } },
        { at: { afterMs: 1000 }, command: { type: 'pauseProcess', machine: 'b2' } },
        { at: { event: 'IsrChanged' }, command: { type: 'cutLink', from: 'b2', to: 'b3' } },
      ]),
  },
  {
    name: 'bytes',
    screenshot: 'en-light-desk',
    link: () => `${healthy()}&file=b1:orders-0/00000000000000000000.log@61`,
    filled: '.meaning-row.lit',
  },
  { name: 'flow', screenshot: 'en-dark-desk', link: () => `${healthy()}&view=flow`, filled: '.flow [role=option]' },
  { name: 'large-cluster', screenshot: 'en-dark-desk', link: largeCluster },
  { name: 'lesson', screenshot: 'ko-light-desk', link: () => 'lesson/high-watermark?mode=kraft', reach: toPrediction },
  { name: 'projector', screenshot: 'en-dark-desk', query: 'projector', link: failover },
];
