import type { ProducerRequest } from '../../engine/client/producer/producer-state.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { msToUs, US_PER_MS, type InstantUs, type MachineRank } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import type { Load, RequestTotals } from '../../engine/machine/load-state.ts';
import { requestName } from '../../engine/machine/request-threads.ts';
import { baseTimestamp, maxTimestamp, recordCount } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { instantOfDate } from '../clock.ts';
import { requestWith } from '../metrics/count-packets.ts';
import { NO_REQUESTS } from '../metrics/request-times.ts';
import { batchesIn } from '../packet-batches.ts';
import type { AcknowledgmentTimes } from '../load-view.ts';

/** A Produce request that has been acknowledged. */
export interface AcknowledgedRequest extends Omit<AcknowledgmentTimes, 'batchMs'> {
  /** How long each of its records waited in the producer. */
  readonly batchesMs: Float32Array;
}

/** What is known about the requests in progress. */
export interface RequestTimer {
  /** The Produce requests without a response, by connection and correlation id. */
  readonly open: Map<string, OpenRequest>;
  /** When each connection's broker could read on after its latest Produce response. */
  readonly unmutedUs: Map<string, InstantUs>;
  /** Each broker's totals after its latest response. */
  readonly totals: Map<MachineRank, Load['requests']>;
}

interface OpenRequest {
  readonly drainedUs: InstantUs;
  /** When it would have passed an idle card. */
  readonly earliestReadUs: InstantUs;
  readonly batchesMs: Float32Array;
}

/** A producer has given up on a request of this age, whose connection has closed. */
const FORGOTTEN_US = 300_000_000;

export function newRequestTimer({ runners }: World): RequestTimer {
  const totals = new Map(runners.map(({ state }, rank) => [rank, state.load.requests]));
  return { open: new Map(), unmutedUs: new Map(), totals };
}

/** Returns an independent copy, without what is too old to matter. */
export function copyRequestTimer({ open, unmutedUs, totals }: RequestTimer, nowUs: InstantUs): RequestTimer {
  return {
    open: new Map([...open].filter(([, { drainedUs }]) => nowUs - drainedUs < FORGOTTEN_US)),
    unmutedUs: new Map([...unmutedUs].filter(([, atUs]) => nowUs - atUs < FORGOTTEN_US)),
    totals: new Map(totals),
  };
}

/**
 * Returns the times of the request that a response completes. The broker adds them to its totals in the step in which
 * the response leaves. Responses that leave in the same step get their average.
 */
export function timesOfResponse({ totals }: RequestTimer, world: World, packet: Packet): RequestTotals {
  if (packet.message?.kind !== 'response') return NO_REQUESTS;
  const name = requestName(packet.message.api, world.topology.roles[packet.to]?.includes('broker') === true);
  const [before = NO_REQUESTS, after = NO_REQUESTS] = [
    totals.get(packet.from),
    world.runners[packet.from]?.state.load.requests,
  ].map((requests) => requests && mapGet(requests, name));
  const count = after.count - before.count;
  const each = (part: keyof RequestTotals): number => (count <= 0 ? 0 : (after[part] - before[part]) / count);
  return {
    count,
    queueUs: each('queueUs'),
    localUs: each('localUs'),
    remoteUs: each('remoteUs'),
    sendUs: each('sendUs'),
  };
}

/** Notes that the packets of a machine's step have all been timed. */
export function endStep({ totals }: RequestTimer, world: World, rank: MachineRank): void {
  const requests = world.runners[rank]?.state.load.requests;
  if (requests !== undefined) totals.set(rank, requests);
}

/** Follows a plain producer's Produce. Returns it once it is acknowledged, which with acks=0 is when it has left. */
export function timeProduce(
  timer: RequestTimer,
  world: World,
  packet: Packet,
  times: RequestTotals,
): AcknowledgedRequest | null {
  const { message } = packet;
  if (message?.kind === 'request' && message.api === 'Produce') {
    const request = openRequest(world, packet);
    if (request === null) return null;
    if (message.body.acks === 0) {
      const networkMs = (packet.sentUs - request.drainedUs) / US_PER_MS;
      return { batchesMs: request.batchesMs, networkMs, queueMs: 0, appendMs: 0, followersMs: 0 };
    }
    timer.open.set(`${packet.from} ${packet.fromSocket} ${message.correlationId}`, request);
  }
  if (message?.kind !== 'response' || message.api !== 'Produce') return null;
  const connection = `${packet.to} ${packet.toSocket}`;
  const [request, unmutedUs = 0] = [
    timer.open.get(`${connection} ${message.correlationId}`),
    timer.unmutedUs.get(connection),
  ];
  timer.open.delete(`${connection} ${message.correlationId}`);
  timer.unmutedUs.set(connection, packet.sentUs + msToUs(message.body.throttleTimeMs));
  const hasFailed = message.body.responses.some(({ partitionResponses }) =>
    partitionResponses.some(({ errorCode }) => errorCode !== 0),
  );
  return request === undefined || hasFailed ? null : acknowledged(request, packet, { ...times, unmutedUs });
}

function openRequest(world: World, packet: Packet): OpenRequest | null {
  const process = world.runners[packet.from]?.state.process.state;
  if (process?.kind !== 'producer') return null;
  const batches = batchesIn(world, packet).flatMap((carried) => carried.batches);
  const request = requestWith(process.state, batches);
  const drainedUs = request?.sentUs ?? packet.writtenUs ?? packet.sentUs;
  const acceptedUs = request === undefined ? estimatedTimes(world, batches) : acceptedTimes(world, request);
  const bytesPerSecond = world.profile.machine.hardware?.networkBytesPerSecond ?? Infinity;
  return {
    drainedUs,
    earliestReadUs: packet.arrivesUs + (packet.sizeBytes / bytesPerSecond) * 1_000_000,
    batchesMs: Float32Array.from(acceptedUs, (atUs) => Math.max(0, drainedUs - atUs) / US_PER_MS),
  };
}

/** A record that waited for buffer memory was accepted when its batch was created. */
function acceptedTimes(world: World, { batches }: ProducerRequest): readonly InstantUs[] {
  return batches.flatMap(({ records, createdUs }) =>
    arrayToList(records).map(({ record }) => Math.max(createdUs, instantOfDate(world, record.timestamp))),
  );
}

/** `Simplified:` with acks=0 the producer no longer has the batches, so their records count as evenly spaced. */
function estimatedTimes(world: World, batches: readonly Uint8Array[]): readonly InstantUs[] {
  return batches.flatMap((batch) => {
    const [firstUs = 0, lastUs = 0] = [baseTimestamp(batch), maxTimestamp(batch)].map((ms) => instantOfDate(world, ms));
    const count = recordCount(batch);
    return Array.from({ length: count }, (_, i) => firstUs + ((lastUs - firstUs) * i) / Math.max(1, count - 1));
  });
}

/**
 * A request that the broker read as soon as it had answered the previous one was waiting in the socket. `Simplified:`
 * its time on the card then counts as that on an idle card.
 */
function acknowledged(
  { drainedUs, earliestReadUs, batchesMs }: OpenRequest,
  response: Packet,
  { queueUs, localUs, remoteUs, sendUs, unmutedUs }: RequestTotals & { readonly unmutedUs: InstantUs },
): AcknowledgedRequest {
  const readUs = response.sentUs - queueUs - localUs - remoteUs - sendUs;
  const socketUs = readUs - unmutedUs < US_PER_MS ? Math.max(0, readUs - earliestReadUs) : 0;
  const waitsUs = socketUs + queueUs + localUs + remoteUs;
  return {
    batchesMs,
    networkMs: Math.max(0, response.arrivesUs - drainedUs - waitsUs) / US_PER_MS,
    queueMs: (socketUs + queueUs) / US_PER_MS,
    appendMs: localUs / US_PER_MS,
    followersMs: remoteUs / US_PER_MS,
  };
}

/** Returns the times of the record with the median latency. */
export function medianAcknowledgment(requests: readonly AcknowledgedRequest[]): AcknowledgmentTimes | null {
  const all = requests.flatMap(({ batchesMs, ...times }) =>
    Array.from(batchesMs, (batchMs) => ({ batchMs, ...times })),
  );
  return all.toSorted((a, b) => latencyMsOf(a) - latencyMsOf(b))[all.length >> 1] ?? null;
}

export function latencyMsOf({ batchMs, networkMs, queueMs, appendMs, followersMs }: AcknowledgmentTimes): number {
  return batchMs + networkMs + queueMs + appendMs + followersMs;
}
