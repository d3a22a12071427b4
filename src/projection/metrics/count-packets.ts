import type { ProducerRequest, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { baseTimestamp, recordCount, storedCrc } from '../../engine/protocol/record-batch.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';
import { joinedNames } from './joined-names.ts';
import { count, countsOf, type Counts, type Tally } from './tally.ts';
import { METADATA_TOPIC_ID } from '../../engine/control-plane/kraft/raft/raft-state.ts';
import { dateAt } from '../clock.ts';

const US_PER_MS = 1000;
/**
 * The limit on tracked requests. Requests whose connection closed never get a response, so the map is cleared at this
 * size.
 */
const MAX_PENDING_REQUESTS = 20_000;

const apiCounterName = joinedNames((counter, api) => `${counter}.${api}`);

/** Requests that are awaiting a response, keyed by client, socket and correlation id. */
export type PendingRequests = Map<string, { readonly sentUs: number; readonly arrivesUs: number }>;

/** Counts a request or response when it is sent, for both the client and the broker. */
export function countPacket(tally: Tally, open: PendingRequests, world: World, packet: Packet): void {
  const { message, from, to } = packet;
  if (message === null || from === to) return;
  if (message.kind === 'request') countRequest(tally, open, world, { packet, frame: message });
  else if (message.kind === 'response') countResponse(tally, open, world, { packet, frame: message });
}

function countRequest(
  tally: Tally,
  open: PendingRequests,
  world: World,
  { packet, frame }: { readonly packet: Packet; readonly frame: RequestFrame },
): void {
  const { hosts, roles } = world.topology;
  const sender = countsOf(tally, hosts[packet.from] ?? '');
  if (open.size >= MAX_PENDING_REQUESTS) open.clear();
  open.set(`${packet.from} ${packet.fromSocket} ${frame.correlationId}`, {
    sentUs: packet.sentUs,
    arrivesUs: packet.arrivesUs,
  });
  count(
    countsOf(tally, hosts[packet.to] ?? ''),
    apiCounterName('requests', requestName(frame.api, roles[packet.from]?.includes('broker') === true)),
  );
  if (roles[packet.from]?.includes('client') !== true) return;
  count(sender, 'requests');
  count(sender, apiCounterName('requests', frame.api));
  count(sender, 'bytesSent', frame.sizeBytes);
  if (frame.api !== 'Produce') return;
  const batches = frame.body.topicData.flatMap(({ partitionData }) =>
    partitionData.flatMap(({ records }) => records ?? []),
  );
  for (const batch of batches) countBatch(sender, batch);
  count(sender, 'queueMs', totalQueueMs(world, packet, batches));
}

function countBatch(sender: Counts, batch: Uint8Array): void {
  count(sender, 'batchesSent');
  count(sender, 'batchBytes', batch.length);
  count(sender, 'recordsSent', recordCount(batch));
}

/**
 * Adds up how long a request's batches waited from their creation until they were sent (ProducerBatch.queueTimeMs). This
 * includes the wait for a connection, but not the time for which send() blocked. `Simplified:` with acks=0 the producer
 * no longer has the batches, so each one's first timestamp stands in for its creation.
 */
function totalQueueMs(world: World, { from, sentUs }: Packet, batches: readonly Uint8Array[]): number {
  const inFlight = requestWith(producerInProcess(world.runners[from]?.state.process.state), batches);
  const waitsMs =
    inFlight?.batches.map(({ createdUs }) => (sentUs - createdUs) / US_PER_MS) ??
    batches.map((batch) => Math.max(0, dateAt(world, sentUs) - baseTimestamp(batch)));
  return waitsMs.reduce((sum, waitMs) => sum + waitMs, 0);
}

/** Returns the producer's request in flight that has these encoded batches. */
function requestWith(producer: ProducerState | null, batches: readonly Uint8Array[]): ProducerRequest | undefined {
  const [first] = batches;
  if (producer === null || first === undefined) return undefined;
  const firstCrc = storedCrc(first);
  return mapValues(producer.requests).find(
    (request) => request.crcs[0] === firstCrc && request.batches.length === batches.length,
  );
}

function countResponse(
  tally: Tally,
  open: PendingRequests,
  world: World,
  { packet, frame }: { readonly packet: Packet; readonly frame: ResponseFrame },
): void {
  const { hosts, roles } = world.topology;
  const key = `${packet.to} ${packet.toSocket} ${frame.correlationId}`;
  const requested = open.get(key);
  open.delete(key);
  const broker = countsOf(tally, hosts[packet.from] ?? '');
  const client = countsOf(tally, hosts[packet.to] ?? '');
  const toBroker = roles[packet.to]?.includes('broker') === true;
  const name = requestName(frame.api, toBroker);
  if (requested !== undefined) {
    count(broker, apiCounterName('answers', name));
    count(broker, apiCounterName('totalMs', name), (packet.sentUs - requested.arrivesUs) / US_PER_MS);
    if (!toBroker) {
      count(client, apiCounterName('answers', frame.api));
      count(client, apiCounterName('latencyMs', frame.api), (packet.arrivesUs - requested.sentUs) / US_PER_MS);
    }
  }
  if (frame.api !== 'Fetch' && frame.api !== 'ShareFetch') return;
  let bytes = 0;
  // The metadata log is not a topic, so BrokerTopicMetrics do not count it.
  for (const topic of frame.body.responses)
    if (topic.topicId !== METADATA_TOPIC_ID)
      for (const part of topic.partitions) for (const batch of part.records ?? []) bytes += batch.length;
  if (bytes === 0) return;
  count(broker, toBroker ? 'replicationBytesOut' : 'bytesOut', bytes);
  if (!toBroker) count(client, 'bytesFetched', bytes);
}

/** Returns the RequestMetrics name, which distinguishes consumer fetches from follower fetches. */
function requestName(api: string, byBroker: boolean): string {
  return api === 'Fetch' ? (byBroker ? 'FetchFollower' : 'FetchConsumer') : api;
}
