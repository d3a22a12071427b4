/** Limits that keep the page responsive. What Kafka itself rejects, such as an invalid topic name, is left to Kafka. */
export const LIMITS = {
  nameChars: 300,
  textChars: 20_000,
  configEntries: 200,
  partitions: 5000,
  replicas: 50,
  brokerId: 1000,
  recordsPerSecond: 10_000,
  valueBytes: 1_048_576,
  /** A workload of at most this many records and bytes in total may have a higher rate and larger values. */
  boundedRecords: 100_000,
  boundedBytes: 20_000_000,
  boundedRecordsPerSecond: 1_000_000,
  /** The largest request of a real client, with its length prefix. */
  requestBytes: 32 * 1024 * 1024,
  latencyMs: 60_000,
  /** A machine that handles more events than this without time passing is in an endless loop. */
  eventsAtOneInstant: 200_000,
  pages: 1_000_000,
  /** One day of virtual time. */
  timeMs: 86_400_000,
  /** The end of the year 9999. */
  timestampMs: 253_402_300_799_999,
} as const;
