import type { Offset } from '../../engine/kernel/units.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { brokerIdOf } from '../narration/words.ts';
import type { PartitionView } from '../view.ts';
import { lastStepOf } from './evidence.ts';
import { eventStep, factStep, hostOfBroker, keyOf, messageInto, type Inquiry } from './inquiry.ts';
import { storyOf } from './story.ts';
import type { WhyStep } from './why-view.ts';

/** What raised the water: the replica that was the last to copy, the write, and who sent it; or the ISR that had changed. */
export function riseStory(inquiry: Inquiry, partition: PartitionView, rise: CausedStep): readonly WhyStep[] {
  const { key } = partition;
  const told = rise.traces.find(({ event }) => event.type === 'HighWatermarkAdvanced' && keyOf(event) === key);
  if (told?.event.type !== 'HighWatermarkAdvanced') return [];
  const { highWatermark } = told.event;
  const fetch = messageInto(inquiry, rise);
  if (fetch?.api !== 'Fetch') return storyOf(inquiry, told);
  const brokerId = brokerIdOf(fetch.from) ?? -1;
  const copied = factStep(
    inquiry,
    { type: 'lastToCopy', brokerId, offset: highWatermark - 1 },
    { host: fetch.from, key, by: rise },
  );
  return [eventStep(told), copied, ...writeStory(inquiry, partition, highWatermark - 1)];
}

/** Who wrote a record, and who had sent it. */
export function writeStory(
  inquiry: Inquiry,
  { key, leader }: Pick<PartitionView, 'key' | 'leader'>,
  offset: Offset,
): readonly WhyStep[] {
  const host = hostOfBroker(inquiry, leader ?? -1);
  const isIt = ({ event }: CausedStep['traces'][number]): boolean =>
    event.type === 'RecordsAppended' &&
    event.role === 'leader' &&
    keyOf(event) === key &&
    event.baseOffset <= offset &&
    event.logEndOffset > offset;
  const append =
    host === null ? undefined : lastStepOf(inquiry, host, ({ traces }) => traces.some(isIt))?.traces.find(isIt);
  return append === undefined ? [] : storyOf(inquiry, append);
}
