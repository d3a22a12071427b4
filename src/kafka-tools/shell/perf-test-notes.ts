import { LIMITS } from '../../engine/kernel/limits.ts';

/** These notes say why the figures of a performance test do not show the cluster's capacity. Kafka's tools have none. */

/** In a shorter test, the first and the last requests can shift the result by more than five percent. */
const MIN_DURATION_US = 10_000_000;
/** A test has kept to its rate if it took at most this multiple of the time that the rate needs. */
const KEPT_RATE_FACTOR = 1.1;

/** The size of the largest test. Every replica keeps its records in memory. */
export const MAX_TEST_SIZE = `${LIMITS.boundedRecords} records and ${LIMITS.boundedBytes} bytes`;

export function exceedsTestSize(recordCount: number, valueBytes: number): boolean {
  return recordCount > LIMITS.boundedRecords || recordCount * valueBytes > LIMITS.boundedBytes;
}

export interface ProducerTest {
  readonly recordCount: number;
  readonly valueBytes: number;
  /** The rate at which the tool offered records. */
  readonly recordsPerSecond: number;
  /** Whether the tool's own maximum set that rate, and not `--throughput`. */
  readonly isCapped: boolean;
  readonly elapsedUs: number;
}

/** Returns the note for a producer's test without failures, or null if its figures need none. */
export function producerNote(test: ProducerTest): string | null {
  const { recordCount, valueBytes, recordsPerSecond, isCapped, elapsedUs } = test;
  if (elapsedUs <= (KEPT_RATE_FACTOR * recordCount * 1_000_000) / recordsPerSecond)
    return isCapped
      ? `the tool's own limit of ${Math.round(recordsPerSecond)} records/sec decided this result, and the cluster may be faster. To measure its capacity, give it slower hardware.`
      : null;
  if (elapsedUs >= MIN_DURATION_US) return null;
  const advice = exceedsTestSize((recordCount * MIN_DURATION_US) / elapsedUs, valueBytes)
    ? `The tool's own limit of ${MAX_TEST_SIZE} allows no such test at this rate, so give the cluster slower hardware.`
    : 'Raise --num-records.';
  return `${tooShort('the test', elapsedUs)} ${advice}`;
}

/** Returns the note for a consumer's test that has read all its records, or null if its figures need none. */
export function consumerNote(fetchUs: number): string | null {
  return fetchUs < MIN_DURATION_US ? tooShort('fetching', fetchUs) : null;
}

function tooShort(subject: string, elapsedUs: number): string {
  const seconds = (Math.floor(elapsedUs / 10_000) / 100).toFixed(2);
  return `${subject} took only ${seconds} s of simulated time, and a reliable throughput needs ${MIN_DURATION_US / 1_000_000} s.`;
}

export const EXPIRED_NOTE =
  'records expired after delivery.timeout.ms. If the cluster is only slow, lower buffer.memory, so that they spend less time in the buffer.';

export const STALLED_NOTE =
  'the consumer did not reach the end of the topic. If the network is slow, lower --fetch-size, so that a response arrives within request.timeout.ms.';
