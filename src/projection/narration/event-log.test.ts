import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import type { EventView, TraceEvent } from '../view.ts';
import { narrate } from './narrate.ts';
import { plainText } from './sentence.ts';
import { appendToEventLog } from './event-log.ts';
import { servers } from '../../testing/servers.ts';

const RELOAD: IssuedCommand = { id: 1, atUs: 5000, command: { type: 'siteReload', flushSequences: {} } };

function record(atUs: number, host: string, event: TraceEvent): TraceRecord {
  return { id: { atUs, machine: 0, step: 0 }, host, event };
}

function tell(records: readonly TraceRecord[], commands: readonly IssuedCommand[]): readonly EventView[] {
  return records.reduce<readonly EventView[]>((events, one) => appendToEventLog(events, one, commands), []);
}

const CUTS = ['b1', 'b2', 'producer-1'].flatMap((host, i) => [
  record(5000, host, { type: 'PoweredOff', lostBytes: i * 100, lostFiles: [], lostFileBytes: [], tornFiles: [] }),
  record(5000, host, { type: 'PoweredOn' }),
  record(5000, host, { type: 'ProcessStarting', incarnation: 2 }),
]);

describe('isolating a machine in one action', () => {
  const commands = ['zk1', 'b2', 'producer-1'].map((to, id): IssuedCommand => ({
    id,
    atUs: 7000,
    command: { type: 'cutLink', from: 'b1', to },
  }));
  const ends = commands.flatMap(({ command }) =>
    command.type === 'cutLink'
      ? [
          record(7000, 'b1', { type: 'LinkCut', to: command.to }),
          record(7000, command.to, { type: 'LinkCut', to: 'b1' }),
        ]
      : [],
  );

  test('produces one event that names the machine', () => {
    const events = tell(ends, commands);
    expect(events).toMatchObject([
      { id: 0, host: 'b1', event: { type: 'LinksCut', peers: ['zk1', 'b2', 'producer-1'] } },
    ]);
    expect(plainText(narrate(servers, 'en', events[0] as EventView))).toBe(
      'Broker 1 is isolated from zk1, broker 2 and producer-1: no traffic passes in either direction.',
    );
    expect(plainText(narrate(servers, 'ko', events[0] as EventView))).toContain(
      '브로커 1과 zk1, 브로커 2, producer-1 사이의 네트워크 연결이 모두 끊겼습니다',
    );
  });

  test('does not merge a single link cut', () => {
    expect(tell(ends.slice(0, 1), commands.slice(0, 1)).map((entry) => entry.event.type)).toEqual(['LinkCut']);
  });
});

describe('a tab reload', () => {
  test('produces one event with the total bytes lost on all machines', () => {
    const events = tell([...CUTS, record(5001, 'b1', { type: 'ProcessStarting', incarnation: 3 })], [RELOAD]);
    expect(events.map((entry) => entry.event.type)).toEqual(['SiteReloaded', 'ProcessStarting']);
    expect(events.map((entry) => entry.id)).toEqual([0, 1]);
    expect(plainText(narrate(servers, 'en', events[0] as EventView))).toBe(
      'The whole cluster lost power. 300 B of unflushed data was lost. Every machine is restarting from its disk.',
    );
    expect(plainText(narrate(servers, 'ko', events[0] as EventView))).toContain('300 B는 사라졌습니다');
  });

  test("is not inferred from a single machine's power loss", () => {
    expect(tell(CUTS.slice(0, 3), []).map((entry) => entry.event.type)).toEqual([
      'PoweredOff',
      'PoweredOn',
      'ProcessStarting',
    ]);
  });
});

describe('the narration of an election', () => {
  test('names the removal epoch when the killed leader was also the controller', () => {
    const run = createWhyRun({
      ...firstLook,
      commands: [{ atMs: 25_000, command: { type: 'killProcess', machine: 'b1' } }],
    });
    run.playTo(38_000);
    const last = run.view().events.findLast(({ event }) => event.type === 'LeaderElected') as EventView;
    expect(plainText(narrate(servers, 'en', last))).toBe(
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 2, from the ISR. The old leader was removed in leader epoch 1.',
    );
    expect(plainText(narrate(servers, 'ko', last))).toContain(
      '선출했습니다(에포크 2). 이전 리더는 에포크 1에서 먼저 빠졌습니다.',
    );
  });

  test('names the removal epoch when removing a dead follower used another epoch', () => {
    const run = createWhyRun({
      ...firstLook,
      commands: ['b1', 'b2'].map((machine) => ({ atMs: 25_000, command: { type: 'killProcess', machine } })),
    });
    run.playTo(42_000);
    expect(run.view().events.map((entry) => plainText(narrate(servers, 'en', entry)))).toContain(
      'The controller elected broker 3 as the leader of orders-0 in leader epoch 3, from the ISR. The old leader was removed in leader epoch 1.',
    );
  });

  const facts = {
    type: 'LeaderElected',
    topic: 'orders',
    topicId: '',
    isr: [2],
    replicas: [1, 2],
    controllerEpoch: 2,
    strategy: 'offline',
  } as const;
  test.each([
    ['another leader had the epoch before', { atUs: 9_900_000, partition: 0, leader: 1 }],
    ['another partition lost its leader', { atUs: 9_900_000, partition: 1, leader: -1 }],
    ['the partition was without a leader for long', { atUs: 1_000_000, partition: 0, leader: -1 }],
  ])('omits the removal epoch when %s', (_, { atUs, ...before }) => {
    const events = tell(
      [
        record(atUs, 'b3', { ...facts, ...before, leaderEpoch: 1 }),
        record(10_000_000, 'b3', { ...facts, partition: 0, leader: 2, leaderEpoch: 2 }),
      ],
      [],
    );
    expect(plainText(narrate(servers, 'en', events[1] as EventView))).toMatch(/from the ISR\.$/);
  });
});
