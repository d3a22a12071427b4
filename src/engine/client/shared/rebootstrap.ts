import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { canConnect, type NetworkClientState } from '../../network-client/network-client.ts';

/** The progress of a client's attempts to get metadata. */
export interface MetadataRecovery {
  /** Whether the client requests metadata from its bootstrap servers instead of the brokers that it knows. */
  readonly usesBootstrap: boolean;
  /** The time of the first attempt since the last success, or null. */
  readonly sinceUs: InstantUs | null;
}

export const NO_RECOVERY: MetadataRecovery = { usesBootstrap: false, sinceUs: null };

/**
 * Returns the recovery state for the next metadata request (NetworkClient.DefaultMetadataUpdater). The client returns
 * to its bootstrap servers if all known brokers are in reconnect backoff (KIP-899), or if it has had no metadata for
 * the trigger time (KIP-1102). `Simplified:` it keeps its connections and cached leaders until the response arrives.
 */
export function recoveryBeforeUpdate(
  metadata: {
    readonly config: { readonly rebootstrapTriggerMs?: number };
    readonly brokers: readonly NodeAddress[];
    readonly recovery: MetadataRecovery;
  },
  net: NetworkClientState,
  nowUs: InstantUs,
): MetadataRecovery {
  const { config, brokers, recovery } = metadata;
  if (config.rebootstrapTriggerMs === undefined || recovery.usesBootstrap) return recovery;
  const sinceUs = recovery.sinceUs ?? nowUs;
  const isOverdue = nowUs - sinceUs > msToUs(config.rebootstrapTriggerMs);
  return { usesBootstrap: isOverdue || brokers.every(({ nodeId }) => !canConnect(net, nodeId, nowUs)), sinceUs };
}
