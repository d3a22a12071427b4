import type { ProcessSlot } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { ProcessView } from '../view.ts';
import type { ProcessState } from '../../engine/machine/process-kinds.ts';
import { isClientProgram } from '../../engine/world/client-kinds.ts';

export function processOf(runner: Runner): ProcessView {
  const { power, process, stepCount } = runner.state;
  // A new client's machine is powered on by its first step, and the page can draw it before that.
  if (power === 'off') return stepCount === 0 && isClientProgram(runner.environment.spec.process) ? 'starting' : 'off';
  switch (process.status) {
    case 'starting':
    case 'paused':
    case 'killed':
      return process.status;
    case 'running':
      return isStopping(process.state) ? 'stopping' : isJoining(process.state) ? 'starting' : 'running';
    case 'exited':
    case 'off':
      return 'stopped';
  }
}

/** Returns whether a server was paused during its shutdown. */
export function stopsWhenResumed({ status, state }: ProcessSlot): boolean {
  return status === 'paused' && isStopping(state);
}

function isStopping(state: ProcessState | null): boolean {
  if (state?.kind === 'kraft') {
    const { exit, raft, brokerServer } = state.state;
    return exit !== null || raft.shuttingDown || brokerServer?.lifecycle.state === 'PENDING_CONTROLLED_SHUTDOWN';
  }
  if (state?.kind !== 'kafka') return false;
  const { name } = state.state.phase;
  return name === 'controlledShutdown' || name === 'stopping' || name === 'closing';
}

/**
 * A broker counts as starting until it is registered in ZooKeeper, or until it is first unfenced in KRaft mode. Log
 * recovery is reported separately, as `recovering`.
 */
function isJoining(state: ProcessState | null): boolean {
  if (state?.kind === 'kraft') {
    const { brokerServer } = state.state;
    return (
      brokerServer !== null &&
      brokerServer.phase.name !== 'recovering' &&
      ['STARTING', 'RECOVERY'].includes(brokerServer.lifecycle.state)
    );
  }
  return state?.kind === 'kafka' && (state.state.phase.name === 'starting' || state.state.phase.name === 'registering');
}
