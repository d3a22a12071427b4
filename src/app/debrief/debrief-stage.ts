import type { Scenario } from '../../engine/world/scenario.ts';
import type { CasePlan } from '../../lessons/on-call/plan-case.ts';
import { sceneOf } from '../../lessons/on-call/scenes.ts';
import type { Revealed } from '../../lessons/revealed.ts';
import { resolveTarget } from '../../lessons/target.ts';
import { READ_ONLY_COMMANDS } from '../../projection/read-only-commands.ts';
import type { Playground } from '../playground.ts';
import { DraftStage } from '../script/draft-stage.ts';
import { setUiState } from '../store/playground-store.ts';
import { rejectionText } from '../../lessons/on-call/rejections.ts';

const READ_ONLY = rejectionText((texts) => texts.inDebrief);

/** A replay needs no buttons that add things, and the cause needs the room. */
const REVEALED: Revealed = {
  producers: true,
  consumers: true,
  controlPlane: true,
  quorum: false,
  offsets: false,
  epochs: false,
  disk: false,
  elr: false,
  metadata: false,
  brokers: false,
  samples: false,
  dialogs: [],
  closeUps: [],
  hasLanes: true,
  addsPartitions: false,
  addsReaders: false,
  taught: null,
};

/** Shows the run of a finished case on the page's stage, which has had an idle cluster until now. */
export class DebriefStage {
  readonly #playground: Playground;
  readonly #stage: DraftStage;
  readonly #plan: CasePlan;
  readonly #endUs: number;
  #subject: 'action' | 'cause' = 'cause';

  constructor(playground: Playground, plan: CasePlan, scenario: Scenario) {
    const { store } = playground;
    this.#playground = playground;
    this.#plan = plan;
    this.#endUs = scenario.untilMs * 1000;
    let direct = playground.session;
    playground.intercept((session) => {
      direct = session;
      return {
        play: () => (store.getState().time.mode === 'live' ? session.play() : session.replayHistory()),
        undo: () => undefined,
        restart: () => void this.show(plan.causeMs),
        send: (command) =>
          this.#stage.send(command, {
            rejectionAt: () =>
              READ_ONLY_COMMANDS.has(command.type) ? undefined : READ_ONLY[store.getState().preferences.language],
            record: () => undefined,
          }),
      };
    });
    this.#stage = new DraftStage(store, direct, () =>
      store.getState().uiState.onCall === 'debrief' ? scenario : null,
    );
    const { level, partition, hasProducer } = sceneOf(plan, store.getState());
    setUiState(store, {
      onCall: 'debrief',
      dialog: null,
      isTerminalOpen: false,
      level,
      chosenPartition: partition,
      chosenGroup: 'billing',
      revealed: { ...REVEALED, producers: hasProducer, controlPlane: level === 'replicas' },
    });
    const unsubscribe = store.subscribe((state, before) => {
      if (state.uiState.onCall !== 'debrief') return unsubscribe();
      if (state.view !== before.view || state.focus !== before.focus) this.#markCause();
    });
  }

  /** Lets the headline narrate a learner's action, or limits it to the cause and its effects again. */
  follow(subject: 'action' | 'cause'): void {
    this.#subject = subject;
    this.#markCause();
  }

  /** Moves the stage to a time, and to a partition if one is given. The first call replays the whole case, so that later ones only seek. */
  async show(atMs: number, partition?: string): Promise<void> {
    const { store, session } = this.#playground;
    if (partition !== undefined) setUiState(store, { level: 'replicas', chosenPartition: partition });
    await this.#stage.show(this.#endUs, () =>
      store.getState().time.branches.every(({ headUs }) => headUs < this.#endUs),
    );
    if (store.getState().uiState.onCall === 'debrief') session.seekTo(Math.min(atMs * 1000, this.#endUs));
  }

  #markCause(): void {
    const { store } = this.#playground;
    const { view, focus, uiState } = store.getState();
    const { targets, note } = sceneOf(this.#plan, { view, focus });
    const resolved = targets.map((target) => resolveTarget(target, view));
    const card = resolved[0]?.cards[0];
    const marks = card === undefined || note === null ? [] : [{ number: 0, target: card, note }];
    const subjects = this.#subject === 'action' ? null : resolved.flatMap((one) => one?.subjects ?? []);
    if (JSON.stringify([marks, subjects]) !== JSON.stringify([uiState.marks, uiState.subjects]))
      setUiState(store, { marks, subjects });
  }
}
