import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerEffect } from '../contract/contract.ts';
import type { ErrorName } from '../../protocol/errors.ts';

/**
 * Tracks automatic topic creation (AutoTopicCreationManager). In ZooKeeper mode nothing is forwarded to the controller:
 * the broker that receives the request writes the znodes itself, and the request waits for that write
 * (createTopicsInZk). Forwarding is enabled only during a migration to KRaft.
 */
export interface AutoTopicCreation {
  /** The creations in progress, oldest first. A topic is never in two of them at once. */
  readonly creations: readonly TopicCreation[];
  readonly nextNumber: number;
}

export interface TopicCreation {
  readonly number: number;
  readonly topics: readonly string[];
  readonly requester: CreationRequester;
}

/**
 * Identifies the request waiting for a creation. A Metadata response depends on the outcome; any other response is
 * prepared in advance.
 */
export type CreationRequester =
  | {
      readonly type: 'metadata';
      readonly requestId: number;
      readonly frame: RequestFrameOf<'Metadata'>;
      readonly refused: TopicErrors;
    }
  | { readonly type: 'answer'; readonly response: Extract<BrokerEffect, { readonly type: 'respond' }> }
  | { readonly type: 'nobody' };

/** Lists the requested topics that do not exist, with the error returned to the client. */
export type TopicErrors = readonly { readonly topic: string; readonly error: ErrorName }[];
