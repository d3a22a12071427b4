import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { PackedList } from '../packed-list.ts';
import { initialInputsOf, inputsOf } from './processing-inputs.ts';
import { applyInput, NOTHING_PROCESSED, type ProcessingState, type TimedInput } from './processing-state.ts';
import type { GroupProcessingView } from '../processing-view.ts';
import { projectProcessing } from './project-processing.ts';

/** A seek replays fewer inputs than this, which takes a few milliseconds at most. */
const BLOCK_INPUTS = 500;

/** Remembers what happened to each record at any time of a branch, as a list of inputs with checkpoints. */
export class ProcessingHistory {
  private readonly inputs: PackedList<TimedInput>;
  /** The state before each block of inputs. */
  private readonly checkpoints: ProcessingState[];
  private head: ProcessingState;
  private sought = { count: 0, state: NOTHING_PROCESSED };

  /** Starts a history at the world's time, with the earlier part of a parent branch's history. */
  constructor(world: World, parent?: ProcessingHistory) {
    const count = parent?.countBefore(world.nowUs) ?? 0;
    this.inputs = parent?.inputs.prefix(count) ?? new PackedList(BLOCK_INPUTS);
    this.checkpoints = parent?.checkpoints.slice(0, Math.floor(count / BLOCK_INPUTS) + 1) ?? [NOTHING_PROCESSED];
    this.head = parent?.stateAfter(count) ?? NOTHING_PROCESSED;
    if (parent === undefined) for (const input of initialInputsOf(world)) this.add({ ...input, atUs: world.nowUs - 1 });
  }

  traced(record: TraceRecord, world: World): void {
    for (const input of inputsOf(record, world)) this.add({ ...input, atUs: record.id.atUs });
  }

  before(untilUs: InstantUs): readonly GroupProcessingView[] {
    return projectProcessing(untilUs === Infinity ? this.head : this.stateAfter(this.countBefore(untilUs)));
  }

  /** Compresses one block of inputs. Returns false if none is full. */
  pack(): boolean {
    return this.inputs.pack();
  }

  private add(input: TimedInput): void {
    const state = applyInput(this.head, input);
    if (state === this.head) return;
    this.head = state;
    this.inputs.push(input);
    if (this.inputs.length % BLOCK_INPUTS === 0) this.checkpoints.push(state);
  }

  private countBefore(untilUs: InstantUs): number {
    return this.inputs.countBelow(({ atUs }) => atUs, untilUs);
  }

  private stateAfter(count: number): ProcessingState {
    const block = Math.floor(count / BLOCK_INPUTS);
    const checkpoint = { count: block * BLOCK_INPUTS, state: this.checkpoints[block] ?? NOTHING_PROCESSED };
    const from = this.sought.count >= checkpoint.count && this.sought.count <= count ? this.sought : checkpoint;
    this.sought = { count, state: this.inputs.slice(from.count, count).reduce(applyInput, from.state) };
    return this.sought.state;
  }
}
