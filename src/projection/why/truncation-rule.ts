import { stoppedIn } from '../../engine/invariants/lost-tails.ts';
import type { BrokerId, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { causesOf } from '../../engine/world/causes.ts';
import { recordsOfReplica } from '../world-queries.ts';
import type { PartitionKey } from '../view.ts';
import {
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { lostRanges, type LostRange } from './lost-ranges.ts';
import { downtimeCause } from './unreachability.ts';
import { unreachabilityChain, causalChainOf } from './causal-chain.ts';
import type { Explanation, WhyQuestion, WhyStep } from './why-view.ts';

/** How long an acknowledgment may remain in flight after its broker stops. */
const IN_FLIGHT_US = 2_000_000;
const SEARCHED_US = 30_000_000;
const SEARCHED_TERMS = 3;

/** A range of offsets that a broker had, or may have had, and that is gone by `atUs`. */
interface MissingRange {
  readonly key: PartitionKey;
  readonly offset: Offset;
  readonly end: Offset;
  readonly atUs: InstantUs;
}

/** A range of records acknowledged to producers, and the broker that acknowledged them. */
interface AcknowledgedRange {
  readonly brokerId: BrokerId;
  /** The first acknowledgment in the range. */
  readonly acknowledged: RecordOf<'RecordsAcknowledged'>;
  readonly offset: Offset;
  /** The exclusive end of the range. */
  readonly end: Offset;
  /** The event that stopped the acknowledging broker, or null if it kept running. */
  readonly ended: TraceRecord | null;
}

/**
 * Explains a log truncation. If the truncated records had been acknowledged, it explains the data loss: which broker
 * acknowledged them, which one lacked them, and why that one became leader.
 */
export function explainTruncation(context: ExplanationContext, cut: RecordOf<'LogTruncated'>): Explanation {
  const { host, event } = cut;
  const key = keyOf(event) ?? '';
  const plain = { type: 'event', host, event } as const;
  const elected = findLastEvent(
    context.notableEvents,
    'LeaderElected',
    (one) => keyOf(one) === key && one.leader >= 0 && one.leader !== event.brokerId,
    cut.id.atUs,
  );
  const to = elected === null ? event.from : firstMissingOffset(context, cut, elected);
  const rule =
    event.reason === 'highWatermark'
      ? [factStep(context, { type: 'truncatesToHighWatermark' }, { host, key, by: cut })]
      : [];
  if (elected === null || to >= event.from) {
    const chain = causalChainOf(context, cut);
    return { subject: plain, steps: rule.length + chain.length > 1 ? [...rule, ...chain.slice(1)] : chain };
  }
  const { leader } = elected.event;
  const leaderHost = hostOfBroker(context, leader);
  const found = causesOf(context.replay, cut.id.atUs + 1).stepOf(cut.id);
  const parted = factStep(context, { type: 'epochEnded', leader, offset: to }, { host: leaderHost, key, by: found });
  const lost = acknowledgedBefore(context, cut, {
    gone: { key, offset: to, end: event.from, atUs: cut.id.atUs },
    elected,
  });
  if (lost === null)
    return {
      subject: plain,
      steps: [
        parted,
        factStep(context, { type: 'notAcknowledged' }, { host, key, by: cut }),
        ...causalChainOf(context, elected),
      ],
    };
  return {
    subject: { type: 'recordLost', key, offset: lost.offset, end: lost.end },
    steps: [eventStep(cut), parted, eventStep(elected), ...lossSteps(context, lost, elected, cut.id.atUs)],
  };
}

/**
 * Explains one of a partition's data losses. Records count as lost once a leader lacks them, even if no replica ever
 * truncates them.
 */
export function explainLoss(
  context: ExplanationContext,
  { key, nth = 1 }: Extract<WhyQuestion, { readonly kind: 'lost' }>,
): Explanation | null {
  const ranges = lostRanges(context, key);
  const range = ranges[nth - 1];
  return range === undefined
    ? null
    : {
        ...explainLostRange(context, key, range),
        losses: ranges.map(({ atUs, recordCount }) => ({ atUs, recordCount })),
      };
}

function explainLostRange(
  context: ExplanationContext,
  key: PartitionKey,
  { offset, end, foundUs, isAfterStart }: LostRange,
): Explanation {
  const leaderships = electionsOf(context, key, foundUs + 1);
  const latest = leaderships.at(-1);
  const subject = { type: 'recordLost', key, offset, end } as const;
  if (latest === undefined) return { subject, steps: [] };
  const earlier = leaderships.slice(-1 - SEARCHED_TERMS, -1).toReversed();
  // A leader that lost the tail of its log may continue in the same epoch.
  for (const election of isAfterStart ? [latest, ...earlier] : [...earlier, latest]) {
    const found = acknowledgedIn(context, election, { key, offset, end: Infinity, atUs: foundUs + 1 });
    if (found === null) continue;
    const lost = { ...found, end: Math.max(found.end, end) };
    // If the acknowledgment arrived after its broker became leader again, the records were truncated under the leader
    // in between.
    const isBack = lost.brokerId === latest.event.leader && lost.acknowledged.id.atUs > latest.id.atUs;
    const elected =
      (isBack
        ? leaderships.find(({ id, event }) => id.atUs > election.id.atUs && event.leader !== lost.brokerId)
        : undefined) ?? latest;
    return {
      subject: { ...subject, end: lost.end },
      steps: [...(election === elected ? [] : [eventStep(elected)]), ...lossSteps(context, lost, elected, foundUs)],
    };
  }
  const corruption = corruptionSteps(context, latest, { end, sinceUs: 0, untilUs: foundUs });
  return {
    subject,
    steps: corruption.length > 0 ? [eventStep(latest), ...corruption] : causalChainOf(context, latest),
  };
}

/** Explains why the leader lacked the records, and which broker had acknowledged them. */
function lossSteps(
  context: ExplanationContext,
  { brokerId, acknowledged, offset, end, ended }: AcknowledgedRange,
  elected: RecordOf<'LeaderElected'>,
  untilUs: InstantUs,
): readonly WhyStep[] {
  const { leader, strategy } = elected.event;
  const leaderHost = hostOfBroker(context, leader);
  const key = keyOf(elected.event);
  const { client, acks } = acknowledged.event;
  // A leader is in the ISR for the records that it writes in its own term, even after an unclean election.
  const isOwn = brokerId === leader && acknowledged.id.atUs > elected.id.atUs;
  const as = strategy === 'unclean' && !isOwn ? 'outsider' : acks === -1 || brokerId === leader ? 'loser' : 'member';
  const lastFault = (type: 'DiskReplaced' | 'PoweredOff'): RecordOf<typeof type> | null =>
    findLastEvent(
      context.notableEvents,
      type,
      (_, record) => record.host === leaderHost && record.id.atUs > acknowledged.id.atUs - IN_FLIGHT_US,
      elected.id.atUs,
    );
  const loss = lastFault('DiskReplaced') ?? lastFault('PoweredOff');
  const lacked =
    as === 'loser'
      ? loss === null
        ? []
        : [eventStep(loss)]
      : unreachabilityChain(context, leaderHost ?? '', acknowledged.id.atUs, [hostOfBroker(context, brokerId)]);
  return [
    factStep(
      context,
      { type: 'notReplicated', brokerId: leader, offset, end, as },
      { host: leaderHost, key, by: elected },
    ),
    ...(as === 'loser' ? corruptionSteps(context, elected, { end, sinceUs: acknowledged.id.atUs, untilUs }) : []),
    ...(ended === null ? [] : [eventStep(ended)]),
    factStep(
      context,
      { type: 'acknowledged', client, brokerId, offset, end, acks },
      { host: acknowledged.host, key, by: acknowledged },
    ),
    // If the old leader kept running and its successor could reach it, report why it was deposed.
    ...(ended === null && lacked.length === 0 ? causalChainOf(context, elected).slice(1).slice(-1) : lacked),
  ];
}

/**
 * Returns the log recovery that truncated the leader's log below `end` and the corruption that caused it, or no steps
 * if there was none.
 */
function corruptionSteps(
  { notableEvents: entry }: ExplanationContext,
  elected: RecordOf<'LeaderElected'>,
  { end, sinceUs, untilUs }: { readonly end: Offset; readonly sinceUs: InstantUs; readonly untilUs: InstantUs },
): readonly WhyStep[] {
  const isOfLog = (event: RecordOf<'LogRecovered'>['event']): boolean =>
    event.brokerId === elected.event.leader && keyOf(event) === keyOf(elected.event);
  const recovered = findLastEvent(
    entry,
    'LogRecovered',
    (event, { id }) => isOfLog(event) && event.cutReason !== 'none' && event.logEndOffset < end && id.atUs > sinceUs,
    untilUs + 1,
  );
  if (recovered === null) return [];
  const { host, id, event: recovery } = recovered;
  const flipped = findLastEvent(
    entry,
    'PageCorrupted',
    ({ path }, record) => record.host === host && stoppedIn(recovery, path),
    id.atUs,
  );
  if (flipped === null) return [];
  // Ignore corruption that an earlier recovery already truncated away.
  const earlier = findLastEvent(
    entry,
    'LogRecovered',
    (event, record) => isOfLog(event) && record.id.atUs > flipped.id.atUs && stoppedIn(event, flipped.event.path),
    id.atUs,
  );
  return earlier === null ? [eventStep(recovered), eventStep(flipped)] : [];
}

/**
 * Returns the first truncated offset that the leader lacks. A follower that truncates to its high watermark also
 * removes records that the leader has.
 */
function firstMissingOffset(
  { replay }: ExplanationContext,
  { event }: RecordOf<'LogTruncated'>,
  elected: RecordOf<'LeaderElected'>,
): Offset {
  if (event.reason !== 'highWatermark') return event.reason === 'divergingEpoch' ? event.to : event.from;
  const last = recordsOfReplica(
    replay(elected.id.atUs, elected.id.atUs, {}),
    elected.event.leader,
    keyOf(event) ?? '',
  )?.at(-1);
  return Math.max(event.to, (last?.offset ?? -1) + 1);
}

/**
 * Finds the acknowledgment of the truncated records. The replica either wrote them in its last term as leader or
 * fetched them from a recent leader.
 */
function acknowledgedBefore(
  context: ExplanationContext,
  cut: RecordOf<'LogTruncated'>,
  { gone, elected }: { readonly gone: MissingRange; readonly elected: RecordOf<'LeaderElected'> },
): AcknowledgedRange | null {
  const leaderships = electionsOf(context, gone.key, elected.id.atUs);
  const own = leaderships.findLast(({ event }) => event.leader === cut.event.brokerId);
  const written = own === undefined ? null : acknowledgedIn(context, own, gone);
  if (written !== null) return written;
  for (const election of leaderships.slice(-SEARCHED_TERMS).toReversed()) {
    const copied = election === own ? null : acknowledgedIn(context, election, gone);
    // Records written while the replica was down cannot be the ones that it has at these offsets.
    if (
      copied !== null &&
      downtimeCause(context.notableEvents, cut.host, copied.acknowledged.id.atUs - IN_FLIGHT_US) === null
    )
      return copied;
  }
  return null;
}

function electionsOf(
  { notableEvents: entry }: ExplanationContext,
  key: PartitionKey,
  beforeUs: InstantUs,
): readonly RecordOf<'LeaderElected'>[] {
  return entry.filter(
    (record): record is RecordOf<'LeaderElected'> =>
      record.event.type === 'LeaderElected' &&
      record.event.leader >= 0 &&
      keyOf(record.event) === key &&
      record.id.atUs < beforeUs,
  );
}

/** Finds the lost offsets that a leader acknowledged near the end of the term that began with this election. */
function acknowledgedIn(
  context: ExplanationContext,
  election: RecordOf<'LeaderElected'>,
  gone: MissingRange,
): AcknowledgedRange | null {
  const { replay, world } = context;
  const { key, offset, end: goneEnd } = gone;
  const brokerId = election.event.leader;
  const host = hostOfBroker(context, brokerId);
  const { ended, atUs } = endOf(context, election, gone);
  const isIt = (record: TraceRecord): record is RecordOf<'RecordsAcknowledged'> => {
    const { event } = record;
    return (
      event.type === 'RecordsAcknowledged' &&
      keyOf(event) === key &&
      event.baseOffset < goneEnd &&
      event.baseOffset + event.recordCount > offset
    );
  };
  const found: RecordOf<'RecordsAcknowledged'>[] = [];
  causesOf(replay, atUs).lastStep(
    ({ traces, input }) => {
      if (input.type === 'packet' && world.topology.hosts[input.packet.from] === host)
        found.push(...traces.filter(isIt));
      return found.some(({ event }) => event.baseOffset <= offset);
    },
    { atUs, withinUs: Math.min(SEARCHED_US, atUs - election.id.atUs) },
  );
  const [acknowledged] = found.toSorted((a, b) => a.event.baseOffset - b.event.baseOffset);
  if (acknowledged === undefined) return null;
  const end = Math.min(goneEnd, Math.max(...found.map(({ event }) => event.baseOffset + event.recordCount)));
  // A failed restart may have stopped the broker again. Use the end of the process that sent the acknowledgment.
  const isNext = (one: TraceRecord): boolean =>
    one.host === host && one.event.type === 'ProcessStarting' && one.id.atUs > acknowledged.id.atUs;
  const started = context.notableEvents.find((one) => one.id.atUs < atUs && isNext(one));
  const own = started === undefined ? ended : downtimeCause(context.notableEvents, started.host, started.id.atUs - 1);
  return { brokerId, acknowledged, offset: Math.max(offset, acknowledged.event.baseOffset), end, ended: own };
}

/**
 * Returns the latest time at which a leader could have acknowledged records. One that kept running may have done so
 * until just before the truncation.
 */
function endOf(
  context: ExplanationContext,
  election: RecordOf<'LeaderElected'>,
  gone: MissingRange,
): { readonly ended: TraceRecord | null; readonly atUs: InstantUs } {
  const { notableEvents: entry } = context;
  const host = hostOfBroker(context, election.event.leader) ?? '';
  const next = entry.find(
    ({ id, event }) => id.atUs > election.id.atUs && event.type === 'LeaderElected' && keyOf(event) === gone.key,
  );
  const nextUs = Math.min(next?.id.atUs ?? Infinity, gone.atUs);
  const started = findLastEvent(
    entry,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > election.id.atUs,
    nextUs,
  );
  const ended =
    downtimeCause(entry, host, nextUs) ?? (started === null ? null : downtimeCause(entry, host, started.id.atUs - 1));
  if (ended === null) return { ended, atUs: gone.atUs };
  // During a graceful shutdown, the broker keeps serving until leadership has moved.
  const lastUs = ended.event.type === 'ProcessStopping' ? nextUs : ended.id.atUs;
  return { ended, atUs: Math.min(gone.atUs, lastUs + IN_FLIGHT_US) };
}
