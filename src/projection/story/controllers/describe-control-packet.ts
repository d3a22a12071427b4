import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { Packet } from '../../../engine/machine/contract.ts';
import type { WireMessage } from '../../../engine/protocol/wire.ts';
import type { World } from '../../../engine/world/world-state.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { StoryWatch } from '../story-view.ts';
import { controlPart } from './control-part.ts';
import { describeEnsembleMessage } from './describe-ensemble.ts';
import { describeAdminMessage, describeRaftMessage } from './describe-raft.ts';

const RESPONSE_KINDS: ReadonlySet<WireMessage['kind']> = new Set([
  'response',
  'zkReply',
  'zkWatchEvent',
  'zkConnected',
  'zabAck',
]);

/** The names that ZooKeeper's source has for the messages that are no operation. */
const ZOOKEEPER_NAMES: Readonly<Partial<Record<WireMessage['kind'], string>>> = {
  zkPing: 'ping',
  zkWatchEvent: 'WatcherEvent',
  zkConnected: 'Connect',
  zabProposal: 'PROPOSAL',
  zabAck: 'ACK',
  zabCommit: 'COMMIT',
  zabNotification: 'Notification',
};

/** Returns null if Controllers does not draw the packet. */
export function describeControlPacket(
  world: World,
  { focus }: StoryWatch,
  packet: Packet,
  sentUs: InstantUs,
): DescribedPacket | null {
  const { message } = packet;
  if (message === null) return null;
  const isResponse = RESPONSE_KINDS.has(message.kind);
  const [clientRank, serverRank] = isResponse ? [packet.to, packet.from] : [packet.from, packet.to];
  const [runner, server = ''] = [world.runners[clientRank], world.topology.hosts[serverRank]];
  const program = runner?.environment.spec.process.kind;
  if (runner === undefined) return null;
  let described: ControlMessage | null = null;
  if (program === 'kraft') described = describeRaftMessage(message);
  else if (program === 'admin') described = describeAdminMessage(message, world.runners[serverRank]);
  else if (program === 'kafka' || program === 'zooKeeper')
    described = describeEnsembleMessage({ world, runner, focus }, message);
  if (described === null) return null;
  const isKafka = message.kind === 'request' || message.kind === 'response';
  const operation = 'operation' in described ? described.operation.op : '';
  return {
    packet,
    sentUs,
    client: runner.environment.spec.host,
    server,
    isResponse,
    api: isKafka ? message.api : (ZOOKEEPER_NAMES[message.kind] ?? operation),
    exchange: isKafka
      ? `${clientRank} ${isResponse ? packet.toSocket : packet.fromSocket} ${message.correlationId}`
      : null,
    parts: [controlPart(described)],
  };
}
