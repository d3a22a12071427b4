import { mapValues } from '../kernel/persistent-map.ts';
import type { Draft } from './draft.ts';
import { dropConnection } from './intercept.ts';
import type { CardSide } from './load-state.ts';
import { takeCompleteTransfers } from './network-card.ts';
import { socketById } from './network.ts';
import { deliver } from './process-slot.ts';
import { isReadable, receiveBuffered, setUnread } from './receive-buffer.ts';
import { freeThreads, startNextRequest } from './request-threads.ts';
import { discardUnsent, sendBuffered, sendFirst } from './send-buffer.ts';
import { changeBuffers } from './socket-buffers.ts';

/** Ends a step by sending, receiving and starting all that the step has made possible. */
export function advanceSockets(draft: Draft): void {
  // A buffered message carries its own wait for the disk.
  draft.stallUs = 0;
  while (sendChanged(draft)) draft.stallUs = 0;
  readWaiting(draft);
  for (const id of draft.changedBuffers?.keys() ?? []) {
    const socket = socketById(draft, id);
    if (socket?.status === 'open') receiveBuffered(draft, socket);
  }
  while (startNextRequest(draft)) readWaiting(draft);
}

/** Sends what the changed sockets have buffered. Returns whether that ran the process, which may have written more. */
function sendChanged(draft: Draft): boolean {
  for (const [id, { outgoing }] of draft.changedBuffers ?? []) {
    if (outgoing.length === 0) continue;
    const writtenCount = sendBuffered(draft, id);
    for (let i = 0; i < writtenCount; i++) reportWritten(draft, id);
    if (writtenCount > 0) return true;
  }
  return false;
}

function reportWritten(draft: Draft, id: number): void {
  const socket = socketById(draft, id);
  if (socket?.status === 'open')
    deliver(draft, { type: 'written', owner: socket.owner, connection: socket.connection });
}

/** Reads the sockets that have waited for the process, in the order in which they began to wait. */
function readWaiting(draft: Draft): void {
  for (const id of draft.state.load.unreadSockets) {
    const socket = socketById(draft, id);
    if (socket?.status !== 'open' || socket.buffers === null) setUnread(draft, id, null);
    else if (isReadable(draft, socket, socket.buffers)) receiveBuffered(draft, socket);
  }
}

export function onCardDue(draft: Draft, side: CardSide): void {
  for (const id of takeCompleteTransfers(draft, side))
    if (side === 'in') changeBuffers(draft, id).receivedCount += 1;
    else if (sendFirst(draft, id)) reportWritten(draft, id);
}

export function onSocketDue(draft: Draft, id: number): void {
  freeThreads(draft);
  if (socketById(draft, id) !== undefined) changeBuffers(draft, id);
}

/** Resets the connections that wait for a flush, after one has failed, so that they acknowledge nothing. */
export function dropBlockedSockets(draft: Draft): void {
  for (const socket of mapValues(draft.state.sockets)) {
    if ((socket.buffers?.blockedUntilUs ?? 0) <= draft.nowUs) continue;
    discardUnsent(draft, socket);
    const emptied = socketById(draft, socket.id);
    if (emptied?.status === 'open') dropConnection(draft, emptied);
  }
}
