import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { transactions } from '../../scenario/built-in/transactions.ts';
import type { JourneyView, RecordWatch } from './panel-view.ts';
import { newClientsHistory, recordClientPackets, recordClientTrace } from './clients-history.ts';
import { projectClients } from './project-clients.ts';

interface Watched {
  readonly player: Player;
  journey(record: RecordWatch): JourneyView;
}

function watched(scenario: Scenario = { ...firstLook, commands: [] }): Watched {
  const memory = newClientsHistory();
  const player = newPlayer(scenario, {
    onTrace: (record) => recordClientTrace(memory, record),
    sink: { packets: (packets) => recordClientPackets(memory, player.world, packets) },
  });
  return {
    player,
    journey: (record) => {
      const { journey } = projectClients(player.world, memory, { producer: null, group: null, record }, null).view;
      if (journey === null) throw new Error('expected a journey');
      return journey;
    },
  };
}

const typesOf = ({ steps }: JourneyView): string[] => steps.map((step) => step.type);

describe('the journey of a record', () => {
  test('follows a manually sent record from the accumulator through each log to its consumer', () => {
    const { player, journey } = watched();
    playUntil(player, 25_000);
    const atUs = player.world.nowUs;
    issueCommandNow(player, {
      type: 'produce',
      client: 'producer-1',
      topic: 'orders',
      partition: 0,
      key: 'k',
      value: 'by hand',
    });
    const record: RecordWatch = { kind: 'sent', client: 'producer-1', value: 'by hand', atUs };
    const seen: string[] = [];
    for (let ms = 25_000; ms < 32_000; ms += 20) {
      playUntil(player, ms);
      const now = typesOf(journey(record)).join(' ');
      if (now !== seen.at(-1)) seen.push(now);
    }
    const last = journey(record);
    expect(last.key).toBe('orders-0');
    expect(last.offset).toBeGreaterThan(0);
    expect(typesOf(last)).toEqual([
      'handedOver',
      'sent',
      'appended',
      'appended',
      'appended',
      'committed',
      'acknowledged',
      'read',
    ]);
    expect(last.steps.filter((step) => step.type === 'appended').map((step) => step.role)).toEqual([
      'leader',
      'follower',
      'follower',
    ]);
    // Steps are only ever appended, except that the `batched` step may be removed.
    for (const [i, now] of seen.entries())
      expect(typesOf(last).join(' ').startsWith(now.replace(' batched', ''))).toBe(i >= 0);
    expect(journey({ kind: 'offset', key: 'orders-0', offset: last.offset ?? -1 }).steps.slice(1)).toEqual(
      last.steps.slice(1),
    );
  });

  test('shows an aborted record as read by read_uncommitted and skipped by read_committed', () => {
    const { player, journey } = watched(transactions);
    playUntil(player, 44_000);
    expect(journey({ kind: 'offset', key: 'credits-0', offset: 0 }).transaction).toBe('open');
    playUntil(player, 84_000);
    expect([0, 2].map((offset) => journey({ kind: 'offset', key: 'credits-0', offset }).transaction)).toEqual([
      null,
      'aborted',
    ]);
    // transfer-1 and its marker come before it.
    const readers = (offset: number): unknown =>
      journey({ kind: 'offset', key: 'credits-0', offset }).steps.flatMap((step) =>
        step.type === 'read' || step.type === 'passedOver' ? [`${step.client} ${step.type}`] : [],
      );
    expect(readers(2)).toEqual(['uncommitted read', 'committed passedOver']);
    expect(readers(0)).toEqual(['uncommitted read', 'committed read']);
  });

  test('flags a record that is not in the retained history', () => {
    const { player, journey } = watched();
    playUntil(player, 25_000);
    expect(journey({ kind: 'offset', key: 'orders-0', offset: 900 })).toEqual({
      key: 'orders-0',
      offset: 900,
      steps: [],
      isForgotten: true,
      transaction: null,
    });
  });
});
