import { NO_HOLES } from '../../projection/log-holes.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../../projection/view.ts';
import { diskWith } from './fixture-disk.ts';

/** Seven brokers, five ZooKeeper servers and a topic of many partitions: the layout at its fullest. */
export function withMoreBrokers(view: View): View {
  const partitions = Array.from({ length: 24 }, (_, partition): PartitionView => ({
    key: `clicks-${partition}`,
    topic: 'clicks',
    partition,
    replicas: [1, 2, 3].map((i) => ((partition + i) % 7) + 1),
    adding: [],
    removing: [],
    leader: ((partition + 1) % 7) + 1,
    leaderEpoch: 1,
    isr: [1, 2, 3].map((i) => ((partition + i) % 7) + 1),
    partitionEpoch: 1,
  }));
  const replicasOf = (brokerId: number): ReplicaView[] =>
    partitions
      .filter((row) => row.replicas.includes(brokerId))
      .map((row) => ({
        key: row.key,
        role: row.leader === brokerId ? 'leader' : 'follower',
        leaderEpoch: 1,
        leader: row.leader ?? -1,
        isr: row.isr,
        logStartOffset: 0,
        highWatermark: 5 + (row.partition % 6),
        lastStableOffset: 5 + (row.partition % 6),
        logEndOffset: 6 + (row.partition % 6),
        flushedOffset: 4,
        epochs: [{ epoch: 1, startOffset: 0 }],
        holes: NO_HOLES,
        rolledAt: [],
        divergedFrom: null,
        followers: [],
      }));
  const extra = [4, 5, 6, 7].map((brokerId): BrokerView => ({
    host: `b${brokerId}`,
    brokerId,
    rack: 'abc'[(brokerId - 1) % 3] ?? null,
    process: 'running',
    processSinceUs: 0,
    recovering: false,
    isController: false,
    session: 'connected',
    disk: diskWith(2048, 512),
    logDirs: ['/tmp/kafka-logs'],
    offlineLogDirs: [],
    replicas: replicasOf(brokerId),
  }));
  return {
    ...view,
    truth: { ...view.truth, liveBrokers: [2, 3, 4, 5, 6, 7] },
    ensemble: {
      inQuorumCount: 5,
      servers: [1, 2, 3, 4, 5].map((serverId) => ({
        host: `zk${serverId}`,
        serverId,
        process: 'running' as const,
        role: serverId === 1 ? ('leading' as const) : ('following' as const),
        epoch: 1,
        lastZxid: 1,
      })),
    },
    partitions: [...view.partitions, ...partitions],
    brokers: [
      ...view.brokers.map((row) => ({ ...row, replicas: [...row.replicas, ...replicasOf(row.brokerId)] })),
      ...extra,
    ],
  };
}
