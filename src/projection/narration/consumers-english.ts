import { say } from './sentence.ts';
import { offsetRange, partitionName, type Templates } from './format.ts';

const READ_REPLICA_REASONS = {
  expired: ' and asks it anew for a closer replica',
  offsetOutOfRange: ', as the closer replica does not have its offset',
  unavailable: ', as the closer replica cannot serve it',
} as const;

/** English templates for consumer events. */
export const consumersInEnglish = {
  RecordsConsumed: (event) =>
    say`${event.client} reads ${offsetRange(event.baseOffset, event.nextOffset)} of ${partitionName(event)}.`,
  ReadReplicaChanged: (event) =>
    event.reason === 'closest'
      ? say`${event.client} reads ${partitionName(event)} from broker ${event.replica} from now on: it is in its own rack.`
      : say`${event.client} goes back to the leader of ${partitionName(event)}${READ_REPLICA_REASONS[event.reason]}.`,
  PositionReset: (event) => say`${event.client} starts ${partitionName(event)} at ${event.offset} (${event.reason}).`,
  FetchFailed: (event) => say`${event.client} cannot fetch ${partitionName(event)}: ${event.error}.`,
} satisfies Partial<Templates>;
