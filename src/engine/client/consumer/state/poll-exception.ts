import { topicOf, type ClientMetadata } from '../../shared/metadata.ts';
import type { ClientException } from './application-state.ts';
import type { ConsumedPartition, ConsumerScope, Work } from './consumer-state.ts';

/** Makes the current or the next poll() throw. Only the first exception counts, and none once close() was called. */
export function throwFromPoll({ state }: Work, exception: ClientException): void {
  const { application } = state;
  if (application.exception === null && application.status !== 'closing')
    state.application = { ...application, exception };
}

export function traceFetchFailure(
  { state, scope }: Work,
  { topic, partition }: ConsumedPartition,
  error: string,
): void {
  scope.effects.push({
    type: 'trace',
    event: { type: 'FetchFailed', client: state.config.clientId, topic, partition, error },
  });
}

/** Makes poll() throw for a batch that cannot be read, because fetching the same bytes again would not help. */
export function throwCorruptRecord(work: Work, part: ConsumedPartition): void {
  traceFetchFailure(work, part, 'CORRUPT_MESSAGE');
  throwFromPoll(work, {
    error: 'KafkaException',
    message: `Encountered corrupt message when fetching offset ${part.position} for topic-partition ${part.topic}-${part.partition}`,
  });
}

/** Returns the exception for the topics whose names the brokers reject, or null (Metadata.checkInvalidTopics). */
export function invalidTopicException(metadata: ClientMetadata, topics: readonly string[]): ClientException | null {
  const invalid = topics.filter((name) => topicOf(metadata, name)?.error === 'INVALID_TOPIC_EXCEPTION');
  return invalid.length === 0
    ? null
    : { error: 'InvalidTopicException', message: `Invalid topics: [${invalid.join(', ')}]` };
}

/** Returns the exit of an application whose close() has returned, after SIGTERM or after an exception. */
export function exitEffect(exception: ClientException | null): ConsumerScope['effects'][number] {
  return exception === null
    ? { type: 'exit', code: 143, reason: 'SIGTERM' }
    : { type: 'exit', code: 1, reason: `${exception.error}: ${exception.message}` };
}
