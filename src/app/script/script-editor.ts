import { createStore, type StoreApi } from 'zustand/vanilla';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { withSolution } from '../../lessons/authoring/edit-task.ts';
import { isAllowed } from '../../lessons/format/action-kinds.ts';
import { changesNothing } from '../../projection/read-only-commands.ts';
import type { Lesson, ScriptStep } from '../../lessons/format/lesson.ts';
import { isAllReached, noneReached, reachedAfter } from '../../lessons/goals.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import { actionOf, atTime, insertCommand, insertStep, type TimedStep } from '../../lessons/script/edit-script.ts';
import { LESSON_LIMITS } from '../../lessons/script/parse-script.ts';
import type { CommandOutcome } from '../../runtime/api/session.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { failureOf, type LessonWorker } from '../lessons/resolve-in-worker.ts';
import type { Playground } from '../playground.ts';
import { setUiState, type PlaygroundState } from '../store/playground-store.ts';
import { DraftStage } from './draft-stage.ts';
import { keyOfReview, requestReview, scenarioOnStage, timedSteps, type EditorState } from './editor-state.ts';
import { scriptedLookAt, stageLookOf } from '../../lessons/format/stage-look.ts';
import { lookFollower } from '../lessons/follow-look.ts';
import { toSharedUiState } from '../sharing/shared-ui-state.ts';
import { revealedBy } from '../../lessons/revealed.ts';
import { textsOf } from '../../lessons/texts.ts';
import { rejectionText } from '../store/rejections.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { keepingAnswer, keyOfPlay } from '../../lessons/authoring/edit-prediction.ts';
import { withIntroductionFirst } from '../../lessons/authoring/edit-texts.ts';
import { parseDraft } from '../../lessons/authoring/parse-draft.ts';
import { settledTime } from '../../lessons/script/settled-time.ts';
import { Settling } from './settling.ts';

interface EditorOptions {
  readonly draft: Lesson;
  readonly run: ResolvedLesson;
  readonly review: EditorState['review'];
  readonly worker: LessonWorker;
  /** Shows why an edit was not made. */
  readonly reject: (reason: string) => void;
  /** Stores the draft, and returns whether that worked. */
  readonly save: (draft: Lesson) => boolean;
  /** Reports each version that another tab stores, until the returned function is called. */
  readonly watch: (id: string, onChange: (draft: Lesson) => void) => () => void;
}

const MAX_UNDO = 200;

/** Edits a draft whose run the page has just opened. It ends with `close`, or when another run is opened. */
export class ScriptEditor {
  readonly store: StoreApi<EditorState>;
  private readonly playground: Playground;
  private readonly followLook: ReturnType<typeof lookFollower>;
  private readonly options: EditorOptions;
  private stage: DraftStage | null = null;
  private settling: Settling | null = null;
  private reviewKey: string | null;
  private lastField: string | undefined;
  /** The step to move the run to after the next replay. */
  private wanted: number | null = null;
  private version = 0;

  constructor(playground: Playground, options: EditorOptions) {
    const { draft, run, review, save, worker } = options;
    this.reviewKey = keyOfReview(draft);
    this.playground = playground;
    this.options = options;
    this.followLook = lookFollower(playground.store);
    this.store = createStore<EditorState>(() => ({
      draft,
      run,
      review,
      past: [],
      future: [],
      isSaved: save(draft),
      editing: null,
      formId: 0,
      outcomes: new Map(),
      survey: { events: [], errors: [] },
      isReplaying: true,
      failure: null,
      recording: null,
    }));
    playground.intercept((session) => {
      const stage = new DraftStage(playground.store, session, () =>
        this.stage === null ? null : scenarioOnStage(this.state),
      );
      this.stage = stage;
      this.settling = new Settling(stage, session);
      return {
        send: (command) => this.send(stage, command),
        play: () => {
          this.settling?.stop();
          void stage.play();
        },
        undo: this.undo,
        redo: this.redo,
      };
    });
    // The teacher works on the learner's stage, with every client and every level.
    const revealed = {
      ...revealedBy(draft, textsOf(draft), true),
      producers: true,
      hasLanes: true,
      addsPartitions: true,
      addsReaders: true,
      taught: null,
    };
    setUiState(playground.store, { draftStartUs: run.momentUs, revealed });
    const unwatch = options.watch(draft.id, (stored) => this.adopt(stored));
    const unsubscribe = playground.store.subscribe((state, before) => {
      if (state.uiState.draftStartUs !== null) return this.follow(state, before);
      unsubscribe();
      unwatch();
      this.settling?.stop();
      this.stage = null;
      worker.terminate();
      playground.watchReadings(null);
    });
    this.replay();
  }

  get state(): EditorState {
    return this.store.getState();
  }

  /** Changes the draft. Successive changes of one `field` are undone together. */
  edit(edited: Lesson, field?: string): void {
    const { past, review, draft: before } = this.state;
    const isDoubtful = review.findings.some(({ kind }) => kind === 'doubtfulAnswer');
    const draft = keepingAnswer(before, edited, isDoubtful ? null : review.trueAnswer);
    // A draft beyond the format's limits would not open again.
    if (!parseDraft(JSON.stringify(draft)).ok) {
      this.options.reject(rejectionText('full')[this.playground.store.getState().preferences.language]);
      return this.replay();
    }
    const isSameField = field !== undefined && field === this.lastField;
    this.apply({ draft, past: isSameField ? past : [...past, before].slice(-MAX_UNDO), future: [] }, field);
  }

  /** Changes the steps. `edited` stays open for editing, and the run moves to it. */
  editSteps(steps: readonly TimedStep[], edited?: ScriptStep, field?: string): void {
    const { draft, review, run } = this.state;
    const before = draft.script ?? [];
    const changed = { ...draft, script: steps.map(({ step }) => step) };
    const isAppended = steps.length > before.length && before.every((step, i) => step === changed.script[i]);
    const ordered = isAppended ? withIntroductionFirst(changed, review.values, run.openedUs) : changed;
    this.wanted = edited === undefined ? null : (ordered.script ?? []).indexOf(edited);
    this.openForm(this.wanted, steps.length === before.length);
    this.edit(ordered, field);
  }

  /** Adds a caption or a question at the displayed time, once the last action has settled. */
  async addStep(untimed: ScriptStep): Promise<void> {
    const skipping = this.settling?.skip() ?? null;
    if (skipping !== null) await skipping;
    if (this.stage === null) return;
    this.playground.session.pause();
    const atUs = Math.max(this.state.run.momentUs, this.stage.commandTimeUs());
    const step = { ...untimed, at: atTime(atUs) };
    this.editSteps(insertStep(timedSteps(this.state), step, atUs), step);
  }

  /** Moves the run to a step, or to the start for -1. */
  select(index: number, isEditing: boolean): void {
    this.wanted = index;
    this.openForm(isEditing ? index : null, index === this.state.editing);
    this.replay();
  }

  readonly undo = (): void => {
    const { draft, past, future, recording } = this.state;
    const earlier = past.at(-1);
    if (earlier !== undefined && recording === null)
      this.apply({ draft: earlier, past: past.slice(0, -1), future: [...future, draft], editing: null });
  };

  readonly redo = (): void => {
    const { draft, past, future, recording } = this.state;
    const later = future.at(-1);
    if (later !== undefined && recording === null)
      this.apply({ draft: later, past: [...past, draft], future: future.slice(0, -1), editing: null });
  };

  /** Plays from the end of the script, and takes the teacher's commands as the solution until the goals are reached. */
  async startRecording(): Promise<void> {
    this.settling?.stop();
    const { draft, run } = this.state;
    this.store.setState({ recording: { commands: [], reached: noneReached(draft.task) }, editing: null });
    await this.stage?.show(run.openedUs);
    if (this.state.recording === null || this.stage === null) return;
    this.playground.watchReadings({ expressions: draft.task.goals.map(({ when }) => when), openedUs: run.openedUs });
    await this.stage.play();
  }

  stopRecording(isKept: boolean): void {
    const { draft, run, recording } = this.state;
    if (recording === null) return;
    this.store.setState({ recording: null });
    this.playground.watchReadings(null);
    if (isKept) this.keepSolution(withSolution(draft, recording.commands, run.openedUs)).catch(this.fail);
    void this.stage?.show(run.openedUs);
  }

  readonly close = (): void => {
    this.playground.intercept(null);
    this.playground.session.clearLink();
    setUiState(this.playground.store, { draftStartUs: null, revealed: null });
  };

  private async keepSolution(solved: Lesson): Promise<void> {
    this.edit(solved);
    const recorded = this.state.draft;
    const solution = await this.options.worker.call('shortenSolution', recorded);
    const { draft } = this.state;
    if (keyOfPlay(draft) === keyOfPlay(recorded)) this.apply({ draft: { ...draft, solution } });
  }

  private readonly fail = (error: unknown): null => {
    this.store.setState({ failure: failureOf(error).reason, isReplaying: false });
    return null;
  };

  private async review(): Promise<void> {
    const { draft } = this.state;
    const key = keyOfReview(draft);
    if (key === this.reviewKey) return;
    this.reviewKey = key;
    const review = await requestReview(this.options.worker, draft);
    if (key === this.reviewKey) this.store.setState({ review });
  }

  private openForm(editing: number | null, isSameStep: boolean): void {
    this.store.setState(({ formId }) => ({ editing, formId: isSameStep ? formId : formId + 1 }));
  }

  /** Takes over what another tab has stored, so that the next edit here does not discard it. */
  private adopt(draft: Lesson): void {
    if (JSON.stringify(draft) === JSON.stringify(this.state.draft)) return;
    this.stopRecording(false);
    this.lastField = undefined;
    this.store.setState({ draft, past: [], future: [], editing: null });
    this.replay();
  }

  private apply(change: Partial<EditorState> & Pick<EditorState, 'draft'>, field?: string): void {
    const { script, run } = this.state.draft;
    this.lastField = field;
    this.store.setState({ ...change, isSaved: this.options.save(change.draft) });
    if (script !== change.draft.script || run !== change.draft.run) this.replay();
    else this.review().catch(this.fail);
  }

  private replay(): void {
    this.settling?.stop();
    const version = ++this.version;
    this.store.setState({ isReplaying: true });
    this.play(() => version === this.version && this.stage?.pendingCommandCount === 0).catch((error: unknown) => {
      if (version === this.version) this.fail(error);
    });
  }

  private async play(isLatest: () => boolean): Promise<void> {
    const { draft } = this.state;
    const { worker } = this.options;
    const played = await worker.call('playDraft', draft);
    if (!isLatest()) return;
    const { run } = played;
    const outcomes = new Map(played.outcomes.map((outcome, i) => [draft.script?.[i]?.at ?? {}, outcome]));
    this.store.setState({ run, outcomes, failure: null });
    setUiState(this.playground.store, { draftStartUs: run.momentUs });
    await this.stage?.show(
      this.wanted === null ? null : ([run.momentUs, ...run.stepsUs][this.wanted + 1] ?? null),
      isLatest,
    );
    if (!isLatest()) return;
    this.wanted = null;
    // An edit can change the look at a time that stays the same.
    this.followLook(
      this.state.draft,
      scriptedLookAt(timedSteps(this.state), this.playground.store.getState().view.nowUs),
    );
    this.store.setState({ isReplaying: false });
    this.store.setState({ survey: await worker.call('survey', draft) });
    if (isLatest()) await this.review();
  }

  private async send(stage: DraftStage, command: Command): Promise<CommandOutcome> {
    const { language } = this.playground.store.getState().preferences;
    const isMove = this.state.recording !== null;
    const skipping = changesNothing(command) ? null : (this.settling?.skip() ?? null);
    if (skipping !== null) await skipping;
    const wasPaused = skipping !== null || this.playground.store.getState().phase !== 'playing';
    const { script: before = [] } = this.state.draft;
    const outcome = await stage.send(command, {
      rejectionAt: (nowUs) => this.rejectionOf(command, nowUs)?.[language],
      // If the recording ended while this move was in flight, replay to remove the move from the run.
      record: (issued) => (isMove && this.state.recording === null ? this.replay() : this.record(issued)),
    });
    this.stopIfSolved();
    // A replay gives up if it finds a command in flight.
    if (this.state.isReplaying) this.replay();
    const added = (this.state.draft.script ?? []).findIndex((step) => step.kind === 'action' && !before.includes(step));
    if (wasPaused && added >= 0 && stage.pendingCommandCount === 0) {
      this.wanted = added;
      void this.settling?.start(this.settledTimeOf(added).catch(this.fail));
    }
    return outcome;
  }

  private async settledTimeOf(index: number): Promise<InstantUs | null> {
    // The Worker responds in order, so the steps have their times by then.
    const { events } = await this.options.worker.call('survey', this.state.draft);
    return settledTime(timedSteps(this.state), index, events);
  }

  private rejectionOf(command: Command, nowUs: InstantUs): LocalizedText | null {
    const { draft, run, recording } = this.state;
    if (recording === null) {
      if (nowUs < run.momentUs) return rejectionText('beforeStart');
      return (draft.script ?? []).length < LESSON_LIMITS.steps ? null : rejectionText('full');
    }
    if (nowUs < run.openedUs) return rejectionText('beforeTask');
    if (recording.commands.length >= LESSON_LIMITS.moves) return rejectionText('full');
    return isAllowed(draft.task, command) ? null : rejectionText('notAllowed');
  }

  private record(issued: SharedCommand): void {
    const { recording } = this.state;
    if (changesNothing(issued.command) || this.stage === null) return;
    if (recording === null) {
      const click = `click ${issued.atUs}`;
      const steps = timedSteps(this.state);
      const added =
        this.lastField === click ? insertCommand(steps, issued) : insertStep(steps, actionOf(issued), issued.atUs);
      return this.editSteps(added, undefined, click);
    }
    this.store.setState({
      recording: { ...recording, commands: [...recording.commands, issued].sort((a, b) => a.atUs - b.atUs) },
    });
  }

  private follow(now: PlaygroundState, before: PlaygroundState): void {
    this.settling?.follow(now, before);
    const { readings, uiState } = now;
    const { draft, recording } = this.state;
    const scripted = scriptedLookAt(timedSteps(this.state), now.view.nowUs);
    const isChanged = (
      [
        'level',
        'showsDetails',
        'topicFilter',
        'chosenBroker',
        'chosenProducer',
        'comparedSample',
        'comparesFailovers',
      ] as const
    ).some((name) => uiState[name] !== before.uiState[name]);
    // The learner starts at the level that the teacher works in, before any step has changed it.
    if (isChanged && scripted === undefined && recording === null) {
      const {
        details: _details,
        topics: _topics,
        broker: _broker,
        batch: _batch,
        producer: _producer,
        codecs: _codecs,
        failovers: _failovers,
        quorum: _quorum,
        ...rest
      } = draft.look ?? {};
      const { partition: _partition, ...shown } = stageLookOf(toSharedUiState(now));
      this.apply({ draft: { ...draft, look: { ...rest, ...shown } } });
    }
    if (now.view.nowUs !== before.view.nowUs) this.followLook(draft, scripted);
    if (recording === null || readings === null || readings === before.readings || readings.isPast) return;
    const reached = reachedAfter(recording.reached, draft.task, readings.values, readings.atUs);
    this.store.setState({ recording: { ...recording, reached } });
    this.stopIfSolved();
  }

  private stopIfSolved(): void {
    const { recording } = this.state;
    // Without a move, the recording goes on, and the teacher sees that the goals were reached by themselves.
    if (recording === null || recording.commands.length === 0) return;
    if (isAllReached(recording.reached) && this.stage?.pendingCommandCount === 0) this.stopRecording(true);
  }
}
