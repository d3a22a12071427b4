import type { CommandRejection } from '../../scenario/claims/claim-context.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { newChecker, observe, observePackets, type Checker } from '../../engine/invariants/checker.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import {
  issueCommand,
  runUntil,
  traceHash,
  type WorldSink,
  type WorldCheckpoint,
  restoreWorld,
} from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import type { World } from '../../engine/world/world-state.ts';

/** A scenario that is played in this thread with invariant checking. */
export interface Player {
  readonly world: World;
  readonly checker: Checker;
  /** The scenario's commands that have not been issued yet, in time order. */
  readonly pending: TimedCommand[];
  /** The commands that the world rejected, with time and reason. */
  readonly rejections: CommandRejection[];
  readonly options: PlayerOptions;
}

export interface PlayerOptions {
  readonly seed?: number;
  readonly onTrace?: (record: TraceRecord, world: World) => void;
  readonly sink?: Omit<WorldSink, 'trace'>;
  /** Chooses where a window ends, after `from` and no later than `to`. Results must not depend on it. */
  readonly cut?: (from: InstantUs, to: InstantUs) => InstantUs;
  /** Disables invariant checking, for benchmarks. */
  readonly unchecked?: boolean;
}

export function newPlayer(scenario: Scenario, options: PlayerOptions = {}): Player {
  const pending = scenario.commands.slice().sort((a, b) => a.atMs - b.atMs);
  const world = newWorld(scenario, options.seed, { codecs });
  return { world, checker: newChecker(world), pending, rejections: [], options };
}

/** Plays up to `untilMs` and issues the scenario's commands at their times. */
export function playUntil(player: Player, untilMs: number): void {
  const untilUs = Math.round(untilMs * 1000);
  const { pending } = player;
  const firstLater = pending.findIndex(({ atMs }) => Math.round(atMs * 1000) > untilUs);
  for (const { atMs, command } of pending.splice(0, firstLater < 0 ? pending.length : firstLater)) {
    runTo(player, Math.round(atMs * 1000));
    issueCommandNow(player, command);
  }
  runTo(player, untilUs);
}

/** Issues a command now. A rejection is recorded and returned. */
export function issueCommandNow(player: Player, command: Command): CommandRejection | null {
  const outcome = issueCommand(player.world, command);
  if (outcome.ok) return null;
  const rejection: CommandRejection = { atUs: player.world.nowUs, command, reason: outcome.reason };
  player.rejections.push(rejection);
  return rejection;
}

function runTo(player: Player, untilUs: InstantUs): void {
  const { options, checker } = player;
  const watched = options.unchecked !== true;
  const sink: WorldSink = {
    ...options.sink,
    ...(watched || options.onTrace !== undefined
      ? {
          trace: (record: TraceRecord): void => {
            if (watched) observe(checker, record);
            options.onTrace?.(record, player.world);
          },
        }
      : {}),
  };
  if (watched)
    sink.packets = (packets) => {
      observePackets(checker, packets);
      options.sink?.packets?.(packets);
    };
  runUntil(player.world, untilUs, sink, options.cut);
}

export function hashOf(player: Player): string {
  return traceHash(player.world);
}

/** Returns a player that continues from a checkpoint of the same cluster. It cannot check invariants, which need the whole trace. */
export function playerFrom(scenario: Scenario, checkpoint: WorldCheckpoint, options: PlayerOptions = {}): Player {
  const player = newPlayer(scenario, { ...options, unchecked: true });
  return { ...player, world: restoreWorld(player.world, checkpoint) };
}
