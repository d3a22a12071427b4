import { innerMap } from './inner-map.ts';
import { exemptCleaned } from './cleaned-below.ts';
import { exemptRewritten } from './client-view.ts';
import { partitionKey, type CheckerState, type EventOf, type Invariant } from './invariant.ts';
import { longestRequestTimeoutMs, requestsNoRetries } from './requested-configs.ts';
import { firstWithin, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { exempt } from './exemptions.ts';

/** The most batches that an idempotent producer has in flight for a partition, and that a broker remembers. */
const MAX_IN_FLIGHT = 5;
/** The number of batches at the end of a log that are searched for a producer's earlier ones. */
const MAX_SEARCHED_BATCHES = 500;

/** Compares the committed batches of one producer in one partition with the results that it has reported. */
interface Account {
  /** The end of the batches that have been compared. */
  endOffset: number;
  /** The batches without an acknowledgement, each with the number of later ones acknowledged since its request must have timed out. */
  unacknowledged: { readonly batch: ShadowBatch; readonly timeoutUs: number; laterCount: number }[];
  /** The number of records that failed or were not found at their acknowledged offset, and may be committed later. */
  uncertainCount: number;
  wasOutOfOrder: boolean;
}

/**
 * Checks that an idempotent producer's record is in the log once. A leader must not append a sequence number again. A
 * record that is sent again under a new sequence number leaves a committed batch that is never acknowledged. A producer
 * with `retries=0` must not send a batch twice.
 */
export function writtenOnce(): Invariant {
  /** The accounts by client and partition. */
  const clients = new Map<string, Map<string, Account>>();
  const accountOf = (event: EventOf<'RecordsAcknowledged' | 'RecordsFailed' | 'ProduceRetried'>): Account => {
    const accounts = innerMap(clients, event.client);
    const key = partitionKey(event);
    const account = accounts.get(key) ?? {
      endOffset: Infinity,
      unacknowledged: [],
      uncertainCount: 0,
      wasOutOfOrder: false,
    };
    accounts.set(key, account);
    return account;
  };
  return {
    id: 'written-once',
    get partitionTables() {
      return [...clients.values()];
    },
    events: [
      'RecordsAppended',
      'RecordsAcknowledged',
      'RecordsFailed',
      'ProduceRetried',
      'ProcessStarting',
      'ProducerReplaced',
    ],
    onTrace({ id, host, event }, checkerState) {
      let detail: string | null = null;
      if (event.type === 'RecordsAppended') detail = checkSequence(event, checkerState);
      else if (event.type === 'RecordsAcknowledged')
        detail = checkAccount(accountOf(event), event, id.atUs, checkerState);
      else if (event.type === 'RecordsFailed') accountOf(event).uncertainCount += event.recordCount;
      else if (event.type !== 'ProduceRetried') clients.delete(host);
      else if (requestsNoRetries(checkerState.requested, event.client))
        detail = `${partitionKey(event)}: ${event.client} sends a batch again despite retries=0`;
      else if (event.error === 'OUT_OF_ORDER_SEQUENCE_NUMBER') accountOf(event).wasOutOfOrder = true;
      if (detail !== null) checkerState.violations.push({ invariant: 'written-once', at: id, detail });
    },
  };
}

function checkSequence(event: EventOf<'RecordsAppended'>, checkerState: CheckerState): string | null {
  const { producer } = event;
  // The group coordinator writes transactional offsets with sequence 0.
  if (event.role !== 'leader' || producer === null || producer.baseSequence < 0 || event.topic === '__consumer_offsets')
    return null;
  const log = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition);
  const first = Math.max(0, log.length - MAX_SEARCHED_BATCHES);
  for (let i = log.length - 2, seen = 0; i >= first && seen < MAX_IN_FLIGHT; i--) {
    const { producer: earlier, baseOffset } = log[i] as ShadowBatch;
    if (earlier?.producerId !== producer.producerId || earlier.marker !== null) continue;
    seen++;
    if (earlier.producerEpoch !== producer.producerEpoch || earlier.baseSequence !== producer.baseSequence) continue;
    const key = partitionKey(event);
    // The broker may have no producer state for cleaned records.
    if (exemptCleaned(checkerState, key, baseOffset)) return null;
    return `${key}: sequence ${producer.baseSequence} of producer ${producer.producerId} was written at offsets ${baseOffset} and ${event.baseOffset}`;
  }
  return null;
}

function checkAccount(
  account: Account,
  event: EventOf<'RecordsAcknowledged'>,
  nowUs: number,
  checkerState: CheckerState,
): string | null {
  // A real client does not report the records that it gave up on, so its account cannot be balanced.
  if (event.sequence !== undefined) return null;
  const key = partitionKey(event);
  const log = checkerState.committed.get(key) ?? [];
  const at = firstWithin(log, event.baseOffset);
  const acknowledged = log[at];
  const producerId = acknowledged?.producer?.producerId;
  if (acknowledged?.baseOffset !== event.baseOffset || producerId === undefined) {
    account.uncertainCount += event.recordCount;
    return null;
  }
  for (let i = firstWithin(log, account.endOffset); i < at; i++) {
    const batch = log[i] as ShadowBatch;
    if (batch.producer?.producerId === producerId && batch.producer.marker === null)
      account.unacknowledged.push({
        batch,
        timeoutUs: nowUs + 1000 * longestRequestTimeoutMs(checkerState.requested, event.client),
        laterCount: 0,
      });
  }
  if (account.endOffset === Infinity || account.endOffset < acknowledged.endOffset)
    account.endOffset = acknowledged.endOffset;
  if (account.unacknowledged.length === 0) return null;
  account.unacknowledged = account.unacknowledged.filter(({ batch }) => batch.baseOffset !== event.baseOffset);
  for (const each of account.unacknowledged)
    if (each.timeoutUs <= nowUs || each.batch.producer?.producerEpoch !== acknowledged.producer?.producerEpoch)
      each.laterCount++;
  const oldest = account.unacknowledged[0];
  if (oldest === undefined || oldest.laterCount < 2 * MAX_IN_FLIGHT) return null;
  account.unacknowledged.shift();
  // As in Kafka, a retry that the broker no longer remembers makes the producer send its batches again in a new epoch.
  if (exempt(checkerState, { 'forgotten-retry': account.wasOutOfOrder && mayBeForgotten(log, oldest.batch) })) {
    const producerEpoch = oldest.batch.producer?.producerEpoch;
    account.unacknowledged = account.unacknowledged.filter(
      ({ batch }) => batch.producer?.producerEpoch !== producerEpoch,
    );
    return null;
  }
  const { baseOffset, endOffset } = oldest.batch;
  if (exempt(checkerState, { 'failed-but-written': account.uncertainCount >= endOffset - baseOffset })) {
    account.uncertainCount -= endOffset - baseOffset;
    return null;
  }
  if (exemptCleaned(checkerState, key, baseOffset) || exemptRewritten(checkerState, event)) return null;
  if (exempt(checkerState, { 'injected-error': checkerState.misledProducers.has(event.client) })) return null;
  return `${key}: the batch of ${event.client} at offset ${baseOffset} is committed, but its records were acknowledged at other offsets`;
}

/**
 * Returns whether a broker may fail to recognize the retry of a batch. It remembers five batches of a producer epoch, but
 * only the last one after it has loaded a producer snapshot.
 */
function mayBeForgotten(log: readonly ShadowBatch[], { endOffset, producer }: ShadowBatch): boolean {
  return log
    .slice(firstWithin(log, endOffset))
    .some(
      (batch) =>
        batch.producer?.producerId === producer?.producerId &&
        batch.producer?.producerEpoch === producer?.producerEpoch,
    );
}
