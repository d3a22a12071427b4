import type { TraceRecord } from '../engine/machine/contract.ts';
import { give, playUntil, type Player } from '../runtime/in-process/player.ts';
import { isTransactional } from './fault-generator.ts';
import { LASTING } from './operator.ts';
import { PAYER, transactionStateOf } from './producers.ts';

/** Exactly once: offsets that go with a transaction count with it or not at all. Each one of a seed is another number, so each can be followed. */
const GROUP = 'copiers';
const EVERY_MS = 250;

function copiesOffsets(seed: number): boolean {
  return isTransactional(seed) && (seed % 5 === 2 || seed % 5 === 3);
}

/** How a seed is played on. In some, the transactional producer adds one offset to each transaction, and is started anew when it has been fenced, as applications are. */
export function copyingPlay(player: Player, seed: number): (untilMs: number) => void {
  let stateBefore: string | undefined;
  return (untilMs) => {
    const firstMs = (Math.floor(player.world.nowUs / 1000 / EVERY_MS) + 1) * EVERY_MS;
    for (let atMs = firstMs; copiesOffsets(seed) && atMs < untilMs; atMs += EVERY_MS) {
      playUntil(player, atMs);
      const state = transactionStateOf(player.world, PAYER);
      if (state === 'FATAL_ERROR') give(player, { type: 'killProcess', machine: PAYER });
      else if (stateBefore === 'FATAL_ERROR') give(player, { type: 'start', machine: PAYER });
      else if (state === 'IN_TRANSACTION' && stateBefore !== state)
        give(player, {
          type: 'sendOffsetsToTransaction',
          client: PAYER,
          group: GROUP,
          offsets: [{ topic: LASTING, partition: 0, offset: atMs / EVERY_MS }],
        });
      stateBefore = state;
    }
    playUntil(player, untilMs);
  };
}

/** Offsets by what became of their transaction, and those that the group's coordinator made count. */
export interface CopiedOffsets {
  readonly open: number[];
  readonly aborted: number[];
  readonly counted: number[];
}

export function noteCopiedOffsets({ open, aborted, counted }: CopiedOffsets, { event }: TraceRecord): void {
  if (event.type === 'TransactionBegun') open.length = 0;
  else if (event.type === 'TransactionOffsetsSent') open.push(...event.offsets.map(({ offset }) => offset));
  else if (event.type === 'TransactionAborted') aborted.push(...open);
  else if (event.type === 'OffsetsCommitted' && event.groupId === GROUP)
    counted.push(...event.offsets.map(({ offset }) => offset));
}

export function wronglyCounted({ aborted, counted }: CopiedOffsets): string[] {
  return aborted
    .filter((offset) => counted.includes(offset))
    .map((offset) => `offset ${offset} of group ${GROUP} counts, though its transaction was aborted`);
}
