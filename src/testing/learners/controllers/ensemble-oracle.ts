import type { ZooKeeperState } from '../../../engine/control-plane/zookeeper/ensemble/state.ts';
import type { Znode, ZnodeTree } from '../../../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import { mapGet, mapHas, mapValues } from '../../../engine/kernel/persistent-map.ts';
import type { KafkaServerState } from '../../../engine/process/kafka-server-state.ts';
import type { WireOperation } from '../../../engine/protocol/zookeeper-types.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import { ControlOracle } from './control-oracle.ts';
import type { SentMessage } from './control-recording.ts';

/** Answers questions about ZooKeeper and the brokers' sessions. */
export class EnsembleOracle extends ControlOracle {
  readonly hosts: readonly string[] = serversOf(this.oracle.world).flatMap(({ host, quorumId }) =>
    quorumId === null ? [] : host,
  );
  readonly brokerIds: readonly number[] = serversOf(this.oracle.world).flatMap(({ brokerId }) => brokerId ?? []);

  /** The established leader, unless a server that runs or is paused has begun a later epoch. */
  readonly leader: string | undefined = this.events('ZooKeeperLeaderEstablished').findLast(({ host, epoch }) => {
    const { leading } = this.server(host) ?? {};
    const isReplaced = this.hosts.some((other) => (this.server(other)?.currentEpoch ?? 0) > epoch);
    return leading?.stage === 'broadcast' && leading.epoch === epoch && !isReplaced;
  })?.host;

  get voterCount(): number {
    return this.hosts.length;
  }

  /** The tree of the most advanced server that runs or is paused. Only a leader's is sure to be committed. */
  get tree(): ZnodeTree | undefined {
    const servers = this.hosts.flatMap((host) => this.server(host) ?? []);
    const leader = this.leader === undefined ? null : this.server(this.leader);
    return (leader ?? servers.toSorted((a, b) => a.tree.lastZxid - b.tree.lastZxid).at(-1))?.tree;
  }

  /** The broker that `/controller` names. */
  get controllerId(): number | undefined {
    const data = this.znode('/controller')?.data;
    return data === undefined ? undefined : (JSON.parse(data) as { brokerid: number }).brokerid;
  }

  server(host: string): ZooKeeperState | null {
    const process = this.oracle.runner(host).state.process.state;
    return process?.kind === 'zooKeeper' ? process.state : null;
  }

  broker(id: number): KafkaServerState | null {
    const process = this.oracle.runner(id).state.process.state;
    return process?.kind === 'kafka' ? process.state : null;
  }

  znode(path: string): Znode | undefined {
    const { tree } = this;
    return tree && mapGet(tree.nodes, path);
  }

  members(): readonly string[] {
    const { leader } = this;
    if (leader === undefined || !this.isRunning(leader)) return [];
    const { learners = [], epoch } = this.server(leader)?.leading ?? {};
    const follows = (host: string): boolean => {
      const { following, config, currentEpoch } = this.server(host) ?? {};
      const isKnown = learners.some(({ id, upToDate }) => id === config?.myid && upToDate);
      return isKnown && following !== null && currentEpoch === epoch && !this.oracle.isCut(host, leader);
    };
    return this.hosts.filter((host) => host === leader || (this.isRunning(host) && follows(host)));
  }

  /** Returns whether a broker's current process has the session that owns a znode. */
  owns(brokerId: number, path: string): boolean {
    const owner = this.znode(path)?.ephemeralOwner;
    return owner !== undefined && this.broker(brokerId)?.session.sessionId === owner;
  }

  /** Returns whether a broker can renew the session that owns its znode, at its own server or after a reconnect. */
  canPing(brokerId: number): boolean {
    const host = `b${brokerId}`;
    return (
      this.isRunning(host) &&
      this.owns(brokerId, `/brokers/ids/${brokerId}`) &&
      this.hosts.some(
        (server) =>
          this.isRunning(server) &&
          !this.oracle.isCut(host, server) &&
          !this.oracle.isCut(server, this.leader ?? server),
      )
    );
  }

  /** Returns how the latest session that owned a znode ended. */
  lastClose(path: string): 'expired' | 'closed' | undefined {
    const closed = this.events('ZooKeeperSessionClosed').filter(({ ephemerals }) => ephemerals.includes(path));
    // Each server reports the end of a session, and one that catches up does so late.
    const last = closed.findLast((one) => one === closed.find(({ sessionId }) => sessionId === one.sessionId));
    return last === undefined ? undefined : last.expired ? 'expired' : 'closed';
  }

  /** Returns the brokers for whose connections a server holds a watch. */
  watchers(path: string): readonly number[] {
    const key = `${path === '/controller' ? 'data' : 'child'}:${path}`;
    const clients = this.hosts.flatMap((host) => this.server(host) ?? []).flatMap((one) => mapValues(one.clients));
    return this.brokerIds.filter((id) =>
      clients.some(({ peer, watching }) => peer === `b${id}` && mapHas(watching, key)),
    );
  }

  /** Returns a broker's requests to ZooKeeper that contain a matching operation. */
  requests(brokerId: number, matches: (operation: WireOperation) => boolean): readonly SentMessage[] {
    return this.messages.filter(
      ({ from, message }) =>
        from === `b${brokerId}` && message.kind === 'zkRequest' && partsOf(message.operation).some(matches),
    );
  }

  /** Returns the notifications of a broker's watches on a path. */
  notifications(brokerId: number, path: string): readonly SentMessage[] {
    return this.messages.filter(
      ({ to, message }) => to === `b${brokerId}` && message.kind === 'zkWatchEvent' && message.path === path,
    );
  }

  protected voterHosts(): readonly string[] {
    return this.hosts;
  }
}

/** Returns the operations of a multi, or else the operation itself. */
export function partsOf(operation: WireOperation): readonly WireOperation[] {
  return operation.op === 'multi' ? operation.operations : [operation];
}
