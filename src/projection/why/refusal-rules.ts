import type { BrokerState } from '../../engine/broker/broker-state.ts';
import { findTopic } from '../../engine/broker/metadata/metadata-cache.ts';
import { effectiveMinIsr, isUnderMinIsr, maximalIsr } from '../../engine/broker/replication/partition.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { producerHeader } from '../../engine/log/batch-header.ts';
import { uuidToBase64 } from '../../engine/log/partition-metadata.ts';
import { findProducer, lastSequence } from '../../engine/log/producer-state.ts';
import type { FetchRequest } from '../../engine/protocol/generated/fetch-request.ts';
import type { Causes } from '../../engine/world/causes.ts';
import { runningBrokers } from '../leaders.ts';
import { lastWordOn } from './evidence.ts';
import { fencedProducer } from './fence-rules.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  lastTold,
  type Inquiry,
  type RecordOf,
} from './inquiry.ts';
import { epochSteps } from './leader-rules.ts';
import { endedStory, silenceStory, storyOf } from './story.ts';
import { tooFewInSync } from './water-facts.ts';
import type { WhyStep } from './why-view.ts';

type Refused = RecordOf<'RequestRefused'>;

/** A batch is tried for no longer than this by default (`delivery.timeout.ms`). */
export const RETRIED_US = 120_000_000;

/** A request that was refused: what its sender went by, or what is missing. */
export function explainRequest(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event);
  switch (event.error) {
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
      return tooFew(inquiry, refused);
    case 'REQUEST_TIMED_OUT':
      return event.api === 'Produce' ? timedOut(inquiry, refused) : storyOf(inquiry, refused).slice(1);
    case 'UNKNOWN_LEADER_EPOCH':
      return [
        factStep(inquiry, { type: 'ahead', from: event.from, brokerId: event.brokerId }, { host, key, by: refused }),
        ...epochSteps(inquiry, event, id.atUs),
      ];
    case 'NOT_LEADER_OR_FOLLOWER':
      return notLeader(inquiry, refused);
    case 'FENCED_LEADER_EPOCH':
      return outOfDate(inquiry, refused);
    case 'KAFKA_STORAGE_ERROR': {
      const failed = lastTold(inquiry.told, 'LogDirFailed', (_, record) => record.host === host, id.atUs + 1);
      return failed === null ? [] : storyOf(inquiry, failed);
    }
    case 'INVALID_PRODUCER_EPOCH':
      return fencedProducer(inquiry, event.from, refused);
    case 'OUT_OF_ORDER_SEQUENCE_NUMBER':
      return outOfOrder(inquiry, refused);
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'UNKNOWN_TOPIC_ID':
      return unknownPartition(inquiry, refused);
    case 'OFFSET_OUT_OF_RANGE':
      return outOfRange(inquiry, refused) ?? storyOf(inquiry, refused).slice(1);
    default:
      return storyOf(inquiry, refused).slice(1);
  }
}

/** Those that were at work when a request was refused. */
function brokersAt({ replay }: Inquiry, { id }: Refused): readonly BrokerState[] {
  return runningBrokers(replay(id.atUs, id.atUs + 1, {}));
}

/** The broker as it was when it refused. */
function refuser(inquiry: Inquiry, refused: Refused): BrokerState | undefined {
  return brokersAt(inquiry, refused).find(({ identity }) => identity.brokerId === refused.event.brokerId);
}

function toldUpTo({ told }: Inquiry, { id }: Refused): Pick<Inquiry, 'told'> {
  return { told: told.filter((record) => record.id.atUs <= id.atUs) };
}

function outOfDate(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  return [
    factStep(inquiry, { type: 'outOfDate', from: event.from }, { host, key: keyOf(event), by: refused }),
    ...epochSteps(inquiry, event, id.atUs),
  ];
}

/** The sender asked the wrong broker, or the right one before that had heard of it, or for a topic that is being deleted. */
function notLeader(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const elected = lastTold(inquiry.told, 'LeaderElected', (one) => keyOf(one) === key, id.atUs);
  if (elected?.event.leader !== event.brokerId) return outOfDate(inquiry, refused);
  const deleted = lastTold(
    inquiry.told,
    'TopicDeletionQueued',
    (one, record) => one.topic === event.topic && record.id.atUs > elected.id.atUs,
    id.atUs,
  );
  if (deleted !== null) return storyOf(inquiry, deleted);
  const broker = refuser(inquiry, refused);
  if (broker === undefined || mapGet(broker.partitions, key)?.role.kind === 'leader')
    return epochSteps(inquiry, event, id.atUs);
  const unaware = factStep(inquiry, { type: 'leadsUnawares', brokerId: event.brokerId }, { host, key, by: refused });
  const started = lastTold(
    inquiry.told,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > elected.id.atUs,
    id.atUs,
  );
  return [
    unaware,
    ...(started === null ? storyOf(inquiry, elected) : [eventStep(started), ...endedStory(inquiry, host, id.atUs)]),
  ];
}

/** How many were in sync and how many were asked for, as the leader had both when it refused; and who was missing because of what. */
function tooFew(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const leader = refuser(inquiry, refused);
  const then = leader === undefined ? undefined : mapGet(leader.partitions, key);
  if (leader === undefined || then?.role.kind !== 'leader') return [];
  const isr = then.role.committedIsr;
  const by = lastWordOn(toldUpTo(inquiry, refused), event);
  const lack = tooFewInSync({
    count: isr.length,
    needed: effectiveMinIsr(then, leader.features),
    minIsr: then.log.config.minInsyncReplicas,
  });
  const fact = factStep(inquiry, lack, { host, key, by });
  const missing = then.replicas
    .filter((brokerId) => !isr.includes(brokerId))
    .flatMap((brokerId) => {
      const silence = silenceStory(inquiry, hostOfBroker(inquiry, brokerId) ?? '', id.atUs, [host]);
      if (silence.length > 0) return silence;
      // It runs again and is not back yet, or is cut off from ZooKeeper: the story of its leaving ends at what took it away.
      const left = lastTold(
        inquiry.told,
        'IsrChanged',
        (one) => keyOf(one) === key && one.previousIsr.includes(brokerId) && !one.isr.includes(brokerId),
        id.atUs,
      );
      return left === null ? [] : storyOf(inquiry, left).slice(-1);
    });
  return [fact, ...(missing.length > 0 || by === null ? missing : storyOf(inquiry, by))];
}

/** Too few were in sync, or members of the ISR did not fetch: they follow another one by now, or are silent, or are not ready after a start. */
function timedOut(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const fact = factStep(inquiry, { type: 'timedOut' }, { host, key, by: refused });
  const elected = lastTold(inquiry.told, 'LeaderElected', (one) => keyOf(one) === key, id.atUs);
  if (elected !== null && elected.event.leader >= 0 && elected.event.leader !== event.brokerId) {
    const deposed = { type: 'deposed', brokerId: event.brokerId, leader: elected.event.leader } as const;
    return [fact, factStep(inquiry, deposed, { host, key, by: elected }), ...storyOf(inquiry, elected)];
  }
  const brokers = brokersAt(inquiry, refused);
  const leader = brokers.find(({ identity }) => identity.brokerId === event.brokerId);
  const then = leader === undefined ? undefined : mapGet(leader.partitions, key);
  if (leader === undefined || then?.role.kind !== 'leader') return [fact];
  if (leader.features.holdsBelowMinIsr && isUnderMinIsr(then, then.role, leader.features))
    return [fact, factStep(inquiry, { type: 'waterHeld' }, { host, key, by: refused }), ...tooFew(inquiry, refused)];
  const isr = maximalIsr(then.role);
  const behind = then.role.followers.filter(
    ({ brokerId, logEndOffset }) => isr.includes(brokerId) && logEndOffset < then.log.logEndOffset,
  );
  const silences = behind.flatMap(({ brokerId }) => {
    const follower = hostOfBroker(inquiry, brokerId) ?? '';
    const silence = silenceStory(inquiry, follower, id.atUs, [host]);
    return silence.length > 0 || brokers.some(({ identity }) => identity.brokerId === brokerId)
      ? silence
      : endedStory(inquiry, follower, id.atUs);
  });
  return [fact, ...silences];
}

/** These say that a batch was written, or only repeat that another one was not. */
const LEAVE_NO_GAP: ReadonlySet<string> = new Set([
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
]);

/** A gap in a producer's sequence: what a leader had written is not in this log, or a batch was refused since, or never arrived. */
function outOfOrder(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, from } = event;
  const key = keyOf(event);
  const gap = factStep(inquiry, { type: 'sequenceGap', brokerId, client: from }, { host, key, by: refused });
  const written = lastWritten(inquiry, refused);
  if (written !== null && !remembers(inquiry, refused, written)) {
    const lacks = factStep(
      inquiry,
      { type: 'lacksBatch', brokerId, writer: written.event.brokerId },
      { host: written.host, key, by: written },
    );
    const isSince = (record: TraceRecord): boolean => record.id.atUs > written.id.atUs;
    const off = lastTold(inquiry.told, 'PoweredOff', (_, record) => record.host === host && isSince(record), id.atUs);
    const elected = lastTold(
      inquiry.told,
      'LeaderElected',
      (one) => keyOf(one) === key && one.leader === brokerId,
      id.atUs,
    );
    const story = elected === null || (off !== null && written.host === host) ? [] : storyOf(inquiry, elected);
    return [gap, lacks, ...story, ...(off === null ? [] : [eventStep(off)])];
  }
  const story = storyOf(inquiry, refused).slice(1);
  const sinceUs = written?.id.atUs ?? id.atUs - RETRIED_US;
  // Of several batches that were refused together the first may be written by now: then the way here tells that they are still being tried.
  const isOpen = (record: TraceRecord): boolean =>
    record.id.atUs >= sinceUs ||
    story.some((step) => step.event?.machine === record.id.machine && step.event.step === record.id.step);
  const isIt = (one: Refused['event'], record: TraceRecord): boolean =>
    one.api === 'Produce' && one.from === from && keyOf(one) === key && !LEAVE_NO_GAP.has(one.error) && isOpen(record);
  const causes = causesOfEvent(inquiry, id.atUs);
  const sequence = sequenceOf(causes, refused);
  // Without a written batch in sight the missing one may be older than all that is searched: then only its sequence makes a batch an earlier one.
  const isEarlier = (one: Refused): boolean => {
    const its = sequenceOf(causes, one);
    return its === null || sequence === null ? written !== null : its < sequence;
  };
  const earlier = inquiry.told
    .slice(0, inquiry.told.indexOf(refused))
    .filter((record): record is Refused => record.event.type === 'RequestRefused' && isIt(record.event, record))
    .findLast(isEarlier);
  if (earlier === undefined) return [gap, ...story];
  const fact = { type: 'batchRefused', brokerId: earlier.event.brokerId, error: earlier.event.error } as const;
  return [gap, factStep(inquiry, fact, { host: earlier.host, key, by: earlier }), ...explainRequest(inquiry, earlier)];
}

/** The first sequence of the batch that was refused as it came. */
function sequenceOf(causes: Causes, { event, id }: Refused): number | null {
  const input = causes.stepOf(id)?.input;
  const message = input?.type === 'packet' ? input.packet.message : null;
  if (message?.kind !== 'request' || message.api !== 'Produce') return null;
  const data = message.body.topicData
    .find(({ name }) => name === event.topic)
    ?.partitionData.find(({ index }) => index === event.partition);
  const batch = data?.records?.[0];
  return batch === undefined ? null : producerHeader(batch).baseSequence;
}

/** The last batch of this producer that any leader of the partition wrote. */
function lastWritten(inquiry: Inquiry, { event, id }: Refused): RecordOf<'RecordsAppended'> | null {
  const producerId = lastTold(inquiry.told, 'ProducerIdAssigned', ({ client }) => client === event.from, id.atUs)?.event
    .producerId;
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
  const step = causesOfEvent(inquiry, id.atUs).lastStep(({ traces }) => traces.some(isIt), {
    atUs: id.atUs,
    withinUs: RETRIED_US,
  });
  return step?.traces.findLast(isIt) ?? null;
}

/** Whether the one who refused had that batch. */
function remembers(inquiry: Inquiry, refused: Refused, { event: { producer } }: RecordOf<'RecordsAppended'>): boolean {
  const broker = refuser(inquiry, refused);
  const log = broker === undefined ? undefined : mapGet(broker.partitions, keyOf(refused.event) ?? '')?.log;
  const entry =
    log === undefined || producer === null ? undefined : findProducer(log.producers.producers, producer.producerId);
  if (entry === undefined || producer === null) return true;
  return entry.producerEpoch === producer.producerEpoch
    ? lastSequence(entry) >= producer.baseSequence
    : entry.producerEpoch > producer.producerEpoch;
}

/** A partition that is not in a broker's metadata: there is none such any more, or the controller's word of it has yet to come. */
function unknownPartition(inquiry: Inquiry, refused: Refused): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId } = event;
  const meant = meantBy(inquiry, refused);
  if (meant === null)
    return event.topic === ''
      ? []
      : [
          factStep(
            inquiry,
            { type: 'noSuchPartition', brokerId, key: keyOf(event) ?? '' },
            { host, key: null, by: refused },
          ),
        ];
  const { topic, topicId } = meant.event;
  const key = keyOf(meant.event) ?? '';
  const about = { host, key, by: refused };
  const first =
    inquiry.told.find(
      (record) =>
        record.event.type === 'LeaderElected' && record.event.topicId === topicId && keyOf(record.event) === key,
    ) ?? meant;
  const deleted = lastTold(
    inquiry.told,
    'TopicDeletionQueued',
    (one, record) => one.topic === topic && record.id.atUs > first.id.atUs,
    id.atUs + 1,
  );
  if (deleted !== null)
    return [factStep(inquiry, { type: 'noSuchPartition', brokerId, key }, about), ...storyOf(inquiry, deleted)];
  const unheard = factStep(inquiry, { type: 'unheardOf', brokerId, key }, about);
  const started = lastTold(
    inquiry.told,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > first.id.atUs,
    id.atUs,
  );
  if (started === null)
    return [unheard, ...storyOf(inquiry, first), ...silenceStory(inquiry, first.host, id.atUs, [host])];
  return [
    unheard,
    factStep(inquiry, { type: 'startsBlank' }, { host, key, by: started }),
    eventStep(started),
    ...endedStory(inquiry, host, id.atUs),
  ];
}

/** The latest election of the partition that was asked for. A fetch names it by its topic's id, or not at all where its session has it: null where that leaves a doubt. */
function meantBy(inquiry: Inquiry, refused: Refused): RecordOf<'LeaderElected'> | null {
  const { event, id } = refused;
  if (event.topic !== '') return lastTold(inquiry.told, 'LeaderElected', (one) => keyOf(one) === keyOf(event), id.atUs);
  const metadata = refuser(inquiry, refused)?.metadata;
  if (metadata === undefined) return null;
  // Events spell a topic's id as Kafka prints it, metadata and requests in hex.
  const isUnknown = (one: RecordOf<'LeaderElected'>['event']): boolean => {
    if (one.partition !== event.partition || !one.replicas.includes(event.brokerId)) return false;
    const known = findTopic(metadata, one.topic);
    return known === null || uuidToBase64(known.topicId) !== one.topicId;
  };
  const named = (fetchOf(inquiry, refused)?.topics ?? [])
    .filter(({ partitions }) => partitions.some(({ partition }) => partition === event.partition))
    .flatMap(
      ({ topicId }) =>
        lastTold(
          inquiry.told,
          'LeaderElected',
          (one) => isUnknown(one) && one.topicId === uuidToBase64(topicId),
          id.atUs,
        ) ?? [],
    );
  // Refusals of one fetch that read alike come in the order in which it names their topics.
  const alike = inquiry.told.filter(
    (record) =>
      record.id.machine === id.machine &&
      record.id.step === id.step &&
      record.event.type === 'RequestRefused' &&
      keyOf(record.event) === keyOf(event),
  );
  if (named.length === alike.length) return named[alike.indexOf(refused)] ?? null;
  const latest = lastTold(inquiry.told, 'LeaderElected', isUnknown, id.atUs);
  const isRival = (one: RecordOf<'LeaderElected'>['event']): boolean =>
    isUnknown(one) &&
    one.topic !== latest?.event.topic &&
    lastTold(inquiry.told, 'TopicDeletionQueued', ({ topic }) => topic === one.topic, id.atUs) === null;
  return lastTold(inquiry.told, 'LeaderElected', isRival, id.atUs) === null ? latest : null;
}

/** The fetch that was refused as it came. */
function fetchOf(inquiry: Inquiry, { id }: Refused): FetchRequest | null {
  const input = causesOfEvent(inquiry, id.atUs).stepOf(id)?.input;
  const message = input?.type === 'packet' ? input.packet.message : null;
  return message?.kind === 'request' && message.api === 'Fetch' ? message.body : null;
}

/** A fetch names an offset only where it has changed; the others are in its session. */
function offsetAsked(inquiry: Inquiry, refused: Refused, broker: BrokerState): number | undefined {
  const { event } = refused;
  const request = fetchOf(inquiry, refused);
  const topicId = findTopic(broker.metadata, event.topic)?.topicId;
  const named = request?.topics
    .find((one) => one.topic === event.topic || one.topicId === topicId)
    ?.partitions.find(({ partition }) => partition === event.partition);
  const session = mapValues(broker.fetchSessions.sessions).find(({ sessionId }) => sessionId === request?.sessionId);
  return (named ?? session?.partitions.find(({ key }) => key === keyOf(event))?.fetch)?.fetchOffset;
}

/** An offset that only an earlier leader had, that a follower has yet to copy, or that was deleted. Null where none outside of the log is known to be asked for. */
function outOfRange(inquiry: Inquiry, refused: Refused): readonly WhyStep[] | null {
  const { event, host } = refused;
  const key = keyOf(event) ?? '';
  const broker = refuser(inquiry, refused);
  const log = broker === undefined ? undefined : mapGet(broker.partitions, key)?.log;
  if (broker === undefined || log === undefined) return null;
  const offset = offsetAsked(inquiry, refused, broker);
  if (offset === undefined || (offset >= log.logStartOffset && offset <= log.logEndOffset)) return null;
  const isAbove = offset > log.logEndOffset;
  const bound = isAbove ? log.logEndOffset : log.logStartOffset;
  const fact = factStep(
    inquiry,
    { type: 'outOfRange', from: event.from, brokerId: event.brokerId, offset, bound },
    { host, key, by: refused },
  );
  if (isAbove) return [fact, ...beyondEnd(inquiry, refused, offset)];
  const deleted = toldUpTo(inquiry, refused).told.findLast(
    (record) =>
      record.host === host &&
      keyOf(record.event) === key &&
      (record.event.type === 'SegmentsDeleted' || record.event.type === 'LogStartOffsetIncremented'),
  );
  return [fact, ...(deleted === undefined ? [] : [eventStep(deleted)])];
}

/** Why a log ends before an offset; nothing where no log is known to have reached it. */
function beyondEnd(inquiry: Inquiry, refused: Refused, offset: number): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event) ?? '';
  const leaders = brokersAt(inquiry, refused).filter(
    ({ partitions }) => mapGet(partitions, key)?.role.kind === 'leader',
  );
  if (!leaders.some(({ identity }) => identity.brokerId === event.brokerId)) {
    const isThere = leaders.some(({ partitions }) => (mapGet(partitions, key)?.log.logEndOffset ?? 0) >= offset);
    return isThere
      ? [factStep(inquiry, { type: 'followsBehind', brokerId: event.brokerId }, { host, key, by: refused })]
      : [];
  }
  const reaches = ({ event: one }: TraceRecord): boolean =>
    one.type === 'RecordsAppended' && keyOf(one) === key && one.logEndOffset >= offset;
  const causes = causesOfEvent(inquiry, id.atUs);
  const before = { atUs: id.atUs, withinUs: RETRIED_US };
  if (causes.lastStep(({ traces }) => traces.some(reaches), before) === null) return [];
  const own = causes.lastStep((step) => step.id.machine === id.machine && step.traces.some(reaches), before);
  const off =
    own === null
      ? null
      : lastTold(
          inquiry.told,
          'PoweredOff',
          (_, record) => record.host === host && record.id.atUs >= own.id.atUs,
          id.atUs,
        );
  // A leader that has lost the end of its own log may go on in the epoch that it had.
  return off === null ? epochSteps(inquiry, event, id.atUs) : [eventStep(off)];
}
