import { describe, expect, test } from 'vitest';
import { testShell } from '../shell/shell.test-support.ts';

describe('kafka-configs for clients', () => {
  const CONFIGS = 'kafka-configs --bootstrap-server b1:9092';

  function shell() {
    return testShell('empty-cluster', { mode: 'kraft', controllers: [{ nodeId: 1 }], brokers: [{ brokerId: 1 }] });
  }

  test('sets, lists and deletes the quotas of a client id and the default ones', async () => {
    const { run } = shell();
    expect(
      await run(
        `${CONFIGS} --alter --entity-type clients --entity-name shop --add-config producer_byte_rate=1024,consumer_byte_rate=2e7`,
        `${CONFIGS} --alter --client-defaults --add-config consumer_byte_rate=5`,
        `${CONFIGS} --alter --client shop --delete-config producer_byte_rate`,
        `${CONFIGS} --describe --entity-type clients`,
        `${CONFIGS} --describe --entity-type clients --entity-default`,
        `${CONFIGS} --describe --client absent`,
      ),
    ).toEqual([
      'Completed updating config for client shop.',
      'Completed updating default config for clients in the cluster.',
      'Completed updating config for client shop.',
      'Quota configs for the default client-id are consumer_byte_rate=5.0',
      "Quota configs for client-id 'shop' are consumer_byte_rate=2.0E7",
      'Quota configs for the default client-id are consumer_byte_rate=5.0',
    ]);
  });

  test.each([
    ['--user alice --add-config producer_byte_rate=1', 'does not support the entity type users. It supports only'],
    ['--user alice --client shop --add-config producer_byte_rate=1', 'does not support the entity type users'],
    ['--entity-type ips --entity-default --add-config connection_creation_rate=1', 'the entity type ips'],
    ['--client shop --add-config request_percentage=50', 'does not support request_percentage. It supports only'],
    ['--client shop --add-config producer_byte_rate=0', 'Quota producer_byte_rate must be greater than 0'],
    ['--client shop --delete-config producer_byte_rate', 'Invalid config(s): producer_byte_rate'],
  ])('--alter %s fails', async (options, message) => {
    const lines = await shell().run(`${CONFIGS} --alter ${options}`, 'echo $?');
    expect(lines.join('\n')).toContain(message);
    expect(lines.at(-1)).toBe('1');
  });

  test.each([
    'kafka-console-producer --bootstrap-server b1:9092 --topic notes --command-property client.id=shop --sync',
    'kcat -P -b b1:9092 -t notes -X client.id=shop -X batch.size=1',
  ])('the quota of a client.id applies to %s', async (producer) => {
    const { run, host } = shell();
    await run(
      'kafka-topics --bootstrap-server b1:9092 --create --topic notes',
      `${CONFIGS} --alter --client shop --add-config producer_byte_rate=5`,
    );
    const startUs = host.nowUs();
    // Each record is too long to share a batch with the other.
    await run(`${producer} <<END`, 'x'.repeat(40), 'y'.repeat(40), 'END');
    // The first request has more than 100 bytes, of which 50 are free.
    expect(host.nowUs() - startUs).toBeGreaterThan(10_000_000);
  });
});
