import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { isAbout, type ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { isAlarm, type NarrationInput, type Report, type ReportText } from '../../projection/story/narration/report.ts';
import { alarmOf, lossOf } from '../../projection/story/narration/select-report.ts';
import { READING_US } from '../../projection/story/story-frame.ts';
import type { View } from '../../projection/view.ts';

/** An outcome elsewhere in the cluster has the headline for this long before the close-up gets it back. */
const OTHER_OUTCOME_US = 4_000_000;

const ROLES = { event: 'outcome', step: 'wait', routine: 'state', subject: 'state' } as const;

/** Something that is true of the machine in a close-up. */
export interface CloseUpReport extends ReportText {
  readonly atUs: number;
  /**
   * An `event` is shown in place of the cluster's story, and so is a `step`, which leads on to another. A `routine` report waits until that has been told. A
   * `subject` report is shown only beside a lesson's paragraph that is about it.
   */
  readonly rank: 'event' | 'step' | 'routine' | 'subject';
  readonly about: readonly ReportSubject[];
  /** What Why? explains, if that is not the question of the report on the cluster. */
  readonly question?: Report['question'];
}

/** An action that a close-up suggests. */
export interface Offer {
  readonly text: string;
  readonly commands: (state: PlaygroundState) => readonly Command[];
}

/** Returns the first of a close-up's reports that outranks the report on the cluster, or else that report. */
export function chooseReport(
  { view, uiState }: PlaygroundState,
  input: NarrationInput,
  ofCluster: Report,
  reports: readonly CloseUpReport[],
): Report {
  const own = reports
    .filter(({ rank }) => rank !== 'subject' || uiState.subjects !== null)
    .find((report) => isAbout(report, uiState.subjects) && outranks(report, ofCluster, view));
  if (own === undefined) return ofCluster;
  // Until a lesson's prediction is made, an explanation could give the answer away.
  const detail = uiState.lesson !== null && uiState.commandsRejected !== null ? '' : own.detail;
  // An outage or a loss stays in view, except beside a lesson's paragraph. On Controllers, the status line has the outage.
  const alarm = uiState.subjects === null ? (uiState.level === 'controllers' ? lossOf : alarmOf)(input) : '';
  const loss = ofCluster.priority === 'loss' ? ofCluster.headline : '';
  return {
    headline: own.headline,
    detail: [...new Set([loss, detail, alarm])].filter((text) => text !== '').join(' '),
    role: ROLES[own.rank],
    priority: ROLES[own.rank] === 'state' ? 'routine' : 'reaction',
    atUs: own.atUs,
    question: own.question ?? ofCluster.question,
    about: own.about,
  };
}

function outranks({ rank, atUs }: CloseUpReport, other: Report, { nowUs, commands }: View): boolean {
  if (other.headline === '') return true;
  const actionUs = commands.action?.atUs ?? -Infinity;
  // A later action is acknowledged first.
  if (ROLES[rank] !== 'state') return atUs >= actionUs || nowUs >= actionUs + READING_US;
  if (isAlarm(other) || other.role === 'cause' || other.role === 'wait') return false;
  return other.role === 'state'
    ? other.priority === 'background' || other.priority === 'routine' || atUs > 0
    : nowUs >= (other.endUs ?? other.atUs) + OTHER_OUTCOME_US;
}
