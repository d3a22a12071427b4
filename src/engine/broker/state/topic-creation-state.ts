import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerEffect } from '../contract/contract.ts';
import type { ErrorName } from '../../protocol/errors.ts';

/**
 * AutoTopicCreationManager: topics that are made because somebody asked for them. In ZooKeeper mode nothing is forwarded to the controller: whichever broker is
 * asked writes the znodes itself, and the request waits until ZooKeeper has them (createTopicsInZk; forwarding is on only while a cluster migrates to KRaft).
 */
export interface AutoTopicCreation {
  /** Creations under way, oldest first. Nobody begins another of a topic that one of them names. */
  readonly creations: readonly TopicCreation[];
  readonly nextNumber: number;
}

export interface TopicCreation {
  readonly number: number;
  readonly topics: readonly string[];
  readonly asker: CreationAsker;
}

/** Whose request waits: a Metadata request is answered by how it went; another has its answer ready, or none. */
export type CreationAsker =
  | {
      readonly type: 'metadata';
      readonly requestId: number;
      readonly frame: RequestFrameOf<'Metadata'>;
      readonly refused: TopicErrors;
    }
  | { readonly type: 'answer'; readonly answer: Extract<BrokerEffect, { readonly type: 'respond' }> }
  | { readonly type: 'nobody' };

/** What a client is told of topics that it asked for and that are not there. */
export type TopicErrors = Readonly<Record<string, ErrorName>>;
