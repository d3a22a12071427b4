import type { DiskFailure, FlippedBit } from './system.ts';
import type { Codecs } from './codecs.ts';
import type { EpochMs, InstantUs } from './units.ts';

/** The environment of one step, which is fully determined by the run. */
export interface StepContext {
  /** Virtual time of this step. */
  readonly nowUs: InstantUs;
  /** The wall-clock time that Kafka sees, in epoch milliseconds, rounded down. */
  readonly nowMs: EpochMs;
  /** Returns the next uint32 of this machine's random stream for `purpose`. */
  draw(purpose: string): number;
  /** Allocates a zeroed arena region, which only this step may write. */
  allocate(sizeBytes: number): Uint8Array;
  /** Compression that gives the same bytes on every host. */
  readonly codecs: Codecs;
  /** Whether a send can have to wait for its receiver. A sender can then request a `written` input for it. */
  readonly hasFlowControl?: boolean;
  /** Returns a connection id that this process has not used before. */
  nextConnection(): number;
  /**
   * Returns the failure of the first of these effects that the disk would reject, or null. A process calls it before
   * relying on its writes.
   */
  diskFailure(effects: readonly { readonly type: string }[]): DiskFailure | null;
  /** Returns the bits that have flipped in a file since the process read it at startup, or null. */
  flippedBits(path: string): readonly FlippedBit[] | null;
}

/** The disk functions of a context with no disk faults. */
export const HEALTHY_DISK: Pick<StepContext, 'diskFailure' | 'flippedBits'> = {
  diskFailure: () => null,
  flippedBits: () => null,
};

/** The next state, and the effects to perform in order. */
export interface Step<State, Effect> {
  readonly state: State;
  readonly effects: readonly Effect[];
}

/** A pure, synchronous state machine. Time and randomness come only from the context. */
export interface Machine<Config, State, Input, Effect> {
  init(config: Config, context: StepContext): Step<State, Effect>;
  step(state: State, input: Input, context: StepContext): Step<State, Effect>;
}
