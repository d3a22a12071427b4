import { LISTENER_CONFIGS } from '../../engine/networks/listeners.ts';
import type { NetworkBrokerView } from '../../projection/network-view.ts';

/** Returns a broker's published ports and listener configs as the lines of a Compose service with Apache's image. */
export function composeLines({ ports, configs }: NetworkBrokerView): readonly string[] {
  const variables = LISTENER_CONFIGS.flatMap((name) =>
    name in configs ? `  KAFKA_${name.toUpperCase().replaceAll('.', '_')}: ${JSON.stringify(configs[name])}` : [],
  );
  return [`ports: ${JSON.stringify(ports)}`, 'environment:', ...variables];
}
