import { say } from './sentence.ts';
import { offsetRange, partitionName, type Templates } from './format.ts';

const READ_REPLICA_REASONS = {
  expired: ' to look for a closer replica again',
  offsetOutOfRange: ', because the closer replica does not have its offset',
  unavailable: ', because the closer replica is unavailable',
} as const;

/** English templates for consumer events. */
export const consumersInEnglish = {
  RecordsConsumed: (event) =>
    say`${event.client} read ${offsetRange(event.baseOffset, event.nextOffset)} from ${partitionName(event)}.`,
  ReadReplicaChanged: (event) =>
    event.reason === 'closest'
      ? say`${event.client} now reads ${partitionName(event)} from broker ${event.replica}, which is in the same rack.`
      : say`${event.client} switched back to the leader of ${partitionName(event)}${READ_REPLICA_REASONS[event.reason]}.`,
  PositionReset: (event) =>
    say`${event.client} starts reading ${partitionName(event)} at offset ${event.offset} (${event.reason}).`,
  FetchFailed: (event) => say`${event.client} could not fetch ${partitionName(event)}: ${event.error}.`,
} satisfies Partial<Templates>;
