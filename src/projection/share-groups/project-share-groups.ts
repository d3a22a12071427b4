import { shareGroupConfig } from '../../engine/broker/coordinators/share-work.ts';
import { byTopicId } from '../../engine/broker/groups/consumer-group.ts';
import { GROUP_METADATA_TOPIC, SHARE_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { topicNameOf } from '../../engine/broker/metadata/metadata-cache.ts';
import {
  DELIVERY_STATES,
  isFinalState,
  type SharePartition,
  type SharePartitionId,
} from '../../engine/broker/shares/share-partition.ts';
import type { StoredShareState } from '../../engine/broker/shares/share-state.ts';
import type { BrokerState } from '../../engine/broker/state/broker-state.ts';
import { emptyMap, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { World } from '../../engine/world/world-state.ts';
import { runningBrokers } from '../leaders.ts';
import { overwrite, within } from '../processing/ranges.ts';
import type { ShareGroupView, SharePartitionView, ShareRecords } from '../share-groups-view.ts';
import type { PartitionView, View } from '../view.ts';
import { ledgerOf, shareRecordsOf, type ShareLedgers } from './share-history.ts';

type InFlight = Pick<SharePartitionView, 'startOffset' | 'records'>;

/**
 * Returns the share groups, sorted by id. The state of records comes from the partition's leader, or else from the share
 * coordinator. A broker that has been replaced in its role is ignored.
 */
export function shareGroupsOf(
  world: World,
  {
    partitions,
    consumers,
  }: Pick<View, 'consumers'> & {
    readonly partitions: readonly Pick<PartitionView, 'key' | 'topic' | 'partition' | 'leader'>[];
  },
  ledgers: ShareLedgers = emptyMap(),
): readonly ShareGroupView[] {
  const brokers = runningBrokers(world);
  let leaders: ReadonlyMap<string, number | null> | undefined;
  const leads = ({ identity }: BrokerState, topic: string, partition: number): boolean =>
    (leaders ??= new Map(partitions.map(({ key, leader }) => [key, leader]))).get(`${topic}-${partition}`) ===
    identity.brokerId;
  const groups = brokers.flatMap((broker) =>
    mapValues(broker.share.groups)
      .filter(({ partition }) => leads(broker, GROUP_METADATA_TOPIC, partition))
      .map((group) => ({ ...group, broker })),
  );
  const loaded = brokers.flatMap((broker) =>
    mapValues(broker.share.partitions).filter(
      ({ isLoaded, topic, partition }) => isLoaded && leads(broker, topic, partition),
    ),
  );
  const stored = brokers.flatMap((broker) =>
    mapValues(broker.share.stored)
      .filter(({ statePartition }) => leads(broker, SHARE_STATE_TOPIC, statePartition))
      .map(({ id, value }) => ({ ...id, topic: topicNameOf(broker.metadata, id.topicId) ?? '', value })),
  );
  const subscriptions = [
    ...consumers.flatMap(({ share, topic }) => (share === undefined ? [] : [{ groupId: share.spec.group, topic }])),
    ...groups.flatMap(({ groupId, members }) =>
      mapValues(members).flatMap((one) => one.subscribedTopicNames.map((topic) => ({ groupId, topic }))),
    ),
    ...loaded,
    ...stored,
  ];
  return [...new Set([...groups, ...subscriptions].map(({ groupId }) => groupId))].sort().map((groupId) => {
    const group = groups.find((one) => one.groupId === groupId);
    const topics = [...new Set(subscriptions.filter((one) => one.groupId === groupId).map(({ topic }) => topic))];
    const members =
      group === undefined
        ? []
        : mapValues(group.members).map(({ memberId, clientId, clientHost, assigned }) => ({
            memberId,
            clientId,
            host: clientHost.replace(/^\//, ''),
            assignment: byTopicId(assigned).flatMap(({ topicId, partitions: numbers }) => {
              const topic = topicNameOf(group.broker.metadata, topicId);
              return topic === null ? [] : numbers.map((partition) => `${topic}-${partition}`);
            }),
          }));
    return {
      groupId,
      coordinator: group?.broker.identity.brokerId ?? null,
      topics,
      limits: limitsOf(group?.broker ?? brokers[0], groupId),
      members,
      partitions: partitions
        .filter(({ topic }) => topics.includes(topic))
        .map(({ key, topic, partition }) => {
          const isIt = (one: SharePartitionId & { readonly topic: string }): boolean =>
            one.groupId === groupId && one.topic === topic && one.partition === partition;
          const live = loaded.find(isIt);
          const { startOffset, records } =
            live === undefined ? ofCoordinator(stored.find(isIt)?.value) : ofLeader(live, members);
          const ledger = ledgerOf(ledgers, groupId, key);
          const earlier = within(ledger.records, { from: 0, end: startOffset ?? Infinity });
          return { ...ledger, key, startOffset, records: [...earlier, ...records] };
        }),
    };
  });
}

function limitsOf(broker: BrokerState | undefined, groupId: string): ShareGroupView['limits'] {
  if (broker === undefined) return null;
  return {
    lockMs: shareGroupConfig(broker, groupId, 'share.record.lock.duration.ms'),
    deliveryCount: shareGroupConfig(broker, groupId, 'share.delivery.count.limit'),
  };
}

function ofLeader({ startOffset, runs }: SharePartition, members: ShareGroupView['members']): InFlight {
  const records = runs.map((run): ShareRecords => {
    const range = shareRecordsOf(run, run.holder?.clientId, run.cause);
    if (run.state !== 'acquired' || run.holder === null) return range;
    const { memberId, clientId } = run.holder;
    const host = members.find((one) => one.memberId === memberId)?.host ?? clientId;
    return { ...range, lock: { memberId, host, untilUs: run.pending === null ? run.lockedUntilUs : null } };
  });
  return { startOffset, records };
}

/** Returns the state with which the next leader will start. The stored start offset trails the finished records. */
function ofCoordinator(value: StoredShareState['value'] | undefined): InFlight {
  if (value === undefined || value.startOffset < 0) return { startOffset: null, records: [] };
  const records = overwrite(
    [],
    value.stateBatches.map((batch) =>
      shareRecordsOf({
        ...batch,
        state:
          (['acknowledged', 'archived'] as const).find((one) => DELIVERY_STATES[one] === batch.deliveryState) ??
          'available',
      }),
    ),
  );
  const startOffset = records.reduce(
    (start, { from, end, state }) => (from <= start && isFinalState(state) ? Math.max(start, end) : start),
    value.startOffset,
  );
  return { startOffset, records: within(records, { from: startOffset, end: Infinity }) };
}
