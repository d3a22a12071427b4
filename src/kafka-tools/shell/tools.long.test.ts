import { describe, expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

const SERVER = '--bootstrap-server localhost:9092';

test.each(['default-cluster', 'first-look'])("runs Kafka's quick start pasted line by line on %s", async (name) => {
  const { run, host } = testShell(name);
  const printed = await run(
    `$ bin/kafka-topics.sh --create --topic quickstart-events ${SERVER}`,
    `$ bin/kafka-topics.sh --describe --topic quickstart-events ${SERVER}`,
    `$ bin/kafka-console-producer.sh --topic quickstart-events ${SERVER}`,
    '>This is my first event',
    '>This is my second event',
    `$ bin/kafka-console-consumer.sh --topic quickstart-events --from-beginning ${SERVER}`,
  );
  expect(printed).toEqual([
    'Created topic quickstart-events.',
    expect.stringMatching(/^Topic: quickstart-events/),
    expect.stringMatching(/^\tTopic: quickstart-events\tPartition: 0/),
    'This is my first event',
    'This is my second event',
    'Processed a total of 2 messages',
  ]);
  const { producers, consumers } = host.view();
  expect([...producers, ...consumers].filter((client) => client.host.startsWith('console'))).toEqual([]);
});

test('creates a topic again directly after deleting it', async () => {
  const create = 'kafka-topics --create --topic a --partitions 5 --replication-factor 3';
  expect(await testShell('default-cluster').run(create, 'kafka-topics --delete --topic a', create)).toEqual([
    'Created topic a.',
    'Created topic a.',
  ]);
});

describe('the console clients', () => {
  const { run } = testShell();

  test('stops after --max-messages', async () => {
    const printed = await run(`kafka-console-consumer.sh ${SERVER} --topic orders --from-beginning --max-messages 2`);
    expect(printed).toEqual([expect.any(String), expect.any(String), 'Processed a total of 2 messages']);
  });

  test('sends typed lines until Ctrl-C, and a piped line with its quotes', async () => {
    const printed = await run(
      'kafka-console-producer.sh --broker-list localhost:9092 --topic orders',
      'typed sku',
      '^C',
      String.raw`echo "{\"sku\": 7}" | kafka-console-producer.sh ${SERVER} --topic orders`,
      'kafka-console-consumer --topic orders --from-beginning | grep sku | sort',
    );
    expect(printed.slice(1)).toEqual(['typed sku', '{"sku": 7}']);
  });

  test('prints the properties of the record at an offset', async () => {
    const prints = ['key', 'partition', 'offset', 'headers', 'timestamp'].map(
      (name) => `--property print.${name}=true`,
    );
    const printed = await run(
      'kafka-topics --create --topic keyed',
      'kafka-console-producer --topic keyed --property parse.key=true --property key.separator=: --property parse.headers=true <<EOF',
      'h:1\ta:x',
      'h:2\tb:y',
      'EOF',
      `kafka-console-consumer --topic keyed --partition 0 --offset 1 --timeout-ms 1000 ${prints.join(' ')}`,
    );
    expect(printed.slice(1)).toEqual([
      expect.stringMatching(/^CreateTime:\d{13}\tPartition:0\tOffset:1\th:2\tb\ty$/),
      expect.stringContaining('terminating consumer process'),
      'org.apache.kafka.common.errors.TimeoutException',
      'Processed a total of 1 messages',
    ]);
  });

  test('ends the consumer when head has enough lines', async () => {
    expect(await run('kafka-console-consumer --topic orders --from-beginning | head -1 | wc -l')).toContain('1');
  });

  test('warns of a topic that does not exist', async () => {
    expect((await run('kafka-console-consumer --topic ordres'))[0]).toContain('{ordres=UNKNOWN_TOPIC_OR_PARTITION}');
  });

  test('prints why a record could not be sent', async () => {
    const printed = await run(
      'kafka-topics --create --topic tiny --config max.message.bytes=10',
      'echo hello | kafka-console-producer --topic tiny',
    );
    expect(printed.at(-1)).toContain('RecordTooLargeException');
  });
});

test('resumes a group where it stopped, resets it by time and deletes it', async () => {
  const { run } = testShell('default-cluster');
  const consume = 'kafka-console-consumer --topic n --group g --from-beginning --max-messages 2';
  const reset = async (how: string): Promise<string | undefined> =>
    (await run(`kafka-consumer-groups --group g --topic n --reset-offsets ${how} --execute`)).at(-1)?.split(/\s+/)[3];
  await run('kafka-topics --create --topic n', 'seq 3 | kafka-console-producer --topic n', 'sleep 40');
  await run('seq 4 5 | kafka-console-producer --topic n');
  expect(await reset('--by-duration PT30S')).toBe('3');
  expect(await reset('--to-datetime 2999-01-01T00:00:00.000')).toBe('5');
  expect(await reset('--to-datetime 2020-01-01T00:00:00.000+09')).toBe('0');
  expect((await run(consume, consume)).filter((line) => line.length === 1)).toEqual(['1', '2', '3', '4']);
  expect(await run('kafka-consumer-groups --delete --group g')).toEqual([
    "Deletion of requested consumer groups ('g') was successful.",
  ]);
  const failures = await run('kafka-consumer-groups --delete --group g --group billing');
  expect(failures.slice(2)).toEqual([
    expect.stringMatching(/'g'.*GroupIdNotFoundException/),
    expect.stringMatching(/'billing'.*GroupNotEmptyException/),
  ]);
  const dumped = await run('kafka-log-dirs --describe --topic-list __consumer_offsets | tail -1');
  const folders = new Set(dumped[0]?.match(/__consumer_offsets-\d+/g));
  const files = [...folders].map((folder) => `/tmp/kafka-logs/${folder}/*.log`).join(',');
  expect((await run(`kafka-dump-log --offsets-decoder --files ${files}`)).join('\n')).toContain(
    'key: {"type":"1","data":{"group":"g","topic":"n","partition":0}} payload: {"version":"3","data":{"offset":4,',
  );
});

test('hides an open transaction from read_committed, and decodes the transaction log', async () => {
  const { run, host } = testShell();
  await run('kafka-topics --create --topic t');
  const config = { configs: { 'transactional.id': 'tx' }, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  await host.issue({ type: 'addProducer', name: 'p', config });
  await run('sleep 20');
  await host.issue({ type: 'beginTransaction', client: 'p' });
  await host.issue({ type: 'produce', client: 'p', topic: 't', partition: 0, key: null, value: 'open' });
  const consume = 'kafka-console-consumer --topic t --partition 0 --offset earliest --isolation-level';
  expect(await run('sleep 5', `${consume} read_committed`)).not.toContain('open');
  expect(await run(`${consume} read_uncommitted`)).toContain('open');
  const files = host
    .view()
    .partitions.flatMap(({ topic, key }) => (topic === '__transaction_state' ? `${key}/*.log` : []));
  expect((await run(`kafka-dump-log --transaction-log-decoder --files ${files.join(',')}`)).join('\n')).toMatch(
    /key: transaction_metadata::transactionalId=tx payload: producerId:\d+,producerEpoch:0,state=Ongoing,partitions=\[t-0\]/,
  );
});

test('measures a producer, then reports, moves and deletes its records with files', async () => {
  const { run } = testShell();
  await run('kafka-topics --create --topic p --replica-assignment 1');
  const measured = await run(
    'kafka-producer-perf-test --topic p --num-records 100 --record-size 100 --throughput 50 --producer-props acks=1 bootstrap.servers=localhost:9092',
  );
  expect(measured.at(-1)).toMatch(/^100 records sent, [\d.]+ records\/sec .* ms 99\.9th\.$/);
  expect((await run(`kafka-log-dirs ${SERVER} --describe --broker-list 1 --topic-list p`))[2]).toMatch(
    /"partition":"p-0","size":1\d{4},/,
  );
  const moved = await run(
    'cat <<EOF > plan.json',
    '{"version": 1,',
    ' "partitions": [{"topic": "p", "partition": 0, "replicas": [2]}]}',
    'EOF',
    'kafka-reassign-partitions --execute --reassignment-json-file plan.json',
    'sleep 20',
  );
  expect(moved).toContain('Successfully started partition reassignment for p-0');
  const deleted = await run(
    `echo '{"partitions": [{"topic": "p", "partition": 0, "offset": 40}], "version": 1}' > offsets.json`,
    'kafka-delete-records --offset-json-file offsets.json',
  );
  expect(deleted.at(-1)).toBe('partition: p-0\tlow_watermark: 40');
  expect(await run('kafka-dump-log --files b2:p-0/00000000000000000000.log')).toContain('Log starting offset: 0');
  expect(await run('kafka-dump-log --files b3:p-0/00000000000000000000.log')).toEqual([
    expect.stringContaining('no such partition folder on b3'),
  ]);
});
