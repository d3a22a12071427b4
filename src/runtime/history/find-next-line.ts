import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { checkpointWorld, issueCommand, restoreWorld, runUntil } from '../../engine/world/world.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';

/** This covers a session timeout of 45 s and the rebalance after it. */
const HORIZON_US = 60_000_000;
const STEP_US = 100_000;

/**
 * Returns the time just after an application next reaches a line with work to do, throws or ends, by running a copy of
 * the world with its upcoming commands. If no work comes, it is the next line of the idle loop, or else null.
 */
export function findNextLine(world: World, upcoming: readonly SharedCommand[]): InstantUs | null {
  const ahead = restoreWorld(world, checkpointWorld(world));
  const commands = [...upcoming];
  const found: Record<'busy' | 'idle', InstantUs | null> = { busy: null, idle: null };
  const trace = ({ id, event }: TraceRecord): void => {
    if (event.type === 'LineReached') found[event.isIdle ? 'idle' : 'busy'] ??= id.atUs + 1;
    if (event.type === 'ExceptionThrown' || (event.type === 'ProcessExited' && event.code === 0))
      found.busy ??= id.atUs + 1;
  };
  while (found.busy === null && ahead.nowUs < world.nowUs + HORIZON_US) {
    const [next] = commands;
    if (next !== undefined && next.atUs <= ahead.nowUs) {
      issueCommand(ahead, next.command);
      commands.shift();
    } else runUntil(ahead, Math.min(ahead.nowUs + STEP_US, next?.atUs ?? Infinity), { trace });
  }
  return found.busy ?? found.idle;
}
