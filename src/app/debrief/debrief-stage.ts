import type { Scenario } from '../../engine/world/scenario.ts';
import type { CasePlan } from '../../lessons/on-call/plan-case.ts';
import { READ_ONLY_COMMANDS } from '../../projection/read-only-commands.ts';
import type { Playground } from '../playground.ts';
import { DraftStage } from '../script/draft-stage.ts';
import { setUiState } from '../store/playground-store.ts';
import { rejectionText } from '../../lessons/on-call/rejections.ts';

const READ_ONLY = rejectionText((texts) => texts.inDebrief);

/** Shows the run of a finished case on the page's stage, which has had an idle cluster until now. */
export class DebriefStage {
  readonly #playground: Playground;
  readonly #stage: DraftStage;
  readonly #endUs: number;

  constructor(playground: Playground, plan: CasePlan, scenario: Scenario) {
    const { store } = playground;
    this.#playground = playground;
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
    // Broker 1 is the preferred leader of partition 0, and so on.
    const brokerId = plan.cause.diagnosis.place.flatMap((name) => /^b(\d)$/.exec(name)?.[1] ?? [])[0];
    setUiState(store, {
      onCall: 'debrief',
      dialog: null,
      isTerminalOpen: false,
      level: brokerId === undefined ? 'partitions' : 'replicas',
      chosenPartition: `orders-${Number(brokerId ?? 1) - 1}`,
      chosenGroup: 'billing',
    });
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
}
