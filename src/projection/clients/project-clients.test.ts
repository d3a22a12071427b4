import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { transactions } from '../../scenario/built-in/transactions.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { newClientsHistory, recordClientTrace } from './clients-history.ts';
import { RecordHistory } from '../records/record-history.ts';
import { projectClients, type ClientsSnapshot } from './project-clients.ts';

test('keeps the identity of unchanged parts between projections', () => {
  const memory = newClientsHistory();
  const reader = {
    type: 'addConsumer',
    name: 'consumer-2',
    config: { configs: {}, topic: 'orders', group: 'readers' },
  } as const;
  const player = newPlayer(
    { ...firstLook, commands: [{ atMs: 22_000, command: reader }] },
    { onTrace: (record) => recordClientTrace(memory, record) },
  );
  const recorded = { clients: () => memory, records: new RecordHistory(player.world) };
  const watch = { producer: 'producer-1', group: 'readers', record: null };
  const look = (ms: number, before: ClientsSnapshot | null): ClientsSnapshot => {
    playUntil(player, ms);
    return projectClients(player.world, recorded, watch, before);
  };
  const first = look(40_000, null);
  expect(projectClients(player.world, recorded, watch, first).view).toBe(first.view);
  const second = look(42_000, first);
  expect(second.producer?.state).not.toBe(first.producer?.state);
  expect(second.view.producer).toBe(first.view.producer);
  expect(second.view.rebalance).not.toBeNull();
  expect(second.view.rebalance).toBe(first.view.rebalance);
});

test('reports the same transaction state in the main view as in the Clients panel', () => {
  const run = createWhyRun(transactions);
  const seen = new Set<string | null>();
  for (let ms = 20_000; ms <= 46_000; ms += 1000) {
    run.playTo(ms);
    for (const { host, transactionState } of run.view().producers) {
      const { producer } = projectClients(
        run.world,
        { clients: newClientsHistory, records: new RecordHistory(run.world) },
        { producer: host, group: null, record: null },
        null,
      ).view;
      expect(transactionState).toBe(producer?.transaction?.state ?? null);
      seen.add(transactionState);
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['READY', 'IN_TRANSACTION']));
});
