import { required } from '../../engine/kernel/assert.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { CAUSE_IDS, type CauseId } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT } from '../../lessons/on-call/attempt.ts';
import type { Reading, Symptom } from '../../lessons/on-call/cause.ts';
import { meanOf, type Chart } from '../../lessons/on-call/charts.ts';
import type { DiagnosisName } from '../../lessons/on-call/diagnoses.ts';
import { CAUSES, type CasePlan } from '../../lessons/on-call/plan-case.ts';
import { ALL_LOGS, type LogPage, type LogQuery } from '../../projection/logs/log-view.ts';
import { runLine, type CaseWorker } from './case-host.ts';

/** What a source of evidence showed. */
export type EvidenceSource =
  | { readonly source: 'logs'; readonly query: LogQuery; readonly page: LogPage }
  | { readonly source: 'terminal'; readonly line: string; readonly output: readonly string[] }
  | { readonly source: 'chart'; readonly chart: Chart };

/** What speaks for the cause of a case, or against another cause of its alert. */
export interface Evidence {
  readonly causeId: CauseId;
  readonly diagnosis: DiagnosisName;
  readonly isCause: boolean;
  readonly text: LocalizedText;
  readonly atMs: number;
  readonly shown: EvidenceSource;
}

/** A rate reaches its new level within this time. */
const RATE_WINDOW_MS = 15_000;

/**
 * Opens a case again, and looks for the symptom of each of its alert's causes as a learner would. A symptom that does not
 * point the right way is left out, so that the debrief never cites what was not there.
 */
export async function readEvidence(worker: CaseWorker, plan: CasePlan): Promise<readonly Evidence[]> {
  const { alert, seed } = plan;
  const { nowMs: atMs } = await worker.call('openCase', { key: { alert, seed }, attempt: NEW_ATTEMPT });
  const evidence: Evidence[] = [];
  for (const causeId of new Set([plan.causeId, ...CAUSE_IDS[alert]])) {
    const isCause = causeId === plan.causeId;
    const { symptom, seen, notSeen, diagnosis } = isCause ? plan.cause : CAUSES[causeId](1);
    const { isSeen, shown, ...figures } = await readSymptom(worker, symptom, plan.causeMs);
    const text = (isCause ? seen : notSeen)({ count: 0, hosts: '', before: 0, after: 0, ...figures });
    if (isSeen === isCause) evidence.push({ causeId, diagnosis: diagnosis.name, isCause, text, atMs, shown });
  }
  return evidence;
}

async function readSymptom(
  worker: CaseWorker,
  symptom: Symptom,
  causeMs: number,
): Promise<Partial<Reading> & { readonly isSeen: boolean; readonly shown: EvidenceSource }> {
  switch (symptom.source) {
    case 'logs': {
      const query = { ...ALL_LOGS, find: symptom.phrase };
      const page = await worker.call('readCaseLogs', query);
      const count = page.rows.reduce((sum, row) => sum + row.count, 0);
      const hosts = [...new Set(page.rows.map(({ host }) => host))].sort().join(', ');
      return { isSeen: count > 0, count, hosts, shown: { source: 'logs', query, page } };
    }
    case 'terminal': {
      const output = await runLine(worker, symptom.line);
      return {
        isSeen: output.some((line) => line.includes(symptom.phrase)),
        shown: { source: 'terminal', line: symptom.line, output },
      };
    }
    case 'chart': {
      const chart = required((await worker.call('readCharts', [symptom.metric]))[0], 'a chart');
      const meanWhere = (counts: (atMs: number) => boolean): number =>
        Number(meanOf(chart.total.filter((_, i) => counts(chart.timesMs[i] ?? 0))).toFixed(1));
      const [before, after] = [
        meanWhere((atMs) => atMs <= causeMs),
        meanWhere((atMs) => atMs >= causeMs + RATE_WINDOW_MS),
      ];
      const isSeen = symptom.change === 'doubles' ? after >= 2 * before : after <= before / 2;
      return { isSeen, before, after, shown: { source: 'chart', chart } };
    }
  }
}
