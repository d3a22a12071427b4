import type { Incident } from '../processing/incidents.ts';
import { partitionNumber } from './format.ts';

/** Formats the offsets [from, end) as `offset 6` or `offsets 6 to 8`. */
function offsetsText(from: number, end: number): string {
  return end - from === 1 ? `offset ${from}` : `offsets ${from} to ${end - 1}`;
}

/** Says in one English sentence how records came to be repeated or skipped. */
export function incidentInEnglish({
  outcome,
  cause,
  client,
  previousClient,
  key,
  from,
  end,
  resumedOffset,
}: Incident): string {
  const [partition, offsets] = [`partition ${partitionNumber(key)}`, offsetsText(from, end)];
  const result = outcome === 'repeated' ? `processed ${offsets} again` : `skipped ${offsets}`;
  const resumed = previousClient === client ? `resumed ${partition}` : `took over ${partition} and resumed`;
  return {
    committedOffset: `${client} ${resumed} at the committed offset, ${resumedOffset}, so it ${result}.`,
    offsetReset: `The committed offset of ${partition} was reset to ${resumedOffset}, so ${client} ${result}.`,
    seek: `A seek moved the position in ${partition} to ${resumedOffset}, so ${client} ${result}.`,
    autoOffsetReset: `With no valid offset for ${partition}, auto.offset.reset chose ${resumedOffset}, so ${client} ${result}.`,
    truncation: `The log of ${partition} was truncated and its offsets were reused, so ${client} ${result}.`,
    zombie: `${client} continued its batch after ${partition} had been reassigned, so it ${result}.`,
    retention: `Kafka deleted ${offsets} of ${partition} before the group got there, so ${client} resumed at ${resumedOffset}.`,
    failed: `Processing failed for ${offsets} of ${partition}, and ${client} moved on.`,
  }[cause];
}
