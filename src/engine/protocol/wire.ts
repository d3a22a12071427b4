import type { ApiName, RequestBodies, ResponseBodies } from './generated/apis.ts';
import type { ZooKeeperMessage } from './zookeeper-messages.ts';
import type { ErrorName } from './errors.ts';
import type { DatabaseMessage } from './database-messages.ts';

/** A Kafka request on a connection. `sizeBytes` is the encoded size with its int32 prefix and header. */
export type RequestFrame = { [Api in ApiName]: RequestFrameOf<Api> }[ApiName];
export interface RequestFrameOf<Api extends ApiName> {
  readonly kind: 'request';
  readonly api: Api;
  readonly version: number;
  readonly correlationId: number;
  readonly clientId: string;
  readonly body: RequestBodies[Api];
  readonly sizeBytes: number;
  /** The machine of a simulated client that has another `client.id`. It is only for traces, and is not part of the bytes. */
  readonly machineName?: string;
  /** Makes the server fail the request. It is set by `injectFault` and is not part of the bytes. */
  readonly injectedError?: ErrorName;
  /** The position of the topic that the injected error is aimed at, or -1 for all topics. */
  readonly injectedTopicIndex?: number;
}

/** A Kafka response. Responses arrive in request order on each connection. */
export type ResponseFrame = { [Api in ApiName]: ResponseFrameOf<Api> }[ApiName];
export interface ResponseFrameOf<Api extends ApiName> {
  readonly kind: 'response';
  readonly api: Api;
  readonly version: number;
  readonly correlationId: number;
  readonly body: ResponseBodies[Api];
  readonly sizeBytes: number;
}

/** Any message sent between processes. */
export type WireMessage = RequestFrame | ResponseFrame | ZooKeeperMessage | DatabaseMessage;

/** Returns the sender's name in trace events: the machine of a simulated client, or the `client.id` of a real one. */
export function senderName(frame: Pick<RequestFrame, 'clientId' | 'machineName'>): string {
  return frame.machineName ?? frame.clientId;
}
