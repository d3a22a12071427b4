import { describe, expect, test } from 'vitest';
import { assert } from '../../../engine/kernel/assert.ts';
import { solve } from '../../check-guided.ts';
import { playToOpening } from '../../play-lesson.test-support.ts';
import type { Lesson, Move } from '../../format/lesson.ts';
import { PREDICTION_LESSONS, lessonOf } from '../course.ts';
import { playVariant } from './play-variant.test-support.ts';
import { CORRECT_ANSWERS } from './correct-answers.test-support.ts';
import { IS_SWEEP } from '../../../testing/sweep/seeds.ts';

/** How long the cluster runs before the first action. In CI, `checkLesson` plays the slow learner. */
const WAIT_S = 100;

function solvedOutcome(id: string) {
  return {
    isSolved: true,
    goalsReachedByWaiting: [],
    rejections: [],
    correctAnswers: [CORRECT_ANSWERS[id]],
    falseStatements: [],
    unknownValues: [],
  };
}

/** Returns the lesson, with 150 partitions in place of the 2,000 of controller-failover, which are slow to simulate. */
function lessonToPlay(id: string): Lesson {
  const lesson = lessonOf(id);
  assert(lesson !== undefined, 'a lesson of the course');
  if (id !== 'controller-failover') return lesson;
  return JSON.parse(
    JSON.stringify(lesson)
      .replaceAll(/(?<!"afterMs":)\b2000\b/g, '150')
      .replaceAll('1990', '140'),
  ) as Lesson;
}

if (IS_SWEEP)
  describe(`a learner who waits for ${WAIT_S} seconds`, () => {
    test.each(PREDICTION_LESSONS.map(({ id }) => id))(
      '%s has the same correct answer, and all its statements hold',
      (id) => {
        const lesson = lessonToPlay(id);
        expect(playVariant(lesson, lesson.solution, WAIT_S).outcome).toEqual(solvedOutcome(id));
      },
    );
  });

type Reorder = (solution: readonly Move[]) => readonly Move[];

const reversed: Reorder = (solution) => solution.toReversed().map(({ command }) => ({ afterMs: 1000, command }));

const move = (type: 'start' | 'stopProcess' | 'killProcess' | 'powerOff', machine: string, when = 'true'): Move => ({
  when,
  afterMs: 1000,
  command: { type, machine },
});

/** Returns a reordering that keeps the solution's conditions and applies its moves to other machines. */
const onMachines =
  (...machines: readonly string[]): Reorder =>
  (solution) =>
    solution.map((one, i) => ({ ...one, command: { ...one.command, machine: machines[i] ?? '' } }));

const rollingRestart =
  (...brokerIds: readonly number[]): Reorder =>
  () =>
    brokerIds.flatMap((id, i) => [
      move('stopProcess', `b${id}`, `size(isr("orders-0")) == 3 && count("ProcessStarted") >= ${i}`),
      move('start', `b${id}`, `process("b${id}") == "stopped"`),
    ]);

/**
 * The lessons whose actions can be reordered. `alternative-solutions.long.test.ts` reorders page-cache and
 * controller-failover. In the remaining lessons, each action depends on the previous one.
 */
const OTHER_ORDERS: readonly (readonly [id: string, order: string, reorder: Reorder])[] = [
  ['topic-names', 'payments is created first', reversed],
  ['idle-consumer', 'consumer-3 joins first', reversed],
  [
    'growing-moves-keys',
    'the partition is removed before a record reaches it',
    (solution) => solution.map(({ command }) => ({ afterMs: 1000, command })),
  ],
  [
    'two-replicas',
    'the follower is killed first',
    () => [
      move('killProcess', 'b2'),
      move('killProcess', 'b1', 'isr("orders-0") == [1] && quiet("RecordsAcknowledged topic=orders") < 1'),
    ],
  ],
  ['three-replicas', 'broker 3 loses power first', onMachines('b3', 'b2', 'b3', 'b2')],
  ['three-replicas', 'the leader loses power first', onMachines('b1', 'b2', 'b2', 'b1')],
  ['leader-serves', 'the link to the consumer is cut first', reversed],
  ['zookeeper-majority', 'zk3 is killed first and zk2 restarts', onMachines('zk3', 'zk2', 'b1', 'zk2')],
  ['codecs', 'snappy receives the text first', (solution) => solution.toReversed()],
  ['rolling-upgrade', 'the leader restarts last', rollingRestart(3, 2, 1)],
  ['rolling-upgrade', 'the leader restarts second', rollingRestart(2, 1, 3)],
  ['rebalance-who-stops', 'coop-3 starts first', reversed],
  ['consumers-lag-after-deploy', 'consumer-2 is fixed first', reversed],
  ['rebalance-storm', 'consumer-2 is fixed first', reversed],
];

describe('another order of actions', () => {
  test.each(OTHER_ORDERS)('%s has the same correct answer, and all its statements hold, when %s', (id, _, reorder) => {
    const lesson = lessonToPlay(id);
    expect(playVariant(lesson, reorder(lesson.solution)).outcome).toEqual(solvedOutcome(id));
  });

  test('rebalance-who-stops does not wait for a member that was killed while it joined', () => {
    const lesson = lessonToPlay('rebalance-who-stops');
    const kill = move('killProcess', 'eager-3', 'process("eager-3") == "running"');
    const player = playToOpening(lesson, lesson.run.seed);
    solve({ ...lesson, solution: lesson.solution.with(1, kill) }, player, 0);
    const conditions = ['count("PositionReset client=eager-3") == 0', lesson.solution[1]?.when ?? 'false'];
    expect(Object.values(player.read(conditions))).toEqual([true, true]);
  });

  test('growing-moves-keys does not count a request for one partition while the topic has only one', () => {
    const lesson = lessonToPlay('growing-moves-keys');
    expect(playVariant(lesson, reversed(lesson.solution)).outcome.isSolved).toBe(false);
  });
});
