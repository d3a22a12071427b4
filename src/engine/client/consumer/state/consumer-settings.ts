import type { RebalanceProtocol } from '../../assignors/assignor.ts';
import { assignorsOf } from '../../assignors/assignors.ts';
import { configNumber, configText, CONSUMER_DEFAULTS } from '../../shared/client-configs.ts';
import type { ConsumerConfig } from './consumer-state.ts';
import { resetDurationMs } from '../../../configs/validate-config-value.ts';

/** The parsed consumer configs. */
export interface ConsumerSettings {
  readonly minBytes: number;
  readonly maxWaitMs: number;
  readonly maxBytes: number;
  readonly maxPartitionBytes: number;
  readonly maxPollRecords: number;
  readonly reset: 'earliest' | 'latest' | 'none' | `by_duration:${string}`;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
  readonly requestTimeoutMs: number;
  readonly apiTimeoutMs: number;
  /** The value of `client.rack`, or an empty string. */
  readonly rackId: string;
}

/** The group configs of GroupRebalanceConfig and ConsumerCoordinator. */
export interface GroupSettings {
  readonly groupId: string;
  /** Whether the consumer uses assign(). It then commits under the group id without joining the group. */
  readonly isManual: boolean;
  /** This is null for a dynamic member. */
  readonly instanceId: string | null;
  /** The value of `group.protocol`. */
  readonly groupProtocol: 'classic' | 'consumer';
  /** The value of `group.remote.assignor`, or null to let the coordinator choose. */
  readonly remoteAssignor: string | null;
  /** The assignor names in order of preference. */
  readonly assignors: readonly string[];
  readonly protocol: RebalanceProtocol;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  /** The value of `max.poll.interval.ms`, which is also this member's rebalance timeout. */
  readonly maxPollIntervalMs: number;
  /** This is null if auto-commit is disabled. */
  readonly autoCommitIntervalMs: number | null;
}

export function consumerSettings({ configs }: ConsumerConfig): ConsumerSettings {
  const value = (name: string): number => configNumber(configs, CONSUMER_DEFAULTS, name);
  const text = (name: string): string => configText(configs, CONSUMER_DEFAULTS, name);
  const reset = text('auto.offset.reset');
  return {
    minBytes: value('fetch.min.bytes'),
    maxWaitMs: value('fetch.max.wait.ms'),
    maxBytes: value('fetch.max.bytes'),
    maxPartitionBytes: value('max.partition.fetch.bytes'),
    maxPollRecords: value('max.poll.records'),
    reset: reset === 'earliest' || reset === 'none' || isByDuration(reset) ? reset : 'latest',
    isolation: text('isolation.level') === 'read_committed' ? 'read_committed' : 'read_uncommitted',
    retryBackoffMs: value('retry.backoff.ms'),
    retryBackoffMaxMs: value('retry.backoff.max.ms'),
    requestTimeoutMs: value('request.timeout.ms'),
    apiTimeoutMs: value('default.api.timeout.ms'),
    rackId: text('client.rack'),
  };
}

function isByDuration(reset: string): reset is `by_duration:${string}` {
  return resetDurationMs(reset) !== null;
}

/** The application's poll() timeout. A consumer commits at most once per poll(), however short its interval is. */
const POLL_TIMEOUT_MS = 100;

export function groupSettings({ configs, commit, partitions }: ConsumerConfig, groupId: string): GroupSettings {
  const value = (name: string): number => configNumber(configs, CONSUMER_DEFAULTS, name);
  const assignors = assignorsOf(configText(configs, CONSUMER_DEFAULTS, 'partition.assignment.strategy'));
  const isAutomatic = commit === undefined && configText(configs, CONSUMER_DEFAULTS, 'enable.auto.commit') === 'true';
  return {
    groupId,
    isManual: partitions !== undefined,
    instanceId: partitions === undefined ? (configs['group.instance.id'] ?? null) : null,
    groupProtocol:
      configText(configs, CONSUMER_DEFAULTS, 'group.protocol').toLowerCase() === 'consumer' ? 'consumer' : 'classic',
    remoteAssignor: configs['group.remote.assignor'] ?? null,
    assignors: assignors.map(({ name }) => name),
    // Use the cooperative protocol only if all assignors support it.
    protocol: assignors.every(({ protocols }) => protocols.includes('COOPERATIVE')) ? 'COOPERATIVE' : 'EAGER',
    sessionTimeoutMs: value('session.timeout.ms'),
    // `Simplified:` an interval of 0 would stop virtual time, so it counts as 100 ms.
    heartbeatIntervalMs: value('heartbeat.interval.ms') > 0 ? value('heartbeat.interval.ms') : 100,
    maxPollIntervalMs: value('max.poll.interval.ms'),
    autoCommitIntervalMs: isAutomatic ? Math.max(POLL_TIMEOUT_MS, value('auto.commit.interval.ms')) : null,
  };
}
