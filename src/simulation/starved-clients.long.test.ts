import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { defaultCluster } from '../scenario/built-in/default-cluster.ts';
import { groupMemberOf, ordersTopic, steadyProducer } from '../scenario/format/building-blocks.ts';
import { nowMs } from './fault-schedule.ts';
import { newProgress, trackProgress } from './liveness.ts';
import { GROUP } from './members.ts';
import { RegressionScript } from './regression-script.test-support.ts';
import { waitForClients } from './swarm-recovery.ts';

/** Silences the leaders of both partitions, five seconds apart, while the reader has no connection to broker 3. */
function silenceLeaders(mode: ClusterMode, fault: 'powerOff' | 'pauseProcess') {
  const trace: TraceRecord[] = [];
  const progress = newProgress();
  const cluster = {
    ...defaultCluster.cluster,
    mode,
    topics: [{ ...ordersTopic(2), configs: {}, assignment: { 0: [1, 3, 2], 1: [2, 3, 1] } }],
    producers: [{ name: 'all', config: steadyProducer(2) }],
    consumers: [
      { name: 'reader', config: { topic: 'orders', configs: {} } },
      { name: 'member-1', config: groupMemberOf('orders', GROUP) },
    ],
  };
  const onTrace = (record: TraceRecord) => {
    trace.push(record);
    trackProgress(progress, record);
  };
  const player = newPlayer({ ...defaultCluster, cluster, commands: [], claims: [] }, { onTrace });
  const host = { player, advance: (untilMs: number) => playUntil(player, untilMs), watcher: null };
  const run = new RegressionScript(player, trace);
  run.until(() => progress.read.size === 2 && progress.groupCommittedUs > 0);
  run.each('killProcess', 'b3');
  run.next('IsrChanged', { topic: 'orders' });
  run.each('start', 'b3');
  host.advance(nowMs(player.world) + 30_000);
  run.each(fault, 'b1');
  host.advance(nowMs(player.world) + 5000);
  run.each(fault, 'b2');
  const wait = (servers: string[]) => waitForClients(host, progress, { servers, client: null });
  return { run, wait, exemptions: player.checker.checkerState.exemptions };
}

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test.each(['powerOff', 'pauseProcess'] as const)(
    'clients that %s starves of metadata resume after a restart',
    (fault) => {
      const { wait, exemptions } = silenceLeaders(mode, fault);
      expect(wait(['b1', 'b2'])).toEqual([]);
      expect(exemptions.get('starved-metadata')).toBe(1);
    },
  );
});

test('a client that waits for a broker which should be working is not exempt', () => {
  const { wait, exemptions } = silenceLeaders('kraft', 'powerOff');
  expect(wait(['b1'])).toContainEqual(expect.stringMatching(/^reads of orders-0 did not resume/));
  expect(exemptions.has('starved-metadata')).toBe(false);
});

test('the exemption does not cover a client that still does not read after its restart', () => {
  const { run, wait, exemptions } = silenceLeaders('kraft', 'powerOff');
  run.links('cutLink', 'reader', 'b3');
  expect(wait(['b1', 'b2'])).toContainEqual(expect.stringMatching(/^reads of orders-0 did not resume/));
  expect(exemptions.has('starved-metadata')).toBe(true);
});
