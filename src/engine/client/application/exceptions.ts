import type { ClientException } from '../consumer/state/application-state.ts';
import type { CaughtType } from './statements.ts';

/** The errors whose exceptions are not named after them (org.apache.kafka.common.protocol.Errors). */
const IRREGULAR_NAMES: Readonly<Record<string, string>> = {
  CORRUPT_MESSAGE: 'CorruptRecordException',
  MESSAGE_TOO_LARGE: 'RecordTooLargeException',
  OUT_OF_ORDER_SEQUENCE_NUMBER: 'OutOfOrderSequenceException',
  RECORD_LIST_TOO_LARGE: 'RecordBatchTooLargeException',
  REQUEST_TIMED_OUT: 'TimeoutException',
  INVALID_PRODUCER_ID_MAPPING: 'InvalidPidMappingException',
};

/** Returns the Java class for a protocol error, such as `ProducerFencedException`. A class name stays as it is. */
export function exceptionName(error: string): string {
  if (!/^[A-Z_]+$/.test(error)) return error;
  const words = error.replace(/_(EXCEPTION|ERROR)$/, '').split('_');
  const name = words.map((word) => word.charAt(0) + word.slice(1).toLowerCase()).join('');
  return IRREGULAR_NAMES[error] ?? `${name}Exception`;
}

export function illegalState(message: string): ClientException {
  return { error: 'IllegalStateException', message };
}

/** Returns what Future.get() throws for a failure. */
export function executionException({ error, message }: ClientException): ClientException {
  return { error: 'ExecutionException', message: `${exceptionName(error)}: ${message}` };
}

const OUTSIDE_KAFKA: readonly string[] = [
  'DatabaseException',
  'ExecutionException',
  'IllegalArgumentException',
  'IllegalStateException',
  'InvalidOrderException',
];

export function isCaughtBy(type: CaughtType, name: string): boolean {
  if (name === 'OutOfMemoryError') return false;
  return type === 'Exception' || type === name || (type === 'KafkaException' && !OUTSIDE_KAFKA.includes(name));
}
