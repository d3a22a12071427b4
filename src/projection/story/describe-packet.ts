import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { brokerOfProgram, consumerOfProgram } from '../../engine/machine/process-kinds.ts';
import { programOf } from '../../engine/machine/runner.ts';
import type { RequestFrame, ResponseFrame, WireMessage } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';
import { isMetadataFetch } from '../metadata-fetch.ts';
import { describeControl, describeZooKeeper } from './describe-control.ts';
import { describeCoordination } from './describe-groups.ts';
import { describeRecordsRequest, describeRecordsResponse } from './describe-records.ts';
import { drawsBrokers, isWatched, partOf, type MessageEnds, type MessagePart } from './message-part.ts';
import type { StoryWatch } from './story-view.ts';
import { isDatabaseMessage } from '../../engine/protocol/database-messages.ts';
import { describeConnection } from './describe-connection.ts';

/** A message on a link that the stage draws. */
export interface DescribedPacket {
  readonly packet: Packet;
  /** When it left. For a packet that a cut link has held, this is later than `packet.sentUs`. */
  readonly sentUs: InstantUs;
  readonly client: HostName;
  readonly server: HostName;
  readonly isResponse: boolean;
  readonly api: string;
  /** This pairs a Kafka response with its request. It is null for ZooKeeper. */
  readonly exchange: string | null;
  /** A response lists only what it says beyond answering, so it may have none. */
  readonly parts: readonly MessagePart[];
}

/** Returns null if the stage does not draw the packet. `world` must be close to the time at which it was sent. */
export function describePacket(
  world: World,
  watch: StoryWatch,
  packet: Packet,
  sentUs: InstantUs,
): DescribedPacket | null {
  const { message } = packet;
  if (message === null) return null;
  const isResponse = message.kind === 'response' || message.kind === 'zkWatchEvent';
  const [clientRank, serverRank] = isResponse ? [packet.to, packet.from] : [packet.from, packet.to];
  const [runner, server = ''] = [world.runners[clientRank], world.topology.hosts[serverRank]];
  if (runner === undefined) return null;
  const socketId = isResponse ? packet.toSocket : packet.fromSocket;
  const parts =
    watch.stage === 'network'
      ? describeConnection(runner, socketId, message)
      : partsOf({ world, watch, client: runner, server }, message);
  if (parts === null || (parts.length === 0 && message.kind !== 'response')) return null;
  const isKafka = message.kind === 'request' || message.kind === 'response';
  return {
    packet,
    sentUs,
    client: runner.environment.spec.host,
    server,
    isResponse,
    api: isKafka ? message.api : zooKeeperApi(message),
    exchange: isKafka ? `${clientRank} ${socketId} ${message.correlationId}` : null,
    parts: parts.filter(({ key }) => key === null || isWatched(watch, key)),
  };
}

function partsOf(ends: MessageEnds, message: WireMessage): readonly MessagePart[] | null {
  const { watch, client } = ends;
  const program = programOf(client);
  const isBroker = brokerOfProgram(program) !== null;
  const isDrawn =
    (isBroker && watch.stage !== 'producer') || (watch.clients?.includes(client.environment.spec.host) ?? true);
  if (!isDrawn || isDatabaseMessage(message) || (!isBroker && program.kind === 'kraft')) return null;
  if (program.kind === 'admin' && !(watch.stage === 'disk' && 'api' in message && message.api === 'Fetch')) return null;
  const hasBrokers = drawsBrokers(watch.stage);
  if (message.kind !== 'request' && message.kind !== 'response')
    return isBroker && hasBrokers ? describeZooKeeper(ends, message) : null;
  if (isBroker && hasBrokers === (message.api === 'WriteTxnMarkers')) return null;
  if (watch.stage === 'producer' && message.api !== 'Produce') return null;
  if (message.api === 'Fetch' && isMetadataFetch(message)) return describeControl(ends, message);
  const records =
    message.kind === 'request' ? describeRecordsRequest(ends, message) : describeRecordsResponse(ends, message);
  if (records !== null) return records.filter(({ key }) => key !== null && isWatched(watch, key));
  if (isBroker) return describeControl(ends, message);
  if (message.api === 'Metadata') return describeMetadata(watch, message);
  if (hasBrokers || program.kind === 'external') return [];
  const topic = program.kind === 'shareConsumer' ? program.config.topic : consumerOfProgram(program)?.topic;
  return topic === undefined || watch.topics.includes(topic) ? describeCoordination(ends, message) : null;
}

/** A response has a part for each thing that could be new to the client, of which `MetadataSteps` keeps at most one. */
function describeMetadata(watch: StoryWatch, frame: RequestFrame | ResponseFrame): readonly MessagePart[] {
  if (frame.api !== 'Metadata') return [];
  if (frame.kind === 'request') return [partOf({ link: 'metadata', kind: 'findLeader' })];
  const focusTopic = parsePartitionName(watch.focus).topic;
  return frame.body.topics.flatMap(({ name, partitions }) => [
    ...partitions.map(({ partitionIndex, leaderId: leader }) =>
      partOf({ link: 'metadata', kind: 'leaderIs', leader }, `${name}-${partitionIndex}`),
    ),
    ...(name === focusTopic ? [partOf({ link: 'metadata', kind: 'partitionCount', count: partitions.length })] : []),
  ]);
}

function zooKeeperApi(message: WireMessage): string {
  if (message.kind === 'zkRequest') return message.operation.op;
  return message.kind === 'zkPing' ? 'ping' : 'WatcherEvent';
}
