import { required } from '../kernel/assert.ts';
import type { Mutable } from '../kernel/mutable.ts';
import { EVENT_CLASS } from './contract.ts';
import { schedule, type Draft } from './draft.ts';
import { cardBusyUs, changedLoad, type CardSide, type NetworkCard } from './load-state.ts';

const US_PER_SECOND = 1_000_000;
/** A transfer with less than this left is complete, so that a rounding error needs no further event. */
const ROUNDING_BYTES = 0.001;

/** Returns whether a socket's traffic passes a network card with a limited speed. Loopback traffic does not. */
export function usesCard({ environment: { spec } }: Draft, peer: number): boolean {
  return spec.profile.hardware?.networkBytesPerSecond !== undefined && peer !== spec.rank;
}

export function isOnCard(draft: Draft, side: CardSide, socket: number): boolean {
  return draft.state.load[side].transfers.some((transfer) => transfer.socket === socket);
}

export function startTransfer(
  draft: Draft,
  side: CardSide,
  { socket, sizeBytes }: { readonly socket: number; readonly sizeBytes: number },
): void {
  const card = updatedCard(draft, side);
  card.transfers = [...card.transfers, { socket, endBytes: card.progressBytes + sizeBytes }];
  putCard(draft, side, card);
}

/** Handles a card's event, and returns the sockets whose transfers are complete. */
export function takeCompleteTransfers(draft: Draft, side: CardSide): readonly number[] {
  if (draft.state.load[side].dueUs !== draft.nowUs) return [];
  const card = updatedCard(draft, side);
  const complete = card.transfers.filter(({ endBytes }) => endBytes - card.progressBytes < ROUNDING_BYTES);
  card.transfers = card.transfers.filter((transfer) => !complete.includes(transfer));
  card.dueUs = Infinity;
  putCard(draft, side, card);
  return complete.map(({ socket }) => socket);
}

export function cancelTransfer(draft: Draft, side: CardSide, socket: number): void {
  if (!isOnCard(draft, side, socket)) return;
  const card = updatedCard(draft, side);
  card.transfers = card.transfers.filter((transfer) => transfer.socket !== socket);
  putCard(draft, side, card);
}

/** Cancels a socket's transfers in both directions. */
export function leaveCards(draft: Draft, socket: number): void {
  cancelTransfer(draft, 'in', socket);
  cancelTransfer(draft, 'out', socket);
}

function bytesPerUs(draft: Draft): number {
  return required(draft.environment.spec.profile.hardware?.networkBytesPerSecond, 'a network card') / US_PER_SECOND;
}

/** Returns a copy of a card with its progress until now. */
function updatedCard(draft: Draft, side: CardSide): Mutable<NetworkCard> {
  const card = draft.state.load[side];
  const { transfers, dueUs } = card;
  const progressBytes =
    transfers.length === 0
      ? 0
      : card.progressBytes + ((draft.nowUs - card.updatedUs) * bytesPerUs(draft)) / transfers.length;
  return { transfers, progressBytes, updatedUs: draft.nowUs, busyUs: cardBusyUs(card, draft.nowUs), dueUs };
}

/** Stores a card, with an event no later than the end of its next transfer. An early event only schedules another. */
function putCard(draft: Draft, side: CardSide, card: Mutable<NetworkCard>): void {
  if (card.transfers.length > 0) {
    let endBytes = Infinity;
    for (const transfer of card.transfers) endBytes = Math.min(endBytes, transfer.endBytes);
    const leftUs = ((endBytes - card.progressBytes) * card.transfers.length) / bytesPerUs(draft);
    const atUs = draft.nowUs + Math.max(1, Math.ceil(leftUs));
    if (atUs < card.dueUs) {
      card.dueUs = atUs;
      schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'cardDue', side } });
    }
  }
  draft.state.load = changedLoad(draft.state.load, side === 'in' ? { in: card } : { out: card });
}
