import { describe, expect, test } from 'vitest';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { Branches, type BranchState } from './branches.ts';

const kill = (id: number, atUs: number, machine: string): IssuedCommand => ({
  id,
  atUs,
  command: { type: 'killProcess', machine },
});

/**
 * Builds a run played to 60. The script killed b1 at 10, the user killed b2 at 30 and b3 at 50, and a scripted command
 * is pending at 70.
 */
function playedBranches(): Branches {
  const commands = [kill(0, 10, 'b1'), kill(1, 30, 'b2'), kill(2, 50, 'b3')];
  const pending = [{ atUs: 70, command: { type: 'start', machine: 'b1' } as const }];
  const first: BranchState = {
    id: 0,
    parent: null,
    forkUs: 0,
    name: '',
    headUs: 60,
    commands,
    sharedCount: 0,
    pending,
    scriptFromUs: 0,
  };
  return new Branches([first], 0, [kill(0, 10, 'b1'), ...pending]);
}

describe('branches of a run', () => {
  test('a fork drops later commands but keeps the pending script', () => {
    const branches = playedBranches();
    const line = branches.forkAt(40);
    expect(line).toMatchObject({
      id: 1,
      parent: 0,
      forkUs: 40,
      headUs: 40,
      sharedCount: 2,
      scriptFromUs: 60,
      pending: [{ atUs: 70 }],
    });
    branches.begin(line);
    line.commands.push(kill(2, 45, 'b1'));
    expect(branches.line(0).commands).toHaveLength(3);
    expect(branches.status().branches[1]).toMatchObject({ firstCommand: { machine: 'b1' } });
    // A fork before the branch's own start becomes a child of its parent.
    expect(branches.forkAt(20)).toMatchObject({ id: 2, parent: 0, sharedCount: 1 });
  });

  test("undo selects the user's last command, never a scripted one", () => {
    const branches = playedBranches();
    expect(branches.lastUserCommand()).toMatchObject({ atUs: 50 });
    branches.begin(branches.forkAt(50));
    branches.pushUndo({ from: 0, made: 1 });
    branches.begin(branches.forkAt(30));
    branches.pushUndo({ from: 1, made: 2 });
    expect(branches.lastUserCommand()).toBeNull();
    expect(branches.status()).toMatchObject({ canUndo: false, canRedo: true });
    expect([branches.redo(), branches.redo(), branches.redo()]).toEqual([
      { from: 1, made: 2 },
      { from: 0, made: 1 },
      null,
    ]);
  });

  test('deletes a branch with its descendants, but never the open branch or its ancestors', () => {
    const branches = playedBranches();
    for (const atUs of [40, 45]) {
      const line = branches.forkAt(atUs);
      branches.begin({ ...line, headUs: 55 });
    }
    expect(branches.subtree(1)).toEqual([]);
    branches.goTo(0);
    expect(branches.subtree(0)).toEqual([]);
    expect(branches.subtree(1)).toEqual([1, 2]);
    branches.remove([1, 2]);
    expect(branches.status().branches.map((one) => one.id)).toEqual([0]);
  });
});
