import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isAbout } from '../../projection/story/narration/report-subject.ts';
import { stateReport, type NarrationInput, type Report } from '../../projection/story/narration/report.ts';
import { READING_US } from '../../projection/story/story-frame.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { chooseReport } from './close-up-report.ts';
import { ensembleReports } from './ensemble-reports.ts';
import { raftReports } from './raft-reports.ts';

/** Returns what the narrator says on Controllers, given what it would say of the cluster. */
export function controllersReport(
  state: PlaygroundState,
  input: NarrationInput,
  ofCluster: Report,
  strings: PanelDictionary,
): Report {
  const { view, stageStory: story, uiState } = state;
  if (uiState.comparesFailovers) {
    const hasJustActed = uiState.lesson === null && view.nowUs < (view.commands.action?.atUs ?? -Infinity) + READING_US;
    if (hasJustActed) return ofCluster;
    return {
      ...stateReport(''),
      ...strings.controllersReports.failovers[view.run.mode],
      about: [{ kind: 'failovers' }],
    };
  }
  const inside = story?.controllers;
  if (story === null || inside?.mode !== view.run.mode) return ofCluster;
  const reports =
    inside.mode === 'kraft'
      ? raftReports(view, inside, strings)
      : ensembleReports({ view, story, partition: input.partition }, inside, strings.controllersReports.zookeeper);
  // A lesson's paragraph about a machine is also about the whole control plane, as most reports are.
  const ofMachine = (uiState.subjects ?? []).slice(0, 1).filter(({ kind }) => kind === 'machine');
  const preferred = reports.filter((report) => report.rank !== 'subject' && isAbout(report, ofMachine));
  return chooseReport(state, input, ofCluster, [...preferred, ...reports]);
}
