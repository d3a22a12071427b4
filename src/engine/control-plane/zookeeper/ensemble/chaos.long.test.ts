import { expect, test } from 'vitest';
import { mapEntries, mapHas } from '../../../kernel/persistent-map.ts';
import { drawAt, streamKey } from '../../../kernel/random.ts';
import type { MachineCommand, TraceRecord } from '../../../machine/contract.ts';
import {
  sendCall,
  command,
  leaders,
  link,
  newEnsemble,
  run,
  runnerOf,
  serverState,
  zkEvents,
  treeText,
  type Ensemble,
} from './ensemble.test-support.ts';
import type { ZnodeTree } from './znode-tree.ts';

const CLIENTS = ['c1', 'c2', 'c3'];
const ROUNDS = 12;
const SIZES = [3, 5, 3, 1, 3];

function serversOf(ensemble: Ensemble): string[] {
  return Array.from({ length: ensemble.serverCount }, (_, i) => `zk${i + 1}`);
}

function isDown(ensemble: Ensemble, host: string): boolean {
  return ['killed', 'off', 'exited'].includes(runnerOf(ensemble, host).state.process.status);
}

/**
 * Injects random kills, pauses, partitions, power losses and disk faults, some during writes, and then heals them all.
 */
function injectFault(ensemble: Ensemble, seed: number): void {
  const key = streamKey({ seed, owner: 'trouble', purpose: 'zookeeper' });
  let n = 0;
  const pick = (bound: number): number => drawAt(key, n++) % bound;
  const servers = serversOf(ensemble);
  for (let round = 0; round < ROUNDS; round++) {
    harm(ensemble, pick);
    for (const client of CLIENTS) {
      sendCall(ensemble, client, `${client}-${round}`, [
        { op: 'create', path: `/${client}-${round}`, data: String(round), ephemeral: pick(4) === 0, sequential: false },
      ]);
      sendCall(ensemble, client, `read-${round}`, [{ op: 'getChildren', path: '/', watch: true }]);
    }
    run(ensemble, pick(3) === 0 ? pick(40) / 1000 : 0.2 + pick(60) / 10);
  }
  run(ensemble, 0.1);
  for (const host of servers) {
    for (const cure of CURES) command(ensemble, host, cure);
    for (const other of [...servers, ...CLIENTS]) if (other !== host) link(ensemble, host, other, false);
    command(
      ensemble,
      host,
      runnerOf(ensemble, host).state.process.status === 'paused' ? { type: 'resume' } : { type: 'start' },
    );
  }
  run(ensemble, 60);
}

const CURES: readonly MachineCommand[] = [
  { type: 'fillDisk', freeBytes: null },
  { type: 'failDisk', dir: '', fails: false },
  { type: 'slowDisk', factor: 1 },
];

function harm(ensemble: Ensemble, pick: (bound: number) => number): void {
  const servers = serversOf(ensemble);
  const host = servers[pick(servers.length)] as string;
  const other = servers[pick(servers.length)] as string;
  const down = isDown(ensemble, host);
  const paused = runnerOf(ensemble, host).state.process.status === 'paused';
  switch (pick(11)) {
    case 0:
    case 1:
      return down ? undefined : command(ensemble, host, { type: 'kill' });
    case 2:
      return down ? undefined : command(ensemble, host, { type: 'powerOff', exactDevice: null, torn: pick(2) === 0 });
    case 3:
      return down ? undefined : command(ensemble, host, { type: paused ? 'resume' : 'pause' });
    case 4:
      return host === other ? undefined : link(ensemble, host, other, true);
    case 5:
      return link(ensemble, CLIENTS[pick(3)] as string, host, pick(2) === 0);
    case 6:
      for (const one of servers)
        if (pick(3) === 0 && !isDown(ensemble, one))
          command(ensemble, one, { type: 'powerOff', exactDevice: null, torn: false });
      return;
    case 7:
      return command(
        ensemble,
        host,
        pick(2) === 0 ? { type: 'fillDisk', freeBytes: pick(500) } : { type: 'failDisk', dir: '', fails: true },
      );
    case 8:
      return command(
        ensemble,
        host,
        pick(2) === 0 ? { type: 'slowDisk', factor: 1 + pick(200) } : (CURES[pick(CURES.length)] as MachineCommand),
      );
    default:
      for (const one of servers) if (isDown(ensemble, one) && pick(3) > 0) command(ensemble, one, { type: 'start' });
  }
}

/**
 * Asserts on every trace event that each zxid has one transaction, that servers apply them in order, and that each
 * epoch has one leader.
 */
function watchTraces(ensemble: Ensemble): void {
  const digests = new Map<number, number>();
  const leaderOf = new Map<number, number>();
  const lastZxids = new Map<number, number>();
  ensemble.onTrace = ({ event }: TraceRecord) => {
    if (event.type === 'ZooKeeperTransactionApplied') {
      expect(event.digest, `one transaction of zxid 0x${event.zxid.toString(16)}`).toBe(
        digests.get(event.zxid) ?? event.digest,
      );
      digests.set(event.zxid, event.digest);
      expect(event.zxid, `zk${event.server} goes on`).toBeGreaterThan(lastZxids.get(event.server) ?? 0);
      lastZxids.set(event.server, event.zxid);
    }
    if (event.type === 'ZooKeeperLeaderEstablished') {
      expect(ensemble.serverCount > 1 && leaderOf.has(event.epoch), `one leader of epoch ${event.epoch}`).toBe(false);
      leaderOf.set(event.epoch, event.server);
    }
  };
}

function checkHealed(ensemble: Ensemble): void {
  expect(leaders(ensemble).length, 'a leader after healing').toBe(1);
  const states = serversOf(ensemble).map((host) => serverState(ensemble, host)?.tree as ZnodeTree);
  expect(new Set(states.map(treeText)).size, 'the same tree everywhere').toBe(1);
  const tree = states[0] as ZnodeTree;
  for (const [path, node] of mapEntries(tree.nodes))
    expect(node.ephemeralOwner === null || mapHas(tree.sessions, node.ephemeralOwner), `a session for ${path}`).toBe(
      true,
    );
  for (const client of CLIENTS) {
    checkResponses(ensemble, client, tree);
    checkWatches(ensemble, client);
  }
}

/** Asserts that a client receives the watch event before it reads the changed data. */
function checkWatches(ensemble: Ensemble, client: string): void {
  let lastPzxid: number | null = null;
  let wasNotified = false;
  for (const one of zkEvents(ensemble, client)) {
    if (one.type === 'zkSession' && one.state === 'expired') lastPzxid = null;
    if (one.type === 'zkWatch') wasNotified = true;
    const result = one.type === 'zkAnswer' ? one.results[0] : undefined;
    if (result?.ok !== true || result.op !== 'getChildren') continue;
    const { pzxid } = result.stat;
    if (lastPzxid !== null) {
      expect(pzxid, `${client} never reads what is older`).toBeGreaterThanOrEqual(lastPzxid);
      expect(pzxid === lastPzxid || wasNotified, `${client} is told before it reads zxid 0x${pzxid.toString(16)}`).toBe(
        true,
      );
    }
    lastPzxid = pzxid;
    wasNotified = false;
  }
}

/** Asserts that every write got a response and that acknowledged znodes exist, except ephemerals of closed sessions. */
function checkResponses(ensemble: Ensemble, client: string, tree: ZnodeTree): void {
  const responses = zkEvents(ensemble, client).flatMap((one) => (one.type === 'zkAnswer' ? [one] : []));
  expect(responses.length, `answers to ${client}`).toBe(2 * ROUNDS);
  for (const { tag, results } of responses) {
    const [result] = results;
    if (result?.ok !== true || result.op !== 'create') continue;
    const { ephemeralOwner } = result.stat;
    if (ephemeralOwner === null || mapHas(tree.sessions, ephemeralOwner))
      expect(mapHas(tree.nodes, `/${tag}`), `acknowledged /${tag}`).toBe(true);
  }
}

test('keeps one transaction order, one leader per epoch and all acknowledged writes under 100 seeds of random faults', () => {
  const failures: string[] = [];
  for (let seed = 1; seed <= 100; seed++) {
    const ensemble = newEnsemble(SIZES[seed % SIZES.length] as number, CLIENTS.length, seed);
    try {
      watchTraces(ensemble);
      run(ensemble, 2);
      injectFault(ensemble, seed);
      checkHealed(ensemble);
    } catch (error) {
      failures.push(`seed ${seed}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  expect(failures).toEqual([]);
});
