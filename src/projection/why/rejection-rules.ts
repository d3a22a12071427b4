import type { BrokerState } from '../../engine/broker/state/broker-state.ts';
import { findTopic } from '../../engine/broker/metadata/metadata-cache.ts';
import { effectiveMinIsr, isUnderMinIsr, maximalIsr } from '../../engine/broker/partition/partition.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { producerHeader } from '../../engine/log/batch-header.ts';
import { uuidToBase64 } from '../../engine/log/partition-metadata.ts';
import { findProducer, lastSequence } from '../../engine/log/producer-state.ts';
import type { FetchRequest } from '../../engine/protocol/generated/fetch-request.ts';
import type { Causes } from '../../engine/world/causes.ts';
import { runningBrokers } from '../leaders.ts';
import { lastLeaderOrIsrEvent } from './evidence.ts';
import { fencedProducer } from './fence-rules.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { epochSteps } from './leader-rules.ts';
import { previousStopChain, unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { tooFewInSync } from './high-watermark-facts.ts';
import type { WhyStep } from './why-view.ts';

type RejectedRequest = RecordOf<'RequestRefused'>;

/** The default limit on how long a batch is retried (`delivery.timeout.ms`). */
export const RETRIED_US = 120_000_000;

/** Explains a request that a broker rejected, according to its error code. */
export function explainRequest(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event);
  switch (event.error) {
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
      return notEnoughReplicas(context, refused);
    case 'REQUEST_TIMED_OUT':
      return event.api === 'Produce' ? timedOut(context, refused) : causalChainOf(context, refused).slice(1);
    case 'UNKNOWN_LEADER_EPOCH':
      return [
        factStep(context, { type: 'ahead', from: event.from, brokerId: event.brokerId }, { host, key, by: refused }),
        ...epochSteps(context, event, id.atUs),
      ];
    case 'NOT_LEADER_OR_FOLLOWER':
      return notLeader(context, refused);
    case 'FENCED_LEADER_EPOCH':
      return outOfDate(context, refused);
    case 'KAFKA_STORAGE_ERROR': {
      const failed = findLastEvent(
        context.notableEvents,
        'LogDirFailed',
        (_, record) => record.host === host,
        id.atUs + 1,
      );
      return failed === null ? [] : causalChainOf(context, failed);
    }
    case 'INVALID_PRODUCER_EPOCH':
      return fencedProducer(context, event.from, refused);
    case 'OUT_OF_ORDER_SEQUENCE_NUMBER':
      return outOfOrder(context, refused);
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'UNKNOWN_TOPIC_ID':
      return unknownPartition(context, refused);
    case 'OFFSET_OUT_OF_RANGE':
      return outOfRange(context, refused) ?? causalChainOf(context, refused).slice(1);
    default:
      return causalChainOf(context, refused).slice(1);
  }
}

/** Returns the brokers that were running when the request was rejected. */
function brokersAt({ replay }: ExplanationContext, { id }: RejectedRequest): readonly BrokerState[] {
  return runningBrokers(replay(id.atUs, id.atUs + 1, {}));
}

/** Returns the state of the rejecting broker at the time of the rejection. */
function rejectingBroker(context: ExplanationContext, refused: RejectedRequest): BrokerState | undefined {
  return brokersAt(context, refused).find(({ identity }) => identity.brokerId === refused.event.brokerId);
}

function eventsUpTo(
  { notableEvents: entry }: ExplanationContext,
  { id }: RejectedRequest,
): Pick<ExplanationContext, 'notableEvents'> {
  return { notableEvents: entry.filter((record) => record.id.atUs <= id.atUs) };
}

function outOfDate(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  return [
    factStep(context, { type: 'outOfDate', from: event.from }, { host, key: keyOf(event), by: refused }),
    ...epochSteps(context, event, id.atUs),
  ];
}

/**
 * Explains NOT_LEADER_OR_FOLLOWER: the sender had stale metadata, the broker did not yet know that it was leader, or
 * the topic is being deleted.
 */
function notLeader(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const elected = findLastEvent(context.notableEvents, 'LeaderElected', (one) => keyOf(one) === key, id.atUs);
  if (elected?.event.leader !== event.brokerId) return outOfDate(context, refused);
  const deleted = findLastEvent(
    context.notableEvents,
    'TopicDeletionQueued',
    (one, record) => one.topic === event.topic && record.id.atUs > elected.id.atUs,
    id.atUs,
  );
  if (deleted !== null) return causalChainOf(context, deleted);
  const broker = rejectingBroker(context, refused);
  if (broker === undefined || mapGet(broker.partitions, key)?.role.kind === 'leader')
    return epochSteps(context, event, id.atUs);
  const unaware = factStep(context, { type: 'notLeadingYet', brokerId: event.brokerId }, { host, key, by: refused });
  const started = findLastEvent(
    context.notableEvents,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > elected.id.atUs,
    id.atUs,
  );
  return [
    unaware,
    ...(started === null
      ? causalChainOf(context, elected)
      : [eventStep(started), ...previousStopChain(context, host, id.atUs)]),
  ];
}

/** Reports the ISR size and the required minimum at the time of the rejection, and why each missing replica was out. */
function notEnoughReplicas(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const leader = rejectingBroker(context, refused);
  const then = leader === undefined ? undefined : mapGet(leader.partitions, key);
  if (leader === undefined || then?.role.kind !== 'leader') return [];
  const isr = then.role.committedIsr;
  const by = lastLeaderOrIsrEvent(eventsUpTo(context, refused), event);
  const lack = tooFewInSync({
    count: isr.length,
    needed: effectiveMinIsr(then, leader.features),
    minIsr: then.log.config.minInsyncReplicas,
  });
  const fact = factStep(context, lack, { host, key, by });
  const missing = then.replicas
    .filter((brokerId) => !isr.includes(brokerId))
    .flatMap((brokerId) => {
      const silence = unreachabilityChain(context, hostOfBroker(context, brokerId) ?? '', id.atUs, [host]);
      if (silence.length > 0) return silence;
      // The replica restarted but has not rejoined, or cannot reach ZooKeeper. Use the root cause of its removal from
      // the ISR.
      const left = findLastEvent(
        context.notableEvents,
        'IsrChanged',
        (one) => keyOf(one) === key && one.previousIsr.includes(brokerId) && !one.isr.includes(brokerId),
        id.atUs,
      );
      return left === null ? [] : causalChainOf(context, left).slice(-1);
    });
  return [fact, ...(missing.length > 0 || by === null ? missing : causalChainOf(context, by))];
}

/**
 * Explains a Produce timeout: the ISR was too small, or its members did not fetch because they follow a new leader, are
 * unreachable or are still starting.
 */
function timedOut(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const fact = factStep(context, { type: 'timedOut' }, { host, key, by: refused });
  const elected = findLastEvent(context.notableEvents, 'LeaderElected', (one) => keyOf(one) === key, id.atUs);
  if (elected !== null && elected.event.leader >= 0 && elected.event.leader !== event.brokerId) {
    const deposed = { type: 'deposed', brokerId: event.brokerId, leader: elected.event.leader } as const;
    return [fact, factStep(context, deposed, { host, key, by: elected }), ...causalChainOf(context, elected)];
  }
  const brokers = brokersAt(context, refused);
  const leader = brokers.find(({ identity }) => identity.brokerId === event.brokerId);
  const then = leader === undefined ? undefined : mapGet(leader.partitions, key);
  if (leader === undefined || then?.role.kind !== 'leader') return [fact];
  if (leader.features.holdsBelowMinIsr && isUnderMinIsr(then, then.role, leader.features))
    return [
      fact,
      factStep(context, { type: 'highWatermarkHeld' }, { host, key, by: refused }),
      ...notEnoughReplicas(context, refused),
    ];
  const isr = maximalIsr(then.role);
  const behind = then.role.followers.filter(
    ({ brokerId, logEndOffset }) => isr.includes(brokerId) && logEndOffset < then.log.logEndOffset,
  );
  const silences = behind.flatMap(({ brokerId }) => {
    const follower = hostOfBroker(context, brokerId) ?? '';
    const silence = unreachabilityChain(context, follower, id.atUs, [host]);
    return silence.length > 0 || brokers.some(({ identity }) => identity.brokerId === brokerId)
      ? silence
      : previousStopChain(context, follower, id.atUs);
  });
  return [fact, ...silences];
}

/** Errors that cause no sequence gap: the batch was written, or the error only follows from an earlier gap. */
const GAPLESS_ERRORS: ReadonlySet<string> = new Set([
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
]);

/**
 * Explains a gap in a producer's sequence numbers: an earlier batch was lost from the log, was rejected, or never
 * arrived.
 */
function outOfOrder(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, from } = event;
  const key = keyOf(event);
  const gap = factStep(context, { type: 'sequenceGap', brokerId, client: from }, { host, key, by: refused });
  const written = lastWritten(context, refused);
  if (written !== null && !hasBatchInProducerState(context, refused, written)) {
    const lacks = factStep(
      context,
      { type: 'lacksBatch', brokerId, writer: written.event.brokerId },
      { host: written.host, key, by: written },
    );
    const isSince = (record: TraceRecord): boolean => record.id.atUs > written.id.atUs;
    const off = findLastEvent(
      context.notableEvents,
      'PoweredOff',
      (_, record) => record.host === host && isSince(record),
      id.atUs,
    );
    const elected = findLastEvent(
      context.notableEvents,
      'LeaderElected',
      (one) => keyOf(one) === key && one.leader === brokerId,
      id.atUs,
    );
    const chain = elected === null || (off !== null && written.host === host) ? [] : causalChainOf(context, elected);
    return [gap, lacks, ...chain, ...(off === null ? [] : [eventStep(off)])];
  }
  const chain = causalChainOf(context, refused).slice(1);
  const sinceUs = written?.id.atUs ?? id.atUs - RETRIED_US;
  // If several batches were rejected together, the first may have been written since. The causal chain then shows that
  // the others are still being retried.
  const isOpen = (record: TraceRecord): boolean =>
    record.id.atUs >= sinceUs ||
    chain.some((step) => step.event?.machine === record.id.machine && step.event.step === record.id.step);
  const isIt = (one: RejectedRequest['event'], record: TraceRecord): boolean =>
    one.api === 'Produce' &&
    one.from === from &&
    keyOf(one) === key &&
    !GAPLESS_ERRORS.has(one.error) &&
    isOpen(record);
  const causes = causesOfEvent(context, id.atUs);
  const sequence = sequenceOf(causes, refused);
  // If no written batch was found, the missing one may predate the search window. Only a lower sequence number then
  // proves that a batch is earlier.
  const isEarlier = (one: RejectedRequest): boolean => {
    const its = sequenceOf(causes, one);
    return its === null || sequence === null ? written !== null : its < sequence;
  };
  const earlier = context.notableEvents
    .slice(0, context.notableEvents.indexOf(refused))
    .filter((record): record is RejectedRequest => record.event.type === 'RequestRefused' && isIt(record.event, record))
    .findLast(isEarlier);
  if (earlier === undefined) return [gap, ...chain];
  const fact = { type: 'batchRefused', brokerId: earlier.event.brokerId, error: earlier.event.error } as const;
  return [gap, factStep(context, fact, { host: earlier.host, key, by: earlier }), ...explainRequest(context, earlier)];
}

/** Returns the base sequence of the rejected batch, if it was rejected on arrival. */
function sequenceOf(causes: Causes, { event, id }: RejectedRequest): number | null {
  const input = causes.stepOf(id)?.input;
  const message = input?.type === 'packet' ? input.packet.message : null;
  if (message?.kind !== 'request' || message.api !== 'Produce') return null;
  const data = message.body.topicData
    .find(({ name }) => name === event.topic || name === '')
    ?.partitionData.find(({ index }) => index === event.partition);
  const batch = data?.records?.[0];
  return batch === undefined ? null : producerHeader(batch).baseSequence;
}

/** Returns the producer's last batch that any leader of the partition appended. */
function lastWritten(context: ExplanationContext, { event, id }: RejectedRequest): RecordOf<'RecordsAppended'> | null {
  const producerId = findLastEvent(
    context.notableEvents,
    'ProducerIdAssigned',
    ({ client }) => client === event.from,
    id.atUs,
  )?.event.producerId;
  if (producerId === undefined) return null;
  const isIt = (record: TraceRecord): record is RecordOf<'RecordsAppended'> => {
    const one = record.event;
    return (
      one.type === 'RecordsAppended' &&
      one.role === 'leader' &&
      keyOf(one) === keyOf(event) &&
      one.producer?.producerId === producerId
    );
  };
  const step = causesOfEvent(context, id.atUs).lastStep(({ traces }) => traces.some(isIt), {
    atUs: id.atUs,
    withinUs: RETRIED_US,
  });
  return step?.traces.findLast(isIt) ?? null;
}

/** Returns whether the rejecting broker's producer state included that batch. */
function hasBatchInProducerState(
  context: ExplanationContext,
  refused: RejectedRequest,
  { event: { producer } }: RecordOf<'RecordsAppended'>,
): boolean {
  const broker = rejectingBroker(context, refused);
  const log = broker === undefined ? undefined : mapGet(broker.partitions, keyOf(refused.event) ?? '')?.log;
  const entry =
    log === undefined || producer === null ? undefined : findProducer(log.producers.producers, producer.producerId);
  if (entry === undefined || producer === null) return true;
  return entry.producerEpoch === producer.producerEpoch
    ? lastSequence(entry) >= producer.baseSequence
    : entry.producerEpoch > producer.producerEpoch;
}

/**
 * Explains a partition that is missing from a broker's metadata: it does not exist, or UpdateMetadata has not arrived
 * yet.
 */
function unknownPartition(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId } = event;
  const meant = requestedPartitionElection(context, refused);
  if (meant === null)
    return event.topic === ''
      ? []
      : [
          factStep(
            context,
            { type: 'noSuchPartition', brokerId, key: keyOf(event) ?? '' },
            { host, key: null, by: refused },
          ),
        ];
  const { topic, topicId } = meant.event;
  const key = keyOf(meant.event) ?? '';
  const about = { host, key, by: refused };
  const first =
    context.notableEvents.find(
      (record) =>
        record.event.type === 'LeaderElected' && record.event.topicId === topicId && keyOf(record.event) === key,
    ) ?? meant;
  const deleted = findLastEvent(
    context.notableEvents,
    'TopicDeletionQueued',
    (one, record) => one.topic === topic && record.id.atUs > first.id.atUs,
    id.atUs + 1,
  );
  if (deleted !== null)
    return [factStep(context, { type: 'noSuchPartition', brokerId, key }, about), ...causalChainOf(context, deleted)];
  const unheard = factStep(context, { type: 'partitionNotInMetadata', brokerId, key }, about);
  const started = findLastEvent(
    context.notableEvents,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > first.id.atUs,
    id.atUs,
  );
  if (started === null)
    return [unheard, ...causalChainOf(context, first), ...unreachabilityChain(context, first.host, id.atUs, [host])];
  return [
    unheard,
    factStep(context, { type: 'startsWithoutMetadata' }, { host, key, by: started }),
    eventStep(started),
    ...previousStopChain(context, host, id.atUs),
  ];
}

/**
 * Returns the latest election of the requested partition, or null if the partition is ambiguous. A fetch identifies a
 * topic by id, or omits it if it is in the fetch session.
 */
function requestedPartitionElection(
  context: ExplanationContext,
  refused: RejectedRequest,
): RecordOf<'LeaderElected'> | null {
  const { event, id } = refused;
  if (event.topic !== '')
    return findLastEvent(context.notableEvents, 'LeaderElected', (one) => keyOf(one) === keyOf(event), id.atUs);
  const metadata = rejectingBroker(context, refused)?.metadata;
  if (metadata === undefined) return null;
  // Events hold topic ids in Kafka's base64 form, while metadata and requests hold them in hex.
  const isUnknown = (one: RecordOf<'LeaderElected'>['event']): boolean => {
    if (one.partition !== event.partition || !one.replicas.includes(event.brokerId)) return false;
    const known = findTopic(metadata, one.topic);
    return known === null || uuidToBase64(known.topicId) !== one.topicId;
  };
  const named = (fetchOf(context, refused)?.topics ?? [])
    .filter(({ partitions }) => partitions.some(({ partition }) => partition === event.partition))
    .flatMap(
      ({ topicId }) =>
        findLastEvent(
          context.notableEvents,
          'LeaderElected',
          (one) => isUnknown(one) && one.topicId === uuidToBase64(topicId),
          id.atUs,
        ) ?? [],
    );
  // Identical rejections from one fetch are emitted in the order of the request's topics.
  const alike = context.notableEvents.filter(
    (record) =>
      record.id.machine === id.machine &&
      record.id.step === id.step &&
      record.event.type === 'RequestRefused' &&
      keyOf(record.event) === keyOf(event),
  );
  if (named.length === alike.length) return named[alike.indexOf(refused)] ?? null;
  const latest = findLastEvent(context.notableEvents, 'LeaderElected', isUnknown, id.atUs);
  const isRival = (one: RecordOf<'LeaderElected'>['event']): boolean =>
    isUnknown(one) &&
    one.topic !== latest?.event.topic &&
    findLastEvent(context.notableEvents, 'TopicDeletionQueued', ({ topic }) => topic === one.topic, id.atUs) === null;
  return findLastEvent(context.notableEvents, 'LeaderElected', isRival, id.atUs) === null ? latest : null;
}

/** Returns the rejected Fetch request, if it was rejected on arrival. */
function fetchOf(context: ExplanationContext, { id }: RejectedRequest): FetchRequest | null {
  const input = causesOfEvent(context, id.atUs).stepOf(id)?.input;
  const message = input?.type === 'packet' ? input.packet.message : null;
  return message?.kind === 'request' && message.api === 'Fetch' ? message.body : null;
}

/**
 * Returns the requested fetch offset. An incremental fetch includes only changed offsets, and the rest come from the
 * fetch session.
 */
function requestedOffset(
  context: ExplanationContext,
  refused: RejectedRequest,
  broker: BrokerState,
): number | undefined {
  const { event } = refused;
  const request = fetchOf(context, refused);
  const topicId = findTopic(broker.metadata, event.topic)?.topicId;
  const named = request?.topics
    .find((one) => one.topic === event.topic || one.topicId === topicId)
    ?.partitions.find(({ partition }) => partition === event.partition);
  const session = mapValues(broker.fetchSessions.sessions).find(({ sessionId }) => sessionId === request?.sessionId);
  return (named ?? session?.partitions.find(({ key }) => key === keyOf(event))?.fetch)?.fetchOffset;
}

/**
 * Explains OFFSET_OUT_OF_RANGE: only an earlier leader had the offset, a follower has not replicated it yet, or it was
 * deleted. Returns null if no out-of-range offset is found.
 */
function outOfRange(context: ExplanationContext, refused: RejectedRequest): readonly WhyStep[] | null {
  const { event, host } = refused;
  const key = keyOf(event) ?? '';
  const broker = rejectingBroker(context, refused);
  const log = broker === undefined ? undefined : mapGet(broker.partitions, key)?.log;
  if (broker === undefined || log === undefined) return null;
  const offset = requestedOffset(context, refused, broker);
  if (offset === undefined || (offset >= log.logStartOffset && offset <= log.logEndOffset)) return null;
  const isAbove = offset > log.logEndOffset;
  const bound = isAbove ? log.logEndOffset : log.logStartOffset;
  const fact = factStep(
    context,
    { type: 'outOfRange', from: event.from, brokerId: event.brokerId, offset, bound },
    { host, key, by: refused },
  );
  if (isAbove) return [fact, ...beyondEnd(context, refused, offset)];
  const deleted = eventsUpTo(context, refused).notableEvents.findLast(
    (record) =>
      record.host === host &&
      keyOf(record.event) === key &&
      (record.event.type === 'SegmentsDeleted' || record.event.type === 'LogStartOffsetIncremented'),
  );
  return [fact, ...(deleted === undefined ? [] : [eventStep(deleted)])];
}

/** Explains why a log ends before an offset. Returns no steps if no log is known to have reached it. */
function beyondEnd(context: ExplanationContext, refused: RejectedRequest, offset: number): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const leaders = brokersAt(context, refused).filter(
    ({ partitions }) => mapGet(partitions, key)?.role.kind === 'leader',
  );
  if (!leaders.some(({ identity }) => identity.brokerId === event.brokerId)) {
    const isThere = leaders.some(({ partitions }) => (mapGet(partitions, key)?.log.logEndOffset ?? 0) >= offset);
    return isThere
      ? [factStep(context, { type: 'followerBehindOffset', brokerId: event.brokerId }, { host, key, by: refused })]
      : [];
  }
  const reaches = ({ event: one }: TraceRecord): boolean =>
    one.type === 'RecordsAppended' && keyOf(one) === key && one.logEndOffset >= offset;
  const causes = causesOfEvent(context, id.atUs);
  const before = { atUs: id.atUs, withinUs: RETRIED_US };
  if (causes.lastStep(({ traces }) => traces.some(reaches), before) === null) return [];
  const own = causes.lastStep((step) => step.id.machine === id.machine && step.traces.some(reaches), before);
  const off =
    own === null
      ? null
      : findLastEvent(
          context.notableEvents,
          'PoweredOff',
          (_, record) => record.host === host && record.id.atUs >= own.id.atUs,
          id.atUs,
        );
  // A leader that lost the tail of its log may continue in the same epoch.
  return off === null ? epochSteps(context, event, id.atUs) : [eventStep(off)];
}
