import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Hardware } from '../../engine/kernel/hardware.ts';
import type { LoadFigures } from '../../projection/load-view.ts';
import { memoize } from '../../projection/memoize.ts';
import { isAbout, type ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { isAlarm, stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { loadTextOf } from './load-text.ts';

/** An outcome has the headline for this long, if it comes within `STORY_US` of its action. */
const OUTCOME_US = 4_000_000;
const STORY_US = 30_000_000;

const OF_LOAD: readonly ReportSubject[] = [{ kind: 'load' }, { kind: 'chart' }];
const QUESTION = { kind: 'bottleneck' } as const;

/** Returns what the narrator says under load. An outage and the story of the latest change come first. */
export function loadReport(
  { view, uiState }: PlaygroundState,
  ofCluster: Report,
  strings: PanelDictionary['load'],
): Report {
  const { load, run, commands, nowUs } = view;
  if (load === null || run.hardware === undefined || isAlarm(ofCluster) || ofCluster.role === 'cause') return ofCluster;
  const figures = load.steadyFigures;
  const tellsStory = ofCluster.headline !== '' && ofCluster.role !== 'state';
  if (figures === null) {
    const about = [...OF_LOAD, { kind: 'gauge' } as const];
    if (!isAbout({ about }, uiState.subjects)) return ofCluster;
    if (tellsStory && commands.action !== null)
      return { ...ofCluster, detail: ofCluster.detail === '' ? strings.measuringAgain : ofCluster.detail };
    return { ...stateReport(strings.measuring), detail: strings.measuringAgain, question: QUESTION, about };
  }
  const isFresh =
    ofCluster.role === 'outcome' &&
    nowUs < (ofCluster.endUs ?? ofCluster.atUs) + OUTCOME_US &&
    nowUs < (commands.action?.atUs ?? -Infinity) + STORY_US;
  if (tellsStory && (isFresh || figures.bottleneck?.limit === 'stalled')) return ofCluster;
  // Without any load, a fault matters more than the lack of a bottleneck.
  const isIdle =
    figures.bottleneck === null && figures.producers.every(({ offeredPerSecond }) => offeredPerSecond === 0);
  if (isIdle && (tellsStory || ofCluster.priority === 'condition')) return ofCluster;
  const own = reportOf(figures, run.hardware, strings);
  if (!isAbout(own, uiState.subjects)) return ofCluster;
  // Until a lesson's prediction is made, an explanation could give the answer away.
  if (uiState.lesson !== null) return { ...own, detail: uiState.commandsRejected === null ? own.lessonDetail : '' };
  return figures.bottleneck === null && commands.action === null
    ? { ...own, detail: `${strings.smallOnPurpose} ${own.detail}` }
    : own;
}

const reportOf = memoize((figures: LoadFigures, hardware: Hardware, strings: PanelDictionary['load']) => {
  const { claim, limit, figures: sum, cause, effect } = loadTextOf(figures, hardware, strings);
  const { bottleneck } = figures;
  const gauges = bottleneck?.hosts.map((host): ReportSubject => ({ kind: 'gauge', name: bottleneck.limit, host }));
  const throttled: readonly ReportSubject[] =
    bottleneck?.limit === 'quota' ? [{ kind: 'machine', host: bottleneck.client }] : [];
  const detail = `${cause} ${effect}`.trim();
  return {
    ...stateReport(`${claim}: ${sum}`),
    detail,
    // A lesson says what to do next.
    lessonDetail: bottleneck === null ? cause : detail,
    claim,
    ...(limit === null ? {} : { emphasis: limit }),
    priority: 'condition',
    question: QUESTION,
    about: [...OF_LOAD, ...throttled, ...(gauges ?? [{ kind: 'gauge' } as const])],
  } as const;
});
