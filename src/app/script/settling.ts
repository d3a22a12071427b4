import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundState } from '../store/playground-store.ts';
import type { DraftStage } from './draft-stage.ts';

/** Plays an action that was added to a paused run until its effects are over, so that steps do not pile up at one instant. */
export class Settling {
  private target: Promise<InstantUs | null> | null = null;
  /** The time at which to pause, once the run plays. */
  private untilUs: InstantUs | null = null;
  private skipping: Promise<void> | null = null;
  private readonly stage: DraftStage;
  private readonly session: Session;

  constructor(stage: DraftStage, session: Session) {
    this.stage = stage;
    this.session = session;
  }

  async start(target: Promise<InstantUs | null>): Promise<void> {
    this.target = target;
    const untilUs = await target;
    if (this.target === target) await this.stage.leavePast();
    if (this.target !== target) return;
    if (untilUs === null) return this.stop();
    this.untilUs = untilUs;
    this.session.play();
  }

  /** Jumps to the end, ahead of the next step. Returns null if no action is settling. */
  skip(): Promise<void> | null {
    const { target } = this;
    this.stop();
    if (target !== null)
      this.skipping = target.then((untilUs) => this.stage.show(untilUs)).finally(() => (this.skipping = null));
    return this.skipping;
  }

  stop(): void {
    const wasPlaying = this.untilUs !== null;
    this.target = this.untilUs = null;
    if (wasPlaying) this.session.pause();
  }

  /** Ends at the target, or when the teacher pauses or seeks to place a step sooner. */
  follow({ view, phase, time }: PlaygroundState, before: PlaygroundState): void {
    if (time.mode === 'history' && before.time.mode === 'live') this.stop();
    if (this.untilUs === null) return;
    if (view.nowUs >= this.untilUs || (before.phase === 'playing' && phase !== 'playing')) this.stop();
  }
}
