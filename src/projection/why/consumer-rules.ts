import { runnerOf } from '../../engine/world/world-state.ts';
import type { ConsumerView, PositionView } from '../machines-view.ts';
import type { GroupView } from '../groups-view.ts';
import type { PartitionKey } from '../view.ts';
import { lastStepOf, partitionOf, replicaOn } from './evidence.ts';
import {
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  type ExplanationContext,
} from './explanation-context.ts';
import { leaderlessSteps } from './leader-rules.ts';
import { throttleStep } from './quota-rule.ts';
import { downtimeCause } from './unreachability.ts';
import { unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { highWatermarkSteps } from './high-watermark-rules.ts';
import type { Explanation, WhyStep } from './why-view.ts';
import { consumerInProcess } from '../../engine/machine/process-kinds.ts';

/** Explains why a consumer is idle or lagging. */
export function explainConsumer(context: ExplanationContext, consumer: ConsumerView): Explanation {
  const { host, application } = consumer;
  const step = consumer.processor?.step;
  if (step !== undefined && step !== 'reading' && step !== 'processing') {
    const failure =
      consumer.processor?.error === null
        ? null
        : findLastEvent(context.notableEvents, 'ProducerFailed', ({ client }) => client === host);
    const by = failure ?? lastStepOf(context, host, () => true);
    const fact = factStep(context, { type: 'processorStep', client: host, step }, { host, key: null, by });
    return {
      subject: { type: 'consumerNotReading', host },
      steps: failure === null ? [fact] : [fact, eventStep(failure)],
    };
  }
  const positions = consumer.positions.map((row) => withLeaderLag(context, host, row));
  const group = context.view.groups.find((row) => row.groupId === consumer.group) ?? null;
  const lagging = positions.reduce<PositionView | null>(
    (max, row) => ((row.lag ?? 0) > (max?.lag ?? 0) ? row : max),
    null,
  );
  if (application.isPaused) {
    const by =
      findLastEvent(context.notableEvents, 'CommandDone', (event) => event.client === host) ??
      lastStepOf(context, host, () => true);
    return {
      subject: { type: 'consumerNotReading', host },
      steps: [factStep(context, { type: 'paused', client: host }, { host, key: null, by })],
    };
  }
  if (application.blockedAt !== null) {
    const { key, offset } = application.blockedAt;
    const by = findLastEvent(context.notableEvents, 'ProcessingFailed', (event) => event.client === host);
    return {
      subject: { type: 'consumerNotReading', host },
      steps: [factStep(context, { type: 'poisonRecord', key, offset }, { host, key, by })],
    };
  }
  if (positions.length === 0)
    return { subject: { type: 'consumerIdle', host }, steps: withoutPartitions(context, consumer, group) };
  if (positions.every(({ position }) => position === null)) {
    const fact = factStep(
      context,
      { type: 'seeks', client: host },
      { host, key: null, by: lastStepOf(context, host, () => true) },
    );
    return { subject: { type: 'consumerNotReading', host }, steps: [fact] };
  }
  // Records that were fetched but not yet processed also count as lag.
  const lag = application.waitingCount + positions.reduce((sum, row) => sum + (row.lag ?? 0), 0);
  if (lag > 0) return { subject: { type: 'consumerLags', host, lag }, steps: lagSteps(context, consumer, lagging) };
  return { subject: { type: 'consumerIdle', host }, steps: caughtUpSteps(context, consumer) };
}

/**
 * Recomputes the lag from the leader's state, since the consumer only knows the high watermark of its last fetch
 * response.
 */
function withLeaderLag(context: ExplanationContext, host: string, row: PositionView): PositionView {
  const replica = replicaOn(context, partitionOf(context, row.key)?.leader ?? null, row.key);
  if (replica?.role !== 'leader' || row.position === null) return row;
  const { highWatermark, lastStableOffset } = replica;
  const readable = readsCommitted(context, host) ? lastStableOffset : highWatermark;
  return { ...row, highWatermark, lag: Math.max(0, readable - row.position) };
}

function readsCommitted({ world }: ExplanationContext, host: string): boolean {
  const process = runnerOf(world, host)?.state.process.state;
  return consumerInProcess(process)?.settings.isolation === 'read_committed';
}

/**
 * Explains why a consumer has no partitions: it has not joined yet, the group is rebalancing, or there are more members
 * than partitions.
 */
function withoutPartitions(
  context: ExplanationContext,
  { host, group: groupId, member }: ConsumerView,
  group: GroupView | null,
): readonly WhyStep[] {
  if (groupId === null || group === null)
    return [
      factStep(
        context,
        { type: groupId === null ? 'looksUp' : 'noGroupYet', client: host },
        { host, key: null, by: lastStepOf(context, host, () => true) },
      ),
    ];
  const started = findLastEvent(context.notableEvents, 'GroupRebalanceStarted', (event) => event.groupId === groupId);
  const assigned = findLastEvent(context.notableEvents, 'GroupAssigned', (event) => event.groupId === groupId);
  if (started === null)
    return [
      factStep(
        context,
        { type: 'noGroupYet', client: host },
        { host, key: null, by: lastStepOf(context, host, () => true) },
      ),
    ];
  const why = causalChainOf(context, started);
  const isShared = assigned !== null && assigned.id.atUs > started.id.atUs && member !== null;
  if (!isShared)
    return [
      factStep(
        context,
        { type: 'rebalancing', group: groupId, keepsConsuming: consumesDuringRebalance(group) },
        { host, key: null, by: started },
      ),
      ...why,
    ];
  const own = group.members.find(({ memberId }) => memberId === member?.memberId);
  if (own !== undefined && own.assignment.length > 0)
    return [
      factStep(
        context,
        { type: 'assigned', client: host, partitions: own.assignment },
        { host, key: own.assignment[0] ?? null, by: assigned },
      ),
      ...why,
    ];
  const partitions = context.view.partitions.filter(({ topic }) =>
    group.offsets.some((row) => row.topic === topic),
  ).length;
  const counts = factStep(
    context,
    { type: 'membersAndPartitions', group: groupId, members: group.members.length, partitions },
    { host, key: null, by: assigned },
  );
  return [counts, factStep(context, { type: 'oneMemberEach' }, { host, key: null, by: assigned }), ...why];
}

/**
 * Returns whether members keep consuming during a rebalance. That requires an incremental protocol that the group has
 * already agreed on.
 */
function consumesDuringRebalance({ protocol, protocolName, members }: GroupView): boolean {
  return members.length > 1 && (protocol === 'consumer' || protocolName === 'cooperative-sticky');
}

function lagSteps(
  context: ExplanationContext,
  { host, application, positions }: ConsumerView,
  lagging: PositionView | null,
): readonly WhyStep[] {
  const read = lastStepOf(context, host, ({ traces }) => traces.some(({ event }) => event.type === 'RecordsConsumed'));
  const key = lagging?.key ?? positions[0]?.key ?? null;
  const { processingMs, waitingCount } = application;
  const works =
    waitingCount === 0
      ? []
      : [
          factStep(
            context,
            { type: 'processing', client: host, processingMs, waiting: waitingCount },
            { host, key, by: read },
          ),
        ];
  if (lagging === null || key === null) return works;
  const { position, highWatermark } = lagging;
  const lags = factStep(
    context,
    { type: 'behind', client: host, key, position: position ?? 0, highWatermark: highWatermark ?? 0 },
    { host, key, by: read },
  );
  return [lags, ...(works.length > 0 ? works : fetchOf(context, host, key))];
}

/** Explains a consumer that has read up to the high watermark. The log may still have uncommitted records. */
function caughtUpSteps(context: ExplanationContext, { host, positions }: ConsumerView): readonly WhyStep[] {
  const rows = positions.map((row) => ({
    row,
    count: uncommittedCount(context, row),
    held: openTransaction(context, host, row.key),
  }));
  const max =
    rows.find(({ held }) => held !== null) ?? rows.reduce((best, one) => (one.count > best.count ? one : best));
  const { key, position } = max.row;
  // Every fetch response carries the high watermark, even an empty one.
  const read = lastStepOf(context, host, ({ input }) => {
    const message = input.type === 'packet' ? input.packet.message : null;
    return message?.kind === 'response' && message.api === 'Fetch';
  });
  const all = factStep(
    context,
    { type: 'readAll', client: host, key, position: position ?? 0 },
    { host, key, by: read },
  );
  if (max.held !== null) return max.held;
  const partition = partitionOf(context, key);
  if (partition === null) return [all];
  const leaderHost = context.view.brokers.find((broker) => broker.brokerId === partition.leader)?.host;
  if (leaderHost === undefined || downtimeCause(context.notableEvents, leaderHost, context.world.nowUs) !== null)
    return [all, ...leaderlessSteps(context, partition)];
  if (max.count === 0) return [all, ...highWatermarkSteps(context, partition)];
  return [
    all,
    factStep(
      context,
      { type: 'uncommittedRecords', key, count: max.count },
      { host: leaderHost, key, by: lastWrite(context, leaderHost, key) },
    ),
    ...highWatermarkSteps(context, partition),
  ];
}

/**
 * Explains a `read_committed` consumer that is blocked at the last stable offset by an open transaction. Returns null
 * if it is not blocked.
 */
function openTransaction(context: ExplanationContext, host: string, key: PartitionKey): readonly WhyStep[] | null {
  const leader = partitionOf(context, key)?.leader ?? -1;
  const replica = replicaOn(context, leader, key);
  if (!readsCommitted(context, host) || replica === null || replica.lastStableOffset >= replica.highWatermark)
    return null;
  const fact = factStep(
    context,
    { type: 'openTransaction', key, offset: replica.lastStableOffset },
    { host: hostOfBroker(context, leader), key, by: null },
  );
  const begun = findLastEvent(context.notableEvents, 'TransactionBegun', () => true);
  return [fact, ...(begun === null ? [] : [eventStep(begun)])];
}

function lastWrite(context: ExplanationContext, leaderHost: string, key: string) {
  return lastStepOf(context, leaderHost, ({ traces }) =>
    traces.some(({ event }) => event.type === 'RecordsAppended' && event.role === 'leader' && keyOf(event) === key),
  );
}

function uncommittedCount({ view }: ExplanationContext, { key }: PositionView): number {
  const leader = view.partitions.find((partition) => partition.key === key)?.leader;
  const replica = view.brokers.find((broker) => broker.brokerId === leader)?.replicas.find((row) => row.key === key);
  return replica === undefined ? 0 : replica.logEndOffset - replica.highWatermark;
}

/** Explains lag that is not due to processing: the leader is unreachable, a quota applies, or the records are in flight. */
function fetchOf(context: ExplanationContext, host: string, key: string): readonly WhyStep[] {
  const partition = partitionOf(context, key);
  const leaderHost = context.view.brokers.find((broker) => broker.brokerId === partition?.leader)?.host;
  if (partition === null || leaderHost === undefined) return [];
  if (downtimeCause(context.notableEvents, leaderHost, context.world.nowUs) !== null)
    return leaderlessSteps(context, partition);
  const cut = unreachabilityChain(context, leaderHost, context.world.nowUs, [host]);
  if (cut.length > 0) return cut;
  const throttled = throttleStep(context, host, { brokerId: partition.leader ?? -1, key });
  if (throttled !== null) return [throttled];
  const message = context.view.messages.find((one) => one.api === 'Fetch' && (one.from === host || one.to === host));
  const by = lastStepOf(context, leaderHost, ({ traces }) =>
    traces.some(({ event }) => event.type === 'HighWatermarkAdvanced'),
  );
  const step = factStep(
    context,
    { type: 'fetchInFlight', client: host, brokerId: partition.leader ?? -1 },
    { host: leaderHost, key, by },
  );
  return [message === undefined ? step : { ...step, message }];
}
