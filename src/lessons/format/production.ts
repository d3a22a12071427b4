import type { LocalizedText } from '../../engine/kernel/language.ts';

export const KAFKA_SITE = 'https://kafka.apache.org/';
/** Kafka documents a controller's configs with the broker's, but in KRaft mode only the controllers' values count. */
export const CONFIG_OWNERS = ['broker', 'controller', 'topic', 'producer', 'consumer', 'group'] as const;

/** "In production", the end of a lesson: a few sentences of advice without expressions, and what they refer to. */
export interface Production extends LocalizedText {
  readonly configs?: readonly ProductionConfig[];
  /** An expression for lines to copy. It is evaluated when the goals are reached, so they are the learner's own solution. */
  readonly recipe?: string;
  /** Lines of Java. */
  readonly code?: readonly string[];
  /** Shell commands, which also run in the terminal on the lesson's cluster. */
  readonly commands?: readonly string[];
  /** The names of metrics, such as `UnderReplicatedPartitions`. */
  readonly metrics?: readonly string[];
  /** Phrases to search for in a log or an exception. */
  readonly logs?: readonly string[];
  /** The address of a page of Kafka's documentation, after `KAFKA_SITE`. */
  readonly link: string;
}

export interface ProductionConfig {
  readonly of: (typeof CONFIG_OWNERS)[number];
  readonly name: string;
  /** The value that the advice recommends, if any. */
  readonly value?: string;
  /** The default in Kafka 4 and its Java clients. Leave it out if there is none. */
  readonly default?: string;
}
