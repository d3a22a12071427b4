import type { Offset } from '../../engine/kernel/units.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import type { PartitionView } from '../view.ts';
import { lastStepOf } from './evidence.ts';
import {
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  handledMessage,
  type ExplanationContext,
} from './explanation-context.ts';
import { causalChainOf } from './causal-chain.ts';
import type { WhyStep } from './why-view.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';

/**
 * Explains a high watermark advance: the last replica to fetch, the append and its producer, or else the ISR change.
 */
export function highWatermarkAdvanceChain(
  context: ExplanationContext,
  partition: PartitionView,
  rise: CausedStep,
): readonly WhyStep[] {
  const servers = context.view.run.servers;
  const { key } = partition;
  const entry = rise.traces.find(({ event }) => event.type === 'HighWatermarkAdvanced' && keyOf(event) === key);
  if (entry?.event.type !== 'HighWatermarkAdvanced') return [];
  const { highWatermark } = entry.event;
  const fetch = handledMessage(context, rise);
  // A Fetch response comes from the metadata log, and advances the high watermark by changing the ISR or the leader.
  const brokerId = fetch?.api === 'Fetch' && !fetch.answer ? brokerIdOf(servers, fetch.from) : null;
  if (fetch === null || brokerId === null) return causalChainOf(context, entry);
  const copied = factStep(
    context,
    { type: 'lastToReplicate', brokerId, offset: highWatermark - 1 },
    { host: fetch.from, key, by: rise },
  );
  return [eventStep(entry), copied, ...appendChain(context, partition, highWatermark - 1)];
}

/** Explains the leader's append of the record at an offset, back to its producer. */
export function appendChain(
  context: ExplanationContext,
  { key, leader }: Pick<PartitionView, 'key' | 'leader'>,
  offset: Offset,
): readonly WhyStep[] {
  const host = hostOfBroker(context, leader ?? -1);
  const isIt = ({ event }: CausedStep['traces'][number]): boolean =>
    event.type === 'RecordsAppended' &&
    event.role === 'leader' &&
    keyOf(event) === key &&
    event.baseOffset <= offset &&
    event.logEndOffset > offset;
  const append =
    host === null ? undefined : lastStepOf(context, host, ({ traces }) => traces.some(isIt))?.traces.find(isIt);
  return append === undefined ? [] : causalChainOf(context, append);
}
