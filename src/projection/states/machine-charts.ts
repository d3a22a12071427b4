import type { TransitionTable } from '../../engine/kernel/transition-table.ts';
import type { BrokerView, ProcessView } from '../view.ts';

/** The engine's statecharts, re-exported for the components that draw them. */
export {
  PARTITION_TRANSITIONS,
  REPLICA_TRANSITIONS,
} from '../../engine/control-plane/zookeeper/controller/transitions.ts';
export { GROUP_TRANSITIONS } from '../../engine/broker/groups/transitions.ts';
export { CONSUMER_GROUP_TRANSITIONS } from '../../engine/broker/groups/consumer-group.ts';
export { TRANSACTION_TRANSITIONS } from '../../engine/broker/transactions/transitions.ts';
export { MEMBER_TRANSITIONS } from '../../engine/client/consumer/state/group-member.ts';
export { TRANSACTION_MANAGER_TRANSITIONS } from '../../engine/client/producer/transaction-manager.ts';
export type { TransitionTable } from '../../engine/kernel/transition-table.ts';

/** The transitions of `ProcessView`. A test checks them against runs with faults. */
export const PROCESS_CHART: TransitionTable<ProcessView> = {
  initial: 'off',
  states: {
    off: { on: { STARTING: 'starting', STOPPED: 'stopped' } },
    stopped: { on: { STARTING: 'starting', OFF: 'off' } },
    starting: { on: { RUNNING: 'running', KILLED: 'killed', PAUSED: 'paused', STOPPING: 'stopping', OFF: 'off' } },
    running: { on: { STOPPING: 'stopping', KILLED: 'killed', PAUSED: 'paused', OFF: 'off' } },
    paused: { on: { RUNNING: 'running', KILLED: 'killed', OFF: 'off' } },
    stopping: { on: { STOPPED: 'stopped', KILLED: 'killed', OFF: 'off' } },
    killed: { on: { STARTING: 'starting', OFF: 'off' } },
  },
};

/** The transitions of a broker's own view of its ZooKeeper session. */
export const SESSION_CHART: TransitionTable<BrokerView['session']> = {
  initial: 'none',
  states: {
    none: { on: { CONNECTING: 'connecting' } },
    connecting: { on: { CONNECTED: 'connected', EXPIRED: 'expired', NONE: 'none' } },
    connected: { on: { CONNECTING: 'connecting', EXPIRED: 'expired', NONE: 'none' } },
    // The status stays `expired` until a new session is connected.
    expired: { on: { CONNECTED: 'connected', NONE: 'none' } },
  },
};
