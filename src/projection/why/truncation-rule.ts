import { stoppedIn } from '../../engine/invariants/lost-tails.ts';
import type { BrokerId, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { causesOf } from '../../engine/world/causes.ts';
import { recordsOfReplica } from '../facts.ts';
import type { PartitionKey } from '../view.ts';
import { eventStep, factStep, hostOfBroker, keyOf, lastTold, type Inquiry, type RecordOf } from './inquiry.ts';
import { lostStretches, type LostStretch } from './lost-stretches.ts';
import { downBy } from './silence.ts';
import { silenceStory, storyOf } from './story.ts';
import type { Explained, WhyQuestion, WhyStep } from './why-view.ts';

/** An acknowledgement may still be under way when its broker ends. */
const UNDER_WAY_US = 2_000_000;
const SEARCHED_US = 30_000_000;
const SEARCHED_REIGNS = 3;

/** Offsets that a broker had, or could have had, and that are gone by an instant. */
interface Gone {
  readonly key: PartitionKey;
  readonly offset: Offset;
  readonly end: Offset;
  readonly atUs: InstantUs;
}

/** Records that producers were told are kept, and by whom. */
interface Promised {
  readonly brokerId: BrokerId;
  /** The first acknowledgement of them. */
  readonly acknowledged: RecordOf<'RecordsAcknowledged'>;
  readonly offset: Offset;
  /** One past the last one. */
  readonly end: Offset;
  /** What ended the broker that had promised them; null: it ran on. */
  readonly ended: TraceRecord | null;
}

/**
 * A replica cut records off, as the log that counts does not have them. Were they promised to anybody? Then records were lost, and what is told
 * is who had promised them, who had no copy, and why the one without led.
 */
export function explainTruncation(inquiry: Inquiry, cut: RecordOf<'LogTruncated'>): Explained {
  const { host, event } = cut;
  const key = keyOf(event) ?? '';
  const plain = { type: 'event', host, event } as const;
  const elected = lastTold(
    inquiry.told,
    'LeaderElected',
    (one) => keyOf(one) === key && one.leader >= 0 && one.leader !== event.brokerId,
    cut.id.atUs,
  );
  const to = elected === null ? event.from : lackedFrom(inquiry, cut, elected);
  const rule =
    event.reason === 'highWatermark' ? [factStep(inquiry, { type: 'cutsToWater' }, { host, key, by: cut })] : [];
  if (elected === null || to >= event.from) {
    const story = storyOf(inquiry, cut);
    return { subject: plain, steps: rule.length + story.length > 1 ? [...rule, ...story.slice(1)] : story };
  }
  const { leader } = elected.event;
  const leaderHost = hostOfBroker(inquiry, leader);
  const found = causesOf(inquiry.replay, cut.id.atUs + 1).stepOf(cut.id);
  const parted = factStep(inquiry, { type: 'epochEnded', leader, offset: to }, { host: leaderHost, key, by: found });
  const lost = promisedBefore(inquiry, cut, { gone: { key, offset: to, end: event.from, atUs: cut.id.atUs }, elected });
  if (lost === null)
    return {
      subject: plain,
      steps: [parted, factStep(inquiry, { type: 'notPromised' }, { host, key, by: cut }), ...storyOf(inquiry, elected)],
    };
  return {
    subject: { type: 'recordLost', key, offset: lost.offset, end: lost.end },
    steps: [eventStep(cut), parted, eventStep(elected), ...lossSteps(inquiry, lost, elected, cut.id.atUs)],
  };
}

/** Records are lost as soon as one leads who lacks them: nobody has to cut them off for that, and their last copy may never come back. */
export function explainLoss(
  inquiry: Inquiry,
  { key, nth = 1 }: Extract<WhyQuestion, { readonly kind: 'lost' }>,
): Explained | null {
  const stretches = lostStretches(inquiry, key);
  const stretch = stretches[nth - 1];
  return stretch === undefined
    ? null
    : {
        ...explainStretch(inquiry, key, stretch),
        losses: stretches.map(({ atUs, recordCount }) => ({ atUs, recordCount })),
      };
}

function explainStretch(
  inquiry: Inquiry,
  key: PartitionKey,
  { offset, end, foundUs, isAfterStart }: LostStretch,
): Explained {
  const reigns = reignsOf(inquiry, key, foundUs + 1);
  const latest = reigns.at(-1);
  const subject = { type: 'recordLost', key, offset, end } as const;
  if (latest === undefined) return { subject, steps: [] };
  const earlier = reigns.slice(-1 - SEARCHED_REIGNS, -1).toReversed();
  // One that has lost the end of its own log may go on in the epoch that it had.
  for (const reign of isAfterStart ? [latest, ...earlier] : [...earlier, latest]) {
    const found = promisedIn(inquiry, reign, { key, offset, end: Infinity, atUs: foundUs + 1 });
    if (found === null) continue;
    const lost = { ...found, end: Math.max(found.end, end) };
    // A word that arrives when its broker leads again is of what it had cut off for the one in between.
    const isBack = lost.brokerId === latest.event.leader && lost.acknowledged.id.atUs > latest.id.atUs;
    const elected =
      (isBack
        ? reigns.find(({ id, event }) => id.atUs > reign.id.atUs && event.leader !== lost.brokerId)
        : undefined) ?? latest;
    return {
      subject: { ...subject, end: lost.end },
      steps: [...(reign === elected ? [] : [eventStep(elected)]), ...lossSteps(inquiry, lost, elected, foundUs)],
    };
  }
  const corruption = corruptionSteps(inquiry, latest, { end, sinceUs: 0, untilUs: foundUs });
  return { subject, steps: corruption.length > 0 ? [eventStep(latest), ...corruption] : storyOf(inquiry, latest) };
}

/** Why the leader lacked the records, and who had promised them. */
function lossSteps(
  inquiry: Inquiry,
  { brokerId, acknowledged, offset, end, ended }: Promised,
  elected: RecordOf<'LeaderElected'>,
  untilUs: InstantUs,
): readonly WhyStep[] {
  const { leader, strategy } = elected.event;
  const leaderHost = hostOfBroker(inquiry, leader);
  const key = keyOf(elected.event);
  const { client, acks } = acknowledged.event;
  // What a leader wrote in the reign that it still has, it wrote as a member of the ISR, however it was elected.
  const isOwn = brokerId === leader && acknowledged.id.atUs > elected.id.atUs;
  const as = strategy === 'unclean' && !isOwn ? 'outsider' : acks === -1 || brokerId === leader ? 'loser' : 'member';
  const loss = lastTold(
    inquiry.told,
    'PoweredOff',
    (_, record) => record.host === leaderHost && record.id.atUs > acknowledged.id.atUs - UNDER_WAY_US,
    elected.id.atUs,
  );
  const lacked =
    as === 'loser'
      ? loss === null
        ? []
        : [eventStep(loss)]
      : silenceStory(inquiry, leaderHost ?? '', acknowledged.id.atUs, [hostOfBroker(inquiry, brokerId)]);
  return [
    factStep(inquiry, { type: 'notCopied', brokerId: leader, offset, end, as }, { host: leaderHost, key, by: elected }),
    ...(as === 'loser' ? corruptionSteps(inquiry, elected, { end, sinceUs: acknowledged.id.atUs, untilUs }) : []),
    ...(ended === null ? [] : [eventStep(ended)]),
    factStep(
      inquiry,
      { type: 'acknowledged', client, brokerId, offset, end, acks },
      { host: acknowledged.host, key, by: acknowledged },
    ),
    // One that ran on, beside a successor that could reach it, was deposed for a reason of its own.
    ...(ended === null && lacked.length === 0 ? storyOf(inquiry, elected).slice(1).slice(-1) : lacked),
  ];
}

/** The recovery that left the leader's log short of `end`, and the flipped bit that it stopped at; nothing if it stopped at none. */
function corruptionSteps(
  { told }: Inquiry,
  elected: RecordOf<'LeaderElected'>,
  { end, sinceUs, untilUs }: { readonly end: Offset; readonly sinceUs: InstantUs; readonly untilUs: InstantUs },
): readonly WhyStep[] {
  const isOfLog = (event: RecordOf<'LogRecovered'>['event']): boolean =>
    event.brokerId === elected.event.leader && keyOf(event) === keyOf(elected.event);
  const recovered = lastTold(
    told,
    'LogRecovered',
    (event, { id }) => isOfLog(event) && event.cutReason !== 'none' && event.logEndOffset < end && id.atUs > sinceUs,
    untilUs + 1,
  );
  if (recovered === null) return [];
  const { host, id, event: recovery } = recovered;
  const flipped = lastTold(
    told,
    'PageCorrupted',
    ({ path }, record) => record.host === host && stoppedIn(recovery, path),
    id.atUs,
  );
  if (flipped === null) return [];
  // A bit that an earlier recovery has cut off is there no more.
  const earlier = lastTold(
    told,
    'LogRecovered',
    (event, record) => isOfLog(event) && record.id.atUs > flipped.id.atUs && stoppedIn(event, flipped.event.path),
    id.atUs,
  );
  return earlier === null ? [eventStep(recovered), eventStep(flipped)] : [];
}

/** The first of the offsets that were cut whose record the leader lacks. A follower that goes by its high watermark also cuts what the leader has. */
function lackedFrom(
  { replay }: Inquiry,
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

/** The replica wrote what it cuts when it led last, or copied it from one of the last leaders before the one that it follows now. */
function promisedBefore(
  inquiry: Inquiry,
  cut: RecordOf<'LogTruncated'>,
  { gone, elected }: { readonly gone: Gone; readonly elected: RecordOf<'LeaderElected'> },
): Promised | null {
  const reigns = reignsOf(inquiry, gone.key, elected.id.atUs);
  const own = reigns.findLast(({ event }) => event.leader === cut.event.brokerId);
  const written = own === undefined ? null : promisedIn(inquiry, own, gone);
  if (written !== null) return written;
  for (const reign of reigns.slice(-SEARCHED_REIGNS).toReversed()) {
    const copied = reign === own ? null : promisedIn(inquiry, reign, gone);
    // What was written while the replica was down is not what it has at these offsets.
    if (copied !== null && downBy(inquiry.told, cut.host, copied.acknowledged.id.atUs - UNDER_WAY_US) === null)
      return copied;
  }
  return null;
}

function reignsOf({ told }: Inquiry, key: PartitionKey, beforeUs: InstantUs): readonly RecordOf<'LeaderElected'>[] {
  return told.filter(
    (record): record is RecordOf<'LeaderElected'> =>
      record.event.type === 'LeaderElected' &&
      record.event.leader >= 0 &&
      keyOf(record.event) === key &&
      record.id.atUs < beforeUs,
  );
}

/** What a leader acknowledged of the offsets that are gone, towards the end of the reign that began with this election. */
function promisedIn(inquiry: Inquiry, reign: RecordOf<'LeaderElected'>, gone: Gone): Promised | null {
  const { replay, world } = inquiry;
  const { key, offset, end: goneEnd } = gone;
  const brokerId = reign.event.leader;
  const host = hostOfBroker(inquiry, brokerId);
  const { ended, atUs } = endOf(inquiry, reign, gone);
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
      if (input.type === 'packet' && world.surroundings.hosts[input.packet.from] === host)
        found.push(...traces.filter(isIt));
      return found.some(({ event }) => event.baseOffset <= offset);
    },
    { atUs, withinUs: Math.min(SEARCHED_US, atUs - reign.id.atUs) },
  );
  const [acknowledged] = found.toSorted((a, b) => a.event.baseOffset - b.event.baseOffset);
  if (acknowledged === undefined) return null;
  const end = Math.min(goneEnd, Math.max(...found.map(({ event }) => event.baseOffset + event.recordCount)));
  // A start that failed may have ended it once more: what counts is the end of the process that answered.
  const isNext = (one: TraceRecord): boolean =>
    one.host === host && one.event.type === 'ProcessStarting' && one.id.atUs > acknowledged.id.atUs;
  const started = inquiry.told.find((one) => one.id.atUs < atUs && isNext(one));
  const own = started === undefined ? ended : downBy(inquiry.told, started.host, started.id.atUs - 1);
  return { brokerId, acknowledged, offset: Math.max(offset, acknowledged.event.baseOffset), end, ended: own };
}

/** A leader acknowledges until it is ended, or else until it hears of the next one, which may be just before the cut. */
function endOf(
  inquiry: Inquiry,
  reign: RecordOf<'LeaderElected'>,
  gone: Gone,
): { readonly ended: TraceRecord | null; readonly atUs: InstantUs } {
  const { told } = inquiry;
  const host = hostOfBroker(inquiry, reign.event.leader) ?? '';
  const next = told.find(
    ({ id, event }) => id.atUs > reign.id.atUs && event.type === 'LeaderElected' && keyOf(event) === gone.key,
  );
  const nextUs = Math.min(next?.id.atUs ?? Infinity, gone.atUs);
  const started = lastTold(
    told,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > reign.id.atUs,
    nextUs,
  );
  const ended = downBy(told, host, nextUs) ?? (started === null ? null : downBy(told, host, started.id.atUs - 1));
  if (ended === null) return { ended, atUs: gone.atUs };
  // One that is told to stop goes on until it has handed over.
  const lastUs = ended.event.type === 'ProcessStopping' ? nextUs : ended.id.atUs;
  return { ended, atUs: Math.min(gone.atUs, lastUs + UNDER_WAY_US) };
}
