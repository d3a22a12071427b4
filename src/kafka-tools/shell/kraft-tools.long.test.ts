import { describe, expect, test } from 'vitest';
import { completeLine } from './complete-line.ts';
import { testShell, type TestShell } from './shell.test-support.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';

const STATUS = 'kafka-metadata-quorum describe --status';

function kraftShell(cluster: Partial<ClusterSpec> = {}): TestShell {
  return testShell('first-look', { mode: 'kraft', ...cluster });
}

/** Returns the value of a line such as `LeaderId: 101`. */
function field(lines: readonly string[], name: string): string {
  return lines.find((line) => line.startsWith(`${name}:`))?.replace(/^\w+:\s+/, '') ?? '';
}

function idsIn(json: string): readonly number[] {
  return (JSON.parse(json) as readonly { id: number }[]).map(({ id }) => id).sort((a, b) => a - b);
}

describe('the terminal of a KRaft cluster', () => {
  const { run, host } = kraftShell();

  test('warns about a config without effect, and still sets it', async () => {
    expect(await run('kafka-configs --alter --topic orders --add-config preallocate=true')).toEqual([
      'Warning: the topic config preallocate has no effect in Highwater.',
      'Completed updating config for topic orders.',
    ]);
  });

  test("alters and describes a group's configs", async () => {
    const describeGroup = 'kafka-configs --describe --entity-type groups --entity-name new';
    expect(await run(describeGroup)).toEqual(["The group 'new' doesn't exist and doesn't have dynamic config."]);
    expect(await run('kafka-configs --alter --group new --add-config consumer.session.timeout.ms=50000')).toEqual([
      'Completed updating config for group new.',
    ]);
    expect(await run(describeGroup)).toEqual([
      'Dynamic configs for group new are:',
      expect.stringContaining('{DYNAMIC_GROUP_CONFIG:consumer.session.timeout.ms=50000'),
    ]);
  });

  test('suggests the name of a misspelt topic config', async () => {
    expect((await run('kafka-topics --create --topic a --config retension.ms=1'))[0]).toContain('mean retention.ms?');
  });

  test('describes the voters and the observers', async () => {
    const status = await run(STATUS);
    expect(Number(field(status, 'LeaderId'))).toBe(host.view().metadata.controller);
    expect(idsIn(field(status, 'CurrentVoters'))).toEqual([101, 102, 103]);
    expect(idsIn(field(status, 'CurrentObservers'))).toEqual([1, 2, 3]);
    expect(await run('kafka-cluster cluster-id')).toEqual([`Cluster ID: ${field(status, 'ClusterId')}`]);
  });

  test('uses the layouts of Kafka 4.4', async () => {
    expect((await run('kafka-topics --describe --topic orders'))[1]).toMatch(/\tElr: \tLastKnownElr: $/);
    expect((await run('kafka-consumer-groups --describe --group nobody')).join()).toContain('GroupIdNotFoundException');
  });

  test('passes the options of Kafka 4 to the console clients', async () => {
    const printed = await run(
      'kafka-topics --create --topic events',
      'echo a:b | kafka-console-producer --topic events --reader-property parse.key=true --reader-property key.separator=: --command-property acks=1',
      'echo group.protocol=consumer > client.properties',
      'kafka-console-consumer --topic events --from-beginning --max-messages 1 --formatter-property print.key=true --command-config client.properties --command-property group.id=readers',
      'kafka-groups --list | grep readers',
    );
    expect(printed.slice(1)).toEqual([
      'a\tb',
      'Processed a total of 1 messages',
      expect.stringMatching(/^readers +Consumer /),
    ]);
  });

  test('explains that there is no ZooKeeper, and its suggestion works', async () => {
    const [message = ''] = await run('zookeeper-shell localhost:2181 ls /');
    expect(message).toContain('KRaft mode and has no ZooKeeper');
    const dump = await run(message.replace(/.* with /, ''));
    expect(dump.filter((line) => line.includes('"type":"REGISTER_BROKER_RECORD"'))).toHaveLength(3);
  });

  test("dumps a snapshot from a controller's disk", async () => {
    const dump = await run('kafka-dump-log --cluster-metadata-decoder --files c102:__cluster_metadata-0/*.checkpoint');
    expect(dump.join()).toContain('"name":"metadata.version","featureLevel":33');
  });

  test('completes the addresses of controllers', () => {
    expect(completeLine('kafka-features --bootstrap-controller c', host.view())).toEqual([
      'c101:9093',
      'c102:9093',
      'c103:9093',
    ]);
  });

  test('disables a feature', async () => {
    const printed = await run(
      'kafka-features disable --feature eligible.leader.replicas.version',
      'kafka-features describe | grep eligible',
    );
    expect(printed).toEqual([
      'eligible.leader.replicas.version was disabled.',
      expect.stringContaining('FinalizedVersionLevel: 0'),
    ]);
  });

  test('shows a new leader after the active controller is killed by its id', async () => {
    const before = field(await run(STATUS), 'LeaderId');
    const after = field(await run(`kill controller ${before}`, 'sleep 20', STATUS), 'LeaderId');
    expect(['101', '102', '103'].filter((id) => id !== before)).toContain(after);
  });
});

test('adds a voter to a dynamic quorum and removes it again', async () => {
  const { run } = kraftShell({ dynamicQuorum: true, controllers: [{ nodeId: 101 }, { nodeId: 102, observer: true }] });
  const added = await run('kafka-metadata-quorum --command-config c102.properties add-controller', STATUS);
  expect(idsIn(field(added, 'CurrentVoters'))).toEqual([101, 102]);
  const directoryId = /directory id (\S+)/.exec(added[0] ?? '')?.[1];
  const removed = await run(
    `kafka-metadata-quorum remove-controller --controller-id 102 --controller-directory-id ${directoryId}`,
    STATUS,
  );
  expect(idsIn(field(removed, 'CurrentVoters'))).toEqual([101]);
});

test('lists a combined node once among the machines', async () => {
  const { run } = kraftShell({ controllers: [{ nodeId: 1 }] });
  expect(await run('kill')).toEqual([expect.stringContaining('The machines are b1, b2, b3, producer-1')]);
});

test('reports that a ZooKeeper cluster has no metadata quorum', async () => {
  expect((await testShell().run(STATUS))[0]).toContain('UnsupportedVersionException');
});
