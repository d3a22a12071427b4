import { describe, expect, test } from 'vitest';
import { completeLine } from './complete-line.ts';
import { testShell, type TestShell } from './shell.test-support.ts';

function notRunning({ host }: TestShell): readonly string[] {
  const { brokers, quorum } = host.view();
  return [...brokers, ...quorum.servers].flatMap((node) => (node.process === 'running' ? [] : [node.host]));
}

describe('ssh', () => {
  const shell = testShell('default-cluster', { mode: 'zookeeper' });
  const WHERE = 'systemctl status kafka | grep -o "node b."';

  test.each([
    [`ssh kafka02 ${WHERE}`],
    [`ssh -i ~/key.pem -p 2222 -o StrictHostKeyChecking=no ec2-user@my-kafka02.example.org sudo ${WHERE}`],
    [`ssh -ti key.pem -p22 -l me broker-2 -t '${WHERE}'`],
    [`ssh ssh://me@node2:22 -- 'cd /tmp && ${WHERE}'`],
    ['ssh b2 <<E', WHERE, 'E'],
    ['ssh b1', 'ssh b2', 'sudo su - kafka', 'exit', 'sudo -i', 'logout', WHERE],
    ['ssh b2', 'ssh b1', 'exit', WHERE],
    ['ssh b1', `docker exec kafka2 ${WHERE}`],
  ])('selects broker 2 in %s', async (...lines) => {
    expect((await shell.run(...lines)).filter((line) => !line.startsWith('ssh: this shell'))).toEqual(['node b2']);
  });

  test.each([
    'example.org',
    'me@kafka09.example.org',
    'localhost',
    '192.0.2.1',
    'ip-192-0-2-1.example.org',
    'controller1',
  ])('rejects the host %s with a list of the simulated nodes, and runs nothing', async (name) => {
    expect(await shell.run(`ssh ${name} systemctl stop kafka`)).toEqual([
      expect.stringMatching(/^ssh: no node matches .* The nodes are b1, b2, b3, zk1, zk2, zk3\.$/),
    ]);
    expect(notRunning(shell)).toEqual([]);
  });

  test("has its own variables and folder, and returns its command's status", async () => {
    expect(await shell.run('export A=1; cd /tmp', `ssh b1 'echo "[$A]"; pwd; false'; echo $?`)).toEqual([
      '[]',
      '/lab',
      '1',
    ]);
  });

  test('reaches a host whose server has stopped, but not one without power', async () => {
    const { run, host } = testShell('empty-cluster');
    await host.issue({ type: 'powerOff', machine: 'b2' });
    expect(await run('kill b1', 'ssh b1 df | wc -l', 'ssh b2 pwd')).toEqual([
      '2',
      expect.stringContaining('No route to host'),
    ]);
  });

  test('completes nodes, verbs and units', () => {
    const complete = (line: string): readonly string[] => completeLine(line, shell.host.view());
    expect(['ss', 'ssh z', 'ssh b1 sudo systemctl re', 'systemctl stop z'].map(complete)).toEqual([
      ['ssh'],
      ['zk1', 'zk2', 'zk3'],
      ['restart'],
      ['zookeeper'],
    ]);
  });
});

describe('systemctl', () => {
  test.each([
    ['zookeeper', 'my-zk02.example.org', 'zookeeper-server', 'zk2'],
    ['kraft', 'controller2.example.org', 'kafka.service', 'c102'],
    ['kraft', 'kafka03', 'confluent-kafka', 'b3'],
  ] as const)('in %s mode on %s stops, starts and kills only that %s', async (mode, name, unit, node) => {
    const shell = testShell('empty-cluster', { mode });
    const on = (...commands: readonly string[]): Promise<readonly string[]> =>
      shell.run(`ssh ${name} '${[...commands, `systemctl is-active ${unit}`, 'echo $?'].join('; ')}'`);
    expect(await on(`sudo service ${unit} stop`)).toEqual(['inactive', '1']);
    expect(notRunning(shell)).toEqual([node]);
    expect(await on(`systemctl enable --now ${unit}`)).toEqual(['active', '0']);
    expect(await on(`systemctl kill -s SIGKILL ${unit}`)).toEqual(['failed', '1']);
    expect(await on(`systemctl restart ${unit}`, 'sleep 40')).toEqual(['active', '0']);
    expect(notRunning(shell)).toEqual([]);
  });

  test.each([
    ['ssh b1 systemctl stop zookeeper', 'does not run ZooKeeper, which runs on zk1, zk2, zk3'],
    ['ssh b1 zookeeper-server-stop.sh', 'does not run ZooKeeper'],
    ['ssh zk1 systemctl start kafka', 'skipped. This node does not run Kafka'],
    ['ssh b1 systemctl stop kafka sshd', 'Unit sshd.service could not be found'],
    ['ssh b1 systemctl stop kafka@2', 'Unit kafka@2.service could not be found'],
    ['systemctl stop', 'needs a unit'],
    ['systemctl poweroff', "not 'poweroff'"],
    ['systemctl daemon-reload', 'skipped'],
    ['ssh b1 systemctl disable kafka', 'skipped'],
  ])('changes no node for %s', async (line, message) => {
    const shell = testShell('empty-cluster', { mode: 'zookeeper' });
    expect(await shell.run(line)).toEqual([expect.stringContaining(message)]);
    expect(notRunning(shell)).toEqual([]);
  });

  test("outside a node acts on the one in the unit's name, or else on all brokers with a note", async () => {
    const shell = testShell('empty-cluster');
    await shell.run('systemctl kill --signal=KILL kafka@2');
    expect(notRunning(shell)).toEqual(['b2']);
    expect(await shell.run('systemctl start kafka', 'sleep 40')).toEqual([
      expect.stringContaining('acts on b1, b2, b3'),
    ]);
    expect(notRunning(shell)).toEqual([]);
  });
});
