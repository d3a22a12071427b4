import { expect, test } from 'vitest';
import { assert } from '../../engine/kernel/assert.ts';
import { solve, trueAnswers } from '../check-guided.ts';
import { isAllReached } from '../goals.ts';
import type { Lesson, Move } from '../format/lesson.ts';
import { expressionsOf } from '../open-lesson.ts';
import { playToOpening } from '../play-lesson.test-support.ts';
import { alignTimelines } from '../recorded/aligned-timelines.ts';
import { renderLessonText, textsOf } from '../texts.ts';
import { newBroker } from './operations/new-broker.ts';
import { inSyncReplicas } from './first-steps/in-sync-replicas.ts';
import { pullNotPush } from './further/pull-not-push.ts';
import { acks } from './first-steps/acks.ts';
import { replacingAController } from './operations/replacing-a-controller.ts';
import { pageCache } from './operations/page-cache.ts';
import { controllerFailover } from './further/controller-failover.ts';
import { zookeeperMajority } from './further/zookeeper-majority.ts';
import { lostWithAcks1 } from './incidents/lost-with-acks-1.ts';
import { notEnoughReplicas } from './incidents/not-enough-replicas.ts';
import { rebalanceStorm } from './incidents/rebalance-storm.ts';
import { oneReplica } from './first-steps/one-replica.ts';
import { threeReplicas } from './first-steps/three-replicas.ts';
import { servers } from '../../testing/servers.ts';

/** Plays a lesson with the given moves and returns its outcome. */
function playWith(lesson: Lesson, solution: readonly Move[], lateS = 0) {
  const player = playToOpening(lesson, lesson.run.seed);
  const isSolved = isAllReached(solve({ ...lesson, solution }, player, lateS));
  assert(player.rejections.length === 0, 'moves that the cluster takes');
  const values = player.read(expressionsOf(lesson));
  const texts = textsOf(lesson).filter(({ refersTo }) => refersTo === 'end');
  return {
    end: {
      isSolved,
      answers: trueAnswers(lesson, player),
      unsaid: texts.filter((text) => renderLessonText(text, 'en', values) === null).map(({ place }) => place),
    },
    renderedText: texts.map((text) => renderLessonText(text, 'en', values)).join('\n'),
    read: (expression: string) => Number(player.read([expression])[expression]),
    clock: () => alignTimelines(servers, lesson, player.view().events, 'en'),
  };
}

const solvedWith = (answer: number) => ({ isSolved: true, answers: [answer], unsaid: [] });
const move = (type: 'start' | 'stopProcess' | 'killProcess' | 'powerOff', machine: string, afterMs = 0): Move => ({
  afterMs,
  command: { type, machine },
});

test('acks: acknowledgments by the old leader do not count for the new one', () => {
  const { end, read } = playWith(acks, acks.solution, 10);
  expect(end).toEqual(solvedWith(1));
  expect(read('since("RecordsAcknowledged client=producer-all")')).toBeLessThan(
    read('since("LeaderElected topic=payments")'),
  );
});

test.each([
  [45, /after 120 seconds.* to 0 records/],
  [125, /after 120 seconds.* to [1-9]\d* records/],
])('not-enough-replicas: reports the cost of the timeout when repaired after %i seconds', (lateS, cost) => {
  const { end, renderedText } = playWith(notEnoughReplicas, notEnoughReplicas.solution, lateS);
  expect(end).toEqual(solvedWith(2));
  expect(renderedText).toMatch(cost);
});

test('rebalance-storm is not solved by consuming nothing', () => {
  const { end } = playWith(rebalanceStorm, [
    move('stopProcess', 'consumer-2'),
    { command: { type: 'pauseConsumer', client: 'consumer-1' } },
  ]);
  expect(end.isSolved).toBe(false);
});

test.each([
  ['max.poll.records', '5', '5 seconds, and 8 are allowed'],
  ['max.poll.interval.ms', '15000', '10 seconds, and 15 are allowed'],
])('rebalance-storm is solved by changing %s', (name, value, outcome) => {
  const moves = [1, 2].map((i): Move => ({
    command: { type: 'alterConsumer', client: `consumer-${i}`, configs: { [name]: value } },
  }));
  const { end, renderedText } = playWith(rebalanceStorm, moves);
  expect(end).toEqual(solvedWith(2));
  expect(renderedText).toContain(outcome);
});

test('one-replica: reports the records lost in a power cut', () => {
  const { end, renderedText } = playWith(oneReplica, [move('powerOff', 'b1'), move('start', 'b1', 10_000)]);
  expect(end).toEqual(solvedWith(1));
  expect(renderedText).toMatch(/ [1-9]\d* stored records were lost/);
});

test('lost-with-acks-1: a graceful shutdown is not described as a crash', () => {
  const { end, renderedText } = playWith(lostWithAcks1, [
    ...lostWithAcks1.solution.slice(0, 1),
    move('stopProcess', 'b2', 6000),
  ]);
  expect(end).toEqual(solvedWith(1));
  expect(renderedText).not.toMatch(/crash|killed/);
});

test('one-replica: a run is not compared with a recording whose action it lacks', () => {
  const recorded: Lesson = {
    ...oneReplica,
    recorded: 'failover-kill9',
    anchor: { real: 'KILL b1', here: ['ProcessKilled'] },
  };
  const { clock } = playWith(recorded, [move('stopProcess', 'b1'), move('start', 'b1', 20_000)]);
  expect(new Set(clock().map(({ isReal }) => isReal))).toEqual(new Set([true]));
});

test('in-sync-replicas: the comparison with the recording includes the return to the ISR', () => {
  const rows = playWith(inSyncReplicas, inSyncReplicas.solution).clock();
  const own = rows.filter(({ isReal }) => !isReal).map(({ text }) => text);
  const resumed = own.findIndex((text) => text.includes('SIGCONT'));
  expect(resumed).toBeGreaterThan(0);
  expect(own.slice(resumed).join('\n')).toMatch(/ISR/);
});

test.each([1, 3])(
  'controller-failover: a small topic with %i replicas does not block the first goal',
  (replicationFactor) => {
    const { task } = controllerFailover;
    const moves: Move[] = [
      { command: { type: 'createTopic', topic: 'mine', partitionCount: 3, replicationFactor } },
      move('killProcess', 'b1', 2000),
    ];
    expect(
      playWith({ ...controllerFailover, task: { ...task, goals: task.goals.slice(0, 1) } }, moves).end.isSolved,
    ).toBe(true);
  },
);

test('controller-failover: the large topic may be created first', () => {
  // Use fewer partitions for speed, since only the order matters here.
  const smaller = JSON.parse(JSON.stringify(controllerFailover).replaceAll(/\b2000\b/g, '150')) as Lesson;
  const { end, renderedText } = playWith(smaller, [
    { command: { type: 'createTopic', topic: 'clicks', partitionCount: 140, replicationFactor: 2 } },
    move('powerOff', 'b1', 1000),
    { ...move('start', 'b1'), when: 'failoverMs(150) > 0' },
    { when: 'has(brokers(), 1)', afterMs: 1000, command: { type: 'deleteTopic', topic: 'clicks' } },
    { ...move('killProcess', 'b{controller()}', 1000), when: 'partitions() == 10' },
  ]);
  expect(end).toEqual(solvedWith(1));
  expect(renderedText).toContain('with 150 partitions');
});

test.each([
  ['killProcess', 0],
  ['stopProcess', 2000],
] as const)('pull-not-push: %s also makes a consumer fall behind', (type, afterMs) => {
  expect(playWith(pullNotPush, [move(type, 'consumer-2', afterMs), move('start', 'consumer-2', 6000)]).end).toEqual(
    solvedWith(2),
  );
});

test('three-replicas: both brokers may fail at once and return one by one', () => {
  const moves = [
    move('powerOff', 'b2'),
    move('powerOff', 'b3'),
    move('start', 'b3', 20_000),
    move('start', 'b2', 10_000),
  ];
  expect(playWith(threeReplicas, moves).end).toEqual(solvedWith(1));
});

test('zookeeper-majority: two servers may fail at once, and the leader may be isolated', () => {
  const cuts = ['zk1', 'zk2', 'zk3', 'b2', 'b3', 'producer-1'].map((to, i): Move => ({
    afterMs: i === 0 ? 12_000 : 0,
    command: { type: 'cutLink', from: 'b1', to },
  }));
  const moves = [move('killProcess', 'zk2'), move('killProcess', 'zk3'), ...cuts, move('start', 'zk3', 12_000)];
  expect(playWith(zookeeperMajority, moves).end).toEqual(solvedWith(1));
});

test.each(['before its disk is replaced', 'while it is down'])(
  'replacing-a-controller: the old voter may be removed %s',
  (when) => {
    const remove: Move = { afterMs: 3000, command: { type: 'removeRaftVoter', controllerId: 103 } };
    const replace: Move = { afterMs: 3000, command: { type: 'replaceDisk', machine: 'c103' } };
    const moves: Move[] = [
      ...(when === 'while it is down' ? [replace, remove] : [remove, replace]),
      move('start', 'c103', 3000),
      { afterMs: 8000, command: { type: 'addRaftVoter', controllerId: 103, host: 'c103' } },
    ];
    expect(playWith(replacingAController, moves).end).toEqual(solvedWith(1));
  },
);

test('replacing-a-controller: a new disk that has caught up gets no vote by waiting', () => {
  const { end, read } = playWith(replacingAController, replacingAController.solution.slice(0, 2));
  expect([end.isSolved, read('count("MetadataSnapshotFetched nodeId=103")'), read('inQuorum()')]).toEqual([
    false,
    1,
    2,
  ]);
});

test('page-cache: the power cut may come first, and the kill then loses nothing more', () => {
  const powerCut = [move('powerOff', 'b1'), move('start', 'b1', 1000)];
  const alone = playWith(pageCache, powerCut);
  const both = playWith(pageCache, [...powerCut, move('killProcess', 'b1', 15_000), move('start', 'b1', 1000)]);
  expect(alone.end.isSolved).toBe(false);
  expect(both.end).toEqual(solvedWith(1));
  expect(both.read('missing("producer-1")')).toBe(alone.read('missing("producer-1")'));
});

test.each([
  { lesson: notEnoughReplicas, operatorAction: /start/ },
  { lesson: newBroker, operatorAction: /[Rr]eassign|mov/ },
])('$lesson.id: aligns both timelines at the same action', ({ lesson, operatorAction }) => {
  const atZero = playWith(lesson, lesson.solution, 3)
    .clock()
    .filter(({ seconds, isAction }) => seconds === 0 && isAction);
  expect(atZero.map(({ isReal }) => isReal)).toEqual([true, false]);
  for (const { text } of atZero) expect(text).toMatch(operatorAction);
});
