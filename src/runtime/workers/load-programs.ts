import type { ProgramGroup, Programs } from '../../engine/machine/process-kinds.ts';
import { lazyCode, type LazyCode } from './lazy-code.ts';

export const LAZY_PROGRAMS: Readonly<Record<ProgramGroup, LazyCode<Programs>>> = {
  zookeeper: lazyCode(async () => (await import('../../engine/machine/programs/zookeeper.ts')).ZOOKEEPER_PROGRAMS),
  kraft: lazyCode(async () => (await import('../../engine/machine/programs/kraft.ts')).KRAFT_PROGRAMS),
  clients: lazyCode(async () => (await import('../../engine/machine/programs/clients.ts')).CLIENT_PROGRAMS),
};

/** Loads only the code for one kind of machine. */
export function loadPrograms(group: ProgramGroup): Promise<Programs> {
  return LAZY_PROGRAMS[group].load();
}
