import { errorIn } from '../../engine/client/external/activity.ts';
import { partitionKey, type EventOf, type PermittedLoss } from '../../engine/invariants/invariant.ts';
import { currentPartitionKey } from '../../engine/invariants/topic-identities.ts';
import type { ExternalOutput, TraceRecord } from '../../engine/machine/contract.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { RunObserver, ServedRun } from '../run/served-run.ts';

export interface ClientOutcome {
  readonly clientId: string;
  acknowledgedCount: number;
  /** The number of responses by API and error, and that of the connections which a broker ended. */
  readonly errors: Map<string, number>;
  /** The runs of acknowledged records that a later leader lacks. */
  readonly lost: { readonly partition: string; readonly acks: number; readonly fromOffset: number; count: number }[];
}

type Acknowledgement = EventOf<'RecordsAcknowledged'>;

/** A log loses only its tail, so at least this many of a partition's latest acknowledgements are kept, and not all. */
const KEPT_BATCHES = 50_000;

/** Counts each real client's errors, and attributes to it the losses that the invariants find. */
export class ClientOutcomes implements RunObserver {
  /** The outcomes by the name of the client's machine. */
  readonly clients = new Map<string, ClientOutcome>();
  private readonly run: ServedRun;
  private readonly machineOfConnection = new Map<number, string>();
  private readonly acknowledged = new Map<string, Acknowledgement[]>();
  private readonly seen = { losses: 0, permittedLosses: 0 };

  constructor(run: ServedRun) {
    this.run = run;
    run.subscribe(this);
  }

  command({ command }: IssuedCommand): void {
    if (command.type === 'addExternalClient')
      this.clients.set(command.name, { clientId: command.clientId, acknowledgedCount: 0, errors: new Map(), lost: [] });
    else if (command.type === 'externalConnect') this.machineOfConnection.set(command.connection, command.client);
    else if (command.type === 'externalClose') this.machineOfConnection.delete(command.connection);
  }

  external({ connection, message }: ExternalOutput): void {
    const errors = this.clients.get(this.machineOfConnection.get(connection) ?? '')?.errors;
    const count = (what: string): void => void errors?.set(what, (errors.get(what) ?? 0) + 1);
    if (message?.kind === 'response') {
      const error = errorIn(message);
      if (error !== null) count(`${message.api}: ${error}`);
    } else {
      count('connection lost');
      this.machineOfConnection.delete(connection);
    }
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

  private remember(batch: Acknowledgement): void {
    const client = this.clients.get(batch.client);
    if (client !== undefined) client.acknowledgedCount += batch.recordCount;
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
      const lost = this.clients.get(batch.client)?.lost ?? [];
      const partition = partitionKey(batch);
      const last = lost.findLast((one) => one.partition === partition && one.acks === acks);
      if (last !== undefined && last.fromOffset + last.count === baseOffset) last.count += recordCount;
      else lost.push({ partition, acks, fromOffset: baseOffset, count: recordCount });
    }
    this.acknowledged.set(loss.partition, kept);
  }
}
