import type { MachineRole } from '../contract.ts';
import type { Programs } from '../process-kinds.ts';
import { BROKER_PROGRAMS } from './broker.ts';
import { CLIENT_PROGRAMS } from './clients.ts';
import { ZOOKEEPER_PROGRAMS } from './zookeeper.ts';
import { KRAFT_PROGRAMS } from './controller.ts';

/** All programs, for hosts that run an entire world in one thread. */
export const PROGRAMS: Readonly<Record<MachineRole, Programs>> = {
  zookeeper: ZOOKEEPER_PROGRAMS,
  controller: KRAFT_PROGRAMS,
  broker: BROKER_PROGRAMS,
  client: CLIENT_PROGRAMS,
};
