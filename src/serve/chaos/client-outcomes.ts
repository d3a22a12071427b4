import { CONSUMER } from '../../engine/broker/group-coordinator/subscriptions.ts';
import { errorIn } from '../../engine/client/external/activity.ts';
import { partitionKey, type EventOf, type PermittedLoss } from '../../engine/invariants/invariant.ts';
import { currentPartitionKey } from '../../engine/invariants/topic-identities.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { RunObserver, ServedRun } from '../run/served-run.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ReceivedRequest, TrafficObserver, UnansweredConnection } from '../gateway/traffic.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';

export interface ClientOutcome {
  readonly clientId: string;
  acknowledgedCount: number;
  hasFetched: boolean;
  hasTransactions: boolean;
  abortCount: number;
  /** The consumer groups that the client has tried to join. */
  readonly groupIds: Set<string>;
  /** The number of error responses by API and error. */
  readonly errors: Map<string, number>;
  readonly lost: LostRange[];
}

/** Consecutive records that a broker acknowledged, and that a later leader lacks. */
export interface LostRange {
  readonly partition: string;
  readonly acks: number;
  readonly brokerId: number;
  /** The time at which the loss showed. */
  readonly atUs: InstantUs;
  readonly fromOffset: number;
  count: number;
}

export interface EarlyDisconnect extends UnansweredConnection {
  readonly atUs: InstantUs;
}

type Acknowledgement = EventOf<'RecordsAcknowledged'>;

/** A log loses only its tail, so at least this many of a partition's latest acknowledgements are kept, and not all. */
const KEPT_BATCHES = 50_000;

/** Counts each real client's errors, and attributes to it the losses that the invariants find. */
export class ClientOutcomes implements RunObserver, TrafficObserver {
  /** The outcomes by client id. */
  readonly clients = new Map<string, ClientOutcome>();
  readonly earlyDisconnects: EarlyDisconnect[] = [];
  /** The times at which a consumer received an assignment. */
  readonly assignmentTimesUs: InstantUs[] = [];
  private readonly run: ServedRun;
  private readonly clientIdOfMachine = new Map<string, string>();
  private readonly acknowledged = new Map<string, Acknowledgement[]>();
  private readonly seen = { losses: 0, permittedLosses: 0 };
  private readonly isFollowed: (batch: Acknowledgement) => boolean;

  /** The losses of the batches for which `isFollowed` holds when they are acknowledged are counted elsewhere. */
  constructor(run: ServedRun, isFollowed: (batch: Acknowledgement) => boolean) {
    this.isFollowed = isFollowed;
    this.run = run;
    run.subscribe(this);
  }

  command({ command }: IssuedCommand): void {
    if (command.type === 'addExternalClient') this.clientIdOfMachine.set(command.name, command.clientId);
  }

  received({ frame }: ReceivedRequest): void {
    const client = this.outcomeOf(frame.clientId);
    client.hasFetched ||= frame.api === 'Fetch' || frame.api === 'ShareFetch';
    client.hasTransactions ||= frame.api === 'Produce' && Boolean(frame.body.transactionalId);
    const groupId = joinedGroupOf(frame);
    if (groupId !== null) client.groupIds.add(groupId);
  }

  endedUnanswered(connection: UnansweredConnection): void {
    this.earlyDisconnects.push({ ...connection, atUs: this.run.world.nowUs });
  }

  completed({ frame }: ReceivedRequest, response: ResponseFrame | null): void {
    const error = response === null ? null : errorIn(response);
    if (frame.api === 'EndTxn' && !frame.body.committed && response !== null && error === null)
      this.outcomeOf(frame.clientId).abortCount += 1;
    if (response !== null && error === null && hasAssignment(response))
      this.assignmentTimesUs.push(this.run.world.nowUs);
    const what = `${frame.api}: ${error}`;
    if (error === null) return;
    const { errors } = this.outcomeOf(frame.clientId);
    errors.set(what, (errors.get(what) ?? 0) + 1);
  }

  trace({ event }: TraceRecord): void {
    const { checkerState } = this.run.checker;
    if (event.type === 'RecordsAcknowledged') this.remember(event);
    for (const list of ['losses', 'permittedLosses'] as const) {
      for (const loss of checkerState[list].slice(this.seen[list]))
        this.attribute(loss, (batch) =>
          event.type === 'RecordsAcknowledged' ? batch === event : (batch.acks === 1) === (list === 'permittedLosses'),
        );
      this.seen[list] = checkerState[list].length;
    }
  }

  private outcomeOf(clientId: string): ClientOutcome {
    const outcome = this.clients.get(clientId) ?? {
      clientId,
      acknowledgedCount: 0,
      hasFetched: false,
      hasTransactions: false,
      abortCount: 0,
      groupIds: new Set(),
      errors: new Map(),
      lost: [],
    };
    this.clients.set(clientId, outcome);
    return outcome;
  }

  /** Returns the outcome of a batch's client, or undefined for a scenario's simulated client. */
  private senderOf({ client }: Acknowledgement): ClientOutcome | undefined {
    const clientId = this.clientIdOfMachine.get(client);
    return clientId === undefined ? undefined : this.outcomeOf(clientId);
  }

  private remember(batch: Acknowledgement): void {
    const client = this.senderOf(batch);
    if (client !== undefined) client.acknowledgedCount += batch.recordCount;
    if (this.isFollowed(batch)) return;
    const key = currentPartitionKey(this.run.checker.checkerState, batch);
    const batches = this.acknowledged.get(key) ?? [];
    if (batches.push(batch) > 2 * KEPT_BATCHES) batches.splice(0, KEPT_BATCHES);
    this.acknowledged.set(key, batches);
  }

  private attribute(loss: PermittedLoss, isCandidate: (batch: Acknowledgement) => boolean): void {
    const kept: Acknowledgement[] = [];
    let left = loss.recordCount;
    for (const batch of this.acknowledged.get(loss.partition) ?? []) {
      const { baseOffset, recordCount, acks } = batch;
      if (left <= 0 || baseOffset < loss.fromOffset || !isCandidate(batch)) {
        kept.push(batch);
        continue;
      }
      left -= recordCount;
      const lost = this.senderOf(batch)?.lost ?? [];
      const partition = partitionKey(batch);
      const last = lost.findLast(
        (one) => one.partition === partition && one.acks === acks && one.brokerId === batch.nodeId,
      );
      if (last !== undefined && last.fromOffset + last.count === baseOffset) last.count += recordCount;
      else
        lost.push({
          partition,
          acks,
          brokerId: batch.nodeId,
          atUs: loss.at.atUs,
          fromOffset: baseOffset,
          count: recordCount,
        });
    }
    this.acknowledged.set(loss.partition, kept);
  }
}

function joinedGroupOf(frame: RequestFrame): string | null {
  if (frame.api === 'JoinGroup') return frame.body.protocolType === CONSUMER ? frame.body.groupId : null;
  return frame.api === 'ConsumerGroupHeartbeat' ? frame.body.groupId : null;
}

export function hasAssignment(response: ResponseFrame): boolean {
  return (
    response.api === 'SyncGroup' || (response.api === 'ConsumerGroupHeartbeat' && response.body.assignment !== null)
  );
}
