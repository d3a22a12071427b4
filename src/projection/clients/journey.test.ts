import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { transactions } from '../../scenario/built-in/transactions.ts';
import type { JourneyView, RecordWatch } from './panel-view.ts';
import { RecordHistory } from '../records/record-history.ts';
import { journeyOf } from './journey.ts';

interface Watched {
  readonly player: Player;
  journey(record: RecordWatch): JourneyView;
}

function watched(scenario: Scenario = { ...firstLook, commands: [] }): Watched {
  const player = newPlayer(scenario, {
    onTrace: (record, world) => history.traced(record, world),
    sink: { packets: (packets) => history.sent(player.world, packets) },
  });
  const history: RecordHistory = new RecordHistory(player.world);
  return { player, journey: (record) => journeyOf(history, player.world, record) };
}

function send(player: Player): RecordWatch {
  const [client, value] = ['producer-1', 'by hand'];
  issueCommandNow(player, { type: 'produce', client, topic: 'orders', partition: 0, key: 'k', value });
  return { kind: 'sent', client, value, atUs: player.world.nowUs };
}

const typesOf = ({ steps }: JourneyView): string[] => steps.map((step) => step.type);

describe('the journey of a record', () => {
  test('follows a manually sent record from the accumulator through each log to its consumer', () => {
    const { player, journey } = watched();
    playUntil(player, 25_000);
    const record = send(player);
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

  test('ends with the loss of an acknowledged record, although another record takes its offset', () => {
    const { player, journey } = watched();
    playUntil(player, 20_000);
    const configs = { acks: '1', 'enable.idempotence': 'false' };
    issueCommandNow(player, { type: 'alterProducer', client: 'producer-1', configs });
    playUntil(player, 25_000);
    for (const to of ['b2', 'b3']) issueCommandNow(player, { type: 'cutLink', from: 'b1', to });
    const record = send(player);
    playUntil(player, 27_000);
    const { offset } = journey(record);
    issueCommandNow(player, { type: 'killProcess', machine: 'b1' });
    playUntil(player, 60_000);
    expect(typesOf(journey(record))).toEqual(['handedOver', 'sent', 'appended', 'acknowledged', 'missing', 'lost']);
    expect(typesOf(journey({ kind: 'offset', key: 'orders-0', offset: offset ?? -1 }))).toContain('read');
  });

  test.each([{ 'compression.type': 'gzip' }, { 'message.timestamp.type': 'LogAppendTime' }])(
    'keeps its send when the leader rewrites the batch, with %o',
    (configs) => {
      const { cluster } = firstLook;
      const topics = cluster.topics.map((topic) => ({ ...topic, configs: { ...topic.configs, ...configs } }));
      const { player, journey } = watched({ ...firstLook, commands: [], cluster: { ...cluster, topics } });
      playUntil(player, 25_000);
      const record = send(player);
      playUntil(player, 31_000);
      const byOffset = journey({ kind: 'offset', key: 'orders-0', offset: journey(record).offset ?? -1 });
      expect(typesOf(journey(record)).slice(0, 3)).toEqual(['handedOver', 'sent', 'appended']);
      expect(byOffset.isForgotten).toBe(false);
    },
  );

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
