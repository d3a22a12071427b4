import { testShell } from './shell.test-support.ts';
import { it, expect } from 'vitest';

it('a console share consumer gets what an earlier one released, and a reset brings it back', async () => {
  const { run } = testShell('empty-cluster', {
    mode: 'kraft',
    brokers: [{ brokerId: 1 }],
    brokerConfigs: { 'offsets.topic.replication.factor': '1' },
  });
  const consume = 'kafka-console-share-consumer --topic jobs --group g --max-messages 1 --property print.delivery=true';
  await run(
    'kafka-topics --create --topic jobs',
    'echo one | kafka-console-producer --topic jobs',
    'kafka-configs --alter --group g --add-config share.auto.offset.reset=earliest',
  );
  expect(await run(`${consume} --release`)).toContain('Delivery:1\tone');
  expect(await run(consume)).toContain('Delivery:2\tone');
  await run('kafka-share-groups --reset-offsets --group g --all-topics --to-earliest --execute');
  expect(await run(consume)).toContain('Delivery:1\tone');
  expect(
    await run('kafka-share-groups --list', 'kafka-share-groups --delete --all-groups', 'kafka-share-groups --list'),
  ).toEqual(['g', "Deletion of requested share groups ('g') was successful."]);
});

it('the share group tools say that they need Kafka 4', async () => {
  const { run } = testShell('empty-cluster', { mode: 'zookeeper' });
  for (const line of ['kafka-share-groups --list', 'kafka-console-share-consumer --topic jobs'])
    expect((await run(line)).join()).toContain('Share groups need Kafka 4');
});
