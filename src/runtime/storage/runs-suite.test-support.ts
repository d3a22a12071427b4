import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { FIRST_BRANCH, journalOf, type RunRecord, type RunsStore, type StoredRun } from './runs-contract.ts';

/** A runs store implementation under test. Opening the same name again restores its content. */
export interface RunsHarness {
  open(name: string): Promise<RunsStore>;
}

export const EXAMPLE_SCENARIO: Scenario = {
  format: 1,
  name: 'example',
  title: { en: 'Example', ko: '예' },
  seed: 7,
  cluster: {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }],
    brokerConfigs: {},
    timing: 'classroom',
    epochMs: 1_700_000_000_000,
    topics: [],
    producers: [],
    consumers: [],
  },
  commands: [],
  claims: [],
  untilMs: 1000,
};

const RUN: Omit<RunRecord, 'id'> = {
  engineVersion: 1,
  seed: 7,
  scenario: EXAMPLE_SCENARIO,
  script: [{ atUs: 900_000, command: { type: 'start', machine: 'b1' } }],
};

function issuedCommand(id: number, atUs = id * 10): IssuedCommand {
  const command: Command = id % 2 === 0 ? { type: 'killProcess', machine: 'b1' } : { type: 'start', machine: 'b1' };
  return { id, atUs, command };
}

function timesOf(stored: StoredRun | null, branch: number): number[] | undefined {
  return stored?.branches.find((one) => one.branch === branch)?.commands.map((issued) => issued.atUs);
}

/** Defines the contract tests for a `RunsStore`. */
export function describeRunsContract(kind: string, harness: RunsHarness): void {
  let number = 0;
  const freshName = (): string => `${kind}-${++number}`;

  describe(`${kind} as a runs store`, () => {
    test('copies a run under a new id, with the numbers that its branches have after a deletion', async () => {
      const [from, to] = [await harness.open(freshName()), await harness.open(freshName())];
      const { id: run } = await from.createRun(RUN);
      await from.appendCommands({ run, branch: 0 }, [issuedCommand(0), issuedCommand(1)]);
      const deleted = await from.fork({ run, branch: 0 }, 0, FIRST_BRANCH);
      const kept = await from.fork({ run, branch: 0 }, 1, { forkUs: 5, name: 'Kept', scriptFromUs: 7 });
      await from.deleteBranch(deleted);
      await from.appendCommands(kept, [issuedCommand(1, 6)]);
      await from.putSyncPoint(kept, { atUs: 8, flushSequences: {}, isPaused: true });
      await from.openBranch(run, { branch: kept.branch, disks: 2 });
      const stored = required(await from.loadRun(run), 'the run');
      const other = await to.createRun(RUN);
      const id = await to.copyRun(stored);
      expect(id).not.toBe(other.id);
      expect(await to.loadRun(id)).toEqual({ ...stored, run: { ...stored.run, id } });
      await Promise.all([from.close(), to.close()]);
    });

    test('restores a run, its commands and its latest sync point after reopening', async () => {
      const name = freshName();
      const store = await harness.open(name);
      const run = await store.createRun(RUN);
      const journal = journalOf(store, { run: run.id, branch: 0 });
      await journal.appendCommands([issuedCommand(0)]);
      await journal.mark({ atUs: 250_000, flushSequences: { b1: 3 } });
      await journal.appendCommands([issuedCommand(1)]);
      await journal.mark({ atUs: 500_000, flushSequences: { b1: 9 }, hashes: { b1: '00ff00ff00ff00ff' } });
      await store.close();
      const again = await harness.open(name);
      expect(await again.loadRun(run.id)).toEqual({
        run: { id: run.id, ...RUN },
        open: { branch: 0, disks: 0 },
        branches: [
          {
            ...FIRST_BRANCH,
            branch: 0,
            parent: null,
            commandCount: 0,
            commands: [issuedCommand(0), issuedCommand(1)],
            mark: { atUs: 500_000, flushSequences: { b1: 9 }, hashes: { b1: '00ff00ff00ff00ff' } },
          },
        ],
      });
      await again.close();
    });

    test('lists runs newest first and never reuses an id', async () => {
      const store = await harness.open(freshName());
      const first = await store.createRun(RUN);
      const second = await store.createRun({ ...RUN, seed: 8 });
      expect(await store.listRuns()).toEqual([second, first]);
      await store.deleteRun(second.id);
      const third = await store.createRun(RUN);
      expect(third.id).toBeGreaterThan(second.id);
      expect(await store.loadRun(second.id)).toBeNull();
      await store.close();
    });

    test('rejects commands whose ids are not consecutive', async () => {
      const store = await harness.open(freshName());
      const run = await store.createRun(RUN);
      await store.appendCommands({ run: run.id, branch: 0 }, [issuedCommand(0)]);
      await expect(store.appendCommands({ run: run.id, branch: 0 }, [issuedCommand(2)])).rejects.toThrow(
        /command 1 to come next/,
      );
      await expect(
        store.appendCommands({ run: run.id, branch: 0 }, [issuedCommand(1), issuedCommand(3)]),
      ).rejects.toThrow(/command 2 to come next/);
      await store.close();
    });

    test('shares inherited commands between branches and keeps later ones separate', async () => {
      const store = await harness.open(freshName());
      const run = await store.createRun(RUN);
      const trunk = { run: run.id, branch: 0 };
      await store.appendCommands(
        trunk,
        [0, 1, 2].map((id) => issuedCommand(id)),
      );
      const facts = { forkUs: 15, name: '', scriptFromUs: 20 };
      const branch = await store.fork(trunk, 2, facts);
      await store.appendCommands(branch, [issuedCommand(2, 777)]);
      await store.appendCommands(trunk, [issuedCommand(3)]);
      const twig = await store.fork(branch, 3, facts);
      await store.appendCommands(twig, [issuedCommand(3, 888)]);
      await store.putSyncPoint(branch, { atUs: 900, flushSequences: {} });
      const stored = await store.loadRun(run.id);
      expect(stored?.branches.map((one) => [one.branch, one.parent, one.commandCount, one.mark?.atUs ?? null])).toEqual(
        [
          [0, null, 0, null],
          [1, 0, 2, 900],
          [2, 1, 3, null],
        ],
      );
      expect(stored?.branches[1]).toMatchObject({
        ...facts,
        commands: [issuedCommand(0), issuedCommand(1), issuedCommand(2, 777)],
      });
      expect(timesOf(stored, 2)).toEqual([0, 10, 777, 888]);
      expect(timesOf(stored, 0)).toEqual([0, 10, 20, 30]);
      await store.close();
    });

    test('renames and opens a branch, and deletes it once it has no children', async () => {
      const store = await harness.open(freshName());
      const run = await store.createRun(RUN);
      const first = await store.fork({ run: run.id, branch: 0 }, 0, FIRST_BRANCH);
      const second = await store.fork(first, 0, FIRST_BRANCH);
      await store.renameBranch(second, 'what if');
      await store.openBranch(run.id, { branch: second.branch, disks: 3 });
      expect(await store.loadRun(run.id)).toMatchObject({
        open: { branch: 2, disks: 3 },
        branches: [{}, { name: '' }, { name: 'what if' }],
      });
      await expect(store.deleteBranch(first)).rejects.toThrow(/nothing has grown/);
      await store.deleteBranch(second);
      await store.deleteBranch(first);
      expect((await store.loadRun(run.id))?.branches.map((one) => one.branch)).toEqual([0]);
      expect((await store.listRuns())[0]).toEqual(run);
      await store.close();
    });

    test('updates a run, and rejects commands for a deleted one', async () => {
      const store = await harness.open(freshName());
      const run = await store.createRun(RUN);
      await store.updateRun(run.id, { name: 'incident', openedAtMs: 5 });
      expect(await store.listRuns()).toEqual([{ ...run, name: 'incident', openedAtMs: 5 }]);
      await store.deleteRun(run.id);
      await expect(store.appendCommands({ run: run.id, branch: 0 }, [issuedCommand(0)])).rejects.toMatchObject({
        name: 'StorageError',
        problem: { kind: 'lost' },
      });
    });

    test('rejects with a StorageError after closing', async () => {
      const store = await harness.open(freshName());
      await store.close();
      await expect(store.listRuns()).rejects.toMatchObject({ name: 'StorageError', problem: { kind: 'lost' } });
    });

    test('matches a naive model for any forks and commands', async () => {
      const step = fc.record({ branch: fc.nat(5), fork: fc.boolean(), keep: fc.nat(10) });
      await fc.assert(
        fc.property(fc.array(step, { maxLength: 20 }), async (steps) => {
          const store = await harness.open(freshName());
          const run = await store.createRun(RUN);
          const model: number[][] = [[]];
          for (const [i, one] of steps.entries()) {
            const branch = one.branch % model.length;
            const commands = model[branch] ?? [];
            if (one.fork) {
              const keep = Math.min(one.keep, commands.length);
              expect(await store.fork({ run: run.id, branch }, keep, FIRST_BRANCH)).toEqual({
                run: run.id,
                branch: model.length,
              });
              model.push(commands.slice(0, keep));
            } else {
              await store.appendCommands({ run: run.id, branch }, [issuedCommand(commands.length, i)]);
              commands.push(i);
            }
          }
          const stored = await store.loadRun(run.id);
          for (const [branch, commands] of model.entries()) expect(timesOf(stored, branch)).toEqual(commands);
          await store.close();
        }),
        { numRuns: 20 },
      );
    });
  });
}
