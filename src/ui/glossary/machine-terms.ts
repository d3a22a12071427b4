import type { View } from '../../projection/view.ts';
import type { TermId } from '../i18n/terms.ts';

const BROKER_TERMS: readonly TermId[] = [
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
const PRODUCER_TERMS: readonly TermId[] = ['producer', 'acks', 'batch', 'transaction'];
const CONSUMER_TERMS: readonly TermId[] = ['consumerGroup', 'offset', 'lag', 'rebalance', 'generation'];
const CONTROLLER_TERMS: readonly TermId[] = ['controller', 'kraft', 'quorum', 'highWatermark'];
const ZOOKEEPER_TERMS: readonly TermId[] = ['zooKeeper', 'quorum', 'session', 'znode'];

/** Returns the terms that a machine's menu explains, which are those shown on that kind of machine. */
export function termsOf({ brokers, producers, consumers, externals, run }: View, host: string): readonly TermId[] {
  const isAmong = (rows: readonly { readonly host: string }[]): boolean => rows.some((row) => row.host === host);
  if (isAmong(brokers)) return BROKER_TERMS;
  const side = externals.find((row) => row.host === host)?.side;
  if (isAmong(producers) || side === 'producer') return PRODUCER_TERMS;
  if (isAmong(consumers) || side === 'consumer') return CONSUMER_TERMS;
  return run.mode === 'kraft' ? CONTROLLER_TERMS : ZOOKEEPER_TERMS;
}
