import { describe, expect, test } from 'vitest';
import type { EventView } from '../../view.ts';
import { headlineOf } from './headline.ts';

function elected(id: number, partition: number, atUs: number): EventView {
  return {
    id,
    atUs,
    host: 'b2',
    event: {
      type: 'LeaderElected',
      topic: 'orders',
      topicId: 'Wmw2mJZ7Qc2M2AqQ7-xjFw',
      partition,
      leader: 2,
      leaderEpoch: 1,
      isr: [2],
      replicas: [1, 2, 3],
      controllerEpoch: 1,
      strategy: 'offline',
    },
  };
}
const QUIET: EventView = {
  id: 9,
  atUs: 900_000,
  host: 'b1',
  event: { type: 'HighWatermarksCheckpointed', brokerId: 1 },
};

describe('headline selection', () => {
  test('picks the latest headline and ignores later minor events', () => {
    expect(headlineOf([elected(1, 0, 0), elected(2, 1, 500_000), QUIET], null)?.id).toBe(2);
    expect(headlineOf([QUIET], null)).toBeNull();
  });

  test('prefers a quorum loss to the disconnects that it causes', () => {
    const lost: EventView = { id: 1, atUs: 0, host: 'zk2', event: { type: 'ZooKeeperQuorumLost', server: 2 } };
    const cut: EventView = {
      id: 2,
      atUs: 50_000,
      host: 'b2',
      event: { type: 'ZooKeeperSessionLost', brokerId: 2, state: 'disconnected' },
    };
    expect(headlineOf([lost, cut], null)?.id).toBe(1);
    expect(headlineOf([cut], null)?.id).toBe(2);
  });

  test('picks a disconnect that comes long after a quorum loss', () => {
    const out: EventView = { id: 1, atUs: 0, host: 'zk1', event: { type: 'ZooKeeperQuorumLost', server: 1 } };
    const cut: EventView = {
      id: 2,
      atUs: 10_000_000,
      host: 'b2',
      event: { type: 'ZooKeeperSessionLost', brokerId: 2, state: 'disconnected' },
    };
    expect(headlineOf([out, cut], null)).toBe(cut);
  });

  test('prefers the focused partition among simultaneous events of one type', () => {
    expect(headlineOf([elected(1, 0, 0), elected(2, 1, 10), elected(3, 2, 20)], 'orders-0')?.id).toBe(1);
    expect(headlineOf([elected(1, 0, 0), elected(2, 1, 800_000)], 'orders-0')?.id).toBe(2);
  });

  test('does not report a reconnected broker as disconnected', () => {
    const cut: EventView = {
      id: 1,
      atUs: 0,
      host: 'b2',
      event: { type: 'ZooKeeperSessionLost', brokerId: 2, state: 'disconnected' },
    };
    const back: EventView = {
      id: 3,
      atUs: 900_000,
      host: 'b2',
      event: { type: 'ZooKeeperSessionBack', brokerId: 2, state: 'connected' },
    };
    expect(headlineOf([cut, back], null)).toBe(back);
    expect(headlineOf([cut, { ...back, host: 'b3' }], null)).toBe(cut);
    expect(headlineOf([cut, elected(2, 0, 500_000), back], null)?.id).toBe(2);
  });
});
