import { createStore, type StoreApi } from 'zustand/vanilla';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { RunEnded } from '../../kafka-tools/shell/host.ts';
import { HINT_COUNT, SHIFT_MS, type Action, type Attempt } from '../../lessons/on-call/attempt.ts';
import { isSameDiagnosis, type Diagnosis } from '../../lessons/on-call/diagnoses.ts';
import { NEEDED, type Effect } from '../../lessons/on-call/effects.ts';
import type { Outcome } from '../../lessons/on-call/outcome.ts';
import { planCase, type CasePlan } from '../../lessons/on-call/plan-case.ts';
import type { CaseKey } from '../../lessons/on-call/seeds.ts';
import { Terminal } from '../terminal/terminal.ts';
import { caseHost, TICK_MS, type CaseWorker } from './case-host.ts';
import type { CaseSnapshot } from './case-service.ts';
import { readEvidence, type Evidence } from './read-evidence.ts';
import { rejectionText } from '../../lessons/on-call/rejections.ts';

/** The part of a case that is stored between visits, and handed in. */
export interface CaseWork {
  readonly seed: number;
  readonly hints: number;
  readonly attempt: Attempt;
}

export interface CaseState {
  readonly snapshot: CaseSnapshot;
  readonly hints: number;
  readonly diagnosis: Diagnosis | null;
  readonly isPlaying: boolean;
  /** Whether the Worker is playing on to see if the case ends. */
  readonly isEnding: boolean;
  /** The time at which an alert came back while a recovery was being watched. */
  readonly returnedMs: number | null;
  /** These three make the debrief. The evidence and each change's effect arrive after the outcome. */
  readonly outcome: Outcome | null;
  readonly evidence: readonly Evidence[] | null;
  readonly effects: readonly Effect[];
  readonly error: string | null;
}

export interface CaseOptions {
  readonly key: CaseKey;
  readonly work: CaseWork;
  /** The Worker has opened the case with the attempt of `work`, which gave `snapshot`. */
  readonly worker: CaseWorker;
  readonly snapshot: CaseSnapshot;
  /** Resolves after this much real time. */
  readonly sleep: (ms: number) => Promise<void>;
}

const NOT_NOW = rejectionText((texts) => texts.isEnding);

/** Returns whether the learner has named a cause, and no alert is firing. */
export function canClose({ diagnosis, snapshot }: CaseState): boolean {
  return diagnosis !== null && snapshot.firing.size === 0;
}

/** A learner's attempt at an on-call case. Time passes only while it plays, and during waits, actions and commands. */
export class CaseSession {
  readonly store: StoreApi<CaseState>;
  readonly plan: CasePlan;
  readonly worker: CaseWorker;
  readonly terminal: Terminal;
  readonly #options: CaseOptions;
  /** The tick in progress, which playback and all waiting commands share. */
  #tick: Promise<void> | null = null;
  /** Settles once it is known whether the case has ended. */
  #ending: Promise<void> = Promise.resolve();

  constructor(options: CaseOptions) {
    const { worker, snapshot, work } = options;
    this.#options = options;
    this.worker = worker;
    this.plan = planCase(options.key);
    this.store = createStore<CaseState>(() => ({
      snapshot,
      hints: work.hints,
      diagnosis: work.attempt.diagnosis,
      isPlaying: false,
      isEnding: false,
      returnedMs: null,
      outcome: null,
      evidence: null,
      effects: [],
      error: null,
    }));
    const host = caseHost(worker, {
      snapshot: () => this.state.snapshot,
      show: (next) => this.#show(next),
      advance: () => this.#whileOpen(() => this.#nextTick()),
    });
    this.terminal = new Terminal({ ...host, issue: (...request) => this.#whileOpen(() => host.issue(...request)) });
    if (work.attempt.isOver) this.giveUp();
    else this.#endWithShift();
  }

  get state(): CaseState {
    return this.store.getState();
  }

  get work(): CaseWork {
    const { snapshot, hints, diagnosis, outcome } = this.state;
    const isOver = outcome !== null || this.#options.work.attempt.isOver;
    return {
      seed: this.plan.seed,
      hints,
      attempt: { steps: snapshot.steps, elapsedMs: snapshot.elapsedMs, diagnosis, isOver },
    };
  }

  get isSolved(): boolean {
    const { outcome, diagnosis } = this.state;
    return outcome?.verdict.outcome === 'passed' && isSameDiagnosis(diagnosis, this.plan.cause.diagnosis);
  }

  get #isActive(): boolean {
    const { isEnding, outcome, error } = this.state;
    return !isEnding && outcome === null && error === null;
  }

  togglePlay(): void {
    this.store.setState({ isPlaying: !this.state.isPlaying && this.#isActive });
    if (this.state.isPlaying) void this.#nextTick();
  }

  async wait(durationMs: number): Promise<void> {
    if (this.#isActive)
      await this.#reportFailure(this.worker.call('advanceCase', durationMs).then((snapshot) => this.#show(snapshot)));
  }

  /** Resolves to the reason if the action is rejected. */
  async act(action: Action): Promise<LocalizedText | null> {
    if (!this.#isActive) return NOT_NOW;
    const done = await this.#reportFailure(this.worker.call('performAction', action));
    if (done !== null) this.#show(done.snapshot);
    return done?.rejection ?? null;
  }

  showHint(): void {
    this.store.setState({ hints: Math.min(HINT_COUNT, this.state.hints + 1) });
  }

  /** Records the learner's answer, which only the debrief judges. It closes the case if no alert is firing. */
  nameCause(diagnosis: Diagnosis): void {
    if (this.state.outcome !== null) return;
    this.store.setState({ diagnosis });
    this.close();
  }

  /** Hands the shop over as it is. A cleared alert does not do that by itself, because a stopgap may still have to be undone. */
  close(): void {
    if (this.#isActive && canClose(this.state)) this.#ending = this.#end('confirmRecovery');
  }

  giveUp(): void {
    if (this.#isActive) this.#ending = this.#end('concludeCase');
  }

  #show(snapshot: CaseSnapshot): void {
    this.store.setState({ snapshot });
    this.#endWithShift();
  }

  #endWithShift(): void {
    if (this.state.snapshot.elapsedMs >= SHIFT_MS) this.giveUp();
  }

  async #end(method: 'concludeCase' | 'confirmRecovery'): Promise<void> {
    this.store.setState({ isEnding: true, isPlaying: false });
    const ended = await this.#reportFailure(this.worker.call(method, null));
    if (ended === null) return;
    const { snapshot, outcome } = ended;
    this.store.setState({ snapshot, outcome, isEnding: false, returnedMs: outcome === null ? snapshot.nowMs : null });
    if (outcome === null) this.#endWithShift();
    else void this.#reportFailure(this.#completeDebrief(outcome));
  }

  async #completeDebrief(outcome: Outcome): Promise<void> {
    this.store.setState({ evidence: await readEvidence(this.worker, this.plan) });
    const finished = { key: this.#options.key, attempt: this.work.attempt, outcome };
    const effects: Effect[] = [];
    const lacksRepair = (): boolean =>
      outcome.recoveryMs !== null && effects.every(({ verdict }) => verdict !== 'needed');
    for (const change of outcome.changes) {
      effects.push(await this.worker.call('judgeChange', { ...finished, change }));
      // Until a repair is found, any of the changes may yet turn out to be it.
      if (!lacksRepair()) this.store.setState({ effects: [...effects] });
    }
    const first = lacksRepair() ? await this.worker.call('findFirstRepair', finished) : -1;
    if (first >= 0) effects[first] = NEEDED;
    this.store.setState({ effects });
  }

  #nextTick(): Promise<void> {
    this.#tick ??= Promise.all([this.wait(TICK_MS), this.#options.sleep(TICK_MS)]).then(() => {
      this.#tick = null;
      if (this.state.isPlaying) void this.#nextTick();
    });
    return this.#tick;
  }

  /** Runs a call of the terminal, unless the case has ended. */
  async #whileOpen<Result>(call: () => Promise<Result>): Promise<Result> {
    await this.#ending;
    if (!this.#isActive) throw new RunEnded();
    return call();
  }

  /** Shows a failure of the Worker on the page, and then resolves to null. */
  #reportFailure<Result>(call: Promise<Result>): Promise<Result | null> {
    return call.catch((error: unknown) => {
      this.store.setState({ error: errorMessage(error), isPlaying: false, isEnding: false });
      return null;
    });
  }
}
