import { msToUs, type Uuid } from '../kernel/units.ts';
import { decodeFrame, encodeFrame } from '../protocol/frames.ts';
import type { RequestFrame, ResponseFrame } from '../protocol/wire.ts';
import { EVENT_CLASS, type Packet, type Socket } from './contract.ts';
import { schedule, trace, type Draft } from './draft.ts';
import { hostOf } from './network.ts';
import type { AcknowledgedBatch, RequestFault, RequestFaults } from './request-fault.ts';
import { mapGet, mapHas } from '../kernel/persistent-map.ts';
import { failableTopics } from '../protocol/injected-error.ts';
import { closeSocket, writeToSocket } from './send-buffer.ts';

type Frame = RequestFrame | ResponseFrame;

const NO_FAULTS: RequestFaults = { pending: [], delays: [] };

/** Adds a fault to the machine. It acts like a proxy in front of the process, so it outlasts a restart. */
export function injectFault(draft: Draft, fault: RequestFault): void {
  changeFaults(draft, ({ pending }) => ({ pending: [...pending, fault] }));
  const { topic, connection: _connection, correlationId: _correlationId, ...effect } = fault;
  trace(draft, { type: 'FaultInjected', ...effect, forTopic: topic?.name ?? null });
}

/** Applies a matching fault to an outgoing request. Returns false if there is none. */
export function interceptRequest(
  draft: Draft,
  socket: Socket,
  request: RequestFrame,
  reportsWritten: true | undefined,
): boolean {
  const fault = triggerFault(draft, socket, request);
  if (fault === null) return false;
  if (fault.action === 'dropRequest') dropConnection(draft, socket);
  else {
    const { stallUs } = draft;
    draft.stallUs += msToUs(fault.delayMs);
    writeToSocket(draft, socket, markedWithError(request, fault), reportsWritten);
    draft.stallUs = stallUs;
  }
  return true;
}

function markedWithError(request: RequestFrame, { error, topic }: RequestFault): RequestFrame {
  if (error === null) return request;
  const injectedTopicIndex =
    topic === null ? -1 : failableTopics(asOnWire(request) as RequestFrame).findIndex((one) => namesTopic(one, topic));
  return { ...request, injectedError: error, injectedTopicIndex };
}

/** Drops or delays an incoming packet. Returns false if it is to be received now. */
export function interceptPacket(draft: Draft, socket: Socket, packet: Packet): boolean {
  const fault = packet.message?.kind === 'response' ? triggerFault(draft, socket, packet.message) : null;
  if (fault?.action === 'dropResponse') {
    dropConnection(draft, socket);
    return true;
  }
  const added = fault === null ? [] : [{ socket: socket.id, untilUs: draft.nowUs + msToUs(fault.delayMs) }];
  changeFaults(draft, ({ delays }) => ({
    delays: [...delays.filter(({ untilUs }) => untilUs >= draft.nowUs), ...added],
  }));
  const own = draft.state.requestFaults?.delays.filter((delay) => delay.socket === socket.id) ?? [];
  if (own.length === 0) return false;
  const atUs = Math.max(...own.map(({ untilUs }) => untilUs));
  schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'delayedPacket', packet } });
  return true;
}

function changeFaults(draft: Draft, change: (faults: RequestFaults) => Partial<RequestFaults>): void {
  const before = draft.state.requestFaults ?? NO_FAULTS;
  const after = { ...before, ...change(before) };
  after.pending = after.pending.filter(
    ({ connection }) => connection === null || mapHas(draft.state.connections, String(connection)),
  );
  draft.state.requestFaults = after.pending.length + after.delays.length === 0 ? null : after;
}

/** Uses up and returns the first fault that matches a message. */
function triggerFault(draft: Draft, socket: Socket, frame: Frame): RequestFault | null {
  const pending = draft.state.requestFaults?.pending ?? [];
  const index = pending.findIndex(
    ({ api, action, topic, connection, correlationId }) =>
      api === frame.api &&
      (connection === null || mapGet(draft.state.connections, String(connection)) === socket.id) &&
      (correlationId === null || correlationId === frame.correlationId) &&
      action.endsWith('Response') === (frame.kind === 'response') &&
      (topic === null || namesTopic(asOnWire(frame).body, topic)),
  );
  const fault = pending[index];
  if (fault === undefined) return null;
  const { api, action, delayMs, error, count } = fault;
  changeFaults(draft, () => ({
    pending: pending.map((one, i) => (i === index ? { ...one, count: count - 1 } : one)).filter((one) => one.count > 0),
  }));
  trace(draft, {
    type: 'FaultTriggered',
    api,
    action,
    delayMs,
    error,
    peer: hostOf(draft, socket.peer),
    acknowledged: acknowledgedBy(asOnWire(frame)),
  });
  return fault;
}

/** Removes the fields that the frame's version lacks. A frame from another Worker has already lost them. */
function asOnWire(frame: Frame): Frame {
  return decodeFrame(encodeFrame(frame), frame);
}

/** Returns whether a message's body names a topic. A topic that does not exist yet has no id. */
export function namesTopic(value: unknown, topic: { readonly name: string; readonly id: Uuid | undefined }): boolean {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false;
  return Object.entries(value).some(([field, inner]: [string, unknown]) => {
    if (field === 'topicId') return inner === topic.id;
    return /^(name|topic|topicNames?)$/.test(field) ? [inner].flat().includes(topic.name) : namesTopic(inner, topic);
  });
}

function acknowledgedBy(frame: Frame): readonly AcknowledgedBatch[] {
  if (frame.kind !== 'response' || frame.api !== 'Produce') return [];
  return frame.body.responses.flatMap(({ name, topicId, partitionResponses }) =>
    partitionResponses
      .filter(({ errorCode }) => errorCode === 0)
      .map(({ index, baseOffset }) => ({ name, topicId, partition: index, baseOffset })),
  );
}

/** Closes a connection at both ends, because TCP cannot lose a message and deliver the next one. */
export function dropConnection(draft: Draft, socket: Socket): void {
  closeSocket(draft, socket);
  const { incarnation } = draft.state.process;
  schedule(draft, {
    atUs: draft.nowUs + 1,
    class: EVENT_CLASS.timer,
    input: { type: 'connectionDropped', socket, incarnation },
  });
}
