import { expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

/** These log sizes were measured with the same commands on Kafka 4.4.0. */
const KAFKA_LOG_BYTES = [
  ['none', 10_128_424],
  ['gzip', 6_405_949],
  ['lz4', 10_140_885],
  ['zstd', 6_152_551],
] as const;

test.each(KAFKA_LOG_BYTES)(
  "the producer performance test writes a log within 5 percent of Kafka's size with compression.type=%s",
  async (codec, kafkaBytes) => {
    const { run } = testShell('empty-cluster', { mode: 'kraft' });
    const lines = await run(
      'kafka-topics.sh --create --topic load --partitions 1 --replication-factor 1',
      `kafka-producer-perf-test.sh --topic load --num-records 10000 --record-size 1000 --throughput -1 --producer-props compression.type=${codec}`,
      'kafka-log-dirs.sh --describe --topic-list load',
    );
    expect(lines).toContainEqual(expect.stringMatching(/^10000 records sent/));
    const logBytes = Number(/"size":(\d+)/.exec(lines.join('\n'))?.[1]);
    expect(logBytes).toBeGreaterThan(0.95 * kafkaBytes);
    expect(logBytes).toBeLessThan(1.05 * kafkaBytes);
  },
);
