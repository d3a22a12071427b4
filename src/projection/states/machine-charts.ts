import type { Chart } from '../../engine/kernel/chart.ts';
import type { BrokerView, ProcessView } from '../view.ts';

/** The engine's statecharts, re-exported for the components that draw them. */
export { PARTITION_CHART, REPLICA_CHART } from '../../engine/control-plane/zookeeper/controller/charts.ts';
export { GROUP_CHART } from '../../engine/broker/groups/charts.ts';
export { CONSUMER_GROUP_CHART } from '../../engine/broker/groups/consumer-group.ts';
export { TRANSACTION_CHART } from '../../engine/broker/transactions/charts.ts';
export { MEMBER_CHART } from '../../engine/client/consumer/state/group-member.ts';
export { TRANSACTION_MANAGER_CHART } from '../../engine/client/producer/transaction-manager.ts';
export type { Chart } from '../../engine/kernel/chart.ts';

/** The transitions of `ProcessView`. A test checks them against runs with faults. */
export const PROCESS_CHART: Chart<ProcessView> = {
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
export const SESSION_CHART: Chart<BrokerView['session']> = {
  initial: 'none',
  states: {
    none: { on: { CONNECTING: 'connecting' } },
    connecting: { on: { CONNECTED: 'connected', EXPIRED: 'expired', NONE: 'none' } },
    connected: { on: { CONNECTING: 'connecting', EXPIRED: 'expired', NONE: 'none' } },
    // The status stays `expired` until a new session is connected.
    expired: { on: { CONNECTED: 'connected', NONE: 'none' } },
  },
};
