import { actionReport, narratedActionOf, withOtherEffects } from './action-reports.ts';
import { consumerReports } from './consumer-reports.ts';
import { eventReports } from './event-reports.ts';
import { groupReports } from './group-reports.ts';
import { partitionReport, zoneReports } from './partition-reports.ts';
import { producerReports } from './producer-reports.ts';
import { recordReports } from './record-reports.ts';
import {
  isAlarm,
  PRIORITIES,
  RECENT_US,
  stateReport,
  type NarrationInput,
  type Priority,
  type Report,
} from './report.ts';
import { isAbout } from './report-subject.ts';
import { shareReports } from './share-reports.ts';
import { situationOf, type Situation } from './situation.ts';

/** An outcome is what the user has waited for, so it stays longer than other reports. */
const OUTCOME_US = 20_000_000;

const OF_ONE_STORY: ReadonlySet<Priority> = new Set(['reaction', 'summary', 'result']);

const HIDDEN = stateReport('');

/** Returns the report that matters most at the view's time, with the priority that it has then. */
export function selectReport(input: NarrationInput): Report {
  const { partition, lesson } = input;
  const situation = recentSituation(input);
  const ofPartition = partitionReport(input, situation);
  // Of two reports with the same priority and time, the later one in this list explains the earlier one.
  const reports = [
    ...(lesson?.hidesClients === true ? [] : eventReports(input)),
    ofPartition,
    ...(lesson?.hidesClients === true ? [] : startFailureReports(input)),
    ...zoneReports(input, situation, ofPartition),
    ...(lesson?.hidesClients === true && input.stage !== 'partitions' ? [] : applicationReports(input)),
  ];
  const rival = mostImportant(reports, input) ?? (isAbout(ofPartition, input.subjects) ? ofPartition : HIDDEN);
  const narrated = lesson?.hidesClients === true ? null : narratedActionOf(input);
  if (narrated === null) return rival;
  const [own] = current([actionReport(narrated, rival)], input);
  if (own === undefined || byImportance(own, rival) <= 0) return withOtherEffects(rival, narrated, partition?.key);
  // Until a lesson's prediction is made, an explanation could give the answer away.
  const detail = lesson?.awaitsPrediction === true ? '' : own.detail;
  // An outage or a loss stays in view under an action.
  const alarm = isAlarm(ofPartition) ? alarmUnder(input, situation, ofPartition) : '';
  const otherAlarm = isAlarm(rival) && rival.headline !== ofPartition.headline ? rival.headline : '';
  return { ...own, detail: [...new Set([otherAlarm, alarm, detail])].filter((text) => text !== '').join(' ') };
}

/** Returns the partition's outage or loss in a few words, or an empty string if it has none. */
export function alarmOf(input: NarrationInput): string {
  const situation = recentSituation(input);
  const report = partitionReport(input, situation);
  return isAlarm(report) ? alarmUnder(input, situation, report) : '';
}

/** Returns the partition's recent loss of records in a few words, or an empty string if it has none. */
export function lossOf(input: NarrationInput): string {
  const { kind } = recentSituation(input);
  return kind === 'lost' || kind === 'rolledBack' ? alarmOf(input) : '';
}

function recentSituation({ view, partition, openedUs }: NarrationInput): Situation {
  return situationOf({ view, partition, oldestUs: Math.max(view.nowUs - RECENT_US, openedUs) });
}

/** Returns what is wrong with the partition, without the cause, which the action's headline may have named. */
function alarmUnder({ strings }: NarrationInput, situation: Situation, ofPartition: Report): string {
  if (situation.kind === 'leaderDown') return strings.actions.effects.unavailable([situation.key]);
  if (situation.kind === 'notifying') return strings.actions.servers.electing([situation.key]);
  const isBrief = situation.kind === 'waiting' && !situation.isLeaderIsolated;
  return isBrief ? strings.situation.waiting(situation.brokerIds) : ofPartition.headline;
}

function mostImportant(reports: readonly Report[], input: NarrationInput): Report | undefined {
  return current(reports, input).sort(byImportance).at(-1);
}

function byImportance(a: Report, b: Report): number {
  return PRIORITIES.indexOf(a.priority) - PRIORITIES.indexOf(b.priority) || a.atUs - b.atUs;
}

/** Returns the reports that may be shown now, each with the priority that it has now. */
function current(reports: readonly Report[], input: NarrationInput): Report[] {
  return reports
    .filter((report) => isAbout(report, input.subjects))
    .flatMap((report) => {
      const priority = priorityNow(report, input);
      return priority === undefined ? [] : [{ ...report, priority }];
    });
}

/** Returns the priority that a report has at the view's time, or undefined if it has expired. */
function priorityNow(report: Report, { view, openedUs }: NarrationInput): Priority | undefined {
  const { role, priority, laterPriority, atUs, endUs = atUs } = report;
  if (PRIORITIES.indexOf(priority) >= PRIORITIES.indexOf('outage')) return priority;
  const isOfLatestAction = atUs >= (view.commands.action?.atUs ?? 0);
  if (isOfLatestAction && role === 'wait') return priority;
  const lifetimeUs = isOfLatestAction && role === 'outcome' ? OUTCOME_US : RECENT_US;
  if (endUs < view.nowUs - lifetimeUs || (atUs < openedUs && priority !== 'result')) return laterPriority;
  return !isOfLatestAction && OF_ONE_STORY.has(priority) ? 'earlier' : priority;
}

/** Returns a lasting report on each client that failed to start, which may have happened before the run was shown. */
function startFailureReports({ view, strings }: NarrationInput): readonly Report[] {
  return [...view.producers, ...view.consumers].flatMap(({ host, startFailure }): Report[] => {
    if (startFailure === undefined) return [];
    const text = { headline: strings.application.failedToStart(host), detail: startFailure };
    const question = { kind: 'machine', host } as const;
    return [{ role: 'state', priority: 'condition', laterPriority: 'condition', atUs: 0, question, ...text }];
  });
}

function applicationReports(input: NarrationInput): readonly Report[] {
  const { view, partition, stage, lesson } = input;
  if (partition === null) return [];
  const pipes = view.consumers.map((row) =>
    row.processor === undefined ? [] : [row.topic, row.processor.outputTopic],
  );
  const topics = pipes.find((pipe) => pipe.includes(partition.topic)) ?? [partition.topic];
  const context = { ...input, topics, strings: input.strings.application };
  return [
    ...recordReports(input),
    ...[shareReports, groupReports, producerReports, consumerReports].flatMap((source) => source(context)),
  ].map((report) => ({
    ...report,
    // Replicas returns to its partition once an application has nothing new to report.
    laterPriority: stage === 'partitions' ? report.laterPriority : undefined,
    // Until a lesson's prediction is made, an explanation could give the answer away.
    detail: lesson?.awaitsPrediction === true ? '' : report.detail,
  }));
}
