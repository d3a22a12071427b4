import type { View } from '../../projection/view.ts';
import type { TermId } from '../i18n/terms.ts';

const OF_BROKER: readonly TermId[] = [
  'highWatermark',
  'logEndOffset',
  'leader',
  'leaderEpoch',
  'isr',
  'controller',
  'zombie',
  'lastStableOffset',
  'segment',
  'compaction',
  'reassignment',
];
const OF_PRODUCER: readonly TermId[] = ['producer', 'acks', 'batch', 'transaction'];
const OF_CONSUMER: readonly TermId[] = ['consumerGroup', 'offset', 'lag', 'rebalance', 'generation'];
const OF_ZOOKEEPER: readonly TermId[] = ['zooKeeper', 'quorum', 'session', 'znode'];

/** Returns the terms that a machine's menu explains, which are those shown on that kind of machine. */
export function termsOf({ brokers, producers, consumers }: View, host: string): readonly TermId[] {
  const isAmong = (rows: readonly { readonly host: string }[]): boolean => rows.some((row) => row.host === host);
  if (isAmong(brokers)) return OF_BROKER;
  if (isAmong(producers)) return OF_PRODUCER;
  return isAmong(consumers) ? OF_CONSUMER : OF_ZOOKEEPER;
}
