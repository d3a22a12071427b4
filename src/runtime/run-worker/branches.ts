import type { InstantUs } from '../../engine/kernel/units.ts';
import { hasTarget, type Command } from '../../engine/world/command.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { BranchId, TimeStatus } from '../api/time.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { includesCommand, pendingCommands } from '../api/script.ts';
import { READ_ONLY_COMMANDS } from '../../projection/read-only-commands.ts';

/** A branch's commands since time zero, and the point where it forks from its parent. */
export interface BranchState {
  readonly id: BranchId;
  readonly parent: BranchId | null;
  readonly forkUs: InstantUs;
  name: string;
  /** The latest simulated time of the branch. */
  headUs: InstantUs;
  /** All issued commands, beginning with those shared with the parent. */
  readonly commands: IssuedCommand[];
  readonly sharedCount: number;
  /** The pending scripted commands. Those up to `scriptFromUs` belong to the history of another branch. */
  readonly pending: SharedCommand[];
  readonly scriptFromUs: InstantUs;
}

/** An undo that can be redone. */
export interface UndoEntry {
  /** The branch that was open before the undo. */
  readonly from: BranchId;
  /** The branch that the undo created, or null once it has been deleted. */
  readonly made: BranchId | null;
}

/**
 * Tracks the branches of a run and which one is open. A branch omits all commands that its parent issued after the
 * fork, whether from the user or the script. Pending scripted commands run in every branch, and undo never removes one.
 */
export class Branches {
  private readonly lines: BranchState[];
  private openId: BranchId;
  /** The redo stack, most recent last. */
  private undone: UndoEntry[] = [];
  private readonly script: readonly SharedCommand[];

  constructor(lines: readonly BranchState[], openId: BranchId, script: readonly SharedCommand[]) {
    this.lines = lines.slice();
    this.openId = openId;
    this.script = script;
  }

  get open(): BranchState {
    return this.line(this.openId);
  }

  line(id: BranchId): BranchState {
    const line = this.lines.find((one) => one.id === id);
    if (line === undefined) throw new Error(`There is no branch ${id}.`);
    return line;
  }

  has(id: BranchId): boolean {
    return this.lines.some((one) => one.id === id);
  }

  /**
   * Returns a fork of the open branch at `atUs` without registering it. If `atUs` precedes the open branch's own fork,
   * the parent is an ancestor.
   */
  forkAt(atUs: InstantUs): BranchState {
    const { open } = this;
    let parent = open;
    while (parent.parent !== null && atUs <= parent.forkUs) parent = this.line(parent.parent);
    const commands = open.commands.filter((issued) => issued.atUs < atUs);
    return {
      id: Math.max(...this.lines.map((one) => one.id)) + 1,
      parent: parent.id,
      forkUs: atUs,
      name: '',
      headUs: atUs,
      commands,
      sharedCount: commands.length,
      pending: open.pending.slice(),
      // A command due exactly at the head may still be pending.
      scriptFromUs: Math.min(Math.max(open.headUs, open.scriptFromUs), (open.pending[0]?.atUs ?? Infinity) - 1),
    };
  }

  /** Like `forkAt`, but the script resumes from `atUs` as it did in the parent branch. */
  forkWithScriptAt(atUs: InstantUs): BranchState {
    const line = this.forkAt(atUs);
    const withScript = { ...line, scriptFromUs: this.line(line.parent ?? 0).scriptFromUs };
    return { ...withScript, pending: pendingCommands(this.script, withScript) };
  }

  begin(line: BranchState): void {
    this.lines.push(line);
    this.openId = line.id;
  }

  goTo(id: BranchId): void {
    this.openId = id;
  }

  /** Clears the redo stack after the user issues a command. */
  clearRedoStack(): void {
    this.undone = [];
  }

  /** Returns the user's last undoable command in the open branch, or null. */
  lastUserCommand(): IssuedCommand | null {
    return (
      this.open.commands.findLast(
        (issued) => !READ_ONLY_COMMANDS.has(issued.command.type) && this.isUserCommand(issued),
      ) ?? null
    );
  }

  pushUndo(undone: UndoEntry): void {
    this.undone.push(undone);
  }

  /** Pops the most recent undo. */
  redo(): UndoEntry | null {
    return this.undone.pop() ?? null;
  }

  /** Returns whether the branch has no name, no user commands and no children. */
  isUntouched(id: BranchId): boolean {
    const line = this.line(id);
    return line.name === '' && this.firstUserCommand(line) === null && !this.lines.some((one) => one.parent === id);
  }

  /**
   * Returns the branch and its descendants. The result is empty for the root branch, or if it would include the open
   * branch.
   */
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
      // A later branch may reuse the id.
      this.undone = this.undone
        .filter(({ from }) => from !== id)
        .map(({ from, made }) => ({ from, made: made === id ? null : made }));
    }
  }

  status(): Pick<TimeStatus, 'openBranch' | 'branches' | 'userCommands' | 'canUndo' | 'canRedo'> {
    return {
      openBranch: this.openId,
      branches: this.lines.map((line) => {
        const { id, parent, forkUs, headUs, name } = line;
        return { id, parent, forkUs, headUs, name, firstCommand: parent === null ? null : this.firstUserCommand(line) };
      }),
      userCommands: this.open.commands
        .filter((issued) => this.isUserCommand(issued))
        .map(({ atUs, command }) => ({ type: command.type, atUs })),
      canUndo: this.lastUserCommand() !== null,
      canRedo: this.undone.length > 0,
    };
  }

  /** Returns the branch's first user command. Scripted commands do not distinguish a branch. */
  private firstUserCommand({ commands, sharedCount }: BranchState): Command | null {
    return commands.slice(sharedCount).find((issued) => this.isUserCommand(issued))?.command ?? null;
  }

  /** Returns whether a command came from the user, and not from the script or a recorded client. */
  private isUserCommand(issued: IssuedCommand): boolean {
    return !hasTarget(issued.command, 'external') && !includesCommand(this.script, issued);
  }
}
