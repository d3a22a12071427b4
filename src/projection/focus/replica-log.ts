import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import type { FileTree } from '../../engine/kernel/files.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { segmentList, type LogState } from '../../engine/log/log-state.ts';
import { brokerInProcess, brokerOfProgram } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { LogPart } from '../log-holes.ts';
import { storedSegments } from '../replica-rows.ts';
import type { PartitionKey } from '../view.ts';

export function brokerRunner({ runners }: World, brokerId: number): Runner | undefined {
  return runners.find((one) => brokerOfProgram(one.environment.spec.process)?.brokerId === brokerId);
}

/** Returns a replica's log in memory, or the broker's files if it has not loaded the log. */
export function logSource({ state }: Runner, key: PartitionKey): LogState | FileTree {
  const broker = brokerInProcess(state.process.state);
  return (broker === null ? undefined : mapGet(broker.partitions, key)?.log) ?? state.disk.cache;
}

export function logParts(runner: Runner, source: LogState | FileTree, key: PartitionKey): readonly LogPart[] {
  if ('logEndOffset' in source) return segmentList(source);
  const program = brokerOfProgram(runner.environment.spec.process);
  return storedSegments(source, program === null ? [] : resolveLogDirs(program.configs), key);
}
