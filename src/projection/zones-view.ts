import type { HostName } from '../engine/kernel/units.ts';
import type { ZoneAction } from '../engine/world/zone-spec.ts';

/** The machines that have one rack. */
export interface ZoneView {
  readonly rack: string;
  readonly hosts: readonly HostName[];
  readonly isOff: boolean;
  readonly isIsolated: boolean;
  /** What a link to another zone adds to the latency. */
  readonly latencyUs: number;
}

export const TRAFFIC_KINDS = ['replication', 'producers', 'consumers'] as const;
export type TrafficKind = (typeof TRAFFIC_KINDS)[number];

/** The bytes of one partition's record batches that cross zones each second. */
export interface CrossZoneTraffic extends Readonly<Record<TrafficKind, number>> {
  readonly key: string;
  readonly topic: string;
}

/** Stands for the events of all machines that a `zone` command affected. */
export type ZoneChanged = ZoneEvent<'ZoneFailed'> | ZoneEvent<'ZoneRestored'>;

interface ZoneEvent<Type> {
  readonly type: Type;
  readonly rack: string;
  readonly action: ZoneAction;
}
