import { clientIdOf } from '../client/shared/client-configs.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';

/** Returns the `client.id`s that a simulated client has configured, other than its name. A processor can have two. */
export function configuredClientIds({ kind, config }: ProcessSpec): readonly string[] {
  if (kind === 'processor' || kind === 'application') return ownIds([config.consumer, config.producer]);
  return kind === 'producer' || kind === 'consumer' || kind === 'shareConsumer' ? ownIds([config]) : [];
}

function ownIds(clients: readonly Parameters<typeof clientIdOf>[0][]): readonly string[] {
  return [...new Set(clients.filter((client) => clientIdOf(client) !== client.clientId).map(clientIdOf))];
}
