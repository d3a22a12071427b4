import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { FoldedHistory } from '../folded-history.ts';
import { initialInputsOf, inputsOf } from './processing-inputs.ts';
import { applyInput, NOTHING_PROCESSED, type ProcessingState, type TimedInput } from './processing-state.ts';
import type { GroupProcessingView } from '../processing-view.ts';
import { projectProcessing } from './project-processing.ts';

/** Remembers what happened to each record at any time of a branch. */
export class ProcessingHistory extends FoldedHistory<ProcessingState, TimedInput> {
  constructor(world: World, parent?: ProcessingHistory) {
    super({ initial: NOTHING_PROCESSED, apply: applyInput }, world.nowUs, parent);
    if (parent === undefined) for (const input of initialInputsOf(world)) this.add({ ...input, atUs: world.nowUs - 1 });
  }

  traced(record: TraceRecord, world: World): void {
    for (const input of inputsOf(record, world)) this.add({ ...input, atUs: record.id.atUs });
  }

  before(untilUs: InstantUs): readonly GroupProcessingView[] {
    return projectProcessing(this.stateBefore(untilUs));
  }
}
