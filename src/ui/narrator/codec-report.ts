import { COMPARED_CODECS } from '../../app/codecs/codec-facts.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

/** Returns what the narrator says while the codecs are compared. Beside a lesson's paragraph, it describes that codec. */
export function codecReport({ uiState }: PlaygroundState, strings: PanelDictionary): Report {
  const { headlines, repetition, noRepetition, codecs } = strings.codecComparison.reports;
  const { comparedSample: sample, subjects } = uiState;
  if (sample === null) return stateReport('');
  const detail = sample === 'random' ? noRepetition : repetition;
  if (subjects === null) return { ...stateReport(headlines[sample]), detail };
  const name = COMPARED_CODECS.find((codec) => subjects.some((one) => one.kind === 'codec' && one.name === codec));
  return name === undefined ? stateReport('') : { ...stateReport(codecs[name]), about: [{ kind: 'codec', name }] };
}
