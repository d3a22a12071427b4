import type { DiskFailure } from '../kernel/system.ts';
import { takeLogDirOffline } from '../broker/replication/log-dir-failure.ts';
import { logDirOfPath, namesOf, withoutDir, type LogDir, type LogDirs } from '../broker/contract/log-dirs.ts';
import { setBroker, updateState, type KafkaServerState, type Work } from './kafka-server-state.ts';
import {
  type AdapterEffect,
  type AdapterScope,
  brokerScope,
} from '../control-plane/zookeeper/broker-adapter/contract.ts';
import { translateEffects } from '../control-plane/zookeeper/broker-adapter/adapter.ts';
import { type DirFailure, withoutLoadedDir, traceLogDirFailure } from './load-broker-logs.ts';

export function noUsableLogDir(dirs: readonly LogDir[]): string {
  return `Shutdown broker because none of the specified log dirs from ${namesOf(dirs)} can be created or validated`;
}

/** Returns the current log dirs. Before loading and after closing, all count as online. */
function logDirsOf({ phase, broker, brokerConfig }: KafkaServerState): LogDirs {
  if (phase.name === 'starting') return phase.logDirs;
  if (phase.name === 'recovering') return phase.loaded.logDirs;
  return broker?.logDirs ?? { online: brokerConfig.logDirs, offline: [] };
}

/** Returns the online log dir of a failed system call, or null if it is already offline. */
export function failedDirOf(state: KafkaServerState, failure: DiskFailure): DirFailure | null {
  const dir = logDirOfPath(logDirsOf(state), failure.path);
  return dir === undefined ? null : { dir, ...failure };
}

/**
 * Takes a failed log dir offline so that the step can be rerun without it (LogManager.handleLogDirFailure). If it was
 * the last one, the process halts without a controlled shutdown (Exit.halt) and this returns false.
 */
export function handleLogDirFailure(
  work: Work,
  failure: DirFailure,
  perform: (effect: AdapterEffect) => void,
): boolean {
  const dirs = logDirsOf(work.state);
  traceFailure(work, failure);
  if (dirs.online.length <= 1) {
    const reason = `Shutdown broker because all log dirs in ${namesOf(work.state.brokerConfig.logDirs)} have failed`;
    work.scope.effects.push({ type: 'exit', code: 1, reason });
    return false;
  }
  const { phase, broker } = work.state;
  if (phase.name === 'starting') updateState(work, { phase: { ...phase, logDirs: withoutDir(dirs, failure.dir) } });
  else if (phase.name === 'recovering')
    updateState(work, { phase: { ...phase, loaded: withoutLoadedDir(phase.loaded, failure.dir) } });
  else if (broker !== null) {
    const scope: AdapterScope = { context: work.scope.context, effects: [] };
    const next = takeLogDirOffline(broker, failure.dir, brokerScope(scope));
    setBroker(work, translateEffects({ broker: next, adapter: work.state.brokerAdapter }, scope));
    for (const effect of scope.effects) perform(effect);
  }
  return true;
}

export function traceFailure({ scope, state }: Work, failure: DirFailure): void {
  traceLogDirFailure(
    scope,
    { brokerId: state.config.brokerId, broker: state.broker },
    { ...failure, reason: failure.path },
  );
}
