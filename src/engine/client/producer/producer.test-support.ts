import type { Codecs } from '../../kernel/codecs.ts';
import { batchValues, TOPIC, type TestBrokers } from '../shared/brokers.test-support.ts';
import {
  newTestCluster,
  type Handler,
  type ReceivedRequest,
  type TestCluster,
} from '../shared/cluster.test-support.ts';
import type { ClientTrace } from '../trace.ts';
import { producerClient, type ProducerCommand, type ProducerConfig, type ProducerState } from './producer-client.ts';

export type Cluster = TestCluster<ProducerState, ProducerCommand>;
export interface Setup {
  readonly configs?: Readonly<Record<string, string>>;
  readonly workload?: Partial<ProducerConfig['workload']>;
  readonly handler?: Handler;
  readonly codecs?: Codecs;
}

export function start(brokers: TestBrokers, setup: Setup = {}): Cluster {
  const bootstrap = brokers.brokerIds.map((id) => ({ host: `b${id}`, port: 9092 }));
  const workload = { topic: TOPIC, recordsPerSecond: 0, keyCount: 0, valueBytes: 0, ...setup.workload };
  const config: ProducerConfig = { clientId: 'producer-1', bootstrap, configs: setup.configs ?? {}, workload };
  const cluster = newTestCluster<ProducerConfig, ProducerState, ProducerCommand>(
    producerClient,
    config,
    setup.handler ?? brokers.handler,
    setup.codecs,
  );
  cluster.runUntilMs(100);
  return cluster;
}

export function put(
  cluster: Cluster,
  value: string,
  to: { readonly partition?: number | null; readonly key?: string } = {},
): void {
  const partition = to.partition === undefined ? 0 : to.partition;
  cluster.command({
    type: 'produce',
    client: 'producer-1',
    topic: TOPIC,
    partition,
    key: to.key ?? null,
    value,
    commandId: 1,
  });
}

export function traced<Type extends ClientTrace['type']>(
  cluster: Cluster,
  type: Type,
): (Extract<ClientTrace, { type: Type }> & { readonly atMs: number })[] {
  const isWanted = (event: ClientTrace): event is Extract<ClientTrace, { type: Type }> => event.type === type;
  return cluster.events.flatMap(({ atMs, event }) => (isWanted(event) ? [{ ...event, atMs }] : []));
}

export function produces(
  cluster: Cluster,
): { readonly atMs: number; readonly nodeId: number; readonly batches: readonly (readonly string[])[] }[] {
  return cluster.requests.flatMap(({ frame, nodeId, atUs }: ReceivedRequest) => {
    if (frame.api !== 'Produce') return [];
    const batches = frame.body.topicData.flatMap((topic) =>
      topic.partitionData.flatMap((data) => (data.records ?? []).map(batchValues)),
    );
    return [{ atMs: atUs / 1000, nodeId, batches }];
  });
}

/** Returns a handler that never responds to Produce. */
export function ignoreProduce(brokers: TestBrokers): Handler {
  return (request) => (request.frame.api === 'Produce' ? { kind: 'silent' } : brokers.handler(request));
}
