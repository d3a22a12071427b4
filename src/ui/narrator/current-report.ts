import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isTimeAdvancing, showsPartitions } from '../../app/store/selectors.ts';
import { repairOf } from '../../projection/diagnosis/repair.ts';
import type { EventView, PartitionView } from '../../projection/view.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { ModeStrings } from '../i18n/mode-strings.ts';
import type { ApplicationReport } from './application-report.ts';
import { describeRepair, describeSituation, type Report } from './describe-situation.ts';
import { narratedPartition, unavailableWith } from './narrated-partition.ts';
import { selectApplicationReport, supersedes, topicsAround } from './select-application-report.ts';
import { isStillTrue, narratorInputOf } from './select-event.ts';
import { outranksEvent, questionAbout, situationOf, waitingPreferredLeader, type Situation } from './situation.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

interface ReportOptions {
  /** The event whose turn it is to be narrated. */
  readonly entry: EventView | null;
  readonly level: 'simple' | 'detailed';
  readonly strings: Dictionary['narrator']['situation'] & ModeStrings & Pick<Dictionary['narrator'], 'application'>;
}

interface CurrentReport extends Report {
  /** Whether the event matters more than the report. */
  readonly hasEvent: boolean;
  readonly isBlocked: boolean;
  readonly question: WhyQuestion | null;
}

const BLOCKED: ReadonlySet<Situation['kind']> = new Set([
  'leaderDown',
  'notifying',
  'deleting',
  'waiting',
  'belowMinIsr',
  'noQuorum',
]);

/** Chooses among the partition's situation, a report on the applications, and the event. */
export function currentReport(state: PlaygroundState, { entry, level, strings }: ReportOptions): CurrentReport {
  const { view } = state;
  const partition = narratedPartition(state);
  const { oldestUs } = narratorInputOf(state);
  const situation = situationOf({ view, partition, oldestUs, isPlaying: isTimeAdvancing(state) });
  // Events may concern clients that a lesson has not introduced yet.
  const isIntroduced = state.uiState.revealed?.consumers !== false;
  const coversApplications = showsPartitions(state) || (level === 'simple' && isIntroduced);
  const latest =
    partition === null || !coversApplications
      ? null
      : selectApplicationReport(
          {
            view,
            topics: topicsAround(view, partition.topic),
            userKillsUs: userKillsUs(state),
            strings: strings.application,
          },
          oldestUs,
        );
  const application = latest !== null && outranksSituation(latest, situation, state) ? latest : null;
  const hasEvent =
    isIntroduced &&
    entry !== null &&
    isStillTrue(entry, view) &&
    !outranksEvent(situation, entry, level, view.run.servers) &&
    (application === null || supersedes(entry, application));
  const { headline, detail } =
    (hasEvent ? null : application) ??
    withFailedZones(describe(situation, partition, state, strings), situation, state, strings);
  return {
    headline,
    // Until a lesson's prediction is made, an explanation could give the answer away.
    detail: application !== null && state.uiState.commandsRejected !== null ? '' : detail,
    hasEvent,
    isBlocked: BLOCKED.has(situation.kind),
    question: hasEvent ? { kind: 'event', id: entry.id } : (application?.question ?? questionAbout(situation)),
  };
}

/** Partition faults take priority. An older report is shown only in the Partitions view of a healthy topic. */
function outranksSituation({ kind, atUs }: ApplicationReport, situation: Situation, state: PlaygroundState): boolean {
  if (situation.kind === 'healthy' && showsPartitions(state)) return true;
  const isCalm =
    situation.kind === 'lost' ? !situation.isRecent : ['healthy', 'underReplicated', 'moving'].includes(situation.kind);
  return isCalm && (kind === 'outcome' || atUs >= narratorInputOf(state).oldestUs);
}

/** Names the zones that have failed. If the partition has come through, that is the news. */
function withFailedZones(
  report: Report,
  situation: Situation,
  { view }: PlaygroundState,
  { zone }: ReportOptions['strings'],
): Report {
  const failed = view.zones.filter(({ isOff, isIsolated }) => isOff || isIsolated);
  if (failed.length === 0 || situation.kind === 'empty') return report;
  const causes = failed.map(({ rack, isOff }) => (isOff ? zone.isOff : zone.isIsolated)(rack)).join(' ');
  const isWorking = situation.kind === 'healthy' || situation.kind === 'underReplicated';
  return isWorking && !failed.some(({ hosts }) => hosts.includes(brokerHost(situation.leader)))
    ? { headline: `${causes} ${zone.stillAvailable(situation.key)}`, detail: report.headline }
    : { ...report, detail: `${causes} ${report.detail}` };
}

function describe(
  situation: Situation,
  partition: PartitionView | null,
  state: PlaygroundState,
  strings: ReportOptions['strings'],
): Report {
  const { view } = state;
  const { application } = strings;
  if (situation.kind === 'empty' && view.metadata.known && view.topics.length === 0)
    return { headline: strings.noTopics, detail: '' };
  // In a lesson, the task says what to do.
  const repair = partition === null || state.uiState.lesson !== null ? null : repairOf(partition, view);
  const context = {
    preferred: waitingPreferredLeader(view, partition),
    userKillsUs: userKillsUs(state),
    advice: describeRepair(repair, view, strings),
  };
  if (partition === null || !showsPartitions(state)) return describeSituation(situation, context, strings);
  if (situation.kind === 'healthy' && context.preferred === null) {
    const count = view.topics.find(({ topic }) => topic === partition.topic)?.partitionCount ?? 1;
    const detail = count === 1 ? application.onePartitionDetail : application.topicDetail;
    // A lesson may be about to ask for what the second line says.
    return { headline: application.topic(partition.topic, count), detail: state.uiState.lesson === null ? detail : '' };
  }
  const numbers = unavailableWith(partition, view);
  return describeSituation(situation, context, {
    ...strings,
    unavailable: application.unavailable(numbers),
    untilElection: application.untilElection(numbers),
  });
}

/** Returns the times of the user's kills. A user who has issued no command is watching another person's link. */
function userKillsUs({ time, lastEventBeforeCommand }: PlaygroundState): readonly number[] {
  return lastEventBeforeCommand === null
    ? []
    : time.userCommands.flatMap(({ type, atUs }) => (type === 'killProcess' ? [atUs] : []));
}
