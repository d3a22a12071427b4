import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { ClientsHistory, SentBatch } from '../clients/clients-history.ts';
import { pendingAttempts, type SentWatch } from '../clients/journey.ts';
import type { CommitLookup, CommitPoint } from '../commit-history.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import type { DeliveryView, MessageAppend } from './focus-view.ts';

interface Attempts {
  readonly sent: readonly SentBatch[];
  /** The message's position in its batch. */
  readonly index: number;
  readonly acknowledged?: DeliveryView['acknowledged'];
}

type Append = Extract<TraceEvent, { readonly type: 'RecordsAppended' }> & { readonly atUs: InstantUs };

const NOT_APPENDED = { appendedUs: null, replicatedUs: [], committedUs: null, readUs: null } as const;

/** Follows a message by its batch, because another record can take its offset after a failover. */
export function deliveryOf(
  history: ClientsHistory,
  world: World,
  watch: SentWatch,
  commits: CommitLookup,
): DeliveryView {
  const attempts: Attempts = pendingAttempts(history, world, watch) ?? finishedAttempts(history, watch);
  const { sent, index, acknowledged = null } = attempts;
  const [first, second] = sent;
  if (first === undefined) return { ...NOT_APPENDED, appends: [], resentUs: null, acknowledged };
  const { key } = first;
  const events = history.steps.items.filter(
    ({ id, event }) =>
      id.atUs >= first.sentUs &&
      'topic' in event &&
      'partition' in event &&
      `${event.topic}-${event.partition}` === key,
  );
  const appended = events.flatMap(({ id, event }): Append[] =>
    event.type === 'RecordsAppended' ? [{ ...event, atUs: id.atUs }] : [],
  );
  const byLeaders = appended.filter(
    ({ role, sentCrc }) => role === 'leader' && sent.some(({ crc }) => crc === sentCrc),
  );
  const appends = byLeaders.map(({ baseOffset, leaderEpoch, atUs }): MessageAppend => {
    const place = { offset: baseOffset + index, leaderEpoch };
    return { ...place, isResent: atUs >= (second?.arrivesUs ?? Infinity), isLost: isLost(place, commits(key)) };
  });
  const resentUs = second === undefined ? null : (sent.at(-1)?.sentUs ?? null);
  const stored = byLeaders[appends.findIndex((append) => !append.isLost)];
  if (stored === undefined) return { ...NOT_APPENDED, appends, resentUs, acknowledged };
  const timeOf = (isStep: (event: TraceEvent, offset: Offset) => boolean): InstantUs | null =>
    events.find(({ id, event }) => id.atUs >= stored.atUs && isStep(event, stored.baseOffset + index))?.id.atUs ?? null;
  return {
    appends,
    resentUs,
    acknowledged,
    appendedUs: stored.atUs,
    replicatedUs: appended
      .filter(
        ({ role, batchCrc, baseOffset, atUs }) =>
          role === 'follower' &&
          batchCrc === stored.batchCrc &&
          baseOffset === stored.baseOffset &&
          atUs >= stored.atUs,
      )
      .map(({ atUs }) => atUs),
    committedUs: timeOf(commitsOffset),
    readUs: timeOf(readsOffset),
  };
}

/** Finds the attempts of a message that was acknowledged or that the producer gave up on. */
function finishedAttempts({ steps, batches }: ClientsHistory, { client, value, atUs }: SentWatch): Attempts {
  for (const { id, event } of steps.items) {
    if (id.atUs < atUs || (event.type !== 'RecordsAcknowledged' && event.type !== 'RecordsFailed')) continue;
    const index = event.client === client ? event.values.indexOf(value) : -1;
    if (index < 0) continue;
    // The event of a failure does not identify the batch.
    if (event.type === 'RecordsFailed') break;
    const key: PartitionKey = `${event.topic}-${event.partition}`;
    const own = batches.items.filter((one) => one.client === client && one.key === key && one.sentUs <= id.atUs);
    const last = own.findLast(({ crc }) => crc === event.sentCrc);
    const sent = own.filter(
      (one) => one.baseTimestampMs === last?.baseTimestampMs && one.recordCount === last.recordCount,
    );
    // An earlier record with the same value may be acknowledged after this one was sent.
    if (sent.some(({ sentUs }) => sentUs < atUs)) continue;
    return { sent, index, acknowledged: { atUs: id.atUs, acks: event.acks } };
  }
  return { sent: [], index: 0 };
}

/** Returns whether the latest leader has a record of another epoch at the offset, or will write one there. */
function isLost(
  { offset, leaderEpoch }: Pick<MessageAppend, 'offset' | 'leaderEpoch'>,
  point: CommitPoint | undefined,
): boolean {
  if (point === undefined || point.leaderEpoch <= leaderEpoch) return false;
  const span = point.epochs.findLast(({ startOffset }) => startOffset <= offset);
  return span !== undefined && span.epoch !== leaderEpoch;
}

function commitsOffset(event: TraceEvent, offset: Offset): boolean {
  return event.type === 'HighWatermarkAdvanced' && event.role === 'leader' && event.highWatermark > offset;
}

function readsOffset(event: TraceEvent, offset: Offset): boolean {
  if (event.type === 'ShareRecordsReceived')
    return event.ranges.some(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset);
  return event.type === 'RecordsConsumed' && event.baseOffset <= offset && offset < event.nextOffset;
}
