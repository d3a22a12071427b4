import { createStore, type StoreApi } from 'zustand/vanilla';
import { required } from '../../engine/kernel/assert.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { CaseResult, CheckReport, FailureStep, Violation } from '../../lessons/code/check-result.ts';
import { applicationWith, runWithCode } from '../../lessons/code/exercise-code.ts';
import { changesNothing } from '../../projection/read-only-commands.ts';
import type { Code, CodeExercise } from '../../lessons/format/code-exercise.ts';
import { NO_TEXT, sortedJson } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { Searcher } from '../break-it/search-pool.ts';
import type { Playground } from '../playground.ts';
import { DraftStage } from '../script/draft-stage.ts';
import { isAutoPace } from '../store/auto-pace.ts';
import { setUiState, type PlaygroundState } from '../store/playground-store.ts';
import { showsExerciseResults } from '../store/selectors.ts';
import { ExercisePace } from './exercise-pace.ts';
import { runCheck, warmUp, type CheckProgress } from './run-check.ts';
import type { CheckRequest } from '../../lessons/code/check-code.ts';

const MAX_UNDO_COUNT = 100;

/** The part of an exercise that is stored between visits. */
export interface ExerciseWork {
  readonly code: Code;
  /** The number of hints that the learner has seen. */
  readonly hints: number;
}

export type CheckState =
  | { readonly phase: 'none' }
  | ({ readonly phase: 'running' } & CheckProgress)
  | { readonly phase: 'done'; readonly report: CheckReport }
  | { readonly phase: 'error'; readonly message: string };

export interface ExerciseState extends ExerciseWork {
  /** The code before each edit, oldest first. */
  readonly earlier: readonly Code[];
  readonly check: CheckState;
  /** The case of the check that the run plays, until the learner issues a command. */
  readonly playedCase: CaseResult | null;
  /** Whether the view still shows the run before the latest restart. */
  readonly isRestarting: boolean;
}

export interface ExerciseOptions {
  readonly lesson: Lesson;
  readonly exercise: CodeExercise;
  /** The lesson's run without the application. */
  readonly run: ResolvedLesson;
  readonly work: ExerciseWork;
  readonly spawnSearchers: () => readonly Searcher[];
  readonly onEdited: (code: Code) => void;
  /** Receives the number of hints that the learner has now seen. */
  readonly onHint: (count: number) => void;
  readonly onPassed: () => void;
  readonly onClosed: () => void;
}

/**
 * Keeps the page's run equal to the learner's code, and checks that code. The run is in memory and has one branch,
 * because a branch would lose the orders and faults that come after its fork.
 */
export class ExerciseSession {
  readonly store: StoreApi<ExerciseState>;
  readonly lesson: Lesson;
  readonly exercise: CodeExercise;
  readonly run: ResolvedLesson;
  readonly #playground: Playground;
  readonly #options: ExerciseOptions;
  readonly #stage: DraftStage;
  readonly #pace = new ExercisePace();
  /** The faults of the played case, and the learner's commands. */
  #commands: Readonly<Record<'ofCase' | 'own', readonly SharedCommand[]>> = { ofCase: [], own: [] };
  /** The Workers stay between checks, because the second check in a Worker is much faster than the first. */
  #searchers: readonly Searcher[] | null = null;
  /** The Workers warm up once, unless the learner needs them before that has ended. */
  #warmUp: 'due' | 'running' | 'over' = 'due';
  #restartCount = 0;
  #isClosed = false;

  /** The page must have begun to open the run with the code of `options.work`. */
  constructor(playground: Playground, options: ExerciseOptions) {
    ({ lesson: this.lesson, exercise: this.exercise, run: this.run } = options);
    this.#playground = playground;
    this.#options = options;
    this.store = createStore<ExerciseState>(() => ({
      ...options.work,
      earlier: [],
      check: { phase: 'none' },
      playedCase: null,
      isRestarting: false,
    }));
    let direct = playground.session;
    playground.intercept((session) => {
      direct = session;
      return {
        play: () => void this.#stage.play(),
        send: (command) =>
          this.#stage.send(command, { rejectionAt: () => undefined, record: (one) => this.#record(one) }),
        restart: () => void this.#restart(null),
      };
    });
    this.#stage = new DraftStage(playground.store, direct, () => this.#fork());
    const exercise = { startUs: this.run.openedUs, showsStage: false };
    setUiState(playground.store, { lesson: this.lesson.id, exercise });
    const unsubscribe = playground.store.subscribe((state) => {
      if (state.uiState.exercise !== null) {
        // The page's own run starts first, because the learner is waiting for that.
        if (this.#warmUp === 'due' && state.status?.host === 'workers') void this.#warmUpSearchers();
        return this.#followPace(state);
      }
      unsubscribe();
      this.#isClosed = true;
      this.#stopSearchers();
      options.onClosed();
    });
  }

  get state(): ExerciseState {
    return this.store.getState();
  }

  get hasPassed(): boolean {
    const { check } = this.state;
    return check.phase === 'done' && check.report.outcome === 'passed';
  }

  /** Replaces the code, which restarts the run and clears the check. */
  edit(code: Code): void {
    if (this.#replaceCode(code)) this.#options.onEdited(code);
  }

  /** Takes over the work that another tab or an import has saved. Undo brings back the code that it replaces. */
  follow({ code, hints }: ExerciseWork): void {
    this.#replaceCode(code);
    if (hints !== this.state.hints) this.store.setState({ hints });
  }

  undoEdit(): void {
    const { earlier } = this.state;
    const code = earlier.at(-1);
    if (code === undefined) return;
    this.#setCode(code, earlier.slice(0, -1));
    this.#options.onEdited(code);
  }

  showHint(): void {
    this.store.setState({ hints: Math.min(this.state.hints + 1, this.exercise.hints.length) });
    this.#options.onHint(this.state.hints);
  }

  async step(): Promise<void> {
    await this.#stage.leavePast();
    this.#playground.session.stepToNextLine();
  }

  async check(): Promise<void> {
    if (this.state.check.phase === 'running') return;
    // A playing run would take the cores that the check needs.
    this.#playground.session.pause();
    const show = (check: CheckState): void => this.store.setState({ check });
    show({ phase: 'running', playedCount: 0, caseCount: null });
    try {
      // The calls of a terminated Worker never settle, so a cancelled check ends here.
      const report = await runCheck(this.#takeSearchers(), this.#checkRequest(), (progress) =>
        show({ phase: 'running', ...progress }),
      );
      show({ phase: 'done', report });
    } catch (error) {
      this.#stopSearchers();
      show({ phase: 'error', message: errorMessage(error) });
    }
    if (this.hasPassed) this.#options.onPassed();
  }

  /** Cancels a running check, or clears the report of a finished one. */
  clearCheck(): void {
    if (this.state.check.phase === 'running') this.#stopSearchers();
    this.store.setState({ check: { phase: 'none' } });
  }

  /** Plays a case of the check from the start, and pauses where it was judged. */
  async playCase(result: CaseResult): Promise<void> {
    if (await this.#restart(result)) this.#playground.session.play();
  }

  /** Returns the steps that have led to a violation in the page's run, up to the displayed time. */
  async explain(violation: Violation): Promise<readonly FailureStep[]> {
    try {
      return await required(this.#takeSearchers()[0], 'a searcher').call('explainRun', {
        scenario: this.#scenario(),
        spec: applicationWith(this.exercise, this.state.code),
        violation,
        untilUs: this.#playground.store.getState().view.nowUs,
      });
    } catch (error) {
      // A running check reports the failure of its Worker, and replaces it.
      if (this.state.check.phase !== 'running') this.#stopSearchers();
      throw error;
    }
  }

  /** Closes the exercise and leaves the cluster unchanged. */
  leave(): void {
    this.#playground.intercept(null);
    setUiState(this.#playground.store, { lesson: null, exercise: null });
    this.#playground.store.setState({ baseSpeed: 1 });
    this.#playground.session.clearLink();
  }

  /** Returns false if the code is the same as before. */
  #replaceCode(code: Code): boolean {
    if (sortedJson(code) === sortedJson(this.state.code)) return false;
    this.#setCode(code, [...this.state.earlier, this.state.code].slice(-MAX_UNDO_COUNT));
    return true;
  }

  #setCode(code: Code, earlier: readonly Code[]): void {
    this.clearCheck();
    this.store.setState({ code, earlier, isRestarting: true });
    void this.#restart(null);
  }

  /** Resolves to false if a later restart has taken its place. */
  async #restart(playedCase: CaseResult | null): Promise<boolean> {
    const own = ++this.#restartCount;
    const isLatest = (): boolean => own === this.#restartCount && !this.#isClosed;
    this.#commands = { ofCase: playedCase?.commands ?? [], own: [] };
    this.store.setState({ playedCase, isRestarting: true });
    await this.#stage.show(this.run.openedUs, isLatest);
    if (isLatest()) this.store.setState({ isRestarting: false });
    return isLatest();
  }

  #record(issued: SharedCommand): void {
    if (this.state.isRestarting) return;
    this.#commands = { ...this.#commands, own: [...this.#commands.own, issued] };
    if (!changesNothing(issued.command)) this.store.setState({ playedCase: null });
  }

  /** Returns the run to replay. As on a branch, it omits the learner's commands after the displayed time. */
  #fork(): Scenario | null {
    if (this.#isClosed) return null;
    const forkUs = this.#playground.session.forkUs() ?? Infinity;
    this.#commands = { ...this.#commands, own: this.#commands.own.filter(({ atUs }) => atUs < forkUs) };
    return this.#scenario();
  }

  #scenario(): Scenario {
    const { code, playedCase } = this.state;
    const { ofCase, own } = this.#commands;
    const { scenario } = runWithCode(this.run, this.exercise, code);
    const added = [...ofCase, ...own].map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
    return {
      ...scenario,
      seed: this.run.seed,
      commands: [...scenario.commands, ...added].sort((a, b) => a.atMs - b.atMs),
      captions: playedCase === null ? [] : [{ atMs: playedCase.endUs / 1000, text: NO_TEXT, pauses: true }],
    };
  }

  #followPace(state: PlaygroundState): void {
    const isOwn = isAutoPace(state) && showsExerciseResults(state);
    const baseSpeed = isOwn ? this.#pace.speedFor(state.view, this.state.playedCase?.endUs ?? 0) : 1;
    if (baseSpeed !== state.baseSpeed) this.#playground.store.setState({ baseSpeed });
  }

  #checkRequest(): CheckRequest {
    return { exercise: this.exercise, code: this.state.code, run: this.run };
  }

  async #warmUpSearchers(): Promise<void> {
    this.#warmUp = 'running';
    try {
      this.#searchers ??= this.#options.spawnSearchers();
      await warmUp(this.#searchers, this.#checkRequest(), () => this.#warmUp === 'running');
    } catch (error) {
      // The first check starts new Workers, and shows the error if it occurs again.
      if (this.#warmUp === 'running') this.#stopSearchers();
      reportError(error);
    }
  }

  #takeSearchers(): readonly Searcher[] {
    this.#warmUp = 'over';
    return (this.#searchers ??= this.#options.spawnSearchers());
  }

  #stopSearchers(): void {
    for (const searcher of this.#searchers ?? []) searcher.terminate();
    this.#searchers = null;
  }
}
