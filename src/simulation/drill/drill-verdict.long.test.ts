import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { importTexts } from '../../kafka-tools/import/import.test-support.ts';
import { KRAFT, propertiesFiles } from '../../kafka-tools/import/start.test-support.ts';
import { decideVerdict } from '../../scenario/verdict.ts';
import { assumedTopicsOf, withReplicatedTopics } from './assumed-topics.ts';
import { drillChecks } from './drill-checks.ts';
import type { DrillRow } from './drill-result.ts';
import { drillTable } from './drill-table.ts';
import { prepareDrill } from './drill.ts';
import { verdictSentence } from './verdict-sentence.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../testing/cases/drill/${name}`, import.meta.url), 'utf8');
const COMPOSE = read('assumed-topic.yml');

describe('three sound servers whose assumed topic has one replica', () => {
  const { plan, play } = prepareDrill(importTexts(COMPOSE));
  const rows = plan.failures.map((_, index) => play(index));
  const outcomeOf = (played: readonly DrillRow[]): string =>
    decideVerdict(drillChecks(plan, { plan, rows: played })).outcome;

  test('fail, and the verdict has the results with one replica and with three', () => {
    expect(outcomeOf(rows)).toBe('failed');
    expect(verdictSentence({ plan, rows }, 'en')).toBe(
      'The cluster survives all 4 failures if the assumed topic events has 3 replicas, but it survives only 2 of 4 failures with the default of one replica',
    );
    expect(verdictSentence({ plan, rows }, 'ko')).toBe(
      '가정한 토픽 events의 복제본이 3개이면 클러스터가 장애 4가지를 모두 견디지만, 기본값인 1개이면 장애 4가지 중 2가지를 견디지 못합니다',
    );
  });

  test('have the assumed topic as the cause of each row that fails', () => {
    const blamed = drillTable(plan, rows, 'en').rows.filter(({ cause }) => cause.includes('an assumed topic'));
    expect(blamed.map(({ row }) => row)).toEqual(rows.filter(({ survived }) => !survived));
  });

  test('are not said to survive with a replicated topic unless that run did', () => {
    const failing = rows.map((row) => ({ ...row, survivedIfReplicated: row.survived }));
    expect(verdictSentence({ plan, rows: failing }, 'en')).toBe(
      'The cluster survives only 2 of 4 failures, whether the assumed topic events has 3 replicas or the default of one',
    );
  });

  test('get no verdict from a cancelled drill whose rows were all survived', () => {
    const played = rows.filter(({ survived }) => survived);
    expect(outcomeOf(played)).toBe('inconclusive');
    expect(verdictSentence({ plan, rows: played }, 'en')).toBe(
      'There is no verdict, because the drill played only 2 of its 4 failures',
    );
  });

  test('fail in a cancelled drill with a failed row, and nothing is claimed about the other rows', () => {
    expect(verdictSentence({ plan, rows: rows.slice(-1) }, 'en')).toBe(
      'The cluster does not survive the one failure that was played, given the assumed topic events with replication factor 1',
    );
  });
});

test('an old release that rejects writes only because of the assumed topic is also played with a replicated one', () => {
  const { plan } = prepareDrill(importTexts(COMPOSE.replaceAll('apache/kafka:4.1.0', 'confluentinc/cp-kafka:7.6.0')));
  expect(plan.baseline).toMatchObject({ survived: false, survivedIfReplicated: true });
});

test('an assumed topic that has more replicas than there are brokers is not said to have one', () => {
  const { plan } = prepareDrill(importTexts(propertiesFiles({ ...KRAFT, 'default.replication.factor': '4' })));
  expect([plan.baseline.survived, plan.replicatedFactor]).toEqual([false, null]);
});

test.each([
  ['nothing names a topic', {}, ['events']],
  ['only a client names it', { 'application.properties': 'spring.kafka.template.default-topic=orders' }, ['orders']],
  ['a script creates it', { 'topics.sh': 'kafka-topics.sh --create --topic orders' }, []],
])('if %s, the assumed topics are those that the input does not create', (_, files, topics) => {
  expect(assumedTopicsOf(importTexts({ 'compose.yml': COMPOSE, ...files }))).toEqual(topics);
});

test('the added replicas of an assumed topic share a zone if Kafka does not know the zones', () => {
  const { cluster, ...scenario } = importTexts(COMPOSE);
  const brokers = ['a', 'b', 'a', 'b'].map((rack, i) => ({ brokerId: i + 1, rack }));
  const topics = [{ topic: 'events', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }];
  const replicated = withReplicatedTopics({ ...scenario, cluster: { ...cluster, brokers, topics } });
  expect(replicated?.scenario.cluster.topics[0]?.assignment).toEqual({ 0: [1, 3, 2] });
});
