import type { CommandResult, PartitionDescription } from '../../engine/client/command-result.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { UsageError } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { PORT, request, waitForPropagation } from './admin-tools.ts';
import type { KcatOptions } from './kcat-options.ts';
import type { Process } from './process.ts';

const UNKNOWN_TOPIC = 'Broker: Unknown topic or partition';
const NO_LEADER = 'Broker: Leader not available';

interface Metadata {
  /** The topic that `-t` names, if any. */
  readonly query: string | undefined;
  readonly originId: number;
  readonly controllerId: number;
  readonly brokerIds: readonly number[];
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly PartitionDescription[] }[];
}

/** Implements `kcat -L` with the admin client's requests, so it does not create the topic that it names. */
export async function listWithKcat({ flags }: KcatOptions, process: Process): Promise<ExitStatus> {
  await waitForPropagation(process);
  const query = flags.get('t');
  const { brokerIds } = await resultOf(process, { type: 'describeCluster' }, 'brokers');
  const { topics: existing } = await resultOf(process, { type: 'listTopics' }, 'topics');
  const names = query === undefined ? existing : [query];
  const known = names.filter((name) => existing.includes(name));
  const { partitions } =
    known.length === 0
      ? { partitions: [] }
      : await resultOf(process, { type: 'describeTopics', topics: known }, 'partitions');
  const { run, metadata: cluster } = process.host.view();
  const [originId = -1] = brokerIds;
  const metadata: Metadata = {
    query,
    originId,
    // Clients cannot reach a KRaft controller, so a broker names any live broker in its place.
    controllerId: run.mode === 'kraft' ? originId : (cluster.controller ?? -1),
    brokerIds,
    topics: names.map((topic) => ({ topic, partitions: partitions.filter((one) => one.topic === topic) })),
  };
  if (flags.has('J')) process.write(asJson(metadata));
  else for (const line of asText(metadata)) process.out(line);
  return 0;
}

async function resultOf<Kind extends CommandResult['kind']>(
  process: Process,
  command: Command,
  kind: Kind,
): Promise<Extract<CommandResult, { kind: Kind }>> {
  const response = await request(process, command);
  if (response.ok && response.result.kind === kind) return response.result as Extract<CommandResult, { kind: Kind }>;
  throw new UsageError(`% ERROR: Failed to acquire metadata: ${response.ok ? response.text : response.message}`);
}

function addressOf(brokerId: number): string {
  return `${brokerHost(brokerId)}:${PORT}`;
}

function asText({ query, originId, controllerId, brokerIds, topics }: Metadata): readonly string[] {
  return [
    `Metadata for ${query ?? 'all topics'} (from broker ${originId}: ${addressOf(originId)}/${originId}):`,
    ` ${brokerIds.length} brokers:`,
    ...brokerIds.map((id) => `  broker ${id} at ${addressOf(id)}${id === controllerId ? ' (controller)' : ''}`),
    ` ${topics.length} topics:`,
    ...topics.flatMap(({ topic, partitions }) => [
      `  topic "${topic}" with ${partitions.length} partitions:${partitions.length === 0 ? ` ${UNKNOWN_TOPIC}` : ''}`,
      ...partitions.map(
        ({ partition, leader, replicas, isr }) =>
          `    partition ${partition}, leader ${leader}, replicas: ${replicas.join(',')}, isrs: ${isr.join(',')}${leader < 0 ? `, ${NO_LEADER}` : ''}`,
      ),
    ]),
  ];
}

function asJson({ query, originId, controllerId, brokerIds, topics }: Metadata): string {
  return JSON.stringify({
    originating_broker: { id: originId, name: `${addressOf(originId)}/${originId}` },
    query: { topic: query ?? '*' },
    controllerid: controllerId,
    brokers: brokerIds.map((id) => ({ id, name: addressOf(id) })),
    topics: topics.map(({ topic, partitions }) => ({
      topic,
      ...(partitions.length === 0 && { error: UNKNOWN_TOPIC }),
      partitions: partitions.map(({ partition, leader, replicas, isr }) => ({
        partition,
        ...(leader < 0 && { error: NO_LEADER }),
        leader,
        replicas: replicas.map((id) => ({ id })),
        isrs: isr.map((id) => ({ id })),
      })),
    })),
  });
}
