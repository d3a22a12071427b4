import type { ExternalCommand } from '../client/external/external-client.ts';
import type { Runner } from '../machine/runner.ts';
import type { CommandFor } from './command.ts';
import { runnerOf, type World } from './world-state.ts';
import { base64Decode } from '../kernel/base64.ts';
import { LIMITS } from '../kernel/limits.ts';

/** Returns whether a machine represents a real client. */
export function isExternal(runner: Runner | undefined): boolean {
  return runner?.environment.spec.process.kind === 'external';
}

/** Returns why a real client's command cannot be applied, or null if it can. */
export function checkExternalCommand(world: World, command: CommandFor<'external'>): string | null {
  if (command.type === 'stepClock') {
    const dateMs = world.scenario.cluster.epochMs + world.nowUs / 1000 + command.offsetMs;
    return dateMs >= 0 && dateMs <= LIMITS.timestampMs ? null : 'The date must be in the years 1970 to 9999.';
  }
  if (command.type === 'addExternalClient')
    return runnerOf(world, command.name) === undefined ? null : `A machine named ${command.name} already exists.`;
  return isExternal(runnerOf(world, command.client)) ? null : `There is no real client named ${command.client}.`;
}

/** Returns the input of the `external` process for a command. */
export function externalInputOf(
  command: Exclude<CommandFor<'external'>, { type: 'addExternalClient' | 'stepClock' }>,
): ExternalCommand {
  if (command.type !== 'externalSend') return command;
  const { type, connection, frame } = command;
  return { type, connection, frame: typeof frame === 'string' ? base64Decode(frame) : frame };
}
