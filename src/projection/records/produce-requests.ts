import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { PartitionKey } from '../view.ts';
import type { Attempt, Batch } from './batch.ts';

export interface BatchAttempt {
  readonly batch: Batch;
  readonly attempt: Attempt;
}

/** Names a connection by its client's machine and socket, from a packet that the client sends. */
export function connectionOf({ from, fromSocket }: Packet): string {
  return `${from} ${fromSocket}`;
}

/** Follows Produce requests until their broker has handled them, or no longer can. */
export class ProduceRequests {
  /** The attempts that have not ended, by connection and in order. */
  private readonly open = new Map<string, readonly BatchAttempt[]>();
  /** The attempts that a replica may still append, by broker and partition. */
  private readonly unappended = new Map<string, readonly BatchAttempt[]>();
  /** The requests that have not left a cut link. They stay there even after they have ended. */
  private readonly held = new Set<string>();

  add(sent: BatchAttempt): void {
    const { batch, attempt } = sent;
    const replica = `${attempt.broker} ${batch.key}`;
    if (attempt.departure === null) this.held.add(`${attempt.connection} ${attempt.correlationId}`);
    if (attempt.end === null) this.open.set(attempt.connection, [...this.onConnection(attempt.connection), sent]);
    if (!batch.appends.some(({ attemptIndex }) => batch.attempts[attemptIndex] === attempt))
      this.unappended.set(replica, [...this.awaitedBy(replica, attempt.atUs), sent]);
  }

  /** Returns whether the packet's request has been added, and has yet to leave a cut link. */
  isHeld(packet: Packet, correlationId: number): boolean {
    return this.held.has(`${connectionOf(packet)} ${correlationId}`);
  }

  /** Notes that a request is travelling, which is at once unless a cut link has held it. */
  depart(world: World, packet: Packet, correlationId: number): void {
    this.held.delete(`${connectionOf(packet)} ${correlationId}`);
    for (const { attempt } of this.onConnection(connectionOf(packet)))
      if (attempt.correlationId === correlationId)
        attempt.departure = { atUs: world.nowUs, arrivesUs: packet.arrivesUs };
    this.endIfUnreceivable(world, packet, correlationId);
  }

  /** Ends a request whose broker no longer has the connection. */
  endIfUnreceivable(world: World, packet: Packet, correlationId: number): void {
    const sockets = world.runners[packet.to]?.state.sockets;
    const receiver = sockets === undefined ? undefined : mapGet(sockets, String(packet.toSocket));
    if (receiver?.peer !== packet.from || receiver.peerSocket !== packet.fromSocket)
      this.end(connectionOf(packet), world.nowUs, (attempt) => attempt.correlationId === correlationId);
  }

  answer({ to, toSocket }: Packet, correlationId: number, nowUs: InstantUs): void {
    this.end(`${to} ${toSocket}`, nowUs, (attempt) => attempt.correlationId === correlationId);
  }

  /** Ends the requests of a connection that either side has closed. */
  close(world: World, packet: Packet): void {
    this.end(`${packet.to} ${packet.toSocket}`, world.nowUs);
    // A broker handles what arrives before its client's close, and a paused one does so when it resumes.
    if (world.runners[packet.to]?.state.process.status !== 'paused')
      this.end(connectionOf(packet), world.nowUs, () => true, packet.arrivesUs);
  }

  /** Ends the requests to a broker whose process has ended. */
  endBroker(broker: HostName, nowUs: InstantUs): void {
    for (const connection of this.open.keys()) this.end(connection, nowUs, (attempt) => attempt.broker === broker);
  }

  /** Ends the requests that a client's cut links have given up on. `held` are the packets that they still hold. */
  endExpired(client: HostName, held: readonly Packet[], nowUs: InstantUs): void {
    const connections = new Set(held.map(connectionOf));
    for (const [connection, [first]] of this.open)
      if (first?.batch.client === client && !connections.has(connection))
        this.end(connection, nowUs, ({ departure }) => departure === null);
  }

  /**
   * Returns the attempt that a leader has just appended. The trace has only its CRC, which equal batches share. A broker
   * handles requests as they arrive, but each connection's one at a time, so that order tells them apart.
   */
  takeAppended(broker: HostName, key: PartitionKey, crc: number, nowUs: InstantUs): BatchAttempt | undefined {
    const replica = `${broker} ${key}`;
    const awaited = this.awaitedBy(replica, nowUs);
    const arrivalOf = ({ attempt }: BatchAttempt): InstantUs => attempt.departure?.arrivesUs ?? Infinity;
    const equal = awaited
      .filter((sent) => sent.attempt.crc === crc && arrivalOf(sent) <= nowUs)
      .sort((a, b) => arrivalOf(a) - arrivalOf(b));
    const appended = equal.find(({ attempt }) => !this.isQueued(attempt)) ?? equal[0];
    if (appended === undefined) return undefined;
    this.unappended.set(
      replica,
      awaited.filter((sent) => sent !== appended),
    );
    if (appended.attempt.acks === 0)
      this.end(appended.attempt.connection, nowUs, (attempt) => attempt === appended.attempt);
    return appended;
  }

  /** A step's packets are reported before its trace, so an append can follow its own response within an instant. */
  private awaitedBy(replica: string, nowUs: InstantUs): readonly BatchAttempt[] {
    return (this.unappended.get(replica) ?? []).filter(({ attempt }) => (attempt.end?.lastUs ?? Infinity) >= nowUs);
  }

  private onConnection(connection: string): readonly BatchAttempt[] {
    return this.open.get(connection) ?? [];
  }

  private isQueued({ connection, correlationId }: Attempt): boolean {
    return this.onConnection(connection).some(({ attempt }) => attempt.correlationId < correlationId);
  }

  /** A request that is still travelling ends when it arrives. */
  private end(connection: string, atUs: InstantUs, isEnded = (_attempt: Attempt) => true, notBeforeUs = atUs): void {
    const attempts = this.open.get(connection);
    if (attempts === undefined) return;
    for (const { attempt } of attempts)
      if (isEnded(attempt)) attempt.end = { atUs, lastUs: Math.max(notBeforeUs, attempt.departure?.arrivesUs ?? atUs) };
    const open = attempts.filter(({ attempt }) => attempt.end === null);
    if (open.length === 0) this.open.delete(connection);
    else this.open.set(connection, open);
  }
}
