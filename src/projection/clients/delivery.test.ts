import { describe, expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { DeliveryView } from './panel-view.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { deliveryOf, newDeliveries, trackDelivery } from './delivery.ts';
import { newClientsHistory, recordClientTrace } from './clients-history.ts';
import { projectClients } from './project-clients.ts';

/** Kills a consumer while it is processing, restarts it at once, and returns the delivery counts. */
function afterACrash(commit: 'beforeProcessing' | 'afterProcessing'): DeliveryView | null {
  const memory = newClientsHistory();
  const config = {
    configs: { 'auto.offset.reset': 'earliest', 'session.timeout.ms': '6000', 'heartbeat.interval.ms': '2000' },
    topic: 'orders',
    group: 'readers',
    processingMs: 700,
    commit,
  };
  const commands = [
    { atMs: 22_000, command: { type: 'addConsumer', name: 'consumer-2', config } as const },
    { atMs: 44_000, command: { type: 'killProcess', machine: 'consumer-2' } as const },
    { atMs: 44_500, command: { type: 'start', machine: 'consumer-2' } as const },
  ];
  const player = newPlayer(
    { ...firstLook, commands },
    { onTrace: (record) => recordClientTrace(memory, record), unchecked: true },
  );
  playUntil(player, 72_000);
  return projectClients(player.world, memory, { producer: null, group: 'readers', record: null }, null).view.delivery;
}

/** Returns the delivery counts for a partition that moves from consumer `a` to consumer `b`. */
function afterHandover(
  works: boolean,
  byA: readonly TraceRecord['event'][],
  byB: readonly TraceRecord['event'][],
): DeliveryView | null {
  const deliveries = newDeliveries();
  const provided = (client: string): TraceRecord['event'] => ({
    type: 'PartitionsAssigned',
    client,
    group: 'g',
    memberId: client,
    generation: 1,
    partitions: ['orders-0'],
    added: ['orders-0'],
    works,
  });
  for (const event of [provided('a'), ...byA, provided('b'), ...byB])
    trackDelivery(deliveries, { id: { atUs: 0, machine: 0, step: 0 }, host: 'c', event });
  return deliveryOf(deliveries, 'g');
}

function polled(
  client: string,
  baseOffset: number,
  nextOffset: number,
  values: readonly string[],
): TraceRecord['event'] {
  const common = { topic: 'orders', partition: 0, highWatermark: nextOffset, isolation: 'read_committed' } as const;
  return { type: 'RecordsConsumed', client, baseOffset, nextOffset, values, ...common };
}

function processed(client: string, offset: number): TraceRecord['event'] {
  return { type: 'RecordProcessed', client, topic: 'orders', partition: 0, offset, value: '', commit: 'auto' };
}

describe('delivery counts of a group', () => {
  test('does not count a transaction marker as skipped when a partition moves after it', () => {
    const quick = afterHandover(
      false,
      [polled('a', 0, 2, ['x', 'y']), polled('a', 2, 3, [])],
      [polled('b', 3, 4, ['z'])],
    );
    expect(quick).toEqual({ processed: 3, repeated: 0, skipped: 0 });
    const atWork = afterHandover(
      true,
      [polled('a', 0, 3, ['x', 'y']), processed('a', 0), processed('a', 1), polled('a', 3, 4, [])],
      [polled('b', 4, 5, ['z']), processed('b', 4)],
    );
    expect(atWork).toEqual({ processed: 3, repeated: 0, skipped: 0 });
    const crashed = afterHandover(
      true,
      [polled('a', 0, 3, ['x', 'y', 'z']), processed('a', 0)],
      [polled('b', 3, 4, ['z']), processed('b', 3)],
    );
    expect(crashed).toEqual({ processed: 2, repeated: 0, skipped: 2 });
  });

  test('counts repeats after a crash when committing after processing, and skips when committing before', () => {
    const after = afterACrash('afterProcessing');
    expect(after?.repeated).toBeGreaterThan(0);
    expect(after?.skipped).toBe(0);
    const before = afterACrash('beforeProcessing');
    expect(before?.repeated).toBe(0);
    expect(before?.skipped).toBeGreaterThan(0);
  });

  test('counts no skips or repeats when taking over from a consumer with no processing time', () => {
    const memory = newClientsHistory();
    const config = { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'readers' };
    const commands = [
      { atMs: 22_000, command: { type: 'addConsumer', name: 'quick', config } as const },
      {
        atMs: 45_000,
        command: { type: 'addConsumer', name: 'slow', config: { ...config, processingMs: 200 } } as const,
      },
    ];
    const player = newPlayer(
      { ...firstLook, commands },
      { onTrace: (record) => recordClientTrace(memory, record), unchecked: true },
    );
    playUntil(player, 44_000);
    const delivery = (): DeliveryView | null =>
      projectClients(player.world, memory, { producer: null, group: 'readers', record: null }, null).view.delivery;
    const alone = delivery()?.processed ?? 0;
    expect(alone).toBeGreaterThan(10);
    playUntil(player, 80_000);
    expect(delivery()).toMatchObject({ repeated: 0, skipped: 0 });
    expect(delivery()?.processed).toBeGreaterThan(alone + 10);
  });
});
