import type { MachineState } from '../../engine/machine/contract.ts';
import { isFailure } from '../../engine/machine/exit-code.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { MachineView } from '../machines-view.ts';
import { memoize } from '../memoize.ts';
import { diskOf } from '../replica-rows.ts';
import { stopsWhenResumed } from './process-view.ts';

const BLOCK_BYTES = 4096;

/** Returns what the operating system knows of each machine, without those that were removed. */
export function machinesOf({ runners }: World): readonly MachineView[] {
  return runners.flatMap((runner) => (runner.state.isRetired ? [] : machineRow(runner, runner.state)));
}

const machineRow = memoize((runner: Runner, { power, process, disk }: MachineState): MachineView => {
  const { status, exitCode, restartsLeft, statusSinceUs, listening } = process;
  const { flushedBytes, dirtyBytes, faults } = diskOf(disk);
  return {
    host: runner.environment.spec.host,
    isPoweredOn: power === 'on',
    status,
    statusSinceUs,
    exitCode,
    willRestart: exitCode !== null && isFailure(exitCode) && restartsLeft > 0,
    stopsWhenResumed: stopsWhenResumed(process),
    ports: listening,
    usedBytes: Math.ceil((flushedBytes + dirtyBytes) / BLOCK_BYTES) * BLOCK_BYTES,
    diskFaults: faults,
  };
});
