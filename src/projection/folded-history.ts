import type { InstantUs } from '../engine/kernel/units.ts';
import { PackedList } from './packed-list.ts';

/** A seek replays fewer inputs than this, which takes a few milliseconds at most. */
const BLOCK_INPUTS = 500;

interface Reducer<State, Input> {
  readonly initial: State;
  readonly apply: (state: State, input: Input) => State;
}

/** Remembers the state of a reducer at any time of a branch, as a list of inputs with checkpoints. */
export class FoldedHistory<State, Input extends { readonly atUs: InstantUs }> {
  private readonly reducer: Reducer<State, Input>;
  private readonly inputs: PackedList<Input>;
  /** The state before each block of inputs. */
  private readonly checkpoints: State[];
  private head: State;
  private sought: { readonly count: number; readonly state: State };

  /** Starts a history at `nowUs`, with the earlier part of a parent branch's history. */
  constructor(reducer: Reducer<State, Input>, nowUs: InstantUs, parent?: FoldedHistory<State, Input>) {
    const count = parent?.countBefore(nowUs) ?? 0;
    this.reducer = reducer;
    this.inputs = parent?.inputs.prefix(count) ?? new PackedList(BLOCK_INPUTS);
    this.checkpoints = parent?.checkpoints.slice(0, Math.floor(count / BLOCK_INPUTS) + 1) ?? [reducer.initial];
    this.head = parent?.stateAfter(count) ?? reducer.initial;
    this.sought = { count: 0, state: reducer.initial };
  }

  stateBefore(untilUs: InstantUs): State {
    return untilUs === Infinity ? this.head : this.stateAfter(this.countBefore(untilUs));
  }

  /** Compresses one block of inputs. Returns false if none is full. */
  pack(): boolean {
    return this.inputs.pack();
  }

  protected add(input: Input): void {
    const state = this.reducer.apply(this.head, input);
    if (state === this.head) return;
    this.head = state;
    this.inputs.push(input);
    if (this.inputs.length % BLOCK_INPUTS === 0) this.checkpoints.push(state);
  }

  private countBefore(untilUs: InstantUs): number {
    return this.inputs.countBelow(({ atUs }) => atUs, untilUs);
  }

  private stateAfter(count: number): State {
    const block = Math.floor(count / BLOCK_INPUTS);
    const checkpoint = { count: block * BLOCK_INPUTS, state: this.checkpoints[block] ?? this.reducer.initial };
    const from = this.sought.count >= checkpoint.count && this.sought.count <= count ? this.sought : checkpoint;
    this.sought = { count, state: this.inputs.slice(from.count, count).reduce(this.reducer.apply, from.state) };
    return this.sought.state;
  }
}
