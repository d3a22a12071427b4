import { expect, test } from 'vitest';
import { runOfScenario } from '../../app/files/parse-import.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { importTexts } from '../import/import.test-support.ts';
import { completeLine } from './complete-line.ts';
import { shellOn, type TestShell } from './shell.test-support.ts';

const service = (name: string, id: number, role: string, more = ''): string => `
  ${name}:
    image: apache/kafka:4.1.0
    ${more}
    environment:
      KAFKA_NODE_ID: ${id}
      KAFKA_PROCESS_ROLES: ${role}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: ${role === 'broker' ? `PLAINTEXT://${name}:9092` : 'CONTROLLER://:9093'}`;
const COMPOSE = `services:${[
  service('controller', 1, 'controller'),
  service('broker-1', 2, 'broker', 'container_name: b3'),
  service('broker-2', 3, 'broker', 'hostname: east.example.com'),
  service('broker-3', 4, 'broker'),
].join('')}`;

function imported(text: string): Scenario {
  const { notes: _, ...scenario } = importTexts(text);
  return scenario;
}

function notRunning({ host }: TestShell): readonly string[] {
  const { brokers, quorum } = host.view();
  return [...brokers, ...quorum.servers].flatMap((node) => (node.process === 'running' ? [] : [node.host]));
}

test('an imported node answers to its service, container and host names before any generated name', async () => {
  const shell = shellOn(imported(COMPOSE));
  for (const [line, machine] of [
    ['docker compose pause broker-1', 'b2'],
    ['docker pause b3', 'b2'],
    ['docker pause lab-broker-3-1', 'b4'],
    ['pause east.example.com', 'b3'],
    ['pause controller', 'c1'],
    ['pause broker 3', 'b3'],
  ] as const) {
    expect(await shell.run(line)).toEqual([]);
    expect([line, ...notRunning(shell)]).toEqual([line, machine]);
    await shell.run('docker compose unpause');
  }
  expect(await shell.run('docker exec broker-2 grep node.id /var/lib/kafka/data/meta.properties')).toEqual([
    'node.id=3',
  ]);
  const listed = await shell.run('docker exec broker-1 kafka-server-stop.sh', 'docker compose ps -a');
  expect(listed.slice(1, 5).map((line) => line.split(/ +/, 2).join(' '))).toEqual([
    'broker-1 Exited',
    'broker-2 Up',
    'broker-3 Up',
    'controller Up',
  ]);
  expect(completeLine('docker stop bro', shell.host.view())).toEqual(['broker-1', 'broker-2', 'broker-3']);
});

test('an unknown name in an imported cluster is rejected and reaches no machine', async () => {
  const shell = shellOn(imported(COMPOSE));
  for (const line of [
    'docker stop broker-4',
    'docker stop kafka2',
    'docker stop lab-broker-1-2',
    'kill kafka-2',
    'docker exec kafka ls /var/lib/kafka/data',
    'docker exec kafka kafka-server-stop.sh',
    'docker exec kafka2 kafka-dump-log --files __cluster_metadata-0/*.log',
  ])
    expect(await shell.run(line)).toEqual([expect.stringMatching(/no (node matches|machine named)/)]);
  expect(notRunning(shell)).toEqual([]);
});

test('a service with replicas stands for all of them, and its containers are numbered', async () => {
  const shell = shellOn(
    imported(`services:
  zoo: { image: zookeeper }
  kafka:
    image: wurstmeister/kafka
    deploy: { replicas: 3 }
    environment: { KAFKA_ZOOKEEPER_CONNECT: 'zoo:2181' }`),
  );
  await shell.run('docker pause lab_kafka_2 zoo');
  expect(notRunning(shell)).toEqual(['b2', 'zk1']);
  await shell.run('docker compose pause kafka');
  expect(notRunning(shell)).toEqual(['b1', 'b2', 'b3', 'zk1']);
});

test("Strimzi's nodes have the names of their pods, which a link keeps", () => {
  const pool = (name: string, role: string): string => `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: ${name}, labels: { strimzi.io/cluster: shop } }
spec: { replicas: 1, roles: [${role}] }`;
  const link = encodeLink(
    runOfScenario(imported(`${pool('voters', 'controller')}\n---\n${pool('data', 'broker')}`), 0),
  );
  const decoded = decodeLink(link.ok ? link.link : link.reason);
  expect(decoded.ok && decoded.run.scenario.nodeNames).toEqual([
    { machine: 'b1', names: ['shop-data-1'] },
    { machine: 'c0', names: ['shop-voters-0'] },
  ]);
});
