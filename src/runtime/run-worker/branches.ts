import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { BranchId, TimeStatus } from '../api/time.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { isAmong, stillToCome } from '../api/script.ts';

/** A line of commands from virtual zero, and where it parts from the one it came from. */
export interface BranchLine {
  readonly id: BranchId;
  readonly parent: BranchId | null;
  readonly forkUs: InstantUs;
  name: string;
  /** How far it was played. */
  edgeUs: InstantUs;
  /** All that were given, those that it shares with its parent first. */
  readonly commands: IssuedCommand[];
  readonly sharedCount: number;
  /** The script's commands that are still to come; those up to `scriptFromUs` belong to the past of another branch. */
  readonly pending: SharedCommand[];
  readonly scriptFromUs: InstantUs;
}

/** An undo that can be taken back. */
export interface Undone {
  /** The branch that was open. */
  readonly from: BranchId;
  /** The one that it began; null once that is deleted. */
  readonly made: BranchId | null;
}

/** Nobody wants to undo a question, nor a reload of the page. */
const CHANGES_NOTHING: ReadonlySet<Command['type']> = new Set([
  'siteReload',
  'listTopics',
  'listOffsets',
  'listPartitionReassignments',
  'describeTopics',
  'describeConfigs',
]);

/**
 * The futures of a run, and which one is open. A branch has none of the commands that its parent had after the fork, be they the reader's or the scenario's: it is
 * the future in which they were not given. What the scenario has still to do comes in every branch, and an undo takes nothing from the scenario.
 */
export class Branches {
  private readonly lines: BranchLine[];
  private openId: BranchId;
  /** What `redo` takes back, the latest last. */
  private undone: Undone[] = [];
  private readonly script: readonly SharedCommand[];

  constructor(lines: readonly BranchLine[], openId: BranchId, script: readonly SharedCommand[]) {
    this.lines = lines.slice();
    this.openId = openId;
    this.script = script;
  }

  get open(): BranchLine {
    return this.line(this.openId);
  }

  line(id: BranchId): BranchLine {
    const line = this.lines.find((one) => one.id === id);
    if (line === undefined) throw new Error(`There is no branch ${id}.`);
    return line;
  }

  has(id: BranchId): boolean {
    return this.lines.some((one) => one.id === id);
  }

  /** A branch that leaves the open one at that moment, not yet among the others. Before the open one's own fork it parts from an ancestor. */
  forkAt(atUs: InstantUs): BranchLine {
    const { open } = this;
    let parent = open;
    while (parent.parent !== null && atUs <= parent.forkUs) parent = this.line(parent.parent);
    const commands = open.commands.filter((issued) => issued.atUs < atUs);
    return {
      id: Math.max(...this.lines.map((one) => one.id)) + 1,
      parent: parent.id,
      forkUs: atUs,
      name: '',
      edgeUs: atUs,
      commands,
      sharedCount: commands.length,
      pending: open.pending.slice(),
      // What is due at the very edge may be still to come.
      scriptFromUs: Math.min(Math.max(open.edgeUs, open.scriptFromUs), (open.pending[0]?.atUs ?? Infinity) - 1),
    };
  }

  /** The same, but the script goes on from that moment as it did in the branch where that moment was lived. */
  forkWithScriptAt(atUs: InstantUs): BranchLine {
    const line = this.forkAt(atUs);
    const withScript = { ...line, scriptFromUs: this.line(line.parent ?? 0).scriptFromUs };
    return { ...withScript, pending: stillToCome(this.script, withScript) };
  }

  begin(line: BranchLine): void {
    this.lines.push(line);
    this.openId = line.id;
  }

  goTo(id: BranchId): void {
    this.openId = id;
  }

  /** The reader did something of his own: there is nothing to go back to any more. */
  forgetUndone(): void {
    this.undone = [];
  }

  /** The reader's last command in the open branch; null when there is none to undo. */
  lastOwn(): IssuedCommand | null {
    return (
      this.open.commands.findLast(
        (issued) => !CHANGES_NOTHING.has(issued.command.type) && !isAmong(this.script, issued),
      ) ?? null
    );
  }

  undoing(undone: Undone): void {
    this.undone.push(undone);
  }

  /** The latest undo; it is asked for once. */
  redo(): Undone | null {
    return this.undone.pop() ?? null;
  }

  /** Nobody has named it or done anything in it, and nothing grew from it. */
  isUntouched(id: BranchId): boolean {
    const line = this.line(id);
    return line.name === '' && this.firstOwn(line) === null && !this.lines.some((one) => one.parent === id);
  }

  /** The branch and all that part from it; empty when the open one is among them, or it is where the run began. */
  subtree(id: BranchId): readonly BranchId[] {
    const all = new Set([id]);
    for (const line of this.lines) if (line.parent !== null && all.has(line.parent)) all.add(line.id);
    return this.line(id).parent === null || all.has(this.openId) ? [] : [...all];
  }

  remove(ids: readonly BranchId[]): void {
    for (const id of ids) {
      this.lines.splice(
        this.lines.findIndex((one) => one.id === id),
        1,
      );
      // A later branch may get the same number.
      this.undone = this.undone
        .filter(({ from }) => from !== id)
        .map(({ from, made }) => ({ from, made: made === id ? null : made }));
    }
  }

  status(): Pick<TimeStatus, 'openBranch' | 'branches' | 'canUndo' | 'canRedo'> {
    return {
      openBranch: this.openId,
      branches: this.lines.map((line) => {
        const { id, parent, forkUs, edgeUs, name } = line;
        return { id, parent, forkUs, edgeUs, name, firstCommand: parent === null ? null : this.firstOwn(line) };
      }),
      canUndo: this.lastOwn() !== null,
      canRedo: this.undone.length > 0,
    };
  }

  /** What the script does is not what sets a branch apart. */
  private firstOwn({ commands, sharedCount }: BranchLine): Command | null {
    return commands.slice(sharedCount).find((issued) => !isAmong(this.script, issued))?.command ?? null;
  }
}
