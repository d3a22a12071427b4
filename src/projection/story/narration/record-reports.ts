import type { InstantUs } from '../../../engine/kernel/units.ts';
import { partitionsByKey } from '../../lookup.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import { partitionNumber } from '../../narration/format.ts';
import type { OwnRecordView } from '../../record-fate-view.ts';
import { describeFate } from './describe-fate.ts';
import type { ReportSubject } from './report-subject.ts';
import type { NarrationInput, Report, ReportText } from './report.ts';

type RecordReport = Omit<Report, 'question' | 'about'>;

/** A loss or a failure is reported ahead of an outage for this long. */
const URGENT_US = 4_000_000;
/** It stays until the election if that comes within this time, so that the headline does not go back to the outage. */
const UNTIL_ELECTION_US = 10_000_000;
/** An election and the producer's reaction are reported first, and the record this much later. */
const AFTER_ELECTION_US = 3_000_000;
/** An election this soon after a loss ends the outage that hid the loss, which is then reported again. */
const FAILOVER_US = 30_000_000;

/** Follows the record that the user sent, from its send to its fate, also through later actions. */
export function recordReports(input: NarrationInput): readonly Report[] {
  const { view } = input;
  const record = view.ownRecord;
  if (record === null) return [];
  const { key } = record;
  // A paragraph about the producer or the whole partition is rarely about this one record.
  const about: ReportSubject[] =
    key === null ? [] : (['replica', 'highWatermark'] as const).map((kind) => ({ kind, key }));
  const question = key === null ? null : ({ kind: 'highWatermark', key } as const);
  return [...progressReports(input, record), ...fateReports(input, record)]
    .filter(({ atUs }) => atUs <= view.nowUs)
    .map((report) => ({ ...report, question, about }));
}

/** Reports the usual way of a record while its send is the latest action, and after that only how it ends. */
function progressReports(input: NarrationInput, record: OwnRecordView): readonly RecordReport[] {
  const cause = input.story?.cause ?? null;
  const progress = cause === null ? null : progressOf(input, record);
  if (cause === null || progress === null) return [];
  if (cause.type === 'produce' && cause.atUs === record.sentUs) return [{ ...progress, priority: 'summary' }];
  if (progress.role !== 'outcome') return [];
  // A record that the action has made the producer send again is part of that action's outcome.
  return [{ ...progress, priority: record.isResent && progress.atUs >= cause.atUs ? 'summary' : 'earlier' }];
}

/**
 * Each sentence covers several steps, so that there is time to read it. Replicas reports how the record is committed, and
 * Partitions where it goes and who reads it.
 */
function progressOf(
  { view, stage, strings: { record: strings } }: NarrationInput,
  { client, key, fate, sentUs, isResent, ...record }: OwnRecordView,
): (ReportText & Pick<Report, 'role' | 'atUs'>) | null {
  const setting = record.acks ?? view.producers.find(({ host }) => host === client)?.acks;
  if (setting === undefined) return null;
  const acks = setting === -1 ? 'all' : setting;
  if (fate.kind === 'sending')
    return { role: 'cause', atUs: sentUs, headline: strings.sent, detail: strings.sentDetail[acks] };
  if (fate.kind !== 'stored' || key === null) return null;
  const { atUs, offset, committedUs, firstRead } = fate;
  if (stage === 'partitions')
    return firstRead === null
      ? {
          role: committedUs === null ? 'wait' : 'outcome',
          atUs,
          headline: strings.stored(partitionNumber(key), offset),
          detail: strings.storedDetail,
        }
      : { role: 'outcome', atUs: firstRead.atUs, headline: strings.read(firstRead.client), detail: strings.readDetail };
  if (committedUs === null)
    return { role: 'wait', atUs, headline: strings.appended, detail: strings.appendedDetail[acks] };
  const isAlone = partitionsByKey(view.partitions).get(key)?.isr.length === 1;
  return {
    role: 'outcome',
    atUs: committedUs,
    headline: isResent ? strings.committedAfterRetry : strings.committed,
    detail: `${isAlone ? strings.committedAlone : strings.committedByIsr} ${strings.committedDetail[acks]}`,
  };
}

function fateReports({ view, strings }: NarrationInput, { key, fate }: OwnRecordView): readonly RecordReport[] {
  const text = describeFate(fate, view.run.servers, strings.record);
  if (text === null) return [];
  const outcome = (priority: Report['priority'], atUs: InstantUs): RecordReport => ({
    role: 'outcome',
    priority,
    atUs,
    ...text,
  });
  if (fate.kind === 'stored')
    return fate.survival === null ? [] : [outcome('summary', fate.survival.atUs + AFTER_ELECTION_US)];
  // The deletion has a report of its own.
  if (fate.kind === 'deleted') return [];
  if (fate.kind === 'duplicated') return [outcome('result', fate.atUs)];
  const election = view.events.find(
    (entry) =>
      entry.atUs > fate.atUs &&
      entry.atUs < fate.atUs + FAILOVER_US &&
      entry.event.type === 'LeaderElected' &&
      entry.event.leader >= 0 &&
      partitionOf(entry) === key,
  );
  if (view.nowUs < fate.atUs + (election === undefined ? UNTIL_ELECTION_US : URGENT_US))
    return [outcome('loss', fate.atUs)];
  return [outcome('result', election === undefined ? fate.atUs : election.atUs + AFTER_ELECTION_US)];
}
