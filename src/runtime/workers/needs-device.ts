import type { MachineEvent } from '../../engine/machine/contract.ts';

/** What a machine without power cannot take while its disk is put away: a start, and a bit that flips on it. */
export function needsDevice(input: MachineEvent['input']): boolean {
  return input.type === 'command' && (input.command.type === 'start' || input.command.type === 'corruptPage');
}
