import type { MetadataAndNetwork } from '../engine/client/shared/metadata.ts';
import { consumerInProcess, producerInProcess } from '../engine/machine/process-kinds.ts';
import { nodeOf } from '../engine/network-client/network-client.ts';
import type { World } from '../engine/world/world-state.ts';

/**
 * Returns the clients that cannot refresh their metadata because two silent brokers take turns timing out.
 *
 * Kafka's client opens no connection for metadata while another is being set up (NetworkClient.leastLoadedNode). Suppose
 * that its cached leaders, brokers 1 and 3, both go silent, and that it has no connection to broker 2. It retries both
 * leaders, and whenever one attempt times out, the other is still pending. It therefore tries broker 2 only if both
 * happen to be in their reconnect backoff at once, or when it returns to its bootstrap servers (KIP-1102).
 */
export function starvedClients({ runners }: World, failedHosts: readonly string[]): readonly string[] {
  return runners.flatMap(({ environment, state: { process } }) => {
    const clients =
      process.state?.kind === 'shareConsumer'
        ? [process.state.state]
        : [producerInProcess(process.state), consumerInProcess(process.state)];
    const isAffected = clients.some((client) => client !== null && isStarved(client, failedHosts));
    return process.status === 'running' && isAffected ? [environment.spec.host] : [];
  });
}

function isStarved({ metadata, net }: MetadataAndNetwork, failedHosts: readonly string[]): boolean {
  const open = metadata.brokers
    .flatMap(({ nodeId }) => nodeOf(net, nodeId) ?? [])
    .filter(({ status }) => status !== 'disconnected');
  // The first failure is that of the old connection, so a second one means that a new attempt has timed out too.
  const areAllRetries = open.every(({ address, failures }) => failedHosts.includes(address.host) && failures >= 2);
  return metadata.needsUpdate && !metadata.recovery.usesBootstrap && open.length >= 2 && areAllRetries;
}
