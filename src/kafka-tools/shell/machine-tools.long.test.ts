import { expect, test } from 'vitest';
import { dockerScenario } from '../../testing/docker-cluster.ts';
import { shellOn, testShell } from './shell.test-support.ts';

const squeezed = (lines: readonly string[]) => lines.map((line) => line.replaceAll(/ +/g, ' '));

test('docker ps lists the running nodes and clients, and -a adds the others with their exit codes', async () => {
  const { run, host } = testShell('default-cluster');
  await host.issue({ type: 'powerOff', machine: 'zk3' });
  await run('docker kill b1', 'docker pause b3', 'sleep 65');
  const listed = squeezed(await run('docker ps -a'));
  expect(listed.slice(0, 2)).toEqual(['NAME STATUS', 'b1 Exited (137) About a minute ago']);
  expect(listed).toContain('b3 Up About a minute (Paused)');
  expect(listed).toContain('zk3 Exited (255) About a minute ago');
  expect(listed).toContainEqual(expect.stringMatching(/^consumer-1 Up /));
  expect(squeezed(await run('docker ps'))).toEqual(listed.filter((line) => !line.includes('Exited')));
  expect(await run('docker stop consumer-1')).toEqual([expect.stringContaining('consumer-1 is a client')]);
});

test('df shows the free space of a full disk, and an error for a failed one', async () => {
  const { run, host } = testShell('default-cluster');
  await host.issue({ type: 'fillDisk', machine: 'b2', freeBytes: 3 * 2 ** 20 });
  await host.issue({ type: 'failDisk', machine: 'b3' });
  const listed = squeezed(await run('sleep 100ms', 'df -h; echo $?'));
  expect(listed.slice(0, 4)).toEqual([
    'df: /var/lib/docker/volumes/b3: Input/output error',
    'Filesystem Size Used Avail Use% Mounted on',
    expect.stringMatching(/^\/dev\/b1 100G [\d.]+K 100G 1% \/var\/lib\/docker\/volumes\/b1$/),
    '/dev/b2 100G 100G 3.0M 100% /var/lib/docker/volumes/b2',
  ]);
  expect(listed.at(-1)).toBe('1');
  expect(squeezed(await run('docker exec b1 df'))).toEqual([
    'Filesystem 1K-blocks Used Available Use% Mounted on',
    expect.stringContaining(` 1% ${host.view().brokers[0]?.logDirs[0]}`),
  ]);
});

test.each([
  ['true', 'docker exec b1 nc -zv b2 9092', ['Connection to b2 9092 port [tcp/*] succeeded!', '0']],
  ['true', 'nc -z localhost 9092', ['0']],
  ['pause b2', 'nc -z kafka2 9092', ['0']],
  ['kill b2', 'nc -zv b2 9092', ['nc: connect to b2 port 9092 (tcp) failed: Connection refused', '1']],
  ['true', 'nc -z b2 29092', ['nc: the simulated b2 listens only on port 9092.', '1']],
  [
    'cut-link b1 b2',
    'docker exec b2 nc -zv -w 2 b1 9092',
    ['nc: connect to b1 port 9092 (tcp) failed: Connection timed out', '1'],
  ],
  ['cut-link b1 b2', 'docker exec b3 nc -z -w2 b1 9092', ['0']],
  ['true', 'nc -z nowhere 1', ['nc: getaddrinfo for host "nowhere" port 1: Name or service not known', '1']],
])('after %s, %s prints %j with its status', async (fault, line, printed) => {
  const { run } = testShell('default-cluster');
  await run(fault, 'sleep 100ms');
  expect(await run(`${line}; echo $?`)).toEqual(printed);
});

test.each([
  ['nc b1 9092', 'only the test of one port'],
  ['nc -z b1 99999', 'invalid port: 99999'],
  ['nc -z b1 9092-9093', 'only the test of one port'],
  ['docker exec shop nc -z b1 9092', 'No such container: shop'],
  ['docker kill b1; docker exec b1 df', 'The container b1 is not running'],
  ['docker ps -q', '-q is not supported'],
])('%s is rejected with its cause', async (line, cause) => {
  expect((await testShell('default-cluster').run(line)).join()).toContain(cause);
});

test('nc gives no answer in a container network, whose addresses it does not resolve', async () => {
  const { run } = shellOn(dockerScenario('kraft', [{ listeners: 'PLAINTEXT://:9092' }]));
  expect((await run('nc -z localhost 9092')).join()).toContain('not supported in a container network');
});
