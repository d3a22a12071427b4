import 'fake-indexeddb/auto';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { MemoryRuns } from '../storage/memory-runs.ts';
import type { BranchTarget } from '../workers/conductor.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { Branches } from './branches.ts';
import { RunPersistence } from './run-persistence.ts';
import type { RunChoice } from '../api/messages.ts';
import type { LiveRun } from './open-run.ts';
import { newRun, planOf } from './plan-run.ts';
import { beginBranch, deleteBranch, openBranch, redo, renameBranch, undo } from './switch-branch.ts';

const SECOND_US = 1_000_000;

/** Opens a link's run with branches and a store but no machines, so every command is accepted. */
async function opened(link: string) {
  const decoded = decodeLink(`#/1/${link}`);
  if (!decoded.ok) throw new Error(decoded.reason);
  const store = new MemoryRuns();
  const open = async (choice: RunChoice) => {
    const plan = await planOf(choice, store);
    const persistence = new RunPersistence(
      { store, plan, runId: plan.runId ?? (await newRun(store, plan.request)), problem: null },
      () => undefined,
    );
    const branches = new Branches(plan.branches, plan.open.branch, plan.script);
    const conductor = {
      nowUs: plan.atUs,
      hosts: () => [],
      dropBranch: () => undefined,
      goTo: async ({ atUs }: BranchTarget, prepare: () => Promise<void>) => {
        conductor.nowUs = atUs;
        await prepare();
        return { ok: true };
      },
    };
    const issue = async (atUs: number, command: Command): Promise<void> => {
      const issued = { id: branches.open.commands.length, atUs, command };
      await persistence.journal.appendCommands([issued]);
      branches.open.commands.push(issued);
    };
    for (const { atUs, command } of plan.commands.slice(plan.journalled)) await issue(atUs, command);
    const playTo = async (atUs: number): Promise<void> => {
      const { pending } = branches.open;
      for (const due of pending.splice(0, pending.filter((one) => one.atUs <= atUs).length))
        await issue(due.atUs, due.command);
      conductor.nowUs = atUs;
      await persistence.journal.mark({ atUs, flushSequences: {} });
    };
    await persistence.journal.mark({ atUs: plan.atUs, flushSequences: {} });
    return {
      run: { conductor, branches, persistence } as unknown as LiveRun,
      playTo: (seconds: number) => playTo(seconds * SECOND_US),
      kill: async (machine: string) => {
        await issue(conductor.nowUs, { type: 'killProcess', machine });
        branches.clearRedoStack();
      },
      ids: () => branches.status().branches.map((one) => one.id),
      toCome: () => branches.open.pending.map(({ atUs, command }) => `${atUs / SECOND_US}s ${command.type}`),
      reload: () => open({ kind: 'resume', otherwise: decoded.run }),
    };
  };
  return open({ kind: 'given', ...decoded.run });
}

describe('undo', () => {
  const SCRIPT = ['26s killProcess', '46s start'];

  test.each([24, 26])(
    'keeps scripted commands when undoing a command at %i s, also after a reload',
    async (atSeconds) => {
      const page = await opened(`kill-the-leader?t=${atSeconds}s`);
      await page.kill('consumer-1');
      await page.playTo(30);
      await undo(page.run);
      expect(page.run.branches.open.commands).toEqual([]);
      expect(page.toCome().slice(0, 2)).toEqual(SCRIPT);
      expect((await page.reload()).toCome()).toEqual(page.toCome());
    },
  );

  test('recognises scripted commands that a link lists explicitly', async () => {
    const page = await opened(
      'kill-the-leader?script=off&do=24s:killProcess(b3)&do=26s:killProcess(b1)&do=46s:start(b1)&t=30s',
    );
    const again = await page.reload();
    await undo(again.run);
    expect([again.run.conductor.nowUs, again.toCome()]).toEqual([24 * SECOND_US, SCRIPT]);
  });

  test('does not restore commands that the branch dropped when it forked', async () => {
    const page = await opened('kill-the-leader?t=30s');
    await beginBranch(page.run, 23 * SECOND_US, null);
    await page.playTo(24);
    await page.kill('b3');
    await page.playTo(50);
    await undo(page.run);
    expect(page.toCome()[0]).toBe('46s start');
    expect((await page.reload()).toCome()).toEqual(page.toCome());
  });
});

describe('redo', () => {
  /** Undoes a kill at 24 s and plays on in the resulting branch 1. */
  async function undone() {
    const page = await opened('kill-the-leader?t=24s');
    await page.kill('b3');
    await page.playTo(25);
    await undo(page.run);
    await page.playTo(40);
    return page;
  }

  test('deletes the branch that undo created, even if the script ran there', async () => {
    const page = await undone();
    await redo(page.run);
    expect([page.run.branches.open.id, page.ids(), (await page.reload()).ids()]).toEqual([0, [0], [0]]);
  });

  test('keeps that branch if it has a name or a child', async () => {
    const named = await undone();
    await renameBranch(named.run, 1, 'quiet');
    await redo(named.run);
    expect(named.ids()).toEqual([0, 1]);
    const grown = await undone();
    await beginBranch(grown.run, 35 * SECOND_US, null);
    await openBranch(grown.run, 1);
    await redo(grown.run);
    expect(grown.ids()).toEqual([0, 1, 2]);
  });

  test('never deletes the open branch or one that reused a deleted id', async () => {
    const other = await undone();
    await beginBranch(other.run, 10 * SECOND_US, null);
    await redo(other.run);
    expect(other.ids()).toEqual([0, 2]);
    const renumbered = await undone();
    await openBranch(renumbered.run, 0);
    await deleteBranch(renumbered.run, 1);
    await beginBranch(renumbered.run, 10 * SECOND_US, null);
    await redo(renumbered.run);
    expect(renumbered.ids()).toEqual([0, 1]);
  });
});

test.each(['', 'script=off&'])("keeps a link's later commands pending after a reload (%s)", async (script) => {
  const page = await opened(`kill-the-leader?${script}do=60s:killProcess(b2)&t=24s`);
  await page.playTo(30);
  const again = await page.reload();
  expect(again.toCome()).toContain('60s killProcess');
  expect(again.toCome()).toEqual(page.toCome());
});
