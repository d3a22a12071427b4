import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { projectView } from '../../projection/cluster/project.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { importTexts } from './import.test-support.ts';

const file = (name: string): string =>
  readFileSync(new URL(`../../testing/cases/import/${name}`, import.meta.url), 'utf8');
const [COMPOSE, SERVER, STRIMZI] = [file('compose.yml'), file('server.properties'), file('strimzi.yaml')];
const TOPIC = 'Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n';
const brokers = (...ids: number[]): object[] => ids.map((brokerId) => ({ brokerId }));
const controllers = (...ids: number[]): object[] => ids.map((nodeId) => ({ nodeId }));
const COMBINED = { mode: 'kraft', brokers: brokers(1, 2, 3), controllers: controllers(1, 2, 3) };
const lines = (count: number, line: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => `${line(i)}\n`).join('');

describe('a Compose file', () => {
  test('without topics runs a topic, a producer and a group on its own offsets topic', () => {
    const scenario = importTexts(COMPOSE.replaceAll('MIN_INSYNC_REPLICAS: 2', 'OFFSETS_TOPIC_REPLICATION_FACTOR: 1'));
    expect(scenario.cluster).toMatchObject({
      ...COMBINED,
      timing: 'kafka',
      producers: [{ config: { topic: 'events' } }],
    });
    expect(scenario.assumed).toEqual(['acks', 'replication.factor', 'min.insync.replicas']);
    const player = newPlayer(scenario);
    playUntil(player, scenario.openMs ?? 0);
    const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
    expect(view.groups).toMatchObject([{ groupId: 'app', state: 'Stable' }]);
    expect(new Set(view.partitions.map(({ topic, replicas }) => `${topic} ${replicas.length}`))).toEqual(
      new Set(['events 1', '__consumer_offsets 1']),
    );
  });

  test('applies anchors, variables, a .env file and an override file', () => {
    const { cluster, notes } = importTexts({
      'compose.yml': `x-env: &env
  KAFKA_ZOOKEEPER_CONNECT: zk:2181
  KAFKA_NUM_PARTITIONS: \${PARTS:-\${OTHER:-4}}
  KAFKA_DEFAULT_REPLICATION_FACTOR: \${RF:-1}
  KAFKA_MIN_INSYNC_REPLICAS: $MISSING
services:
  zk: { image: zookeeper }
  a: { image: confluentinc/cp-kafka, environment: { <<: *env, KAFKA_BROKER_ID: 7 } }
  b: { extends: a, environment: { KAFKA_BROKER_ID: 8 } }
  far: { image: confluentinc/cp-kafka, environment: { KAFKA_BROKER_ID: 7, KAFKA_ZOOKEEPER_CONNECT: other } }
  ui: { image: some/kafka-ui, environment: { KAFKA_ZOOKEEPER_CONNECT: zk } }`,
      '.env': 'RF="2"',
      'override.yml': 'services:\n  b:\n    environment:\n      - KAFKA_BROKER_RACK=west',
    });
    expect(cluster).toMatchObject({
      mode: 'zookeeper',
      zookeeperServers: 1,
      brokers: [{ brokerId: 7 }, { brokerId: 8, rack: 'west' }],
      topics: [{ partitionCount: 4, replicationFactor: 2 }],
    });
    expect(notes).toMatch(
      /another cluster, which were left out: far\.[^]*min.insync.replicas uses a variable[^]*left out: ui\./,
    );
  });

  test('gives the topics that its images and scripts create', () => {
    const { cluster } = importTexts(`services:
  kafka:
    image: wurstmeister/kafka
    deploy: { replicas: 3 }
    environment: { KAFKA_ZOOKEEPER_CONNECT: zk, KAFKA_CREATE_TOPICS: 'a:2:3:compact' }
  init:
    image: confluentinc/cp-kafka
    environment: { KAFKA_BROKER_ID: ignored, KAFKA_ZOOKEEPER_CONNECT: ignored }
    entrypoint: [/bin/sh, -c]
    command: '"sleep 5 && for t in b; do kafka-topics --create --topic=$$t --partitions 5 --replication-factor 2; done"'`);
    expect(cluster).toMatchObject({
      brokers: brokers(1, 2, 3),
      brokerConfigs: { 'offsets.topic.replication.factor': '1' },
      topics: [
        { topic: 'a', partitionCount: 2, replicationFactor: 3, configs: { 'cleanup.policy': 'compact' } },
        { topic: 'b', partitionCount: 5, replicationFactor: 2 },
      ],
    });
  });
});

describe('server.properties', () => {
  test('of one node implies the other voters', () => {
    const { cluster, notes, assumed } = importTexts(SERVER);
    expect(cluster).toMatchObject({ ...COMBINED, brokerConfigs: { 'min.insync.replicas': '2' } });
    expect(notes).toMatch(/nodes were assumed.*: 2, 3\./);
    expect(assumed).toEqual(['acks']);
  });

  test('with two voters gives a quorum that needs both', () => {
    const scenario = importTexts(SERVER.replace(/,3@.*/, '').replace('factor=3', 'factor=2'));
    const player = newPlayer({
      ...scenario,
      commands: [{ atMs: 6000, command: { type: 'killProcess', machine: 'b2' } }],
    });
    const holds = (atMs: number): boolean => {
      playUntil(player, atMs);
      return projectView({
        world: player.world,
        checkerState: player.checker.checkerState,
        events: [],
      }).quorum.servers.some(({ role }) => /^lead/i.test(role));
    };
    expect([holds(5900), holds(12_000)]).toEqual([true, false]);
  });

  test('of several nodes can be pasted together', () => {
    const { cluster, notes } = importTexts(
      lines(
        3,
        (i) => `zookeeper.connect=a,\\\n  b,c/kafka\nbroker.id ${i}\nbroker.rack: r${i}\nnum.partitions = ${i + 1}`,
      ),
    );
    expect(cluster).toMatchObject({
      mode: 'zookeeper',
      zookeeperServers: 3,
      brokers: [0, 1, 2].map((brokerId) => ({ brokerId, rack: `r${brokerId}` })),
    });
    expect(notes).toMatch(/brokers differ.*num.partitions/);
  });
});

describe('Strimzi resources', () => {
  test('give the node pools, configs and topics', () => {
    expect(importTexts(STRIMZI).cluster).toMatchObject({
      brokers: brokers(0, 1, 2),
      controllers: controllers(0, 1, 2),
      brokerConfigs: { 'min.insync.replicas': '2' },
      topics: [{ topic: 'invoices', partitionCount: 4, replicationFactor: 3, configs: { 'retention.ms': '3600000' } }],
    });
  });

  test('with a topology key are spread over three zones', () => {
    const spec = { kafka: { replicas: 4, rack: { topologyKey: 'zone' } }, zookeeper: { replicas: 3 } };
    const { cluster } = importTexts(
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [{ kind: 'Kafka', spec }] }),
    );
    expect(cluster.zookeeperRacks).toEqual(['zone-a', 'zone-b', 'zone-c']);
    expect(cluster.brokers.map(({ rack }) => rack)).toEqual(['zone-a', 'zone-b', 'zone-c', 'zone-a']);
  });
});

describe('client settings', () => {
  test.each([
    'acks=1',
    'acks: 1',
    'spring.cloud.stream.kafka.binder.configuration.acks=1',
    'producer:\n  acks: "1"',
    'spring.kafka.producer.acks=${ACKS:1}',
    'SPRING_KAFKA_PRODUCER_ACKS=1',
    'spring:\n  kafka:\n    producer:\n      properties: { "[acks]": 1 }\n      acks: all',
    'spring.kafka.producer.acks: 1\n---\nspring.profiles: test\nspring.kafka.producer.acks: 0',
  ])('%j reaches the producer, whatever it is pasted below', (text) => {
    for (const before of [TOPIC, COMPOSE, SERVER, STRIMZI]) {
      const { cluster, assumed = [] } = importTexts(before + text);
      expect(cluster.producers[0]?.config.configs).toEqual({ acks: '1' });
      expect(assumed).not.toContain('acks');
    }
  });

  test('of a Spring consumer give its group, zone and commits', () => {
    const text =
      'spring.kafka:\n  consumer: { groupId: shop, fetch-max-wait: 2s }\n  properties: { client.rack: east }';
    expect(importTexts(TOPIC + text).cluster.consumers).toMatchObject([
      {
        rack: 'east',
        config: {
          group: 'shop',
          commit: 'afterProcessing',
          configs: { 'fetch.max.wait.ms': '2000', 'client.rack': 'east' },
        },
      },
    ]);
  });

  test('keep a name that brokers have too', () => {
    const { cluster } = importTexts(`${SERVER}\ncompression.type=lz4\nacks=0`);
    expect(
      [cluster.brokerConfigs, cluster.producers[0]?.config.configs].map((configs) => configs?.['compression.type']),
    ).toEqual([undefined, 'lz4']);
  });
});

describe('tool output', () => {
  test.each([
    ['CurrentVoters: [1,2,3]\nCurrentObservers: []', COMBINED],
    [
      'CurrentVoters: [{"id": 3000, "endpoints": ["C://h1:9\n093"]}]\nCurrentObservers: [{"id": 4}]',
      { brokers: brokers(1, 2, 3, 4), controllers: controllers(101) },
    ],
    [
      lines(
        4,
        (i) =>
          `h:9092 (id: ${i + 1} rack: r${i}${i < 2 ? '' : ' isFenced: false'}) -> (\n\tFetch(1): 0 to 17 [usable: 17]\n)`,
      ),
      { brokers: [0, 1, 2, 3].map((i) => ({ rack: `r${i}` })) },
    ],
    [
      'Topic: __consumer_offsets Partition: 0 Leader: 1 Replicas: 1 Isr: 1',
      { brokerConfigs: { 'offsets.topic.replication.factor': '1' } },
    ],
    [
      'Default configs for brokers in the cluster are:\n min.insync.replicas=2 sensitive=false synonyms={}',
      { brokerConfigs: { 'min.insync.replicas': '2' } },
    ],
  ])('%j sets up the servers', (text, expected) => {
    const { cluster, notes } = importTexts(`${text}\n${TOPIC}`);
    expect(cluster).toMatchObject(expected);
    expect(notes).not.toContain('could not be parsed');
  });

  test.each(['Dynamic', 'All'])('with %s configs sets those that are not defaults', (scope) => {
    const { cluster } = importTexts(`${TOPIC}${scope} configs for topic a are:
  segment.ms=604800000 sensitive=false synonyms={}
  unclean.leader.election.enable=true sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:unclean.leader.election.enable=true}`);
    expect(cluster.topics[0]?.configs).toEqual({ 'unclean.leader.election.enable': 'true' });
  });
});

describe('a cluster past the limits', () => {
  test('keeps its one unreplicated topic', () => {
    const { cluster, notes } = importTexts(
      `${lines(200, (i) => TOPIC.replace('a', `t${i}`))}Topic: lone Partition: 0 Leader: 1 Replicas: 1 Isr: 1`,
    );
    expect([cluster.topics.length, cluster.topics.at(-1)?.topic]).toEqual([200, 'lone']);
    expect(notes).toContain('topics were left out: t199.');
  });

  test('keeps as many brokers, controllers and partitions as fit', () => {
    const { cluster, notes } = importTexts(
      STRIMZI.replace('replicas: 3', 'replicas: 70').replace('partitions: 4', 'partitions: 9000'),
    );
    expect([cluster.brokers.length, cluster.controllers?.length, cluster.topics[0]?.partitionCount]).toEqual([
      50, 5, 5000,
    ]);
    expect(notes).toMatch(/at most 50 brokers[^]*at most 5000 partitions[^]*5 of the 70 servers/);
  });
});

test.each<[string, (text: string) => string]>([
  ['a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['no-break and trailing spaces', (text) => text.replaceAll(' ', '\u00A0').replaceAll('\n', ' \n')],
  ['a code fence and an indent', (text) => `\`\`\`yaml\n${text.replaceAll(/^/gm, '    ')}\n\`\`\``],
])('files with %s give the same result', (_, save) => {
  for (const text of [COMPOSE, SERVER, STRIMZI]) expect(importTexts(save(text))).toEqual(importTexts(text));
});

test.each([
  ['services:\n  a: b: c', /^b:2: invalid YAML/],
  ['services: &a\n  a: *a', /^b:2: .*alias/],
  [
    `services: &a0 { k: v }\n${lines(40, (i) => `x${i}: &a${i + 1} { <<: [*a${i}, *a${i}] }`)}`,
    /aliases expand to more than/,
  ],
  ['\nnode.id=one', /^b:2: node.id must be a whole number/],
  [COMPOSE.replace('ID: 2', 'ID: 1'), /service node2 has node id 1/],
  ['{ "format": 1, "cluster": {} }', /^b:: .*cannot be combined/],
])('invalid file %# is rejected with its place and cause', (text, error) => {
  expect(() => importTexts({ a: TOPIC, b: text })).toThrow(error);
});

test('the default of an image does not replace a value that another broker states', () => {
  const imported = JSON.stringify(
    importTexts(`services:
  a: { image: bitnami/kafka }
  b: { image: bitnami/kafka, environment: [KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=2] }`),
  );
  expect(imported).toContain('"offsets.topic.replication.factor":"2"');
  expect(imported).not.toContain('assumed to be 1: offsets');
});
