import { describe, expect, test } from 'vitest';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { differencesOf, hostsThatDiffer } from './differences.ts';

const here = fixtureView('failover', 0);

describe('differences between two branches', () => {
  test('are empty for equal views', () => {
    expect(differencesOf(here, structuredClone(here))).toEqual([]);
  });

  test('cover processes, leaders, ISRs, high watermarks and lost records', () => {
    const part = here.partitions.find((one) => one.key === 'orders-0');
    if (part === undefined) throw new Error('a partition expected');
    const there = {
      ...here,
      losses: [{ key: part.key, fromOffset: 16, recordCount: 1, atUs: 0 }],
      metadata: { ...here.metadata, controller: 9 },
      partitions: here.partitions.map((one) => (one.key === part.key ? { ...one, leader: 3, isr: [3] } : one)),
      brokers: here.brokers.map((one) => ({
        ...one,
        process: one.brokerId === 2 ? ('killed' as const) : one.process,
        replicas: one.replicas.map((replica) =>
          replica.key === part.key ? { ...replica, highWatermark: 3 } : replica,
        ),
      })),
    };
    const found = differencesOf(here, there);
    expect(found.map((one) => one.type)).toEqual(['process', 'lost', 'controller', 'leader', 'isr', 'highWatermark']);
    expect(found).toContainEqual({ type: 'lost', key: part.key, fromOffset: 16, where: 'there' });
    expect(hostsThatDiffer(found)).toEqual(new Set(['b2', 'b3']));
  });

  test('include an acks=1 loss in one branch, but not a loss in both', () => {
    const [lossy, calm] = [createWhyRun(acks1LosesData), createWhyRun({ ...acks1LosesData, commands: [] })].map(
      (run) => {
        run.playTo(47_000);
        return run.view();
      },
    );
    if (lossy === undefined || calm === undefined) throw new Error('two views expected');
    expect(differencesOf(lossy, calm)).toContainEqual({
      type: 'lost',
      key: 'payments-0',
      fromOffset: 4,
      where: 'here',
    });
    expect(differencesOf(lossy, structuredClone(lossy))).toEqual([]);
  });
});
