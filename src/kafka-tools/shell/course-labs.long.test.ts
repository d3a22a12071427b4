import { describe, expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

describe.each(['kraft', 'zookeeper'] as const)('a course lab in %s mode', (mode) => {
  test('stops, kills and starts the broker whose number ends the name of a container', async () => {
    const { run } = testShell('empty-cluster', { mode });
    const leader =
      'docker run --rm --network lab apache/kafka kafka-topics.sh -describe -topic bills | grep Leader | cut -f4';
    const live = 'kafka-broker-api-versions | grep -o "id: ."';
    expect(await run('docker compose up -d && kafka-topics --list')).toEqual([]);
    await run('kafka-topics --create --topic bills --replica-assignment 2:1:3');
    expect(await run(leader, 'docker compose stop kafka2', leader)).toEqual(['Leader: 2', 'Leader: 1']);
    expect(await run('docker start lab-kafka2-1; docker kill my_node_3; sleep 30', live)).toEqual(['id: 1', 'id: 2']);
    await run('docker compose down', 'docker compose up -d', 'sleep 30');
    expect(await run(live)).toHaveLength(3);
  });

  test("lists and reads the files of the container's broker", async () => {
    const { run } = testShell('empty-cluster', { mode });
    await run(
      'kafka-topics --create --topic bills --replica-assignment 2',
      'printf a | kafka-console-producer --topic bills',
    );
    for (const dir of ['/tmp/kafka-logs', '/var/lib/kafka/data/', '/bitnami/kafka/data', '/opt/kraft-combined-logs'])
      expect(await run(`docker exec kafka2 ls ${dir}`)).toEqual(expect.arrayContaining(['bills-0', 'meta.properties']));
    expect(await run('docker exec kafka1 ls /var/lib/kafka/data | grep -c bills')).toEqual(['0']);
    expect(
      await run(
        'docker exec -it kafka2 bash',
        'cd /var/lib/kafka/data/bills-0',
        'ls -l *.log',
        'tail -1 leader-epoch-checkpoint',
        'kafka-dump-log --files *.log -print-data-log | grep -o "payload.*"',
        'exit',
        'pwd',
      ),
    ).toEqual([expect.stringMatching(/ 69 0{20}\.log$/), '0 0', 'payload: a', '/lab']);
  });

  test('writes records in a loop, and prints their commit with the offsets formatter', async () => {
    const { run } = testShell('empty-cluster', { mode });
    await run(
      'kafka-topics.sh --create --topic counts --partitions 1 --replication-factor 3',
      'for n in {1..5}; do echo "count $n"; done | kafka-console-producer.sh --topic counts',
      'kafka-console-consumer.sh --topic counts --group readers --from-beginning --max-messages 3',
    );
    expect(await run('time kafka-get-offsets.sh --topic counts')).toEqual([
      'counts:0:5',
      '',
      expect.stringMatching(/^real/),
    ]);
    const read = 'kafka-console-consumer.sh --topic __consumer_offsets --from-beginning --timeout-ms 5000 2>/dev/null';
    expect(await run(`${read} --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter`)).toEqual([
      expect.stringMatching(/^{"key":{"\w+":1,"data":{"group":"readers","topic":"counts","partition":0}}.*"offset":3,/),
    ]);
    expect(
      await run(`${read} --formatter 'kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter'`),
    ).toContainEqual(
      expect.stringContaining(
        mode === 'kraft' ? 'Kafka 4 has no class' : '[readers,counts,0]::OffsetAndMetadata(offset=3,',
      ),
    );
  });

  test.each(['default-cluster', 'empty-cluster'])('creates a topic on first use in %s', async (name) => {
    const { run } = testShell(name, { mode });
    expect(
      await run(
        'kafka-console-producer --topic hellos 2>/dev/null',
        'hello',
        'kafka-console-consumer --topic hellos --from-beginning --max-messages 1 2>/dev/null',
        'kafka-consumer-perf-test --topic hellos --messages 1 | cut -d, -f5',
      ),
    ).toEqual(['hello', ' data.consumed.in.nMsg', expect.stringContaining('fetching took only'), ' 1']);
  });
});

test("separates a tool's output from its errors, and stops at && after a failure", async () => {
  const { run } = testShell('empty-cluster');
  expect(
    await run(
      'echo client.id=me > a',
      'kafka-topics --command-config a --delete --topic absent 2>/dev/null && echo next',
    ),
  ).toEqual([expect.stringMatching(/^Error while executing topic command/)]);
});

test('lists and describes transactions, none of which is hanging', async () => {
  const { run } = testShell('transactions');
  const [id] = await run('sleep 10', 'kafka-transactions list | tail -1 | cut -f1');
  expect(await run(`kafka-transactions describe --transactional-id ${id} | cut -f2`)).toEqual([
    expect.stringContaining('TransactionalId'),
    id,
  ]);
  expect(await run('kafka-transactions find-hanging --broker-id 1')).toEqual([expect.stringMatching(/^Topic\t/)]);
});

test('ends a tool whose request was sent before the admin client started', async () => {
  const { run } = testShell('empty-cluster', {}, { openMs: 0 });
  expect(await run('kafka-topics --list')).toEqual([expect.stringContaining('the admin client was not running')]);
});
