import type { BrokerId, ConnectionId, InstantUs } from '../../kernel/units.ts';
import { errorName } from '../../protocol/errors.ts';
import { BATCH_OVERHEAD_BYTES, isControlBatch, recordCount } from '../../protocol/record-batch.ts';
import type { RequestFrame, ResponseFrame } from '../../protocol/wire.ts';
import { totalSize } from '../../protocol/offset-ranges.ts';
import { withOutcome, type OpenError } from './open-errors.ts';

/** What a real client has done, as far as its connections show it. It has no effect on the run. */
export interface ExternalActivity {
  readonly requestCount: number;
  readonly lastRequestUs: InstantUs;
  /** The records in Produce requests. A retry counts again. */
  readonly produced: RecordTraffic | null;
  /** The records in Fetch responses, and the offsets that ShareFetch acquired. */
  readonly fetched: RecordTraffic | null;
  readonly lastError: ResponseError | null;
  readonly openErrors: readonly OpenError[];
  /** The latest connection that was refused, or ended from the broker's side. */
  readonly lastDisconnect: BrokerContact | null;
}

/** A record count with the latest topic. Newer API versions have the topic's id instead of its name. */
export interface RecordTraffic {
  readonly count: number;
  readonly topic: string;
  readonly topicId: string;
}

export interface BrokerContact {
  readonly brokerId: BrokerId;
  readonly atUs: InstantUs;
}

export interface ResponseError extends BrokerContact {
  readonly api: string;
  readonly error: string;
}

export const NO_ACTIVITY: ExternalActivity = {
  requestCount: 0,
  lastRequestUs: 0,
  produced: null,
  fetched: null,
  lastError: null,
  openErrors: [],
  lastDisconnect: null,
};

export function withRequest(activity: ExternalActivity, request: RequestFrame, atUs: InstantUs): ExternalActivity {
  let { produced } = activity;
  if (request.api === 'Produce')
    for (const { name, topicId, partitionData } of request.body.topicData)
      produced = withRecords(produced, { topic: name, topicId }, partitionData);
  return { ...activity, requestCount: activity.requestCount + 1, lastRequestUs: atUs, produced };
}

/** The errors that are ordinary steps of a protocol: version negotiation, and a member's first JoinGroup (KIP-394). */
const HANDSHAKE_ERRORS: Readonly<Record<string, string>> = {
  ApiVersions: 'UNSUPPORTED_VERSION',
  JoinGroup: 'MEMBER_ID_REQUIRED',
};

export function withResponse(
  activity: ExternalActivity,
  response: ResponseFrame,
  from: BrokerContact,
  connection: ConnectionId,
): ExternalActivity {
  let { lastError } = activity;
  const { api } = response;
  const fetched = withFetched(activity.fetched, response);
  const error = errorIn(response);
  if (error !== null) lastError = { ...from, api, error };
  const openErrors = withOutcome(activity.openErrors, response, { error, connection, atUs: from.atUs });
  return fetched === activity.fetched && lastError === activity.lastError && openErrors === activity.openErrors
    ? activity
    : { ...activity, fetched, lastError, openErrors };
}

/** Adds the records that a response delivers. The result is null until there have been any. */
export function withFetched(before: RecordTraffic | null, response: ResponseFrame): RecordTraffic | null {
  let fetched = before;
  if (response.api === 'Fetch')
    for (const { topic, topicId, partitions } of response.body.responses)
      fetched = withRecords(fetched, { topic, topicId }, partitions);
  if (response.api === 'ShareFetch')
    for (const { topicId, partitions } of response.body.responses) {
      const count = totalSize(partitions.flatMap(({ acquiredRecords }) => acquiredRecords));
      if (count > 0) fetched = { count: (fetched?.count ?? 0) + count, topic: '', topicId };
    }
  return fetched;
}

/** Returns a response's first error, or null if it has none or the error is an ordinary step. */
export function errorIn({ api, body }: ResponseFrame): string | null {
  const code = firstErrorCode(body);
  return code === 0 || HANDSHAKE_ERRORS[api] === errorName(code) ? null : errorName(code);
}

function withRecords(
  before: RecordTraffic | null,
  { topic, topicId }: Omit<RecordTraffic, 'count'>,
  partitions: readonly { readonly records: readonly Uint8Array[] | null }[],
): RecordTraffic | null {
  let count = 0;
  for (const { records } of partitions)
    for (const batch of records ?? [])
      if (batch.length >= BATCH_OVERHEAD_BYTES && !isControlBatch(batch)) count += Math.max(0, recordCount(batch));
  return count === 0 ? before : { count: (before?.count ?? 0) + count, topic, topicId };
}

/** Returns the first error in a response, whether of the whole request or of a topic, partition or group in it. */
function firstErrorCode(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return 0;
  if ('errorCode' in value && typeof value.errorCode === 'number' && value.errorCode !== 0) return value.errorCode;
  for (const part of Array.isArray(value) ? value : Object.values(value)) {
    const code = firstErrorCode(part);
    if (code !== 0) return code;
  }
  return 0;
}
