import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { stateReport, type NarrationInput, type Report } from '../../projection/story/narration/report.ts';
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
  if (uiState.comparesFailovers) return { ...stateReport(''), ...strings.controllersReports.failovers[view.run.mode] };
  const inside = story?.controllers;
  if (story === null || inside?.mode !== view.run.mode) return ofCluster;
  const reports =
    inside.mode === 'kraft'
      ? raftReports(view, inside, strings)
      : ensembleReports({ view, story, partition: input.partition }, inside, strings.controllersReports.zookeeper);
  return chooseReport(state, input, ofCluster, reports);
}
