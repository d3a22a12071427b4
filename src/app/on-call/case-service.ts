import { required } from '../../engine/kernel/assert.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { AlertName } from '../../lessons/format/lesson.ts';
import { SHIFT_MS, MAX_STEPS, type Action, type Attempt } from '../../lessons/on-call/attempt.ts';
import { chartOf, type Chart } from '../../lessons/on-call/charts.ts';
import { OnCallRun, type Change } from '../../lessons/on-call/on-call-run.ts';
import type { Impact } from '../../lessons/on-call/order-ledger.ts';
import { concludeRun, judgeRun, type Outcome } from '../../lessons/on-call/outcome.ts';
import { watchRecovery } from '../../lessons/on-call/recovery.ts';
import { planCase } from '../../lessons/on-call/plan-case.ts';
import type { CaseKey } from '../../lessons/on-call/seeds.ts';
import { clientOf } from '../../lessons/on-call/shop.ts';
import { readFilesOf, type FileContent } from '../../projection/disk/files-view.ts';
import type { LogPage, LogQuery } from '../../projection/logs/log-view.ts';
import { ProcessLogs } from '../../projection/logs/process-logs.ts';
import { newMetricsRecorder } from '../../projection/metrics/recorder.ts';
import type { View } from '../../projection/view.ts';
import type { ClientTraceRange } from '../../runtime/api/session.ts';
import { effectOf, findFirstRepair, type Effect, type FinishedCase } from '../../lessons/on-call/effects.ts';
import { rejectionText } from '../../lessons/on-call/rejections.ts';

/** A case at one time. */
export interface CaseSnapshot extends Pick<Attempt, 'steps' | 'elapsedMs'> {
  readonly nowMs: number;
  readonly alertMs: number;
  readonly firing: ReadonlyMap<AlertName, number>;
  readonly impact: Impact;
  readonly changes: readonly Change[];
  /** The terminal reads names and process states from this. The page never draws it. */
  readonly view: View;
}

/** Plays one on-call case apart from the page's run, so that no part of the page can show its cause. */
export interface CaseService {
  openCase(request: { key: CaseKey; attempt: Attempt }): CaseSnapshot;
  advanceCase(durationMs: number): CaseSnapshot;
  performAction(action: Action): { snapshot: CaseSnapshot; rejection: LocalizedText | null; commandId: number };
  /** Ends the case if no alert returns. Otherwise it goes on from the time at which one does. */
  confirmRecovery(request: null): { snapshot: CaseSnapshot; outcome: Outcome | null };
  concludeCase(request: null): { snapshot: CaseSnapshot; outcome: Outcome };
  judgeChange(request: FinishedCase & { change: Change }): Effect;
  findFirstRepair(finished: FinishedCase): number;
  readCaseLogs(query: LogQuery): LogPage;
  readCharts(metrics: readonly string[]): readonly Chart[];
  readCaseTrace(fromUs: number): ClientTraceRange;
  readCaseFiles(request: { host: string; prefix: string }): readonly FileContent[];
}

const MAX_TERMINAL_RECORDS = 20_000;
const NO_MORE_STEPS = rejectionText((texts) => texts.noMoreSteps);

/** A run with what an operator's tools collect from it. */
class ObservedRun {
  readonly logs = new ProcessLogs();
  readonly metrics = newMetricsRecorder();
  /** The recent events of the terminal's clients. */
  readonly terminalRecords: TraceRecord[] = [];
  readonly run: OnCallRun;

  constructor(key: CaseKey) {
    const { logs, metrics, terminalRecords } = this;
    this.run = new OnCallRun(planCase(key), {
      ...metrics,
      traced: (record, world) => {
        logs.traced(record, world);
        metrics.traced(record);
        if ('client' in record.event && clientOf(record.host) === undefined) terminalRecords.push(record);
        if (terminalRecords.length > 2 * MAX_TERMINAL_RECORDS) terminalRecords.splice(0, MAX_TERMINAL_RECORDS);
      },
    });
  }
}

function snapshotOf(run: OnCallRun): CaseSnapshot {
  const { nowMs, openedMs, alertMs, monitor, steps, changes } = run;
  const view = run.project();
  const impact = monitor.impactAt(nowMs);
  return { nowMs, elapsedMs: nowMs - openedMs, alertMs, firing: new Map(monitor.firing), impact, steps, changes, view };
}

export function caseService(): CaseService {
  let current: ObservedRun | undefined;
  const open = (): ObservedRun => required(current, 'an open case');
  return {
    openCase: ({ key, attempt }) => {
      current = new ObservedRun(key);
      current.run.open(attempt);
      return snapshotOf(current.run);
    },
    advanceCase: (durationMs) => {
      const { run } = open();
      run.runUntil(Math.min(run.nowMs + durationMs, run.openedMs + SHIFT_MS));
      return snapshotOf(run);
    },
    performAction: (action) => {
      const { run } = open();
      const isFull = run.steps.length >= MAX_STEPS || run.nowMs - run.openedMs > SHIFT_MS;
      const rejection = isFull ? NO_MORE_STEPS : run.perform(action);
      return { snapshot: snapshotOf(run), rejection, commandId: run.world.commands.at(-1)?.id ?? -1 };
    },
    confirmRecovery: () => {
      const { run } = open();
      const snapshot = snapshotOf(run);
      return watchRecovery(run)
        ? { snapshot, outcome: judgeRun(run, snapshot.nowMs) }
        : { snapshot: snapshotOf(run), outcome: null };
    },
    concludeCase: () => ({ snapshot: snapshotOf(open().run), outcome: concludeRun(open().run) }),
    judgeChange: ({ change, ...finished }) => effectOf(finished, change),
    findFirstRepair,
    readCaseLogs: (query) => open().logs.read(query, open().run.world),
    readCharts: (metrics) =>
      metrics.map((metric) => chartOf({ kafka: open().metrics.history, shop: open().run.monitor.history }, metric)),
    readCaseTrace: (fromUs) => ({
      records: open().terminalRecords.filter(({ id }) => id.atUs >= fromUs),
      untilUs: open().run.world.nowUs,
    }),
    readCaseFiles: ({ host, prefix }) => readFilesOf(open().run.world, host, prefix),
  };
}
