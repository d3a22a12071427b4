import type { ErrorName } from '../../protocol/errors.ts';

const IRREGULAR: Readonly<Partial<Record<ErrorName, string>>> = {
  TOPIC_ALREADY_EXISTS: 'TopicExistsException',
  INVALID_TOPIC_EXCEPTION: 'InvalidTopicException',
  INVALID_CONFIG: 'InvalidConfigurationException',
  MESSAGE_TOO_LARGE: 'RecordTooLargeException',
  NON_EMPTY_GROUP: 'GroupNotEmptyException',
  REQUEST_TIMED_OUT: 'TimeoutException',
  UNKNOWN_SERVER_ERROR: 'UnknownServerException',
  KAFKA_STORAGE_ERROR: 'KafkaStorageException',
};

/** Returns the name of the Java exception that Kafka's clients throw for an error. */
export function exceptionName(error: ErrorName): string {
  const words = error
    .toLowerCase()
    .split('_')
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1));
  return IRREGULAR[error] ?? `${words.join('')}Exception`;
}
