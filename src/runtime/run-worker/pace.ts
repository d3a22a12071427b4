import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Speed } from '../api/session.ts';

/** A frame that took longer (a busy computer, a tab that was hidden) counts as this much. */
const LONGEST_FRAME_MS = 200;
/** A step to the next event is shown in about this much of the reader's time. */
const STEP_MS = 1200;
/** A long way is gone no faster: no frame takes so much of it that it could not be called off. */
const MOST_US_PER_MS = 100_000;
/** The speed that is reached is measured over so much of the reader's time. */
const MEASURED_MS = 1500;
/** Told only when it is less than this of the one that was asked for. */
const SHORT_OF = 0.8;

export interface PaceOptions {
  readonly nowUs: () => InstantUs;
  readonly advance: (toUs: InstantUs) => Promise<void>;
  /** Something that a status tells is different now. */
  readonly changed: () => void;
  /** The run did not go on. True when it has stopped for good. */
  readonly hasStopped: () => boolean;
  /** Its machines are being started: that time waits for them says nothing of the speed it will reach. */
  readonly isStarting?: () => boolean;
}

/** Turns wall time into virtual time: here and nowhere else. */
export class Pace {
  playing = false;
  speed: Speed = 1;
  /** One digit of it, so that it does not flicker; null while the run keeps up. */
  reachedSpeed: number | null = null;
  /** Where the measured stretch began. */
  private since: { readonly wallMs: number; readonly nowUs: InstantUs } | null = null;
  /** When the reader left the present. */
  private wasPlaying = false;
  private lastWallMs: number | null = null;
  private advancing: Promise<void> | null = null;
  private travelling = false;
  /** Rises with whatever makes a step that is still looked for out of date. */
  private orders = 0;
  /** Where a step to the next event ends; the pace there is its own. */
  private stopAt: { readonly atUs: InstantUs; readonly usPerMs: number } | null = null;
  private readonly options: PaceOptions;

  constructor(options: PaceOptions) {
    this.options = options;
  }

  /** Whether a frame would move the run. */
  get needsFrames(): boolean {
    return this.playing || this.stopAt !== null;
  }

  begin(playing: boolean): void {
    this.playing = playing;
    this.lastWallMs = null;
  }

  play(playing: boolean): void {
    this.begin(playing);
    this.stopAt = null;
    this.orders += 1;
    this.measureAnew();
    this.options.changed();
  }

  setSpeed(speed: Speed): void {
    this.speed = speed;
    this.measureAnew();
    this.options.changed();
  }

  hold(): void {
    this.wasPlaying = this.playing;
    this.play(false);
  }

  release(playOn: boolean): void {
    this.play(playOn && this.wasPlaying);
  }

  /** Goes on to just after an event once it is found, and stands there; unless something else was asked for meanwhile. */
  async stepTo(found: Promise<InstantUs | null>): Promise<void> {
    const { nowUs } = this.options;
    const { orders } = this;
    const atUs = await found;
    if (atUs === null || orders !== this.orders) return;
    this.stopAt = { atUs, usPerMs: Math.max(1000 * this.speed, Math.min(MOST_US_PER_MS, (atUs - nowUs()) / STEP_MS)) };
    this.options.changed();
  }

  /** The same to a moment. Resolves when what was under way is done: that may have led beyond it. */
  runTo(atUs: InstantUs): Promise<void> {
    this.play(false);
    return this.stepTo(Promise.resolve(this.advancing).then(() => atUs));
  }

  frame(wallMs: number): void {
    const frameMs = this.lastWallMs === null ? 0 : wallMs - this.lastWallMs;
    // The way to a stop keeps its short stretches.
    const elapsedMs = Math.min(this.stopAt === null ? LONGEST_FRAME_MS : LONGEST_FRAME_MS / 2, frameMs);
    this.lastWallMs = wallMs;
    if (this.playing && !this.travelling) this.measure(wallMs, frameMs);
    if (!this.isIdle() || !this.needsFrames) return;
    const aimUs = Math.floor(this.options.nowUs() + elapsedMs * (this.stopAt?.usPerMs ?? 1000 * this.speed));
    this.advance(Math.min(aimUs, this.stopAt?.atUs ?? Infinity));
  }

  /** A run that stands still goes on by the least instant there is, so that what was done is seen. */
  showDone(): void {
    if (!this.needsFrames && this.isIdle()) this.advance(this.options.nowUs() + 1);
  }

  /** Lets nothing move while the run goes somewhere else. */
  async travel<T>(work: () => Promise<T>): Promise<T> {
    this.travelling = true;
    this.measureAnew();
    this.stopAt = null;
    this.orders += 1;
    await this.advancing;
    return work().finally(() => (this.travelling = false));
  }

  private measureAnew(): void {
    this.since = null;
    this.reachedSpeed = null;
  }

  private measure(wallMs: number, frameMs: number): void {
    const nowUs = this.options.nowUs();
    const { since } = this;
    // A tab that was hidden had no frames: that says nothing of the computer.
    if (since === null || frameMs >= MEASURED_MS || this.options.isStarting?.() === true)
      this.since = { wallMs, nowUs };
    else if (wallMs - since.wallMs >= MEASURED_MS) {
      const speed = (nowUs - since.nowUs) / 1000 / (wallMs - since.wallMs);
      const reached = speed < SHORT_OF * this.speed ? Number(speed.toPrecision(1)) : null;
      this.since = { wallMs, nowUs };
      if (reached === this.reachedSpeed) return;
      this.reachedSpeed = reached;
      this.options.changed();
    }
  }

  private isIdle(): boolean {
    return this.advancing === null && !this.travelling;
  }

  private advance(toUs: InstantUs): void {
    const { advance, nowUs, changed, hasStopped } = this.options;
    this.advancing = advance(toUs)
      .then(
        () => {
          if (this.stopAt === null || nowUs() < this.stopAt.atUs) return;
          this.stopAt = null;
          changed();
        },
        () => {
          // The conductor has told the failure already. One of storage alone is behind us: the run goes on in memory.
          if (!hasStopped()) return;
          this.playing = false;
          this.stopAt = null;
        },
      )
      .finally(() => (this.advancing = null));
  }
}
