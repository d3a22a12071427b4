import type { ControllersView } from '../../projection/controller/controller-view.ts';
import type { ZnodeRow, ZnodesDelta } from '../../projection/znodes/znodes-view.ts';

const ZXID = 4294967338;
const SESSION = '038bcfe568c80001';

function znode(
  path: string,
  data: string,
  more: Partial<ZnodeRow> & { readonly owner?: string; readonly version?: number } = {},
): ZnodeRow {
  const { owner = null, version = 0, ...row } = more;
  const stat = {
    czxid: 4294967300,
    mzxid: ZXID,
    pzxid: ZXID,
    ctimeMs: 0,
    mtimeMs: 0,
    version,
    cversion: 0,
    ephemeralOwner: owner,
    dataLength: data.length,
  };
  return {
    path,
    presence: 'here',
    data,
    stat: { ...stat, numChildren: 0 },
    changedAtUs: 12_000_000,
    leaderHas: null,
    watchers: [],
    ...row,
  };
}

const STATE = { version: 1, leader: 2, leader_epoch: 4, controller_epoch: 5, isr: [2, 3] };

/** The tree of the prepared picture; zk2 has not heard of the last write. */
export function fixtureZnodes(host: string): ZnodesDelta {
  const isBehind = host === 'zk2';
  const rows: readonly ZnodeRow[] = [
    ...[
      '/',
      '/brokers',
      '/brokers/topics',
      '/brokers/topics/orders',
      '/brokers/topics/orders/partitions',
      '/brokers/topics/orders/partitions/0',
    ].map((path) => znode(path, '')),
    znode('/brokers/ids', '', { watchers: [{ client: 'b2', list: 'child', server: 'zk1' }] }),
    znode('/brokers/ids/2', '{"version":5,"host":"b2","port":9092}', { owner: SESSION }),
    znode(
      '/brokers/topics/orders/partitions/0/state',
      JSON.stringify(isBehind ? { ...STATE, leader: 1, leader_epoch: 3 } : STATE),
      {
        version: isBehind ? 6 : 7,
        leaderHas: isBehind ? { data: JSON.stringify(STATE), version: 7 } : null,
      },
    ),
    znode('/controller', '{"version":2,"brokerid":2,"timestamp":"1700000007680","kraftControllerEpoch":-1}', {
      owner: SESSION,
    }),
  ];
  const head = {
    host,
    isUp: true,
    isServing: true,
    lastZxid: isBehind ? ZXID - 1 : ZXID,
    leader: { host: 'zk1', lastZxid: ZXID },
  };
  return {
    whole: true,
    head: {
      ...head,
      sessions: [{ sessionId: SESSION, client: 'b2', timeoutMs: 6000, expiresUs: 30_000_000 }],
      transactions: [],
    },
    rows,
    removed: [],
  };
}

/** The controller of the prepared picture, in the middle of electing. */
export function fixtureControllers(focus: string | null): ControllersView {
  return [
    {
      host: 'b2',
      brokerId: 2,
      epoch: 5,
      isElected: true,
      current: {
        type: 'BrokerChange',
        about: '',
        steps: ['partitions without leader → OfflinePartition'],
        stepCount: 1,
        awaits: { operation: 'getChildren /brokers/ids', answeredCount: 0, askedCount: 1, isConnected: true },
      },
      queue: [{ type: 'Request', about: 'AlterPartition, broker 3' }],
      queuedCount: 1,
      partitionCounts: { NonExistentPartition: 0, NewPartition: 0, OnlinePartition: 6, OfflinePartition: 0 },
      replicaCounts: {
        NonExistentReplica: 0,
        NewReplica: 0,
        OnlineReplica: 11,
        OfflineReplica: 6,
        ReplicaDeletionStarted: 0,
        ReplicaDeletionSuccessful: 0,
        ReplicaDeletionIneligible: 0,
      },
      focus:
        focus === null
          ? null
          : { key: focus, partition: 'OnlinePartition', replicas: [{ brokerId: 2, state: 'OnlineReplica' }] },
      channels: [{ brokerId: 3, sending: { api: 'LeaderAndIsr', partitionCount: 3 }, waiting: [], waitingCount: 0 }],
    },
  ];
}
