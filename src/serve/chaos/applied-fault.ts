import type { InstantUs } from '../../engine/kernel/units.ts';
import type { World } from '../../engine/world/world-state.ts';
import { sessionTimeoutMs } from '../../simulation/fault-schedule.ts';
import type { Prng } from '../../simulation/prng.ts';
import type { ToleratedKind } from '../../simulation/tolerated-faults.ts';
import type { FragileTopic } from './obstacles.ts';
import type { BrokerUse } from './broker-use.ts';

export type ServerFaultKind = ToleratedKind | 'isolateThenKill';

export interface ServerFault {
  readonly type: 'server';
  readonly kind: ServerFaultKind;
  readonly machine: string;
  readonly brokerId: number | null;
  /** The use at which the fault was aimed, or null if it was aimed at the controller. */
  readonly use: BrokerUse | null;
  readonly fromUs: InstantUs;
  /** Null while the fault lasts. */
  untilUs: InstantUs | null;
  /** The topics that were created or changed during the fault, and that do not tolerate it. */
  fragileTopics: readonly FragileTopic[];
}

export type ClientFaultKind = 'dropResponse' | 'dropRequest' | 'reject' | 'rebalance' | 'killAfter' | 'killBefore';

/** A fault that began with one request of a client. */
export interface ClientFault {
  readonly type: 'client';
  readonly kind: ClientFaultKind;
  readonly api: string;
  readonly clientId: string;
  readonly connection: number;
  readonly correlationId: number;
  readonly fromUs: InstantUs;
}

/** An attempt to take partitions from the members of a consumer group. */
export interface GroupFault {
  readonly type: 'group';
  readonly kind: 'movePartitions';
  readonly groupId: string;
  readonly fromUs: InstantUs;
  /** Null while the fault lasts. */
  untilUs: InstantUs | null;
  hasAddedMember: boolean;
  evictedClientId: string | null;
  /** The partitions that the coordinator has assigned to another member than before. */
  readonly movedPartitions: Set<string>;
}

export type AppliedFault = ServerFault | ClientFault | GroupFault;

/** Returns a random time between two multiples of the brokers' session timeout, which sets the pace of chaos. */
export function drawDurationUs(world: World, prng: Prng, [from, to]: readonly [number, number]): number {
  return (from + ((to - from) * prng.below(101)) / 100) * sessionTimeoutMs(world) * 1000;
}

/** Returns how often a partition was moved, for each group in which one was. */
export function movedPartitionCounts(faults: readonly AppliedFault[]): Map<string, number> {
  const moves = faults.filter((fault) => fault.type === 'group').filter((fault) => fault.movedPartitions.size > 0);
  const counts = new Map<string, number>();
  for (const { groupId, movedPartitions } of moves)
    counts.set(groupId, (counts.get(groupId) ?? 0) + movedPartitions.size);
  return counts;
}

export function isKill({ kind }: AppliedFault): boolean {
  return kind === 'killAfter' || kind === 'killBefore';
}
