import type { MachineRole } from '../../engine/machine/contract.ts';
import type { Programs } from '../../engine/machine/process-kinds.ts';
import { NOT_STARTED } from './not-started.ts';

const LOAD: Readonly<Record<MachineRole, () => Promise<Programs>>> = {
  zookeeper: async () => (await import('../../engine/machine/programs/zookeeper.ts')).ZOOKEEPER_PROGRAMS,
  controller: async () => (await import('../../engine/machine/programs/controller.ts')).KRAFT_PROGRAMS,
  broker: async () => (await import('../../engine/machine/programs/broker.ts')).BROKER_PROGRAMS,
  client: async () => (await import('../../engine/machine/programs/clients.ts')).CLIENT_PROGRAMS,
};

/** Loads only the code for one kind of machine. */
export function loadPrograms(role: MachineRole): Promise<Programs> {
  return LOAD[role]().catch((cause: unknown) => {
    throw new Error(NOT_STARTED, { cause });
  });
}
