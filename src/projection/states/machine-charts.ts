import type { Chart } from '../../engine/kernel/chart.ts';
import type { BrokerView, ProcessView } from '../view.ts';

/** The engine's own charts, for those who draw them. */
export { PARTITION_CHART, REPLICA_CHART } from '../../engine/control-plane/zookeeper/controller/charts.ts';
export { GROUP_CHART } from '../../engine/broker/group-coordinator/charts.ts';
export { CONSUMER_GROUP_CHART } from '../../engine/broker/group-coordinator/modern/consumer-group.ts';
export { TRANSACTION_CHART } from '../../engine/broker/transaction-coordinator/charts.ts';
export { MEMBER_CHART } from '../../engine/client/consumer/group/group-member.ts';
export { TRANSACTION_MANAGER_CHART } from '../../engine/client/producer/transaction-manager.ts';
export type { Chart } from '../../engine/kernel/chart.ts';

/** What may become of a machine's process. The view tells these states; a test holds the chart against runs with faults. */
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

/** A broker's session with ZooKeeper, in its own belief. */
export const SESSION_CHART: Chart<BrokerView['session']> = {
  initial: 'none',
  states: {
    none: { on: { CONNECTING: 'connecting' } },
    connecting: { on: { CONNECTED: 'connected', EXPIRED: 'expired', NONE: 'none' } },
    connected: { on: { CONNECTING: 'connecting', EXPIRED: 'expired', NONE: 'none' } },
    // It counts as expired until there is a new one.
    expired: { on: { CONNECTED: 'connected', NONE: 'none' } },
  },
};
