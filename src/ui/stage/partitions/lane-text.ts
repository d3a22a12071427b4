import type { Lane, Progress } from '../../../projection/lanes/lane.ts';
import { idList, offsetRange } from '../../../projection/narration/format.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { bracketsOf, type Slot } from '../../layout/lane-layout.ts';

type Strings = Dictionary['stage']['partitions'];

export function leaderText({ leader, problem }: Lane, { lane }: Strings): string {
  if (problem === 'creating') return lane.creating;
  return leader === null
    ? lane.noLeader
    : lane[problem === 'unavailable' || problem === 'elected' ? problem : 'leader'](leader);
}

export function isrText({ isr }: Lane, { lane }: Strings): string {
  return lane.inSync(
    idList(
      isr.toSorted((a, b) => a - b),
      '–',
    ),
    isr.length,
  );
}

/** Writes out the marks of one reader. */
export function progressText(
  { reader, owner, committed, position, lag, faults }: Progress,
  { lane, lag: lagName }: Strings,
): string {
  const parts = [
    owner ?? lane.noConsumer,
    ...(committed === null ? [] : [`${lane.committedOffset} ${committed}`]),
    ...(position === null ? [] : [`${lane.position} ${position}`]),
    ...(lag === null || lag === 0 ? [] : [`${lagName} ${lag}`]),
    ...faults.slice(-1).map(({ from, end, times }) => `${lane.fault(times)}: ${offsetRange(from, end)}`),
  ];
  return `${owner === reader ? '' : `${reader}: `}${parts.join(' · ')}`;
}

/** Describes the marks of a lane's log for screen readers. */
export function logText({ key, logStartOffset, highWatermark, lastStableOffset }: Lane, { lane }: Strings): string {
  return `${lane.records(key, logStartOffset, highWatermark)}${lastStableOffset === null ? '' : `, ${lane.lastStableOffset} ${lastStableOffset}`}`;
}

/** Describes the records, gaps, transactions and segments in view for screen readers. */
export function slotsText(shown: Lane, slots: readonly Slot[], { lane, legend }: Strings): string {
  const cells = slots.flatMap((slot) => {
    if (slot.kind !== 'record')
      return slot.kind === 'fold' ? [] : [lane.rangeHints[slot.kind](offsetRange(slot.from, slot.end))];
    const { offset, key, value, control } = slot.record;
    const parts = [
      key,
      control ?? value?.slice(0, 40).trim() ?? lane.tombstone,
      offset < shown.highWatermark ? null : legend.uncommitted,
    ];
    return [`${lane.toOffset(offset)}: ${parts.filter((part) => part !== null).join(', ')}`];
  });
  const brackets = bracketsOf(shown, slots).map(
    ({ kind, from, end }) => `${lane.brackets[kind][0]}: ${offsetRange(from, end)}`,
  );
  return [...cells, ...brackets].join('. ');
}
