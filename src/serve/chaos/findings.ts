import type { Anomaly, AnomalyKind } from './anomaly.ts';
import type { AppliedFault, ServerFault } from './applied-fault.ts';
import type { ClientOutcome } from './client-outcomes.ts';
import { storedOffset, type SentBatch } from './sent-batch.ts';

/** Records of one producer that went wrong in one way. */
export interface Finding {
  readonly kind: AnomalyKind;
  readonly clientId: string;
  readonly acks: number;
  readonly isIdempotent: boolean;
  readonly cases: FindingCase[];
}

/** The part of a finding that has one cause and one partition. */
export interface FindingCase {
  /** Null if no fault of chaos explains it. */
  readonly fault: AppliedFault | null;
  readonly error: string | null;
  readonly partition: string;
  /** The offset of the first record, if it was stored or acknowledged. */
  readonly fromOffset: number | null;
  count: number;
}

/** The errors that a server's failure can cause in a Produce response. */
const FAILOVER_ERROR =
  /LEADER|NOT_ENOUGH_REPLICAS|REQUEST_TIMED_OUT|UNKNOWN_TOPIC|OUT_OF_ORDER_SEQUENCE|UNKNOWN_PRODUCER_ID/;
/** A fault also hits the batches that are on their way or not replicated yet. */
const IN_FLIGHT_US = 200_000;

/** Groups the losses and anomalies by producer, and ties each to the fault that caused it. */
export function collectFindings(
  clients: readonly ClientOutcome[],
  anomalies: readonly Anomaly[],
  faults: readonly AppliedFault[],
): Finding[] {
  const findings = new Map<string, Finding>();
  const add = (of: Omit<Finding, 'cases'>, added: FindingCase): void => {
    const finding = findings.get(JSON.stringify(of)) ?? { ...of, cases: [] };
    findings.set(JSON.stringify(of), finding);
    const same = finding.cases.find(
      ({ fault, error, partition }) => fault === added.fault && error === added.error && partition === added.partition,
    );
    if (same === undefined) finding.cases.push(added);
    else same.count += added.count;
  };
  const ofServers = faults.filter((fault) => fault.type === 'server');
  for (const { clientId, lost } of clients)
    for (const { acks, brokerId, atUs, ...range } of lost) {
      const fault = ofServers.findLast(({ fromUs }) => fromUs <= atUs);
      add(
        { kind: 'lost', clientId, acks, isIdempotent: false },
        { ...range, fault: fault?.brokerId === brokerId ? fault : null, error: null },
      );
    }
  for (const { kind, batch, count, wait } of anomalies) {
    const { clientId, acks, partition } = batch;
    // A resent record was stored in the end, so an error of its first attempt explains nothing.
    const error = batch.error === 'NONE' || kind === 'resent' ? null : batch.error;
    const fault =
      wait === undefined
        ? (clientFaultOf(batch, faults) ?? serverFaultOf({ ...batch, error }, ofServers))
        : faultDuring(wait, batch, faults);
    add(
      { kind, clientId, acks, isIdempotent: batch.producer !== null },
      {
        fault: fault ?? null,
        error,
        partition,
        fromOffset: kind === 'lost' ? (batch.append?.offset ?? null) : storedOffset(batch),
        count,
      },
    );
  }
  return [...findings.values()];
}

export function recordCountOf(findings: readonly Finding[]): number {
  return findings.flatMap(({ cases }) => cases).reduce((sum, { count }) => sum + count, 0);
}

/** Returns the fault that kept a producer waiting. Its record may have stayed in the client until that fault was over. */
function faultDuring(
  wait: NonNullable<Anomaly['wait']>,
  { clientId }: SentBatch,
  faults: readonly AppliedFault[],
): AppliedFault | undefined {
  const earlier = faults.filter(({ fromUs }) => fromUs <= wait.untilUs);
  return (
    earlier.findLast((fault) => fault.type === 'server' && (fault.untilUs === null || fault.untilUs >= wait.fromUs)) ??
    earlier.findLast((fault) => fault.type === 'client' && fault.clientId === clientId && fault.fromUs >= wait.fromUs)
  );
}

/** Returns the fault that rejected a batch or closed its connection. */
function clientFaultOf(batch: SentBatch, faults: readonly AppliedFault[]): AppliedFault | undefined {
  return faults.find((fault) => {
    if (fault.type !== 'client' || fault.connection !== batch.connection || fault.kind === 'rebalance') return false;
    if (fault.kind === 'reject') return fault.correlationId === batch.correlationId;
    return batch.error === null && fault.fromUs <= batch.endedUs;
  });
}

/** Returns the latest failure of the batch's broker. Until its metadata is refreshed, a client still writes there. */
function serverFaultOf(
  { error, brokerId, sentUs, endedUs }: SentBatch,
  faults: readonly ServerFault[],
): ServerFault | undefined {
  if (error !== null && !FAILOVER_ERROR.test(error)) return undefined;
  const earlier = faults.filter(({ fromUs }) => fromUs <= endedUs + IN_FLIGHT_US);
  const during = earlier.filter(({ untilUs }) => sentUs <= (untilUs ?? Infinity));
  return (
    during.find((fault) => fault.brokerId === brokerId) ??
    (error === null || error.includes('LEADER')
      ? earlier.findLast((fault) => fault.brokerId === brokerId)
      : undefined) ??
    during[0]
  );
}
