/**
 * A predicate over state and trace that a scenario asserts about its run. A state claim is evaluated after all events
 * before `atMs` and none at it. A trace claim counts events from `sinceMs` (the start by default) until just before
 * `atMs`.
 */
export type Claim = PartitionClaim | RecordClaim | ClusterClaim | TraceClaim | LoadClaim | SafetyClaim;

export type ClaimOf<Type extends Claim['type']> = Extract<Claim, { type: Type }>;

interface OnPartition {
  readonly atMs: number;
  readonly topic: string;
  readonly partition: number;
}

interface Span {
  readonly atMs: number;
  readonly sinceMs?: number;
}

/** Inclusive bounds, of which a claim specifies at least one. */
export interface Bounds {
  readonly atLeast?: number;
  readonly atMost?: number;
}

export type PartitionClaim =
  /** The leader in ZooKeeper's committed state znode, or -1 for none. */
  | (OnPartition & { readonly type: 'leader'; readonly leader: number; readonly leaderEpoch?: number })
  /** The ISR in the same znode. Order matters unless `anyOrder` is set, and a rejoining replica comes last. */
  | (OnPartition & { readonly type: 'isr'; readonly isr: readonly number[]; readonly anyOrder?: true })
  /** One broker's own, possibly stale, view of its replica. For a stopped broker, this is read from its files. */
  | (OnPartition & {
      readonly type: 'replica';
      readonly brokerId: number;
      readonly role?: 'leader' | 'follower' | 'offline' | 'none';
      readonly leader?: number;
      readonly leaderEpoch?: number;
      readonly highWatermark?: number;
      readonly logEndOffset?: number;
    })
  /** The high watermark of the named broker, or else of the leader. */
  | (OnPartition & Bounds & { readonly type: 'highWatermark'; readonly brokerId?: number })
  /** The high watermark did not move between `fromMs` and `atMs`. */
  | (OnPartition & { readonly type: 'highWatermarkUnchanged'; readonly fromMs: number; readonly brokerId?: number });

export type RecordClaim =
  /** The values in the log of the named broker, or else of every assigned broker. */
  | (OnPartition & { readonly type: 'logEquals'; readonly records: readonly string[]; readonly brokerId?: number })
  /** Every assigned broker is running and has all committed records, and no two differ at a shared offset. */
  | (OnPartition & { readonly type: 'logsAgree' })
  /** The record was acknowledged, but no assigned broker has it any more. */
  | (OnPartition & { readonly type: 'recordLost'; readonly value: string })
  /** The number of records acknowledged to producers. */
  | (Span &
      Bounds & {
        readonly type: 'acknowledged';
        readonly client?: string;
        readonly topic?: string;
        readonly partition?: number;
        readonly acks?: -1 | 0 | 1;
      })
  /** Offset of the next record that the consumer will read. */
  | (OnPartition & Bounds & { readonly type: 'consumed'; readonly client: string });

export type ClusterClaim =
  /** The contents of `/controller` (-1 if it is missing) and `/controller_epoch`. */
  | {
      readonly type: 'controller';
      readonly atMs: number;
      readonly brokerId?: number;
      readonly epoch?: number;
      readonly epochAtLeast?: number;
    }
  /**
   * The sum of ActiveControllerCount over all brokers. It exceeds one while there is a zombie controller, which the
   * brokers reject by its epoch.
   */
  | {
      readonly type: 'activeControllers';
      readonly atMs: number;
      readonly count: number;
      /** A broker that must be among them. */ readonly brokerId?: number;
    }
  /**
   * The children of `/brokers/ids` in ascending order. These brokers have a session but are not necessarily running.
   */
  | { readonly type: 'liveBrokers'; readonly atMs: number; readonly brokerIds: readonly number[] }
  /** Whether there is a running leader and a majority of servers, including it, is running. */
  | { readonly type: 'zooKeeperQuorum'; readonly atMs: number; readonly holds: boolean; readonly leader?: number }
  | {
      readonly type: 'process';
      readonly atMs: number;
      readonly machine: string;
      readonly is: 'starting' | 'running' | 'paused' | 'stopping' | 'stopped' | 'killed' | 'off';
    };

/** Matches an event by type and fields. A single value matches a list field that contains it. */
export interface EventPattern {
  readonly event: string;
  readonly where?: Readonly<Record<string, PatternValue>>;
}

export type PatternValue = string | number | boolean | readonly string[] | readonly number[];

export type TraceClaim =
  | (Span & Bounds & EventPattern & { readonly type: 'traceCount' })
  /** The events occurred in this order, possibly with others in between. */
  | (Span & { readonly type: 'inOrder'; readonly events: readonly EventPattern[] })
  /** The named client, or any client, received this error from a broker or failed with it. */
  | (Span & { readonly type: 'refused'; readonly error: string; readonly client?: string })
  /** A command of this type was rejected with an error or message that contains `because`. */
  | (Span & { readonly type: 'commandRefused'; readonly command: string; readonly because?: string });

/** What a machine has a limited amount of. */
const RESOURCES = ['networkIn', 'networkOut', 'disk', 'requestThreads', 'producerCpu', 'consumerProcessing'] as const;
/** What a client can wait for apart from a full resource. More capacity does not help one that is `stalled`. */
const WAITS = ['followerRoundTrip', 'clientRoundTrip', 'requestHandling', 'diskWait', 'stalled'] as const;
export const LOAD_LIMITS = ['none', ...RESOURCES, 'quota', ...WAITS] as const;

export type Resource = (typeof RESOURCES)[number];
export type Limit = (typeof LOAD_LIMITS)[number];

export type LoadClaim =
  /** What held a client back during the interval, and on exactly which machines. `network` is either side of a card. */
  | (Required<Span> & {
      readonly type: 'bottleneck';
      readonly is: Limit | 'network';
      readonly machines?: readonly string[];
    })
  /** The acknowledged records of the interval, compared with those of an equally long one that starts at `fromMs`. */
  | (Required<Span> & {
      readonly type: 'throughput';
      readonly fromMs: number;
      readonly is: 'higher' | 'lower' | 'unchanged';
    });

/** What users want from a topic, whether or not their settings provide it. */
export const LOG_GUARANTEES = ['no-loss', 'no-duplicates', 'ordered', 'no-divergence'] as const;
/** What users want from a group of consumers or processors. */
const PROCESSING_GUARANTEES = ['processed-at-least-once', 'processed-exactly-once'] as const;
export const GUARANTEES = [...LOG_GUARANTEES, ...PROCESSING_GUARANTEES] as const;

export type Guarantee = (typeof GUARANTEES)[number];

export type LogGuarantee = (typeof LOG_GUARANTEES)[number];
export type ProcessingGuarantee = (typeof PROCESSING_GUARANTEES)[number];

export function isAboutProcessing(guarantee: Guarantee): guarantee is ProcessingGuarantee {
  return PROCESSING_GUARANTEES.some((one) => one === guarantee);
}

export type SafetyClaim =
  /** No partition that has a leader violates the guarantee. */
  | { readonly type: 'guaranteeHolds'; readonly atMs: number; readonly guarantee: Guarantee; readonly group?: string }
  /** Every record acknowledged with acks=1 or acks=all is at its offset in the leader's log. */
  | {
      readonly type: 'noAcknowledgedRecordLost';
      readonly atMs: number;
      readonly topic?: string;
      readonly acks?: -1 | 1;
    }
  /** Faults of this kind broke the acks=all guarantee. */
  | (OnPartition & {
      readonly type: 'promiseVoided';
      readonly kind:
        | 'unclean election'
        | 'power cut of every in-sync copy'
        | 'power cut of a replica counted in sync'
        | 'replaced disk'
        | 'corruption on disk'
        | 'truncation by an older rule';
    })
  /** No invariant has been violated so far. */
  | { readonly type: 'invariantsHold'; readonly atMs: number };
