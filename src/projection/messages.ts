import type { Packet } from '../engine/machine/contract.ts';
import { BATCH_OVERHEAD_BYTES, baseOffset, lastOffset, recordCount } from '../engine/protocol/record-batch.ts';
import type { RequestFrame, ResponseFrame, WireMessage } from '../engine/protocol/wire.ts';
import type { ZooKeeperMessage } from '../engine/protocol/zookeeper-messages.ts';
import { programOf } from '../engine/machine/runner.ts';
import type { World } from '../engine/world/world-state.ts';
import { unusualLinksOf } from './links.ts';
import { memoize } from './memoize.ts';
import { messageCountOf, type MessageKind, type MessageView, type View } from './view.ts';
import { isMetadataFetch, metadataChangesIn } from './metadata-fetch.ts';
import { consumerOfProgram } from '../engine/machine/process-kinds.ts';
import { totalSize } from '../engine/protocol/offset-ranges.ts';
import { isDatabaseMessage, type DatabaseMessage } from '../engine/protocol/database-messages.ts';

const MESSAGE_LIMIT = 500;
/** ZooKeeper pings, which are too frequent to draw. */
const PING_KINDS: readonly ZooKeeperMessage['kind'][] = ['zkPing', 'zkPong', 'zabPing', 'zabPong'];
const SEQUENCE_SPAN = 4294967296;

export interface Messages {
  readonly messages: readonly MessageView[];
  readonly unseenMessageCount: number;
}

/** Returns the messages in flight between machines, in order of arrival. */
export function messagesOf(world: World): Messages {
  const found: MessageView[] = [];
  let count = 0;
  const add = (packet: Packet, held: boolean): void => {
    const message = shownMessageOf(packet);
    if (message === null) return;
    count += 1;
    if (found.length < MESSAGE_LIMIT || isAdminPacket(world, packet))
      found.push(messageOf(world, packet, message, held));
  };
  for (const runner of world.runners) {
    for (const event of runner.heap.items) if (event.input.type === 'packet') add(event.input.packet, false);
    for (const { link } of unusualLinksOf(runner)) for (const packet of link.held) add(packet, true);
  }
  found.sort((a, b) => a.arrivesUs - b.arrivesUs || a.id - b.id);
  return { messages: found, unseenMessageCount: count - found.length };
}

/** Returns a packet's message, or null if it is not drawn. */
function shownMessageOf({ message, from, to }: Packet): WireMessage | null {
  return message === null || from === to || isDatabaseMessage(message) || isPing(message) ? null : message;
}

/**
 * Returns a view that lists only admin client messages and counts the rest. Dialogs use those messages to show what a
 * command is waiting for.
 */
export function withAdminMessagesOnly(view: View): View {
  const messages = view.messages.filter(({ from, to }) => view.admins.some(({ host }) => host === from || host === to));
  return { ...view, messages, unseenMessageCount: messageCountOf(view) - messages.length };
}

function isAdminPacket({ runners }: World, { from, to }: Packet): boolean {
  return [runners[from], runners[to]].some((runner) => runner !== undefined && programOf(runner).kind === 'admin');
}

/** KRaft's equivalents of pings are broker heartbeats, and metadata fetches that bring no change. */
function isPing(message: Exclude<WireMessage, DatabaseMessage>): boolean {
  if (message.kind !== 'request' && message.kind !== 'response') return PING_KINDS.includes(message.kind);
  if (message.api === 'BrokerHeartbeat') return true;
  return (
    message.api === 'Fetch' &&
    isMetadataFetch(message) &&
    (message.kind === 'request' || metadataChangesIn(message) === null)
  );
}

/** Returns an id that is stable across frames and unique within a run. */
export function messageId({ from, sequence }: Packet): number {
  return from * SEQUENCE_SPAN + sequence;
}

/** Returns the view of one message. */
export function messageOf(world: World, packet: Packet, message: WireMessage, held: boolean): MessageView {
  const { hosts } = world.topology;
  return messageBetween(
    packet,
    message,
    hosts[packet.from] ?? '',
    hosts[packet.to] ?? '',
    kindBetween(world, packet),
    held,
  );
}

/** Cached per packet, because a packet stays in flight for many frames. */
const messageBetween = memoize(
  (
    packet: Packet,
    message: WireMessage,
    from: string,
    to: string,
    control: MessageKind,
    held: boolean,
  ): MessageView => {
    const entry = describe(message);
    return {
      id: messageId(packet),
      kind: entry.kind === 'control' ? control : entry.kind,
      from,
      to,
      sentUs: packet.sentUs,
      arrivesUs: packet.arrivesUs,
      label: entry.label,
      api: entry.api,
      answer: message.kind === 'response' || message.kind === 'zkReply',
      held,
      sizeBytes: message.sizeBytes,
    };
  },
);

/**
 * Returns the message kind implied by the endpoints. Messages between a client and a broker use the client's kind, and
 * so its colour, instead of `control`.
 */
export function kindBetween(world: World, packet: Pick<Packet, 'from' | 'to'>): 'produce' | 'fetch' | 'control' {
  for (const rank of [packet.from, packet.to]) {
    const runner = world.runners[rank];
    const program = runner === undefined ? null : programOf(runner);
    if (program?.kind === 'producer') return 'produce';
    if (consumerOfProgram(program) !== null || program?.kind === 'shareConsumer') return 'fetch';
  }
  return 'control';
}

interface MessageDescription {
  readonly kind: MessageKind;
  readonly label: string;
  readonly api: string;
}

function describe(message: WireMessage): MessageDescription {
  if (message.kind === 'request') return describeRequest(message);
  if (message.kind === 'response') return describeResponse(message);
  if (isDatabaseMessage(message)) return { kind: 'control', label: 'SQL', api: 'SQL' };
  return { kind: 'zk', label: zooKeeperLabel(message), api: message.kind };
}

function describeRequest(frame: RequestFrame): MessageDescription {
  const entry = (kind: MessageKind, label: string): MessageDescription => ({ kind, label, api: frame.api });
  switch (frame.api) {
    case 'Produce':
      return entry(
        'produce',
        `Produce ×${frame.body.topicData.reduce((count, topic) => count + topic.partitionData.length, 0)}`,
      );
    case 'Fetch':
      return entry(
        isMetadataFetch(frame) ? 'control' : 'fetch',
        `Fetch ${frame.body.topics[0]?.partitions[0]?.fetchOffset ?? ''}`.trim(),
      );
    case 'LeaderAndIsr': {
      const parts = frame.body.topicStates.flatMap((topic) => topic.partitionStates);
      return entry('control', `LeaderAndIsr epoch ${parts.reduce((max, part) => Math.max(max, part.leaderEpoch), 0)}`);
    }
    default:
      return entry(kindOfOther(frame), frame.api);
  }
}

function describeResponse(frame: ResponseFrame): MessageDescription {
  const entry = (kind: MessageKind, label: string): MessageDescription => ({ kind, label, api: frame.api });
  const acquired =
    frame.api === 'ShareFetch'
      ? frame.body.responses.flatMap(({ partitions }) => partitions.flatMap(({ acquiredRecords }) => acquiredRecords))
      : [];
  const acquiredCount = totalSize(acquired);
  if (acquiredCount > 0)
    return entry('data', acquiredCount === 1 ? String(acquired[0]?.firstOffset) : `×${acquiredCount}`);
  switch (frame.api) {
    case 'Produce':
      return entry(
        'produce',
        frame.body.responses.some((topic) => topic.partitionResponses.some((part) => part.errorCode !== 0))
          ? 'refused'
          : 'ack',
      );
    case 'Fetch': {
      if (isMetadataFetch(frame)) return entry('control', metadataChangesIn(frame) ?? 'metadata');
      const parts = frame.body.responses.flatMap((topic) => topic.partitions);
      const sources = parts
        .map((part) => (part.records ?? []).filter((batch) => batch.length >= BATCH_OVERHEAD_BYTES))
        .filter((some) => some.length > 0);
      const batches = sources.flat();
      const first = batches[0];
      const last = batches[batches.length - 1];
      if (first === undefined || last === undefined) {
        const answered = parts.find((part) => part.errorCode === 0);
        return entry(
          'fetch',
          errorOf(frame) !== 0 || (answered === undefined && parts.length > 0)
            ? 'refused'
            : `HW ${answered?.highWatermark ?? ''}`.trim(),
        );
      }
      const from = baseOffset(first);
      const to = lastOffset(last);
      // Offsets from several partitions do not form a range, so show a count.
      const count = batches.reduce((sum, batch) => sum + recordCount(batch), 0);
      return entry('data', sources.length > 1 ? `×${count}` : from === to ? String(from) : `${from}–${to}`);
    }
    default:
      return entry(kindOfOther(frame), `${frame.api} ${errorOf(frame) === 0 ? '✓' : 'refused'}`);
  }
}

/** Returns the top-level error code of a response, or 0 if there is none. */
export function errorOf({ body }: ResponseFrame): number {
  return 'errorCode' in body && typeof body.errorCode === 'number' ? body.errorCode : 0;
}

function kindOfOther({ api }: RequestFrame | ResponseFrame): MessageKind {
  return api === 'OffsetForLeaderEpoch' || api === 'ListOffsets' || api === 'ShareFetch' ? 'fetch' : 'control';
}

function zooKeeperLabel(message: ZooKeeperMessage): string {
  switch (message.kind) {
    case 'zkRequest':
      return message.operation.op;
    case 'zkReply':
      return message.result.error ?? 'ok';
    case 'zkWatchEvent':
      return `watch ${message.event}`;
    case 'zabNotification':
      return `vote ${message.vote.leader}`;
    case 'zabProposal':
      return `proposal ${(message.transaction.zxid % SEQUENCE_SPAN).toString(16)}`;
    case 'zabCommit':
      return `commit ${(message.zxid % SEQUENCE_SPAN).toString(16)}`;
    case 'zabAck':
      return `ack ${(message.zxid % SEQUENCE_SPAN).toString(16)}`;
    default:
      return message.kind.replace(/^(zk|zab)/, '');
  }
}
