import type { MachineKind } from '../../engine/machine/contract.ts';
import type { Programs } from '../../engine/machine/process-kinds.ts';
import { NOT_STARTED } from './not-started.ts';

const LOAD: Readonly<Record<MachineKind, () => Promise<Programs>>> = {
  zookeeper: async () => (await import('../../engine/machine/programs/zookeeper.ts')).ZOOKEEPER_PROGRAMS,
  broker: async () => (await import('../../engine/machine/programs/broker.ts')).BROKER_PROGRAMS,
  client: async () => (await import('../../engine/machine/programs/clients.ts')).CLIENT_PROGRAMS,
};

/** Fetches the code of one kind of machine, and of no other. */
export function loadPrograms(kind: MachineKind): Promise<Programs> {
  return LOAD[kind]().catch((cause: unknown) => {
    throw new Error(NOT_STARTED, { cause });
  });
}
