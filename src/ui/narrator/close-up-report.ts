import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isAbout, type ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { isAlarm, type NarrationInput, type Report, type ReportText } from '../../projection/story/narration/report.ts';
import { alarmOf } from '../../projection/story/narration/select-report.ts';
import { READING_US } from '../../projection/story/story-frame.ts';
import type { View } from '../../projection/view.ts';

/** An outcome elsewhere in the cluster has the headline for this long before the close-up gets it back. */
const OTHER_OUTCOME_US = 4_000_000;

/** Something that is true of the machine in a close-up. */
export interface CloseUpReport extends ReportText {
  readonly atUs: number;
  /** An `event` is shown in place of the cluster's story. A `routine` report waits until that has been told. */
  readonly rank: 'event' | 'routine';
  readonly about: readonly ReportSubject[];
}

/** Returns the first of a close-up's reports that outranks the report on the cluster, or else that report. */
export function chooseReport(
  { view, uiState }: PlaygroundState,
  input: NarrationInput,
  ofCluster: Report,
  reports: readonly CloseUpReport[],
): Report {
  const own = reports.find((report) => isAbout(report, uiState.subjects) && outranks(report, ofCluster, view));
  if (own === undefined) return ofCluster;
  // Until a lesson's prediction is made, an explanation could give the answer away.
  const detail = uiState.lesson !== null && uiState.commandsRejected !== null ? '' : own.detail;
  // An outage or a loss stays in view, except beside a lesson's paragraph.
  const alarm = uiState.subjects === null ? alarmOf(input) : '';
  const loss = ofCluster.priority === 'loss' ? ofCluster.headline : '';
  const isEvent = own.rank === 'event';
  return {
    headline: own.headline,
    detail: [...new Set([loss, detail, alarm])].filter((text) => text !== '').join(' '),
    role: isEvent ? 'outcome' : 'state',
    priority: isEvent ? 'reaction' : 'routine',
    atUs: own.atUs,
    question: ofCluster.question,
    about: own.about,
  };
}

function outranks({ rank, atUs }: CloseUpReport, other: Report, { nowUs, commands }: View): boolean {
  if (other.headline === '') return true;
  const actionUs = commands.action?.atUs ?? -Infinity;
  // A later action is acknowledged first.
  if (rank === 'event') return atUs >= actionUs || nowUs >= actionUs + READING_US;
  if (isAlarm(other) || other.role === 'cause' || other.role === 'wait') return false;
  return other.role === 'state'
    ? other.priority === 'background' || other.priority === 'routine' || atUs > 0
    : nowUs >= (other.endUs ?? other.atUs) + OTHER_OUTCOME_US;
}
