import { mapGet, mapSet } from '../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../kernel/units.ts';
import type { RequestFrame } from '../protocol/wire.ts';
import { EVENT_CLASS, type Packet } from './contract.ts';
import type { Draft } from './draft.ts';
import { changedLoad, threadsBusyUs, type RequestThreads, type RequestTimes } from './load-state.ts';
import { socketById } from './network.ts';
import { brokerInProcess } from './process-kinds.ts';
import { changeBuffers, scheduleSocket } from './socket-buffers.ts';

const NS_PER_US = 1000;

/** Adds a request that a broker has read to its request queue. */
export function enqueueRequest(draft: Draft, packet: Packet, frame: RequestFrame): void {
  const isFromBroker = draft.environment.topology.roles[packet.from]?.includes('broker') === true;
  changeBuffers(draft, packet.toSocket).request = {
    name: requestName(frame.api, isFromBroker),
    expectsResponse: frame.api !== 'Produce' || frame.body.acks !== 0,
    readUs: draft.nowUs,
    startedUs: Infinity,
    handledUs: Infinity,
    respondedUs: Infinity,
  };
  changeThreads(draft, { queue: [...draft.state.load.threads.queue, packet] });
}

/** Returns a request's name in Kafka's RequestMetrics, which distinguishes the fetches of followers from those of consumers. */
export function requestName(api: string, isFromBroker: boolean): string {
  if (api !== 'Fetch') return api;
  return isFromBroker ? 'FetchFollower' : 'FetchConsumer';
}

/**
 * Gives the oldest queued request to an idle thread, and returns whether there were both. The process handles the
 * request when the thread has spent its cost. `Simplified:` every API has the same cost, and there are no network
 * threads: a response costs nothing, and its wait for pages from the disk delays no other connection.
 */
export function startNextRequest(draft: Draft): boolean {
  const { queue, running } = draft.state.load.threads;
  const packet = queue[0];
  if (packet === undefined || draft.state.process.status !== 'running') return false;
  if (running.length >= (brokerInProcess(draft.state.process.state)?.config.numIoThreads ?? Infinity)) return false;
  changeThreads(draft, { queue: queue.slice(1), running: [...running, { socket: packet.toSocket, freeUs: Infinity }] });
  changeRequest(draft, packet.toSocket, { startedUs: draft.nowUs });
  const { requestMs = 0, requestNsPerByte = 0 } = draft.environment.spec.profile.hardware ?? {};
  const costUs = msToUs(requestMs) + Math.floor((requestNsPerByte * (packet.message?.sizeBytes ?? 0)) / NS_PER_US);
  scheduleRead(draft, packet, draft.nowUs + costUs);
  return true;
}

/** Schedules the step in which the process handles a packet. Like the packet's arrival, its cause is the sender's step. */
export function scheduleRead(draft: Draft, packet: Packet, atUs: InstantUs): void {
  const { from: source, sequence } = packet;
  const input = { type: 'packet', packet, isRead: true } as const;
  draft.effects.push({ type: 'schedule', event: { atUs, class: EVENT_CLASS.message, source, sequence, input } });
}

/** Frees the thread that has just handled a socket's request, once its wait for the disk is over. */
export function finishHandling(draft: Draft, socket: number): void {
  const { running, diskWaitUs } = draft.state.load.threads;
  if (!running.some((thread) => thread.socket === socket && thread.freeUs === Infinity)) return;
  const freeUs = Math.max(draft.nowUs + draft.blockedUs, draft.flushedUs);
  const others = running.filter((thread) => thread.socket !== socket);
  if (freeUs === draft.nowUs) changeThreads(draft, { running: others });
  else {
    changeThreads(draft, { running: [...others, { socket, freeUs }], diskWaitUs: diskWaitUs + freeUs - draft.nowUs });
    scheduleSocket(draft, socket, freeUs);
  }
  if (changeRequest(draft, socket, { handledUs: freeUs })?.expectsResponse === false) finishRequest(draft, socket);
}

/** Frees the threads whose wait for the disk is over. */
export function freeThreads(draft: Draft): void {
  const { running } = draft.state.load.threads;
  const busy = running.filter(({ freeUs }) => freeUs > draft.nowUs);
  if (busy.length < running.length) changeThreads(draft, { running: busy });
}

/** Ends the threads with their process. */
export function stopThreads(draft: Draft): void {
  const { queue, running } = draft.state.load.threads;
  if (queue.length + running.length > 0) changeThreads(draft, { queue: [], running: [] });
}

/** Adds a socket's request, whose response has left or which has none, to the totals (RequestChannel.updateRequestMetrics). */
export function finishRequest(draft: Draft, socket: number): void {
  const buffers = changeBuffers(draft, socket);
  if (buffers.request === null || buffers.request.handledUs === Infinity) return;
  const { name, expectsResponse, readUs, startedUs, handledUs } = buffers.request;
  const respondedUs = expectsResponse ? Math.max(handledUs, buffers.request.respondedUs) : handledUs;
  buffers.request = null;
  const { requests } = draft.state.load;
  const before = mapGet(requests, name);
  const totals = {
    count: (before?.count ?? 0) + 1,
    queueUs: (before?.queueUs ?? 0) + startedUs - readUs,
    localUs: (before?.localUs ?? 0) + handledUs - startedUs,
    remoteUs: (before?.remoteUs ?? 0) + respondedUs - handledUs,
    sendUs: (before?.sendUs ?? 0) + Math.max(0, draft.nowUs - respondedUs),
  };
  draft.state.load = changedLoad(draft.state.load, { requests: mapSet(requests, name, totals) });
}

function changeRequest(draft: Draft, socket: number, times: Partial<RequestTimes>): RequestTimes | null {
  if (socketById(draft, socket) === undefined) return null;
  const buffers = changeBuffers(draft, socket);
  if (buffers.request !== null) buffers.request = { ...buffers.request, ...times };
  return buffers.request;
}

function changeThreads(draft: Draft, change: Partial<Pick<RequestThreads, 'queue' | 'running' | 'diskWaitUs'>>): void {
  const before = draft.state.load.threads;
  const threads: RequestThreads = {
    queue: change.queue ?? before.queue,
    running: change.running ?? before.running,
    updatedUs: draft.nowUs,
    busyUs: threadsBusyUs(before, draft.nowUs),
    diskWaitUs: change.diskWaitUs ?? before.diskWaitUs,
  };
  draft.state.load = changedLoad(draft.state.load, { threads });
}
