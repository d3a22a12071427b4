import { SLOW_MS } from '../../lanes/readers.ts';
import { consumerLagOf } from '../../leading-replica.ts';
import { brokerById, partitionsByKey, replicaOn } from '../../lookup.ts';
import type { ConsumerView } from '../../machines-view.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import { partitionNumber } from '../../narration/format.ts';
import { incidentsOf, interruptionOf } from '../../processing/incidents.ts';
import type { GroupProcessingView } from '../../processing-view.ts';
import { sizeOf } from '../../processing/ranges.ts';
import { isOfTopics, since, LASTING_OUTCOME, OUTCOME, RESULT, type ApplicationContext, type Report } from './report.ts';

/** The members of a group resume their partitions within this time of each other. */
const SAME_TAKEOVER_US = 3_000_000;

/** Returns the reports on records that were repeated, skipped or aborted, and on how each consumer is reading. */
export function consumerReports(context: ApplicationContext): readonly Report[] {
  const { view, topics } = context;
  const consumers = view.consumers.filter(({ topic, process }) => process === 'running' && topics.includes(topic));
  return [
    ...view.processing.flatMap((group) => latestIncident(context, group)),
    ...abortedTransaction(context),
    ...consumers.flatMap((consumer) =>
      [lagging, sentToFollower, fenced, blocked, behindTransaction].flatMap((report) => report(context, consumer)),
    ),
  ];
}

function latestIncident(
  { view, topics, userKillsUs, strings }: ApplicationContext,
  { groupId, partitions }: GroupProcessingView,
): readonly Report[] {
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
      ...RESULT,
      atUs: last.atUs,
      question: { kind: 'processing', groupId, key: first.key, offset: first.from },
      about: related.flatMap(({ key, from }) => [
        { kind: 'partition', key },
        { kind: 'record', key, offset: from },
      ]),
      headline: `${killing} ${count}`.trim(),
      detail: `${strings.incident({ ...first, end: Math.max(...ends) })} ${guarantee}`.trim(),
    },
  ];
}

function abortedTransaction({ view, topics, userKillsUs, strings }: ApplicationContext): readonly Report[] {
  const { events } = view;
  const abort = events.findLast(({ event }) => event.type === 'TransactionStateChanged');
  if (abort?.event.type !== 'TransactionStateChanged') return [];
  const { transactionalId, partitions } = abort.event;
  const begun = events.findLast(
    ({ id, event }) => id < abort.id && event.type === 'TransactionBegun' && event.transactionalId === transactionalId,
  );
  // The next transaction of the same producer is another story.
  const isSuperseded = events.some(
    ({ id, event }) =>
      id > abort.id &&
      event.type === 'TransactionBegun' &&
      event.transactionalId === transactionalId &&
      view.producers.some(({ name }) => name === event.client),
  );
  if (isSuperseded || !partitions.some((key) => isOfTopics(key, topics))) return [];
  const kill = events.findLast(
    ({ id, host, event }) => event.type === 'ProcessKilled' && host === begun?.host && id > begun.id && id < abort.id,
  );
  const headline =
    kill === undefined
      ? strings.aborted(begun?.host ?? transactionalId)
      : `${strings.killed.repeated(kill.host, userKillsUs.includes(kill.atUs))} ${strings.abortedAfterKill}`;
  const about = partitions.flatMap((key) => [{ kind: 'partition', key } as const, { kind: 'record', key } as const]);
  return [{ ...RESULT, ...since(abort), about, headline, detail: strings.abortedDetail }];
}

/** The lag is the outcome of slowing a consumer down, so it then outranks the end of the rebalance. */
function lagging({ view, story, strings }: ApplicationContext, consumer: ConsumerView): readonly Report[] {
  const { host, group, application, positions } = consumer;
  const lag = application.processingMs < SLOW_MS || positions.length === 0 ? 0 : consumerLagOf(view, consumer);
  if (lag === 0) return [];
  const started = view.events.findLast((entry) => entry.host === host && entry.event.type === 'ProcessStarting');
  const cause = story?.cause ?? null;
  const isSlowed = cause?.type === 'alterConsumer' && cause.host === host && (started?.atUs ?? 0) >= cause.atUs;
  return [
    {
      ...LASTING_OUTCOME,
      priority: isSlowed ? 'summary' : 'routine',
      atUs: isSlowed ? view.nowUs : (started?.atUs ?? 0),
      question: { kind: 'machine', host },
      about: [{ kind: 'machine', host }, ...(group === null ? [] : [{ kind: 'lag', groupId: group } as const])],
      headline: strings.slow(host, application.processingMs / 1000),
      detail: strings.slowDetail(lag),
    },
  ];
}

function sentToFollower({ view, strings }: ApplicationContext, { host, positions }: ConsumerView): readonly Report[] {
  if (positions.length === 0 || view.brokers.every(({ rack }) => rack === null)) return [];
  const start = view.events.findLastIndex((entry) => entry.host === host && entry.event.type === 'ProcessStarting');
  // The consumer returns to the leader from time to time and is sent back, so only the first time is reported.
  const entry = view.events
    .slice(start + 1)
    .find((one) => one.host === host && one.event.type === 'ReadReplicaChanged');
  if (entry?.event.type !== 'ReadReplicaChanged') return [];
  const headline = strings.readsFollower(host, entry.event.replica);
  return [
    {
      ...OUTCOME,
      priority: 'summary',
      ...since(entry),
      about: [{ kind: 'machine', host }],
      headline,
      detail: strings.readsFollowerDetail,
    },
  ];
}

function fenced({ view, strings }: ApplicationContext, { host, processor }: ConsumerView): readonly Report[] {
  if (processor?.step !== 'fenced') return [];
  const failure = view.events.findLast((entry) => entry.host === host && entry.event.type === 'ProducerFailed');
  return failure === undefined
    ? []
    : [
        {
          ...RESULT,
          ...since(failure),
          about: [
            { kind: 'machine', host },
            { kind: 'producerEpoch', host },
          ],
          headline: strings.fenced(host),
          detail: strings.fencedDetail,
        },
      ];
}

function blocked({ view, strings }: ApplicationContext, { host, application }: ConsumerView): readonly Report[] {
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
      ...LASTING_OUTCOME,
      atUs: failure.atUs,
      question: { kind: 'machine', host },
      about: [
        { kind: 'record', key, offset },
        { kind: 'partition', key },
        { kind: 'machine', host },
      ],
      headline: strings.poison(partitionNumber(key), offset),
      detail: strings.poisonDetail(host),
    },
  ];
}

function behindTransaction(
  { view, strings }: ApplicationContext,
  { host, isolation, positions }: ConsumerView,
): readonly Report[] {
  if (isolation !== 'read_committed') return [];
  return positions.flatMap(({ key, position }): readonly Report[] => {
    const leader = replicaOn(brokerById(view, partitionsByKey(view.partitions).get(key)?.leader ?? null), key);
    if (leader?.role !== 'leader' || position !== leader.lastStableOffset || position >= leader.highWatermark)
      return [];
    const begun = view.events.findLast(
      ({ event }) => event.type === 'TransactionBegun' || event.type === 'TransactionOffsetsSent',
    );
    return [
      {
        role: 'state',
        priority: 'routine',
        laterPriority: 'routine',
        atUs: begun?.atUs ?? 0,
        question: { kind: 'machine', host },
        about: [
          { kind: 'lastStableOffset', key },
          { kind: 'machine', host },
        ],
        headline: strings.openTransaction(position),
        detail: strings.openTransactionDetail(host, key),
      },
    ];
  });
}
