import type { MachineEvent } from '../../engine/machine/contract.ts';

/** Returns whether an input needs the disk content of a powered-off machine, as a start or a page corruption does. */
export function needsDevice(input: MachineEvent['input']): boolean {
  return input.type === 'command' && ['start', 'corruptPage', 'replaceDisk'].includes(input.command.type);
}
