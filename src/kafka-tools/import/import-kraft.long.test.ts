import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { projectView } from '../../projection/cluster/project.ts';
import type { View } from '../../projection/view.ts';
import { importCluster, type ImportResult } from './imported-scenario.ts';
import { readText } from './import.test-support.ts';

type Imported = Extract<ImportResult, { ok: true }>;

const golden = (name: string): string =>
  readFileSync(new URL(`../../testing/goldens-kraft/cli/${name}`, import.meta.url), 'utf8');

function imported(text: string): Imported {
  const read = readText(text);
  if (!read.ok) throw new Error(`${read.line}: ${read.reason}`);
  const made = importCluster(read.cluster, { withProducers: true });
  if (!made.ok) throw new Error(made.reason);
  return made;
}

function opened({ scenario, openAtMs }: Imported, laterMs = 0): View {
  const player = newPlayer(scenario);
  playUntil(player, openAtMs + laterMs);
  expect(player.rejections).toEqual([]);
  return projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
}

/** Expands rows of the form `leader|replicas|isr|elr|lastKnownElr` to the output of kafka-topics.sh. */
function described(rows: readonly string[], minIsr: number | null = null): string {
  const lines = rows.map((row, partition) => {
    const [leader, replicas, isr, elr, last] = row.split('|');
    return `\tTopic: t\tPartition: ${partition}\tLeader: ${leader}\tReplicas: ${replicas}\tIsr: ${isr}\tElr: ${elr}\tLastKnownElr: ${last}`;
  });
  const summary = `Topic: t\tPartitionCount: ${rows.length}\tConfigs: min.insync.replicas=${minIsr}`;
  return [...(minIsr === null ? [] : [summary]), ...lines].join('\n');
}

function rowsOf({ partitions }: View, topic = 't'): readonly string[] {
  const sorted = (ids: readonly number[] = []): string => ids.toSorted((a, b) => a - b).join();
  return partitions
    .filter((row) => row.topic === topic)
    .map(({ leader, replicas, isr, elr, lastKnownElr }) =>
      [leader === -1 ? 'none' : leader, replicas.join(), sorted(isr), sorted(elr), sorted(lastKnownElr)].join('|'),
    );
}

describe('importing a KRaft cluster', () => {
  test.each([
    ['empty ELR columns', 'kraft', '1|1,2|1,2||'],
    ['ELR columns that are N/A', 'zookeeper', '1|1,2|1,2|N/A|N/A'],
  ])('%s select the mode %s', (_, mode, row) => {
    expect(imported(described([row])).scenario.cluster.mode).toBe(mode);
  });

  test('keeps the controllers clear of the original ids of renumbered brokers', () => {
    const { notes } = imported(described(['101|101,102,1003|101,102,1003||']));
    expect(notes).toContainEqual({ type: 'kraft', controllerIds: [103, 104, 105] });
  });

  test('gives the controllers ids that no broker has', () => {
    const cluster = imported(described(['101|101,103,0|0,101,103||']));
    expect(cluster.notes).toContainEqual({ type: 'kraft', controllerIds: [102, 104, 105] });
    expect(rowsOf(opened(cluster))).toEqual(['101|101,103,0|0,101,103||']);
  });

  test('reproduces the recorded state after two brokers failed', () => {
    const view = opened(imported(golden('topics.txt').replace(/^.*--create --topic fenced[^]*/m, '')));
    expect(rowsOf(view, 'shop')).toEqual(['1|1,2,3|1|2|', '1|2,3,1|1|2|', '1|3,1,2|1|2|', '1|1,2,3|1|2|']);
    expect(rowsOf(view, 'pair')).toEqual(['none|2,3||2,3|2']);
  });

  test.each([
    ['an ELR that a lower id left first', 2, ['1|1,2,3|1|3|', '1|2,1,3|1|3|']],
    ['leaders that are not preferred, and different replica counts', 2, ['2|1,2,3|1,2,3||', '1|3,1|1,3||']],
    ['an offline partition with every broker down', 2, ['none|1,2,3||1,3|1']],
    ['an offline partition with a running replica', 1, ['none|1,2||2|2', '1|1,3|1,3||']],
    ['a follower that is cut off', 2, ['1|1,2|1|2|', '2|2,3|2,3||']],
    ['an ELR without the config that explains it', null, ['1|1,2,3,4|1,2|3|']],
  ])('reproduces %s', (_, minIsr, rows) => {
    const cluster = imported(described(rows, minIsr));
    expect(rowsOf(opened(cluster))).toEqual(rows);
    expect(cluster.notes.filter(({ type }) => type.endsWith('NotTaken'))).toEqual([]);
  });

  test('keeps a partition offline whose running replica has left the ELR', () => {
    const rows = ['none|1,2||2|2', '1|1,3|1,3||'];
    expect(rowsOf(opened(imported(described(rows, 2))))).toEqual(rows);
  });

  test('notes an ELR that contradicts that of another partition', () => {
    const { notes } = imported(described(['1|1,2,3|1|2|', '1|1,2,3|1|3|'], 2));
    expect(notes.filter(({ type }) => type === 'elrNotTaken')).toHaveLength(1);
  });

  test('renumbers the brokers in an ELR', () => {
    expect(rowsOf(opened(imported(described(['1001|1001,1002,1003|1001|1002|'], 2))))).toEqual(['1|1,2,3|1|2|']);
  });

  test.each([
    ['1|1,2|1|7|', 'broker 7 is in the ELR but is not one of the replicas'],
    ['1|1,2|1,2|2|', 'broker 2 is in the ELR but is also in the ISR'],
  ])('rejects the row %s', (row, reason) => {
    expect(readText(described([row]))).toEqual({ ok: false, line: 1, reason });
  });

  test("gives each recorded group its protocol and Kafka 4's assignor", () => {
    const text = golden('groups.txt').replace(/^.*--delete --group billing[^]*/m, '');
    expect(
      opened(imported(text), 15_000).groups.map((group) => [
        group.groupId,
        group.protocol,
        group.protocolName,
        group.members.length,
      ]),
    ).toEqual([
      ['billing', 'consumer', 'uniform', 2],
      ['legacy', 'classic', 'range', 1],
    ]);
  });
});
