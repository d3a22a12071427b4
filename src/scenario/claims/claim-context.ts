import type { CheckerState } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Claim } from '../../engine/world/claim.ts';
import type { Command } from '../../engine/world/command.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { PartitionView, ReplicaView, TraceEvent, View } from '../../projection/view.ts';
import { GUARANTEE_EVENTS } from './guarantees.ts';
import type { LoadSample } from '../../projection/load/load-sample.ts';

/** The state of a run at one time, against which claims are evaluated. */
export interface ClaimContext {
  readonly world: World;
  readonly view: View;
  /** Returns the view at an earlier time that one of the scenario's claims names. */
  readonly viewAt: (ms: number) => View;
  /** Returns the machines' counters at the current time, or at an earlier one that a claim names. */
  readonly loadAt: (ms: number) => LoadSample;
  /** All earlier events of the types that the claims use. */
  readonly trace: readonly TraceRecord[];
  readonly checkerState: Pick<CheckerState, 'violations' | 'losses' | 'cleanedBelow'>;
  readonly rejections: readonly CommandRejection[];
}

/** Returns the times at which a claim inspects state. */
export function claimTimes(claim: Claim): readonly number[] {
  if (claim.type === 'bottleneck') return [claim.sinceMs, claim.atMs];
  return claim.type === 'highWatermarkUnchanged' ? [claim.fromMs, claim.atMs] : [claim.atMs];
}

type EventType = TraceEvent['type'];

/** Returns the event types that a claim uses. */
export function eventsOf(claim: Claim): readonly string[] {
  switch (claim.type) {
    case 'traceCount':
      return [claim.event];
    case 'inOrder':
      return claim.events.map((one) => one.event);
    case 'refused':
      return ['RequestRefused', 'RecordsFailed', 'FetchFailed', 'CommandRefused'] satisfies EventType[];
    case 'commandRefused':
      return ['CommandRefused'] satisfies EventType[];
    case 'acknowledged':
    case 'throughput':
    case 'recordLost':
    case 'noAcknowledgedRecordLost':
      return ['RecordsAcknowledged'] satisfies EventType[];
    case 'guaranteeHolds':
      return GUARANTEE_EVENTS;
    case 'highWatermarkUnchanged':
      return ['HighWatermarkAdvanced'] satisfies EventType[];
    default:
      return [];
  }
}

export function keyOf(claim: { readonly topic: string; readonly partition: number }): string {
  return `${claim.topic}-${claim.partition}`;
}

export function partitionOf(
  view: View,
  claim: { readonly topic: string; readonly partition: number },
): PartitionView | undefined {
  return view.partitions.find((part) => part.key === keyOf(claim));
}

export function replicaOf(view: View, brokerId: number, key: string): ReplicaView | undefined {
  return view.brokers.find((broker) => broker.brokerId === brokerId)?.replicas.find((replica) => replica.key === key);
}

/** Returns the events of one type within a claim's interval. */
export function eventsWithin<Type extends EventType>(
  evidence: ClaimContext,
  span: { readonly sinceMs?: number; readonly atMs: number },
  type: Type,
): Extract<TraceEvent, { type: Type }>[] {
  return recordsWithin(evidence, span).flatMap(({ event }) =>
    event.type === type ? [event as Extract<TraceEvent, { type: Type }>] : [],
  );
}

export function recordsWithin(
  evidence: ClaimContext,
  span: { readonly sinceMs?: number; readonly atMs: number },
): readonly TraceRecord[] {
  const fromUs = (span.sinceMs ?? 0) * 1000;
  const toUs = span.atMs * 1000;
  return evidence.trace.filter(({ id }) => id.atUs >= fromUs && id.atUs < toUs);
}

export interface CommandRejection {
  readonly atUs: InstantUs;
  readonly command: Command;
  readonly reason: string;
}
