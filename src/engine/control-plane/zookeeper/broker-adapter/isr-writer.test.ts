import { describe, expect, test } from 'vitest';
import type { WireStat } from '../../../protocol/zookeeper-types.ts';
import type { ZkOperation, ZkResult } from '../client/contract.ts';
import {
  advance,
  followerFetch,
  leaderRole,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  step,
  testPartition,
  type TestBroker,
} from '../../../broker/broker.test-support.ts';
import type { AdapterEffect } from './contract.ts';

const STATE = '/brokers/topics/orders/partitions/0/state';
const SHRUNK = '{"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}';

function callsOf(effects: readonly AdapterEffect[]): readonly (readonly ZkOperation[])[] {
  return effects.flatMap((effect) => (effect.type === 'zk' ? [effect.operations] : []));
}

function statOf(version: number): WireStat {
  return {
    czxid: 1,
    mzxid: 1,
    pzxid: 1,
    ctimeMs: 0,
    mtimeMs: 0,
    version,
    cversion: 0,
    ephemeralOwner: null,
    dataLength: 0,
    numChildren: 0,
  };
}

/** Creates leader 1 in the middle of removing lagging follower 2 from the ISR. */
function shrinking(): TestBroker {
  const leader = newTestBroker(1, { 'replica.lag.time.max.ms': '10000' }, { features: { isrWriter: 'leader' } });
  makeLeader(leader, [1, 2], { partitionEpoch: 3 });
  followerFetch(leader, 2, 0, {}, 0);
  produce(leader, 1);
  expect(callsOf(advance(leader, 15_000))).toEqual([
    [
      { op: 'setData', path: STATE, data: SHRUNK, version: 3 },
      { op: 'getData', path: STATE, watch: false },
    ],
  ]);
  return leader;
}

function respondFromZk(leader: TestBroker, results: readonly ZkResult[]): void {
  step(leader, { type: 'zkAnswer', tag: 'broker-isr/orders-0', results });
}

const BAD_VERSION: ZkResult = { ok: false, op: 'setData', error: 'BADVERSION' };

describe('ISR writes by the leader (before KIP-497)', () => {
  test('applies the written ISR and notifies the controller after five seconds without changes', () => {
    const leader = shrinking();
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    respondFromZk(leader, [
      { ok: true, op: 'setData', stat: statOf(4) },
      { ok: true, op: 'getData', data: SHRUNK, stat: statOf(4) },
    ]);
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1], pendingIsr: null });
    expect([testPartition(leader).partitionEpoch, offsets(leader).hw]).toEqual([4, 1]);
    expect(callsOf(advance(leader, 4999))).toEqual([]);
    const data = '{"version":1,"partitions":[{"topic":"orders","partition":0}]}';
    const expectedCall = [
      { op: 'create', path: '/isr_change_notification/isr_change_', data, ephemeral: false, sequential: true },
    ];
    expect(callsOf(advance(leader, 2501))).toEqual([expectedCall]);
  });

  test('keeps the old ISR and retries after a version conflict', () => {
    const leader = shrinking();
    respondFromZk(leader, [
      BAD_VERSION,
      { ok: true, op: 'getData', data: SHRUNK.replace('"leader":1', '"leader":2'), stat: statOf(9) },
    ]);
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1, 2], pendingIsr: null });
    expect(callsOf(advance(leader, 5000))).toHaveLength(1);
  });

  test('treats a retried write that had already been applied as successful', () => {
    const leader = shrinking();
    respondFromZk(leader, [BAD_VERSION, { ok: true, op: 'getData', data: SHRUNK, stat: statOf(4) }]);
    expect(leaderRole(leader).committedIsr).toEqual([1]);
  });
});
