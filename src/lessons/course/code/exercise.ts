import type { StatementName } from '../../../engine/client/application/statements.ts';
import type { DatabaseSpec } from '../../../engine/client/database/database-state.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { CITY_KEYS, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { CodeExercise } from '../../format/code-exercise.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson, LessonRun } from '../../format/lesson.ts';

export const ORDERS: readonly string[] = [1035, 1036, 1037, 1038, 1039, 1040].map((id) => `order #${id}`);

/** The orders that are in the topic when the application starts. The others arrive while it runs. */
const BACKLOG_COUNT = 4;
const LATE_ORDERS_MS = 18_000;

export const CONSUMER: readonly StatementName[] = ['newConsumer', 'subscribe'];
export const BOTH_CLIENTS: readonly StatementName[] = ['newConsumer', 'newProducer', 'subscribe'];

/** Returns a poll loop that runs `perOrder` for each record, between the lines of `before` and `after`. */
export function pollLoop(
  parts: Partial<Record<'before' | 'perOrder' | 'after', readonly StatementName[]>>,
): StatementName[] {
  const { before = [], perOrder = [], after = [] } = parts;
  return ['whileTrue', 'poll', ...before, 'forRecords', 'readOrder', ...perOrder, 'end', ...after, 'end'];
}

export const MANUAL_COMMITS = {
  'enable.auto.commit': 'false',
  'auto.offset.reset': 'earliest',
  'max.poll.records': '3',
  'session.timeout.ms': '10000',
} as const;

/** Returns a topic with one partition, whose leader is the given broker. */
function topicOn(
  leader: number,
  topic: string,
  configs: Readonly<Record<string, string>> = {},
): ClusterSpec['topics'][number] {
  const assignment = { 0: [0, 1, 2].map((i) => ((leader + i - 1) % 3) + 1) };
  return {
    topic,
    partitionCount: 1,
    replicationFactor: 3,
    configs: { 'min.insync.replicas': '2', ...configs },
    assignment,
  };
}

function cluster(topics: ClusterSpec['topics'], parts: Partial<ClusterSpec>): ClusterSpec {
  return threeBrokers({
    mode: 'kraft',
    zookeeperServers: 1,
    brokerConfigs: { 'group.initial.rebalance.delay.ms': '0' },
    topics: [topicOn(1, 'orders'), ...topics],
    producers: [],
    consumers: [],
    database: {},
    ...parts,
  });
}

/** Returns a run in which `producer-1` writes orders. The coordinators' topics exist, so the application starts quickly. */
export function consumingRun(outputTopics: readonly string[] = [], orders = ORDERS): LessonRun {
  const internal = ['__consumer_offsets', ...(outputTopics.includes('invoices') ? ['__transaction_state'] : [])];
  const topics = [
    ...outputTopics.map((topic) => topicOn(2, topic)),
    ...internal.map((topic) => topicOn(3, topic, { 'cleanup.policy': 'compact' })),
  ];
  const keys = CITY_KEYS.keys ?? [];
  return {
    seed: 58,
    cluster: cluster(topics, { producers: [{ name: 'producer-1', config: manualProducer('orders', {}) }] }),
    cues: {
      created: { when: `isAvailable("orders-0") && isAvailable("${internal.at(-1)}-0")` },
      written: { after: 'created', when: `acknowledged("producer-1") == ${BACKLOG_COUNT}` },
    },
    commands: orders.map((value, i) => ({
      at: i < BACKLOG_COUNT ? 'created' : { after: 'written', afterMs: LATE_ORDERS_MS },
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: null,
        key: keys[i % keys.length] ?? null,
        value,
      },
    })),
    open: 'written',
  };
}

/** Returns a run in which the application writes the topic `orders` itself. */
export function producingRun(database: DatabaseSpec): LessonRun {
  return {
    seed: 58,
    cluster: cluster([], { database }),
    commands: [],
    open: { when: 'acceptsWrites("orders-0")', afterMs: 2000 },
  };
}

type ExerciseParts = Pick<Lesson, 'id' | 'title' | 'question' | 'run' | 'remember' | 'documentation'> & {
  readonly code: CodeExercise;
};

export function exercise(parts: ExerciseParts): Lesson {
  return {
    format: 1,
    ...EMPTY_PARTS,
    ...parts,
    simplified: {
      en: 'The network is slow and the timeouts are short, so that you can watch. The database never fails.',
      ko: '지켜볼 수 있도록 네트워크는 느리게, 타임아웃은 짧게 했습니다. 데이터베이스는 고장 나지 않습니다.',
    },
  };
}
