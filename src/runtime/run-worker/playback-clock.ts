import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Speed } from '../api/session.ts';
import { playFor, segmentAt, type Pace } from '../../projection/story/play-plan.ts';
import { SpeedMeter } from './speed-meter.ts';

/** The cap on a frame's duration, for a busy computer or a hidden tab. */
const MAX_FRAME_MS = 200;
/** The approximate wall time that a step to the next event takes. */
const STEP_MS = 1200;
/** The fast-forward rate limit, which keeps frames short enough to cancel it. */
const MAX_US_PER_MS = 100_000;
/** How long Auto holds the clock after a command, until the plan for its story arrives. */
const PLAN_WAIT_MS = 500;
/** A frame this long means that the tab was hidden, and not that the computer is slow. */
const HIDDEN_MS = 1500;

export interface PlaybackClockOptions {
  readonly nowUs: () => InstantUs;
  readonly advance: (toUs: InstantUs) => Promise<void>;
  /** Returns the id of the latest command, or -1. */
  readonly lastCommandId: () => number;
  /** Called when the playback status changes. */
  readonly changed: () => void;
  /** Called after a failed advance. Returns true if the run has stopped permanently. */
  readonly hasStopped: () => boolean;
  /** Returns true while machines are booting. The speed is not measured then. */
  readonly isStarting?: () => boolean;
}

/** Converts wall time to virtual time. No other code does this. */
export class PlaybackClock {
  playing = false;
  speed: Speed = 1;
  private readonly meter = new SpeedMeter();
  /** Whether the run was playing when the user left live mode. */
  private wasPlaying = false;
  private lastWallMs: number | null = null;
  /** The wall time of the frames that came during an advance, which the next one makes up for. */
  private skippedMs = 0;
  private advancing: Promise<void> | null = null;
  private travelling = false;
  /** Incremented by every action that invalidates a pending search for the next event. */
  private orders = 0;
  /** The target and rate of the current step or fast-forward. */
  private stopAt: { readonly atUs: InstantUs; readonly usPerMs: number; readonly isPaced: boolean } | null = null;
  private pace: Pace | null = null;
  /** The wall time for which the plan has been out of date. */
  private staleMs = 0;
  private shownCommandId: number | null = null;
  /** The part of a microsecond that has been played. */
  private fractionUs = 0;
  private readonly options: PlaybackClockOptions;

  constructor(options: PlaybackClockOptions) {
    this.options = options;
  }

  /** Whether a frame would advance the run. */
  get needsFrames(): boolean {
    return this.playing || this.stopAt !== null;
  }

  /** The actual speed, or null while the run keeps up. */
  get reachedSpeed(): number | null {
    return this.meter.reachedSpeed;
  }

  get isPaced(): boolean {
    return this.pace !== null;
  }

  begin(playing: boolean): void {
    this.playing = playing;
    this.lastWallMs = null;
    this.skippedMs = 0;
  }

  play(playing: boolean): void {
    this.begin(playing);
    this.stopAt = null;
    this.orders += 1;
    this.meter.reset();
    this.options.changed();
  }

  setSpeed(speed: Speed): void {
    this.speed = speed;
    this.meter.reset();
    this.options.changed();
  }

  setPace(pace: Pace | null): void {
    this.pace = pace;
    this.staleMs = 0;
  }

  /** Plays to `atUs` and pauses. It follows Auto's plan where that slows down, and is quick elsewhere. */
  playTo(atUs: InstantUs): void {
    this.play(false);
    if (atUs > this.options.nowUs()) this.stopThere(atUs, true);
  }

  hold(): void {
    this.wasPlaying = this.playing;
    this.play(false);
  }

  release(resumePlayback: boolean): void {
    this.play(resumePlayback && this.wasPlaying);
  }

  /** Advances to the time that `found` resolves to and pauses there, unless another action intervened. */
  async stepTo(found: Promise<InstantUs | null>): Promise<void> {
    const { orders } = this;
    const atUs = await found;
    if (atUs === null || orders !== this.orders) return;
    this.stopThere(atUs, false);
  }

  /** Pauses, and steps to the time that `find` returns once the advance in progress has finished. */
  stepFromRest(find: () => Promise<InstantUs | null>): Promise<void> {
    this.play(false);
    return this.stepTo(Promise.resolve(this.advancing).then(find));
  }

  /**
   * Fast-forwards to `atUs`. Resolves when the advance in progress has finished, which may already have passed the
   * target.
   */
  runTo(atUs: InstantUs): Promise<void> {
    return this.stepFromRest(() => Promise.resolve(atUs));
  }

  frame(wallMs: number): void {
    const frameMs = this.lastWallMs === null ? 0 : wallMs - this.lastWallMs;
    // Skipped frames do not count while fast-forwarding, so that steps stay short.
    const elapsedMs = Math.min(this.stopAt === null ? MAX_FRAME_MS : MAX_FRAME_MS / 2, this.skippedMs + frameMs);
    this.lastWallMs = wallMs;
    const isPlaying = this.playing && !this.travelling;
    this.skippedMs = isPlaying && this.stopAt === null && this.advancing !== null ? elapsedMs : 0;
    if (isPlaying) this.measure(wallMs, frameMs);
    if (!this.isIdle() || !this.needsFrames) return;
    const pace = this.stopAt?.isPaced === false ? null : this.pace;
    const isStale = this.isStale(pace);
    if (isStale && (this.staleMs += elapsedMs) < PLAN_WAIT_MS) return this.showCommand();
    const speed = this.stopAt === null ? this.speed : this.stopAt.usPerMs / 1000;
    const aimUs = playFor(isStale ? null : pace, speed, this.options.nowUs() + this.fractionUs, elapsedMs * 1000);
    this.fractionUs = pace === null ? 0 : aimUs % 1;
    this.advance(Math.min(Math.floor(aimUs), this.stopAt?.atUs ?? Infinity));
  }

  /** Advances a paused run by one microsecond, so that a command's effect becomes visible. */
  nudgeIfPaused(): void {
    if (!this.needsFrames && this.isIdle()) this.advance(this.options.nowUs() + 1);
  }

  /** Suspends playback during a branch switch. */
  async travel<T>(work: () => Promise<T>): Promise<T> {
    this.travelling = true;
    this.meter.reset();
    this.stopAt = null;
    this.orders += 1;
    await this.advancing;
    return work().finally(() => (this.travelling = false));
  }

  /** Advances by one microsecond after each command, so that its effect is visible while the clock waits for a plan. */
  private showCommand(): void {
    const commandId = this.options.lastCommandId();
    if (commandId !== this.shownCommandId) this.advance(this.options.nowUs() + 1);
    this.shownCommandId = commandId;
  }

  private stopThere(atUs: InstantUs, isPaced: boolean): void {
    const usPerMs = Math.max(1000 * this.speed, Math.min(MAX_US_PER_MS, (atUs - this.options.nowUs()) / STEP_MS));
    this.stopAt = { atUs, usPerMs, isPaced };
    this.options.changed();
  }

  /** Only the plain speed is measured, because a plan asks for other speeds on purpose. */
  private measure(wallMs: number, frameMs: number): void {
    const nowUs = this.options.nowUs();
    const before = this.meter.reachedSpeed;
    const isPlanned = segmentAt(this.pace, this.speed, nowUs) !== null || this.isStale(this.pace);
    if (isPlanned || frameMs >= HIDDEN_MS || this.options.isStarting?.() === true) this.meter.skip();
    else this.meter.take({ wallMs, nowUs }, this.speed);
    if (this.meter.reachedSpeed !== before) this.options.changed();
  }

  private isStale(pace: Pace | null): boolean {
    return pace !== null && pace.lastCommandId !== this.options.lastCommandId();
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
          // The conductor has already reported the failure. After a storage failure the run continues in memory.
          if (!hasStopped()) return;
          this.playing = false;
          this.stopAt = null;
        },
      )
      .finally(() => (this.advancing = null));
  }
}
