import type { ProducerRequest, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { msToUs, US_PER_MS, type InstantUs, type MachineRank } from '../../engine/kernel/units.ts';
import { requestName } from '../../engine/machine/request-threads.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { baseTimestamp, recordCount, storedCrc } from '../../engine/protocol/record-batch.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';
import { apiCounterName } from './joined-names.ts';
import { countUnlimitedRequest } from './request-times.ts';
import { count, countsOf, notePeak, type Counts, type Tally } from './tally.ts';
import { METADATA_TOPIC_ID } from '../../engine/control-plane/kraft/raft/raft-state.ts';
import { dateAt } from '../clock.ts';

/**
 * The limit on tracked requests. Requests whose connection closed never get a response, so the map is cleared at this
 * size.
 */
const MAX_PENDING_REQUESTS = 20_000;

export interface PendingRequests {
  /** The requests that are awaiting a response, keyed by client, socket and correlation id. */
  readonly requests: Map<string, { readonly writtenUs: InstantUs; readonly arrivesUs: InstantUs }>;
  /** When a broker could read on after its latest Produce response, by broker and socket. */
  readonly mutedUntilUs: Map<string, InstantUs>;
  /** The start of each process's latest pause. */
  readonly pausedUs: Map<MachineRank, InstantUs>;
}

export function newPendingRequests(): PendingRequests {
  return { requests: new Map(), mutedUntilUs: new Map(), pausedUs: new Map() };
}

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
  const receiver = countsOf(tally, hosts[packet.to] ?? '');
  const { writtenUs = packet.sentUs, arrivesUs } = packet;
  if (open.requests.size >= MAX_PENDING_REQUESTS) open.requests.clear();
  if (open.mutedUntilUs.size >= MAX_PENDING_REQUESTS) open.mutedUntilUs.clear();
  if (frame.api !== 'Produce' || frame.body.acks !== 0)
    open.requests.set(`${packet.from} ${packet.fromSocket} ${frame.correlationId}`, { writtenUs, arrivesUs });
  else if (world.profile.machine.hardware === null) count(receiver, 'completed.Produce');
  count(receiver, apiCounterName('requests', requestName(frame.api, roles[packet.from]?.includes('broker') === true)));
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
 * Adds up how long a request's batches waited from their creation until they were written to the socket (ProducerBatch.queueTimeMs). This
 * includes the wait for a connection, but not the time for which send() blocked. `Simplified:` with acks=0 the producer
 * no longer has the batches, so each one's first timestamp stands in for its creation.
 */
function totalQueueMs(world: World, packet: Packet, batches: readonly Uint8Array[]): number {
  const { from, writtenUs = packet.sentUs } = packet;
  const inFlight = requestWith(producerInProcess(world.runners[from]?.state.process.state), batches);
  const waitsMs =
    inFlight?.batches.map(({ createdUs }) => (writtenUs - createdUs) / US_PER_MS) ??
    batches.map((batch) => Math.max(0, dateAt(world, writtenUs) - baseTimestamp(batch)));
  return waitsMs.reduce((sum, waitMs) => sum + waitMs, 0);
}

/** Returns the producer's request in flight that has these encoded batches. */
export function requestWith(
  producer: ProducerState | null,
  batches: readonly Uint8Array[],
): ProducerRequest | undefined {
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
  const requested = open.requests.get(key);
  open.requests.delete(key);
  const broker = countsOf(tally, hosts[packet.from] ?? '');
  const client = countsOf(tally, hosts[packet.to] ?? '');
  const toBroker = roles[packet.to]?.includes('broker') === true;
  const name = requestName(frame.api, toBroker);
  const throttleTimeMs = frame.api === 'Produce' || frame.api === 'Fetch' ? frame.body.throttleTimeMs : null;
  if (requested !== undefined && throttleTimeMs !== null && world.profile.machine.hardware === null) {
    const readUs = readTimeOf(open, world, packet, requested.arrivesUs);
    countUnlimitedRequest(broker, world, { name, readUs, response: packet });
    if (frame.api === 'Produce') open.mutedUntilUs.set(connectionKey(packet), packet.sentUs + msToUs(throttleTimeMs));
  }
  if (requested !== undefined && !toBroker) {
    count(client, 'answers');
    count(client, apiCounterName('answers', frame.api));
    count(client, apiCounterName('latencyMs', frame.api), (packet.arrivesUs - requested.writtenUs) / US_PER_MS);
  }
  if (throttleTimeMs !== null && throttleTimeMs > 0) {
    count(client, apiCounterName('throttleMs', frame.api), throttleTimeMs);
    notePeak(client, apiCounterName('maxThrottleMs', frame.api), throttleTimeMs);
    // A throttled Produce is counted from the trace, because with acks=0 it has no response.
    if (frame.api === 'Fetch') count(broker, apiCounterName('throttleMs', name), throttleTimeMs);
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

function connectionKey({ from, fromSocket }: Packet): string {
  return `${from} ${fromSocket}`;
}

/**
 * Returns when a broker without hardware read the request of a response. Kafka measures from then, so it leaves out the
 * time in the socket, behind an earlier request or while the process was paused.
 */
function readTimeOf(
  { mutedUntilUs, pausedUs }: PendingRequests,
  world: World,
  response: Packet,
  arrivesUs: InstantUs,
): InstantUs {
  const readyUs = Math.max(arrivesUs, mutedUntilUs.get(connectionKey(response)) ?? 0);
  if (readyUs < (pausedUs.get(response.from) ?? Infinity)) return readyUs;
  return Math.max(readyUs, world.runners[response.from]?.state.process.statusSinceUs ?? 0);
}

export function trackPause({ pausedUs }: PendingRequests, { id, event }: TraceRecord): void {
  if (event.type === 'ProcessPaused') pausedUs.set(id.machine, id.atUs);
}
