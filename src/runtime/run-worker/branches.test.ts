import { describe, expect, test } from 'vitest';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { Branches, type BranchLine } from './branches.ts';

const kill = (id: number, atUs: number, machine: string): IssuedCommand => ({
  id,
  atUs,
  command: { type: 'killProcess', machine },
});

/** Run to 60: the scenario killed b1 at 10, the reader b2 at 30 and b3 at 50; the scenario has something to do at 70. */
function lived(): Branches {
  const commands = [kill(0, 10, 'b1'), kill(1, 30, 'b2'), kill(2, 50, 'b3')];
  const pending = [{ atUs: 70, command: { type: 'start', machine: 'b1' } as const }];
  const first: BranchLine = {
    id: 0,
    parent: null,
    forkUs: 0,
    name: '',
    edgeUs: 60,
    commands,
    sharedCount: 0,
    pending,
    scriptFromUs: 0,
  };
  return new Branches([first], 0, [kill(0, 10, 'b1'), ...pending]);
}

describe('the futures of a run', () => {
  test('a branch has none of the commands that came after its fork; what the scenario has yet to do comes in it, too', () => {
    const branches = lived();
    const line = branches.forkAt(40);
    expect(line).toMatchObject({
      id: 1,
      parent: 0,
      forkUs: 40,
      edgeUs: 40,
      sharedCount: 2,
      scriptFromUs: 60,
      pending: [{ atUs: 70 }],
    });
    branches.begin(line);
    line.commands.push(kill(2, 45, 'b1'));
    expect(branches.line(0).commands).toHaveLength(3);
    expect(branches.status().branches[1]).toMatchObject({ firstCommand: { machine: 'b1' } });
    // Before its own beginning it is a branch of where it came from.
    expect(branches.forkAt(20)).toMatchObject({ id: 2, parent: 0, sharedCount: 1 });
  });

  test('undo asks for the last thing that the reader did, never for what the scenario did', () => {
    const branches = lived();
    expect(branches.lastOwn()).toMatchObject({ atUs: 50 });
    branches.begin(branches.forkAt(50));
    branches.undoing({ from: 0, made: 1 });
    branches.begin(branches.forkAt(30));
    branches.undoing({ from: 1, made: 2 });
    expect(branches.lastOwn()).toBeNull();
    expect(branches.status()).toMatchObject({ canUndo: false, canRedo: true });
    expect([branches.redo(), branches.redo(), branches.redo()]).toEqual([
      { from: 1, made: 2 },
      { from: 0, made: 1 },
      null,
    ]);
  });

  test('a branch goes with all that grew from it; never the open one, nor what that came from', () => {
    const branches = lived();
    for (const atUs of [40, 45]) {
      const line = branches.forkAt(atUs);
      branches.begin({ ...line, edgeUs: 55 });
    }
    expect(branches.subtree(1)).toEqual([]);
    branches.goTo(0);
    expect(branches.subtree(0)).toEqual([]);
    expect(branches.subtree(1)).toEqual([1, 2]);
    branches.remove([1, 2]);
    expect(branches.status().branches.map((one) => one.id)).toEqual([0]);
  });
});
