import type { Scenario } from '../../engine/world/scenario.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { TopicSettings } from '../topic-settings.ts';

/** A node that is both broker and controller counts as a broker. A ZooKeeper server counts as a controller. */
export type DrillFailure =
  | { readonly kind: 'broker' | 'controller'; readonly target: number; readonly machine: string }
  | { readonly kind: 'zone'; readonly target: string }
  | { readonly kind: 'rolling-restart'; readonly target: null };

/** What a drill will play, and what its verdicts depend on. */
export interface DrillPlan {
  readonly mode: Scenario['cluster']['mode'];
  readonly failures: readonly DrillFailure[];
  readonly settings: readonly TopicSettings[];
  /** Null if the cluster cannot create its offsets topic. */
  readonly offsetsReplicationFactor: number | null;
  readonly isOffsetsFactorAssumed: boolean;
  readonly sessionTimeoutMs: number;
  /** The topics that cannot be created, or whose producers get no acknowledgment, even without a failure. */
  readonly unwritableTopics: readonly string[];
  /** In a cluster with zones, the machines of the servers that are in none. */
  readonly serversOutsideZones: readonly string[];
}

export const SERVICES = ['writes', 'reads', 'commits'] as const;
export type Service = (typeof SERVICES)[number];

/** A time in which at least one partition of a topic did not provide a service. */
export interface Interruption {
  readonly topic: string;
  readonly durationMs: number;
  /** Whether the service came back while the failure lasted. */
  readonly resumed: boolean;
}

/** `groups` are the cluster's groups whose offsets are in the partition. */
export type Cause =
  | { readonly kind: 'unaffected' | 'quorumKept' | 'quorumLostHarmlessly' | 'failover' | 'handover' | 'noOffsetsTopic' }
  | { readonly kind: 'quorumLost'; readonly left: number; readonly voters: number }
  | { readonly kind: 'unwritable'; readonly topic: string }
  | { readonly kind: 'lost'; readonly key: string }
  | ({ readonly key: string; readonly groups: readonly string[] } & (
      | { readonly kind: 'noReplica'; readonly replicas: readonly number[] }
      | { readonly kind: 'belowMinIsr'; readonly isrSize: number; readonly minIsr: number }
      | { readonly kind: 'noFailover' }
    ));

export type DrillRow = DrillFailure &
  Readonly<Record<Service, readonly Interruption[]>> & {
    /** The position in the plan. */
    readonly index: number;
    readonly survived: boolean;
    /** The cluster's groups whose commits did not resume. */
    readonly stoppedGroups: readonly string[];
    readonly lostRecords: boolean;
    readonly cause: Cause;
    /** The run, which opens just before the failure. */
    readonly scenario: Scenario;
    readonly look: SharedRun['look'];
  };
