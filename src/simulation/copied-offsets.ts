import type { TraceRecord } from '../engine/machine/contract.ts';
import { issueCommandNow, playUntil, type Player } from '../runtime/in-process/player.ts';
import { STABLE_TOPIC } from './operator.ts';
import { TRANSACTIONAL_PRODUCER, transactionStateOf } from './producers.ts';

/**
 * The group whose offsets are committed in transactions to check exactly-once delivery. Each offset in a run is unique,
 * so that it can be tracked.
 */
const GROUP = 'copiers';
const EVERY_MS = 250;

/**
 * Returns the function that advances a seed's run. With `copies`, it adds an offset to each transaction and restarts
 * the producer after fencing, as an application would.
 */
export function createSeedPlayer(player: Player, copies: boolean): (untilMs: number) => void {
  let stateBefore: string | undefined;
  return (untilMs) => {
    const firstMs = (Math.floor(player.world.nowUs / 1000 / EVERY_MS) + 1) * EVERY_MS;
    for (let atMs = firstMs; copies && atMs < untilMs; atMs += EVERY_MS) {
      playUntil(player, atMs);
      const state = transactionStateOf(player.world, TRANSACTIONAL_PRODUCER);
      if (state === 'FATAL_ERROR') issueCommandNow(player, { type: 'killProcess', machine: TRANSACTIONAL_PRODUCER });
      else if (stateBefore === 'FATAL_ERROR')
        issueCommandNow(player, { type: 'start', machine: TRANSACTIONAL_PRODUCER });
      else if (state === 'IN_TRANSACTION' && stateBefore !== state)
        issueCommandNow(player, {
          type: 'sendOffsetsToTransaction',
          client: TRANSACTIONAL_PRODUCER,
          group: GROUP,
          offsets: [{ topic: STABLE_TOPIC, partition: 0, offset: atMs / EVERY_MS }],
        });
      stateBefore = state;
    }
    playUntil(player, untilMs);
  };
}

/** The offsets of open and aborted transactions, and those that the group coordinator applied. */
export interface CopiedOffsets {
  readonly open: number[];
  readonly aborted: number[];
  readonly counted: number[];
}

export function trackCopiedOffsets({ open, aborted, counted }: CopiedOffsets, { event, host }: TraceRecord): void {
  if (event.type !== 'OffsetsCommitted' && host !== TRANSACTIONAL_PRODUCER) return;
  if (event.type === 'TransactionBegun') open.length = 0;
  else if (event.type === 'TransactionOffsetsSent') open.push(...event.offsets.map(({ offset }) => offset));
  else if (event.type === 'TransactionAborted') aborted.push(...open);
  else if (event.type === 'OffsetsCommitted' && event.groupId === GROUP)
    counted.push(...event.offsets.map(({ offset }) => offset));
}

export function abortedButCommitted({ aborted, counted }: CopiedOffsets): string[] {
  return aborted
    .filter((offset) => counted.includes(offset))
    .map((offset) => `offset ${offset} of group ${GROUP} counts, though its transaction was aborted`);
}
