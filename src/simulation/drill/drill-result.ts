import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { Finding, Scenario } from '../../engine/world/scenario.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { ConnectionReport } from '../connections/connection-report.ts';
import type { TopicSettings } from '../topic-settings.ts';

/** A node that is both broker and controller counts as a broker. A ZooKeeper server counts as a controller. */
export type DrillFailure =
  | { readonly kind: 'broker' | 'controller'; readonly target: number; readonly machine: string }
  | { readonly kind: 'zone'; readonly target: string }
  | { readonly kind: 'rolling-restart' | 'none'; readonly target: null };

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
  /** Whether the input described no server, so that the verdict is only about its clients and topics. */
  readonly isClusterAssumed: boolean;
  /** The topics that the input does not define, so that their replication factor is a guess. */
  readonly assumedTopics: readonly string[];
  /** If those topics have one replica, each row is also played with this many. Otherwise, it is null. */
  readonly replicatedFactor: number | null;
  /** The run without a failure. The failures are played only if it works. */
  readonly baseline: DrillRow;
  readonly findings: readonly Finding[];
  readonly warnings: readonly DrillWarning[];
  /** From where clients can connect, or null if the input is no Compose file. No verdict depends on it. */
  readonly connections: ConnectionReport | null;
}

export type DrillWarning =
  | { readonly kind: 'transactionLog'; readonly factor: number; readonly minIsr: number; readonly brokerCount: number }
  | { readonly kind: 'timeout'; readonly config: string; readonly timeoutMs: number; readonly pauseMs: number };

export const SERVICES = ['writes', 'reads', 'commits'] as const;
export type Service = (typeof SERVICES)[number];

/** A time in which at least one partition of a topic did not provide a service. */
export interface Interruption {
  readonly topic: string;
  readonly durationMs: number;
  /** Whether the service came back while the failure lasted. */
  readonly resumed: boolean;
}

/** An error that an application saw, or its standstill. `topics` are those whose `service` it affects. */
export type ClientFailure = {
  readonly client: string;
  readonly group: string | null;
  readonly service: Service;
  readonly topics: readonly string[];
} & (
  | { readonly kind: 'stalled' }
  | { readonly kind: 'commitTimedOut' }
  | { readonly kind: 'startFailed' | 'clientFailed'; readonly error: string; readonly message: string }
  | {
      readonly kind: 'sendsFailed';
      readonly error: string;
      readonly message: string;
      readonly recordCount: number;
      readonly deliveryTimeoutMs: number;
    }
);

/** `groups` are the cluster's groups whose offsets are in the partition. */
export type Cause =
  | { readonly kind: 'unaffected' | 'quorumKept' | 'quorumLostHarmlessly' | 'failover' | 'handover' | 'noOffsetsTopic' }
  | { readonly kind: 'works' | 'notPlayed' }
  | { readonly kind: 'broken'; readonly texts: readonly LocalizedText[] }
  | { readonly kind: 'tooFewBrokers'; readonly topic: string; readonly factor: number; readonly brokerCount: number }
  | ClientFailure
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
    /** The position in the plan, or -1 for the baseline. */
    readonly index: number;
    readonly survived: boolean;
    /** The result with the plan's `replicatedFactor`, or null if that was not played. */
    readonly survivedIfReplicated: boolean | null;
    /** False if no run can show the row, because the cluster would not work even without the failure. */
    readonly isPlayed: boolean;
    /** The cluster's groups whose commits did not resume. */
    readonly stoppedGroups: readonly string[];
    readonly clientFailures: readonly ClientFailure[];
    readonly lostRecords: boolean;
    readonly cause: Cause;
    /** The run, which opens just before the failure. */
    readonly scenario: Scenario;
    readonly look: SharedRun['look'];
  };
