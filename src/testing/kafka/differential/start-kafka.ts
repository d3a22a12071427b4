import type { Release } from '../../../engine/kernel/release.ts';
import { withLauncher, type SingleNode } from '../launcher.ts';
import { propertyLines } from '../server-properties.ts';
import { brokerConfigs } from './cluster-setup.ts';
import { SocketBroker } from './socket-broker.ts';

/** Runs `run` against a new single-node Kafka that has been warmed up, and then kills that Kafka. */
export function withKafka(
  release: Release,
  folder: string,
  run: (broker: SocketBroker, node: SingleNode) => Promise<void>,
  configs: Readonly<Record<string, string>> = brokerConfigs(release),
): Promise<void> {
  return withLauncher(release, folder, async (kafka) => {
    const node = await kafka.prepareSingleNode(propertyLines(configs));
    await kafka.start(node);
    const broker = new SocketBroker('Kafka', release, node.port);
    await broker.warmUp();
    await run(broker, node);
  });
}
