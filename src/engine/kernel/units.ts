/**
 * Flavoured (weakly branded) types for values that must not be mixed. A plain number is assignable to `Offset`, but an
 * `Offset` is not assignable to `LeaderEpoch`.
 */
declare const flavour: unique symbol;
export type Flavour<Base, Name extends string> = Base & { readonly [flavour]?: Name };

/** Virtual time since the start of the run, integer microseconds. */
export type InstantUs = Flavour<number, 'InstantUs'>;
/** Epoch milliseconds as Kafka sees them: the scenario's start time plus virtual time, rounded down, and any clock step. */
export type EpochMs = Flavour<number, 'EpochMs'>;
/** Position of a record in a partition, 0-based, below 2^53. Ends are exclusive. */
export type Offset = Flavour<number, 'Offset'>;
export type LeaderEpoch = Flavour<number, 'LeaderEpoch'>;
export type PartitionEpoch = Flavour<number, 'PartitionEpoch'>;
export type ControllerEpoch = Flavour<number, 'ControllerEpoch'>;
/** czxid of the broker's `/brokers/ids/N`. */
export type BrokerEpoch = Flavour<number, 'BrokerEpoch'>;
export type BrokerId = Flavour<number, 'BrokerId'>;
export type PartitionId = Flavour<number, 'PartitionId'>;
/** ZooKeeper transaction id: epoch * 2^32 + counter. */
export type Zxid = Flavour<number, 'Zxid'>;
/** A machine's index in its world, in creation order. It also breaks ties between simultaneous events. */
export type MachineRank = Flavour<number, 'MachineRank'>;
/** Host name of a machine: `b1`, `zk2`, `producer-1`. */
export type HostName = Flavour<string, 'HostName'>;
/** A process's id for its end of a connection. It is unique within that process. */
export type ConnectionId = Flavour<number, 'ConnectionId'>;
/** A UUID as 32 lower-case hex digits. */
export type Uuid = Flavour<string, 'Uuid'>;

/** Kafka's Long.MAX_VALUE as a default ("never"). Encoders write 0x7fffffffffffffff for it. */
export const MAX_LONG = 9223372036854775807;
export const MAX_INT = 2147483647;
export const NO_EPOCH = -1;

export const US_PER_MS = 1000;

/** Milliseconds to integer microseconds. */
export function msToUs(milliseconds: number): number {
  return Math.floor(milliseconds * US_PER_MS);
}

/** Returns the time since a reading of the clock. A step back counts like a step forward, so that it prolongs no wait. */
export function elapsedMs(sinceMs: EpochMs, nowMs: EpochMs): number {
  return Math.abs(nowMs - sinceMs);
}

/**
 * Returns the same number, stored as a small integer if possible. V8 boxes an integer that is read from a place that
 * also holds fractions or infinities, and then boxes every field it is stored in, so each state copy would allocate for
 * each time and offset.
 */
export function unboxed(value: number): number {
  const whole = value | 0;
  return whole === value ? whole : value;
}
