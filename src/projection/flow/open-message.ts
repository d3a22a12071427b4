import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { encodeFrame } from '../../engine/protocol/frames.ts';
import type { WireMessage } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';
import { messageOf } from '../messages.ts';
import type { MessageView } from '../view.ts';
import type { WhyStep } from '../why/why-view.ts';
import type { DeliveryStatus } from './flow-view.ts';
import { deliveryStatusOf } from './project-flow.ts';
import type { SentMessage } from './recording.ts';
import { kafkaSpans } from './bytes/kafka-spans.ts';
import { zooKeeperBytes, type AnnotatedBytes } from './bytes/zookeeper-bytes.ts';
import { encodeDatabaseMessage, isDatabaseMessage } from '../../engine/protocol/database-messages.ts';

/** The details shown in the message inspector. */
export interface OpenedMessage extends AnnotatedBytes {
  readonly message: MessageView;
  readonly deliveryStatus: DeliveryStatus;
  /** The API version, or null for ZooKeeper messages, which are not versioned. */
  readonly version: number | null;
  /** Kafka's correlation id or ZooKeeper's xid. A response has the same one as its request. */
  readonly number: number | null;
  readonly requestId: number | null;
  readonly responseId: number | null;
  /** The causes of the message, most recent first. Empty if they are too old to find. */
  readonly because: readonly WhyStep[];
}

/** Encodes a message as its sender would, and labels every byte. */
export function encodeWithSpans(message: WireMessage, codecs: Codecs): AnnotatedBytes {
  if (isDatabaseMessage(message)) return { bytes: encodeDatabaseMessage(message), spans: [] };
  if (message.kind !== 'request' && message.kind !== 'response') return zooKeeperBytes(message);
  const bytes = encodeFrame(message);
  return { bytes, spans: kafkaSpans(bytes, message, codecs) };
}

export function openMessage(
  world: World,
  sent: SentMessage,
  because: readonly WhyStep[],
  nowUs: InstantUs,
): OpenedMessage {
  const { message, request, answer } = sent;
  const packet = {
    ...sent,
    kind: 'data',
    sequence: 0,
    sizeBytes: message.sizeBytes,
    fromSocket: 0,
    toSocket: 0,
    port: 0,
  } as const;
  const deliveryStatus = deliveryStatusOf(sent, nowUs);
  const isKafka = message.kind === 'request' || message.kind === 'response';
  return {
    ...encodeWithSpans(message, world.codecs),
    message: { ...messageOf(world, packet, message, deliveryStatus === 'held'), id: sent.id },
    deliveryStatus,
    version: isKafka ? message.version : null,
    number: isKafka ? message.correlationId : 'xid' in message ? message.xid : null,
    requestId: request?.id ?? null,
    responseId: answer !== null && answer.sentUs < nowUs ? answer.id : null,
    because,
  };
}
