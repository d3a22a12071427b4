import { brokerById, partitionsByKey, replicaOn } from '../../projection/lookup.ts';
import type { ConsumerView } from '../../projection/machines-view.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { partitionNumber } from '../../projection/narration/format.ts';
import { incidentsOf, interruptionOf } from '../../projection/processing/incidents.ts';
import type { GroupProcessingView } from '../../projection/processing-view.ts';
import { sizeOf } from '../../projection/processing/ranges.ts';
import { isOfTopics, since, type ApplicationContext, type ApplicationReport } from './application-report.ts';

/** The members of a group resume their partitions within this time of each other. */
const SAME_TAKEOVER_US = 3_000_000;

/** Returns the reports on records that were repeated or skipped, and on consumers that cannot continue. */
export function consumerReports(context: ApplicationContext): readonly ApplicationReport[] {
  const { view, topics } = context;
  const consumers = view.consumers.filter(({ topic, process }) => process === 'running' && topics.includes(topic));
  return [
    ...view.processing.flatMap((group) => latestIncident(context, group)),
    ...consumers.flatMap((consumer) =>
      [fenced, blocked, behindTransaction].flatMap((report) => report(context, consumer)),
    ),
  ];
}

function latestIncident(
  { view, topics, userKillsUs, strings }: ApplicationContext,
  { groupId, partitions }: GroupProcessingView,
): readonly ApplicationReport[] {
  const all = partitions
    .filter(({ key }) => isOfTopics(key, topics))
    .flatMap(incidentsOf)
    .sort((a, b) => a.atUs - b.atUs);
  const last = all.at(-1);
  if (last === undefined) return [];
  const related = all.filter(
    ({ outcome, resumedUs }) => outcome === last.outcome && Math.abs(resumedUs - last.resumedUs) < SAME_TAKEOVER_US,
  );
  const [first = last] = related;
  const ends = related
    .filter(({ key, cause, client }) => key === first.key && cause === first.cause && client === first.client)
    .map(({ end }) => end);
  const fault = interruptionOf(first, view);
  const killing =
    fault?.event.type === 'ProcessKilled'
      ? strings.killed[first.outcome](fault.host, userKillsUs.includes(fault.atUs))
      : '';
  const isTwice = related.every((one) => one.outcome === 'repeated' && one.times === 2);
  const count = strings.counts[isTwice ? 'twice' : first.outcome](sizeOf(related));
  const guarantee = first.cause === 'committedOffset' ? strings.guarantees[first.outcome] : '';
  return [
    {
      kind: 'outcome',
      atUs: last.atUs,
      question: { kind: 'processing', groupId, key: first.key, offset: first.from },
      headline: `${killing} ${count}`.trim(),
      detail: `${strings.incident({ ...first, end: Math.max(...ends) })} ${guarantee}`.trim(),
    },
  ];
}

function fenced(
  { view, strings }: ApplicationContext,
  { host, processor }: ConsumerView,
): readonly ApplicationReport[] {
  if (processor?.step !== 'fenced') return [];
  const failure = view.events.findLast((entry) => entry.host === host && entry.event.type === 'ProducerFailed');
  return failure === undefined
    ? []
    : [{ kind: 'outcome', ...since(failure), headline: strings.fenced(host), detail: strings.fencedDetail }];
}

function blocked(
  { view, strings }: ApplicationContext,
  { host, application }: ConsumerView,
): readonly ApplicationReport[] {
  if (application.blockedAt === null) return [];
  const { key, offset } = application.blockedAt;
  const resumed = view.events.findLast(
    (entry) => entry.host === host && entry.event.type === 'PositionReset' && partitionOf(entry) === key,
  );
  const failure = view.events.find(
    ({ id, event }) =>
      id > (resumed?.id ?? -1) && event.type === 'ProcessingFailed' && event.client === host && event.offset === offset,
  );
  if (failure === undefined) return [];
  return [
    {
      kind: 'state',
      atUs: failure.atUs,
      question: { kind: 'machine', host },
      headline: strings.poison(partitionNumber(key), offset),
      detail: strings.poisonDetail(host),
    },
  ];
}

function behindTransaction(
  { view, strings }: ApplicationContext,
  { host, isolation, positions }: ConsumerView,
): readonly ApplicationReport[] {
  if (isolation !== 'read_committed') return [];
  return positions.flatMap(({ key, position }): readonly ApplicationReport[] => {
    const leader = replicaOn(brokerById(view, partitionsByKey(view.partitions).get(key)?.leader ?? null), key);
    if (leader?.role !== 'leader' || position !== leader.lastStableOffset || position >= leader.highWatermark)
      return [];
    const begun = view.events.findLast(
      ({ event }) => event.type === 'TransactionBegun' || event.type === 'TransactionOffsetsSent',
    );
    return [
      {
        kind: 'state',
        atUs: begun?.atUs ?? 0,
        question: { kind: 'machine', host },
        headline: strings.openTransaction(position),
        detail: strings.openTransactionDetail(host, key),
      },
    ];
  });
}
