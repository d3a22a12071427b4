import { runnerOf } from '../../engine/world/world-state.ts';
import type { ConsumerView, PositionView } from '../machines-view.ts';
import type { GroupView } from '../groups-view.ts';
import type { PartitionKey } from '../view.ts';
import { lastStepOf, partitionOf, replicaOn } from './evidence.ts';
import { eventStep, factStep, hostOfBroker, keyOf, lastTold, type Inquiry } from './inquiry.ts';
import { leaderless } from './leader-rules.ts';
import { downBy } from './silence.ts';
import { silenceStory, storyOf } from './story.ts';
import { waterSteps } from './water-rules.ts';
import type { Explained, WhyStep } from './why-view.ts';

/** Explains why a consumer is idle or lagging. */
export function explainConsumer(inquiry: Inquiry, consumer: ConsumerView): Explained {
  const { host, application } = consumer;
  const positions = consumer.positions.map((row) => asLeaderHasIt(inquiry, host, row));
  const group = inquiry.view.groups.find((row) => row.groupId === consumer.group) ?? null;
  const lagging = positions.reduce<PositionView | null>(
    (most, row) => ((row.lag ?? 0) > (most?.lag ?? 0) ? row : most),
    null,
  );
  if (application.isPaused) {
    const by =
      lastTold(inquiry.told, 'CommandDone', (event) => event.client === host) ?? lastStepOf(inquiry, host, () => true);
    return {
      subject: { type: 'consumerStands', host },
      steps: [factStep(inquiry, { type: 'paused', client: host }, { host, key: null, by })],
    };
  }
  if (positions.length === 0)
    return { subject: { type: 'consumerIdle', host }, steps: withoutPartitions(inquiry, consumer, group) };
  if (positions.every(({ position }) => position === null)) {
    const fact = factStep(
      inquiry,
      { type: 'seeks', client: host },
      { host, key: null, by: lastStepOf(inquiry, host, () => true) },
    );
    return { subject: { type: 'consumerStands', host }, steps: [fact] };
  }
  // Records that were fetched but not yet processed also count as lag.
  const lag = application.waitingCount + positions.reduce((sum, row) => sum + (row.lag ?? 0), 0);
  if (lag > 0) return { subject: { type: 'consumerLags', host, lag }, steps: behind(inquiry, consumer, lagging) };
  return { subject: { type: 'consumerIdle', host }, steps: readAll(inquiry, consumer) };
}

/**
 * Recomputes the lag from the leader's state, since the consumer only knows the high watermark of its last fetch
 * response.
 */
function asLeaderHasIt(inquiry: Inquiry, host: string, row: PositionView): PositionView {
  const replica = replicaOn(inquiry, partitionOf(inquiry, row.key)?.leader ?? null, row.key);
  if (replica?.role !== 'leader' || row.position === null) return row;
  const { highWatermark, lastStableOffset } = replica;
  const readable = readsCommitted(inquiry, host) ? lastStableOffset : highWatermark;
  return { ...row, highWatermark, lag: Math.max(0, readable - row.position) };
}

function readsCommitted({ world }: Inquiry, host: string): boolean {
  const process = runnerOf(world, host)?.state.process.state;
  return process?.kind === 'consumer' && process.state.settings.isolation === 'read_committed';
}

/**
 * Explains why a consumer has no partitions: it has not joined yet, the group is rebalancing, or there are more members
 * than partitions.
 */
function withoutPartitions(
  inquiry: Inquiry,
  { host, group: groupId, member }: ConsumerView,
  group: GroupView | null,
): readonly WhyStep[] {
  if (groupId === null || group === null)
    return [
      factStep(
        inquiry,
        { type: groupId === null ? 'looksUp' : 'noGroupYet', client: host },
        { host, key: null, by: lastStepOf(inquiry, host, () => true) },
      ),
    ];
  const started = lastTold(inquiry.told, 'GroupRebalanceStarted', (event) => event.groupId === groupId);
  const assigned = lastTold(inquiry.told, 'GroupAssigned', (event) => event.groupId === groupId);
  if (started === null)
    return [
      factStep(
        inquiry,
        { type: 'noGroupYet', client: host },
        { host, key: null, by: lastStepOf(inquiry, host, () => true) },
      ),
    ];
  const why = storyOf(inquiry, started);
  const isShared = assigned !== null && assigned.id.atUs > started.id.atUs && member !== null;
  if (!isShared)
    return [
      factStep(
        inquiry,
        { type: 'rebalancing', group: groupId, readsOn: readsOn(group) },
        { host, key: null, by: started },
      ),
      ...why,
    ];
  const own = group.members.find(({ memberId }) => memberId === member?.memberId);
  if (own !== undefined && own.assignment.length > 0)
    return [
      factStep(
        inquiry,
        { type: 'assigned', client: host, partitions: own.assignment },
        { host, key: own.assignment[0] ?? null, by: assigned },
      ),
      ...why,
    ];
  const partitions = inquiry.view.partitions.filter(({ topic }) =>
    group.offsets.some((row) => row.topic === topic),
  ).length;
  const counts = factStep(
    inquiry,
    { type: 'membersAndPartitions', group: groupId, members: group.members.length, partitions },
    { host, key: null, by: assigned },
  );
  return [counts, factStep(inquiry, { type: 'oneMemberEach' }, { host, key: null, by: assigned }), ...why];
}

/**
 * Returns whether members keep consuming during a rebalance. That requires an incremental protocol that the group has
 * already agreed on.
 */
function readsOn({ protocol, protocolName, members }: GroupView): boolean {
  return members.length > 1 && (protocol === 'consumer' || protocolName === 'cooperative-sticky');
}

function behind(
  inquiry: Inquiry,
  { host, application, positions }: ConsumerView,
  lagging: PositionView | null,
): readonly WhyStep[] {
  const read = lastStepOf(inquiry, host, ({ traces }) => traces.some(({ event }) => event.type === 'RecordsConsumed'));
  const key = lagging?.key ?? positions[0]?.key ?? null;
  const { processingMs, waitingCount } = application;
  const works =
    waitingCount === 0
      ? []
      : [
          factStep(
            inquiry,
            { type: 'processing', client: host, processingMs, waiting: waitingCount },
            { host, key, by: read },
          ),
        ];
  if (lagging === null || key === null) return works;
  const { position, highWatermark } = lagging;
  const lags = factStep(
    inquiry,
    { type: 'behind', client: host, key, position: position ?? 0, highWatermark: highWatermark ?? 0 },
    { host, key, by: read },
  );
  return [lags, ...(works.length > 0 ? works : fetchOf(inquiry, host, key))];
}

/** Explains a consumer that has read up to the high watermark. The log may still have uncommitted records. */
function readAll(inquiry: Inquiry, { host, positions }: ConsumerView): readonly WhyStep[] {
  const rows = positions.map((row) => ({
    row,
    count: dryCount(inquiry, row),
    held: openTransaction(inquiry, host, row.key),
  }));
  const most =
    rows.find(({ held }) => held !== null) ?? rows.reduce((best, one) => (one.count > best.count ? one : best));
  const { key, position } = most.row;
  // Every fetch response carries the high watermark, even an empty one.
  const read = lastStepOf(inquiry, host, ({ input }) => {
    const message = input.type === 'packet' ? input.packet.message : null;
    return message?.kind === 'response' && message.api === 'Fetch';
  });
  const all = factStep(
    inquiry,
    { type: 'readAll', client: host, key, position: position ?? 0 },
    { host, key, by: read },
  );
  if (most.held !== null) return [all, ...most.held];
  const partition = partitionOf(inquiry, key);
  if (partition === null) return [all];
  const leaderHost = inquiry.view.brokers.find((broker) => broker.brokerId === partition.leader)?.host;
  if (leaderHost === undefined || downBy(inquiry.told, leaderHost, inquiry.world.nowUs) !== null)
    return [all, ...leaderless(inquiry, partition)];
  if (most.count === 0) return [all, ...waterSteps(inquiry, partition)];
  return [
    all,
    factStep(
      inquiry,
      { type: 'dryRecords', key, count: most.count },
      { host: leaderHost, key, by: lastWrite(inquiry, leaderHost, key) },
    ),
    ...waterSteps(inquiry, partition),
  ];
}

/**
 * Explains a `read_committed` consumer that is blocked at the last stable offset by an open transaction. Returns null
 * if it is not blocked.
 */
function openTransaction(inquiry: Inquiry, host: string, key: PartitionKey): readonly WhyStep[] | null {
  const leader = partitionOf(inquiry, key)?.leader ?? -1;
  const replica = replicaOn(inquiry, leader, key);
  if (!readsCommitted(inquiry, host) || replica === null || replica.lastStableOffset >= replica.highWatermark)
    return null;
  const fact = factStep(
    inquiry,
    { type: 'openTransaction', key, offset: replica.lastStableOffset },
    { host: hostOfBroker(inquiry, leader), key, by: null },
  );
  const begun = lastTold(inquiry.told, 'TransactionBegun', () => true);
  return [fact, ...(begun === null ? [] : [eventStep(begun)])];
}

function lastWrite(inquiry: Inquiry, leaderHost: string, key: string) {
  return lastStepOf(inquiry, leaderHost, ({ traces }) =>
    traces.some(({ event }) => event.type === 'RecordsAppended' && event.role === 'leader' && keyOf(event) === key),
  );
}

function dryCount({ view }: Inquiry, { key }: PositionView): number {
  const leader = view.partitions.find((partition) => partition.key === key)?.leader;
  const replica = view.brokers.find((broker) => broker.brokerId === leader)?.replicas.find((row) => row.key === key);
  return replica === undefined ? 0 : replica.logEndOffset - replica.highWatermark;
}

/** Explains lag that is not due to processing: the leader is unreachable, or the records are in flight. */
function fetchOf(inquiry: Inquiry, host: string, key: string): readonly WhyStep[] {
  const partition = partitionOf(inquiry, key);
  const leaderHost = inquiry.view.brokers.find((broker) => broker.brokerId === partition?.leader)?.host;
  if (partition === null || leaderHost === undefined) return [];
  if (downBy(inquiry.told, leaderHost, inquiry.world.nowUs) !== null) return leaderless(inquiry, partition);
  const cut = silenceStory(inquiry, leaderHost, inquiry.world.nowUs, [host]);
  if (cut.length > 0) return cut;
  const message = inquiry.view.messages.find((one) => one.api === 'Fetch' && (one.from === host || one.to === host));
  const by = lastStepOf(inquiry, leaderHost, ({ traces }) =>
    traces.some(({ event }) => event.type === 'HighWatermarkAdvanced'),
  );
  const step = factStep(
    inquiry,
    { type: 'onTheWay', client: host, brokerId: partition.leader ?? -1 },
    { host: leaderHost, key, by },
  );
  return [message === undefined ? step : { ...step, message }];
}
