import type { InstantUs } from '../../engine/kernel/units.ts';
import { issueCommand } from '../../engine/world/world.ts';
import type { BranchHistory } from './branch-history.ts';
import type { ViewDelta } from '../../projection/view.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { RecordedRun } from './recorded-run.ts';
import { BranchView, ViewDiffer } from './branch-view.ts';

/**
 * A branch shown at the same virtual time as the open one. Beyond its head it runs the remaining scripted commands on a
 * fork, so the branch itself is unchanged.
 */
export class ComparedBranchRunner {
  readonly upcoming: readonly SharedCommand[];
  private readonly shown: BranchView;
  private readonly differ = new ViewDiffer();
  private next = 0;

  constructor(branch: BranchHistory, recorded: RecordedRun, upcoming: readonly SharedCommand[]) {
    const line = branch.fork(branch.world.nowUs);
    this.shown = new BranchView(line, new RecordedRun(line, recorded));
    this.upcoming = upcoming;
  }

  showAt(atUs: InstantUs): ViewDelta {
    this.runTo(atUs);
    this.shown.lookAt(atUs);
    this.shown.recorded.catchUp();
    return this.differ.next(this.shown.project());
  }

  private runTo(atUs: InstantUs): void {
    const { line, recorded } = this.shown;
    const sink = { trace: (record: Parameters<RecordedRun['traced']>[0]): void => recorded.traced(record, line.world) };
    for (;;) {
      const command = this.upcoming[this.next];
      if (command === undefined || command.atUs >= atUs) break;
      line.run(command.atUs, sink);
      issueCommand(line.world, command.command);
      this.next++;
    }
    if (atUs > line.world.nowUs) line.run(atUs, sink);
  }
}
