import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { CommandOutcome, Session } from '../../runtime/api/session.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { PlaygroundState, PlaygroundStore } from '../store/playground-store.ts';

interface CommandHandlers {
  /** Returns why the command cannot be issued at this time, if there is a reason. */
  readonly rejectionAt: (nowUs: InstantUs) => string | undefined;
  /** Receives an accepted command with its exact time. */
  readonly record: (issued: SharedCommand) => void;
}

/** Keeps the page's run equal to a draft. Acting in the past inserts into the script, where it would otherwise branch. */
export class DraftStage {
  /** The number of commands in flight, which the run may have and the draft does not have yet. */
  pendingCommandCount = 0;
  private queue: Promise<void> = Promise.resolve();
  private readonly store: PlaygroundStore;
  private readonly session: Session;
  private readonly scenario: () => Scenario | null;

  /** `scenario` returns the draft as it was last played, or null once the panel is closed. */
  constructor(store: PlaygroundStore, session: Session, scenario: () => Scenario | null) {
    this.store = store;
    this.session = session;
    this.scenario = scenario;
  }

  /** Replays the draft up to a time, or up to the displayed one, if that is still needed when its turn comes. */
  show(atUs: InstantUs | null, isNeeded: () => boolean = () => true): Promise<void> {
    this.queue = this.queue.then(async () => {
      await this.settled();
      const scenario = this.scenario();
      if (scenario !== null && isNeeded()) this.session.replaceScript(scenario, atUs);
      return this.settled();
    });
    return this.queue;
  }

  async play(): Promise<void> {
    await this.leavePast();
    this.session.play();
  }

  /** Issues a command once the queued replays have finished. */
  async send(command: Command, { rejectionAt, record }: CommandHandlers): Promise<CommandOutcome> {
    this.pendingCommandCount++;
    try {
      await this.queue;
      const reason = rejectionAt(this.commandTimeUs());
      if (reason !== undefined) return { ok: false, reason };
      await this.leavePast();
      const outcome = await this.session.send(command);
      const issued = outcome.ok ? (await this.session.requestRun()).commands[outcome.commandId] : undefined;
      if (issued !== undefined) record(issued);
      return outcome;
    } finally {
      this.pendingCommandCount--;
    }
  }

  /** Returns the time to check a command against. After a replay, the head is reported before the view shows it. */
  commandTimeUs(): InstantUs {
    const { view, time } = this.store.getState();
    return this.session.forkUs() ?? Math.max(view.nowUs, ...time.branches.map(({ headUs }) => headUs));
  }

  /** Makes the displayed time the head. */
  leavePast(): Promise<void> {
    return this.show(null, () => this.store.getState().time.mode !== 'live');
  }

  private async settled(): Promise<void> {
    const isBusy = ({ phase, time }: PlaygroundState): boolean => phase === 'loading' || time.mode === 'branching';
    while (isBusy(this.store.getState()))
      await new Promise<void>((resolve) => {
        const unsubscribe = this.store.subscribe(() => resolve(unsubscribe()));
      });
  }
}
