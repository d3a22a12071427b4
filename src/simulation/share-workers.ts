import { partitionName } from '../engine/kernel/partition-name.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { Player } from '../runtime/in-process/player.ts';
import { STABLE_TOPIC } from './operator.ts';
import { createPrng, pick, oneIn } from './prng.ts';
import { exemptProcessors } from './processors.ts';

const SHARE_GROUP = 'packing';

export function isShareWorker(host: string): boolean {
  return host.startsWith('worker-');
}

/** Adds a share group that reads the stable topic. Its members accept, release, reject and renew. */
export function withShareGroup({ cluster, ...scenario }: Scenario): Scenario {
  const prng = createPrng(scenario.seed, 'swarm-share-group');
  const shareConsumers = [1, 2, 3].map((number) => ({
    name: `worker-${number}`,
    config: {
      topic: STABLE_TOPIC,
      group: SHARE_GROUP,
      processingMs: pick(prng, [0, 10, 30]),
      failEvery: pick(prng, [20, 100]),
      onFailure: pick(prng, ['release', 'release', 'reject'] as const),
      renewLocks: oneIn(prng, 3),
      configs: {
        'max.poll.records': pick(prng, ['100', '300']),
        'share.acquire.mode': pick(prng, ['batch_optimized', 'record_limit']),
      },
    },
  }));
  const brokerConfigs = {
    ...cluster.brokerConfigs,
    'group.share.record.lock.duration.ms': '15000',
    'group.share.delivery.count.limit': pick(prng, ['2', '5']),
    'group.share.partition.max.record.locks': pick(prng, ['500', '2000']),
    'share.coordinator.state.topic.num.partitions': '2',
    'share.coordinator.state.topic.replication.factor': String(Math.min(3, cluster.brokers.length)),
    'share.coordinator.state.topic.min.isr': String(Math.min(2, cluster.brokers.length)),
    'share.coordinator.snapshot.update.records.per.snapshot': pick(prng, ['5', '500']),
    'share.coordinator.state.topic.prune.interval.ms': '20000',
  };
  const set = {
    'share.auto.offset.reset': 'earliest',
    'share.isolation.level': pick(prng, ['read_committed', 'read_uncommitted']),
  };
  return {
    ...scenario,
    cluster: { ...cluster, brokerConfigs, shareConsumers },
    commands: [{ atMs: 3000, command: { type: 'alterConfig', group: SHARE_GROUP, set } }],
  };
}

/** For each partition, the committed records that the share group has yet to finish, and when the last finished ones were committed. */
export type ShareProgress = Map<
  string,
  { open: { readonly endOffset: number; readonly atUs: number }[]; finishedUs: number }
>;

export function trackShareProgress(progress: ShareProgress, { event, id }: TraceRecord): void {
  if (event.type !== 'HighWatermarkAdvanced' && event.type !== 'ShareStartOffsetMoved') return;
  const key = partitionName(event.topic, event.partition);
  const known = progress.get(key);
  if (event.type === 'HighWatermarkAdvanced') {
    if (event.role === 'leader') known?.open.push({ endOffset: event.highWatermark, atUs: id.atUs });
    return;
  }
  const { open = [], finishedUs = 0 } = known ?? {};
  progress.set(key, {
    open: open.filter(({ endOffset }) => endOffset > event.startOffset),
    finishedUs: open.findLast(({ endOffset }) => endOffset <= event.startOffset)?.atUs ?? finishedUs,
  });
}

/** Checks that the share group has acknowledged or archived every record that was committed before a time. */
export function unfinishedShares({ world, checker }: Player, progress: ShareProgress, sinceUs: number): string[] {
  if (!world.topology.hosts.some(isShareWorker)) return [];
  const behind = clusterImage(world).partitions.filter(
    ({ topic, key }) => topic === STABLE_TOPIC && (progress.get(key)?.finishedUs ?? 0) < sinceUs,
  );
  return behind.length === 0 || exemptProcessors(checker.checkerState)
    ? []
    : behind.map(
        ({ key }) => `${key} has records that group ${SHARE_GROUP} neither acknowledges nor archives after healing`,
      );
}
