import { newChecker, observe, observePackets } from '../engine/invariants/checker.ts';
import type { Packet, TraceRecord } from '../engine/machine/contract.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { checkpointWorld, restoreWorld } from '../engine/world/world.ts';
import { newPlayer, playUntil, type Player } from '../runtime/in-process/player.ts';

interface Observers {
  readonly onTrace?: (record: TraceRecord) => void;
  readonly sink?: { readonly packets: (packets: readonly Packet[]) => void };
}

interface Boot {
  readonly player: Player;
  readonly outputs: readonly (TraceRecord | Packet[])[];
}

const boots = new Map<string, Boot>();

/**
 * Returns a player at `untilMs`. Equal scenarios are played only once, and then restored from a checkpoint. The
 * invariants and the observers still receive every record and packet from the start.
 */
export function bootedPlayer(scenario: Scenario, untilMs: number, options: Observers = {}): Player {
  const key = JSON.stringify([scenario, untilMs]);
  const { player, outputs } = boots.get(key) ?? boot(scenario, untilMs);
  boots.set(key, { player, outputs });
  const world = restoreWorld(player.world, checkpointWorld(player.world));
  const checker = newChecker(world);
  for (const output of outputs) {
    if (Array.isArray(output)) {
      observePackets(checker, output);
      options.sink?.packets(output);
    } else {
      observe(checker, output);
      options.onTrace?.(output);
    }
  }
  return { world, checker, pending: [...player.pending], rejections: [...player.rejections], options };
}

function boot(scenario: Scenario, untilMs: number): Boot {
  const outputs: (TraceRecord | Packet[])[] = [];
  const player = newPlayer(scenario, {
    unchecked: true,
    onTrace: (record) => outputs.push(record),
    sink: { packets: (packets) => outputs.push([...packets]) },
  });
  playUntil(player, untilMs);
  return { player, outputs };
}
