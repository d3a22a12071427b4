import type { ConfigTexts } from '../configs/config-def.ts';
import type { KafkaServerConfig } from './kafka-server-state.ts';

export const ZOOKEEPER_PORT = 2181;

/** Returns the configs plus the identity and address entries that a server.properties file would have. */
export function serverProperties({
  brokerId,
  rack,
  host,
  port,
  listeners,
  zookeeperServers,
  configs,
}: KafkaServerConfig): ConfigTexts {
  return {
    ...configs,
    'broker.id': String(brokerId),
    'node.id': String(brokerId),
    ...(rack === null ? {} : { 'broker.rack': rack }),
    listeners: `PLAINTEXT://${host}:${port}`,
    ...listeners?.configs,
    'zookeeper.connect': zookeeperServers.map((server) => `${server}:${ZOOKEEPER_PORT}`).join(','),
  };
}
