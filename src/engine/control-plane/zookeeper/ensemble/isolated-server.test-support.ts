import { NO_CODECS } from '../../../kernel/codecs.ts';
import { expect } from 'vitest';
import { emptyTree } from '../../../kernel/files.ts';
import { HEALTHY_DISK, type StepContext } from '../../../kernel/machine-contract.ts';
import type { SystemEffect, SystemInput } from '../../../kernel/system.ts';
import { sized } from '../../../protocol/zookeeper-messages.ts';
import type { Unsized, ZabMessage, ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import { zooKeeperServer, type ZooKeeperServerConfig, type ZooKeeperState } from './server.ts';
import type { ZooKeeperTrace } from './trace.ts';
import { emptyZnodeTree } from './znode-tree.ts';

type Effect = SystemEffect<WireMessage, ZooKeeperTrace>;

const CONFIG: ZooKeeperServerConfig = {
  myid: 1,
  servers: [1, 2, 3].map((id) => ({ id, host: `zk${id}` })),
  tickTime: 2000,
  initLimit: 10,
  syncLimit: 5,
  finalizeWaitMs: 200,
  minNotificationMs: 200,
  maxNotificationMs: 60_000,
};

/** A server in isolation. The test plays its peers, clients and disk. */
export interface IsolatedServer {
  state: ZooKeeperState;
  nowUs: number;
  /** Effects of the last input. */
  effects: readonly Effect[];
  context: StepContext;
}

function start(): IsolatedServer {
  let connections = 0;
  const lone = { nowUs: 0, effects: [] } as unknown as IsolatedServer;
  lone.context = {
    get nowUs() {
      return lone.nowUs;
    },
    get nowMs() {
      return 1_700_000_000_000 + Math.floor(lone.nowUs / 1000);
    },
    draw: () => 0,
    allocate: (sizeBytes) => new Uint8Array(sizeBytes),
    codecs: NO_CODECS,
    nextConnection: () => ++connections,
    ...HEALTHY_DISK,
  };
  const step = zooKeeperServer.init({ config: CONFIG, files: emptyTree(), incarnation: 1, host: 'zk1' }, lone.context);
  Object.assign(lone, step);
  return lone;
}

export function feed(lone: IsolatedServer, input: SystemInput<WireMessage, never>): void {
  lone.nowUs += 1000;
  Object.assign(lone, zooKeeperServer.step(lone.state, input, lone.context));
}

export const ELECTION = 100;

export function receive(lone: IsolatedServer, connection: number, message: Unsized<ZabMessage>): void {
  feed(lone, { type: 'received', owner: 'any', connection, message: sized<ZabMessage>(message) });
}

export function sentMessages(lone: IsolatedServer): string[] {
  return lone.effects.flatMap((effect) => (effect.type === 'send' ? [effect.message.kind] : []));
}

export function messages<K extends ZabMessage['kind']>(
  lone: IsolatedServer,
  kind: K,
): Extract<ZabMessage, { kind: K }>[] {
  return lone.effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.kind === kind ? [effect.message as Extract<ZabMessage, { kind: K }>] : [],
  );
}

export function flushes(lone: IsolatedServer): { operation: number; path: string }[] {
  return lone.effects.flatMap((effect) => (effect.type === 'flush' ? [effect] : []));
}

/** Completes the flush of `path` that the last step requested. */
export function completeFlush(lone: IsolatedServer, path: string, error: 'EIO' | null = null): void {
  const flush = flushes(lone).find((one) => one.path === path);
  expect(flush, `a flush of ${path}`).toBeDefined();
  feed(lone, { type: 'diskDone', owner: 'zk', operation: flush?.operation ?? 0, path: '', error });
}

/** Elects server 3 and returns the connection to it. */
export function follow(lone: IsolatedServer): number {
  receive(lone, ELECTION, {
    kind: 'zabNotification',
    from: 3,
    vote: { leader: 3, zxid: lone.state.log.lastZxid, peerEpoch: lone.state.currentEpoch },
    round: lone.state.election.round,
    state: 'looking',
  });
  feed(lone, { type: 'timer', owner: 'zk', name: 'finalize' });
  const connection =
    lone.effects.flatMap((effect) =>
      effect.type === 'connect' && effect.port === 2888 ? [effect.connection] : [],
    )[0] ?? 0;
  feed(lone, { type: 'connected', owner: 'quorum', connection });
  return connection;
}

export function startedServer(): IsolatedServer {
  const lone = start();
  completeFlush(lone, 'version-2/snapshot.0.tmp');
  return lone;
}

export const write = (zxid: number): ZabTransaction => ({
  zxid,
  timeMs: 1,
  sessionId: '0300000000000000',
  xid: 1,
  body: { type: 'createSession', timeoutMs: 4000 },
  digest: emptyZnodeTree().digest,
});
export const EPOCH_1 = 4294967296;

/** A follower of server 3 that serves clients. */
export function servingFollower(): { lone: IsolatedServer; connection: number } {
  const lone = startedServer();
  const connection = follow(lone);
  receive(lone, connection, { kind: 'zabLeaderInfo', epoch: 1 });
  completeFlush(lone, 'version-2/acceptedEpoch.tmp');
  receive(lone, connection, { kind: 'zabDiff', zxid: 0 });
  receive(lone, connection, { kind: 'zabNewLeader', epoch: 1 });
  completeFlush(lone, 'version-2/currentEpoch.tmp');
  expect(sentMessages(lone)).toEqual(['zabAckNewLeader']);
  receive(lone, connection, { kind: 'zabUpToDate' });
  return { lone, connection };
}
