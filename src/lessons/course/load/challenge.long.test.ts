import { describe, expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import type { EvaluatedRun } from '../../../runtime/expressions/evaluated-run.ts';
import { smallProducer } from '../../../scenario/format/small-machines.ts';
import { IS_SWEEP, seedCount } from '../../../testing/sweep/seeds.ts';
import { solve } from '../../check-guided.ts';
import { seedsOf } from '../../check-lesson.ts';
import type { Move } from '../../format/lesson.ts';
import { isAllReached } from '../../goals.ts';
import { playToOpening } from '../../play-lesson.test-support.ts';
import { loadChallenge } from './challenge.ts';

const SECOND_US = 1_000_000;
const { task, solution, run } = loadChallenge;
const CARRIED = task.goals[0]?.when ?? '';
const SURVIVED = task.goals.at(-1)?.when ?? '';

const alter = (change: object): Command => ({ type: 'alterProducer', client: 'producer-1', ...change });
const addBroker = (brokerId: number): Command => ({ type: 'addBroker', brokerId });
const grow = (totalCount: number): Command => ({ type: 'createPartitions', topic: 'orders', totalCount });
const KILL_THE_BUSIEST: Move = {
  when: CARRIED,
  afterMs: 1000,
  command: { type: 'killProcess', machine: '{busiestBroker()}' },
};

const DESIGNS: Readonly<Record<string, readonly Move[]>> = {
  'three brokers with lz4': solution,
  'five brokers without compression': [
    { command: addBroker(4) },
    { command: addBroker(5) },
    { when: 'size(brokers()) == 5', command: grow(11) },
    { afterMs: 3000, command: alter({ workload: { recordsPerSecond: 90 } }) },
    KILL_THE_BUSIEST,
  ],
};

describe.each(seedsOf(loadChallenge, seedCount({ ci: 1, sweep: 5 })))('on seed %i', (seed) => {
  test.each(Object.entries(DESIGNS))('%s pass', (_, moves) => {
    const player = playToOpening(loadChallenge, seed);
    expect(isAllReached(solve({ ...loadChallenge, solution: moves }, player))).toBe(true);
    expect(player.rejections).toEqual([]);
  });
});

const valueOf = (player: EvaluatedRun, source: string): unknown => player.read([source])[source];
const wait = (player: EvaluatedRun, seconds: number): void => player.runTo(player.nowUs + seconds * SECOND_US);

let carrying: EvaluatedRun | undefined;

/** Returns the solution's run just before its kill, so that a change has to be caught by the last goal. */
function beforeTheKill(): EvaluatedRun {
  if (carrying === undefined) {
    carrying = playToOpening(loadChallenge, run.seed);
    const firstGoal = { ...task, goals: task.goals.slice(0, 1) };
    expect(isAllReached(solve({ ...loadChallenge, task: firstGoal }, carrying))).toBe(true);
  }
  return carrying.fork();
}

interface Attempt {
  /** Commands before the kill, each followed by a few seconds. */
  readonly before?: readonly (readonly Command[])[];
  readonly victim?: string;
  readonly after?: (victim: string) => Command;
}

function survives({ before = [], victim, after }: Attempt): boolean {
  const player = beforeTheKill();
  for (const commands of before) {
    for (const command of commands) player.give(command);
    wait(player, 5);
  }
  const machine = victim ?? String(valueOf(player, 'busiestBroker()'));
  player.give({ type: 'killProcess', machine });
  wait(player, 1);
  if (after !== undefined) player.give(after(machine));
  expect(player.rejections).toEqual([]);
  for (let second = 0; second < 35; second++) {
    wait(player, 1);
    if (valueOf(player, SURVIVED) === true) return true;
  }
  return false;
}

const withReplicas = (...lists: readonly (readonly number[])[]): readonly Command[] =>
  lists.map((replicas, partition) => ({ type: 'alterPartitionReassignments', topic: 'orders', partition, replicas }));
const MIN_ISR_1: Command = { type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '1' } };

const CHEATS: Readonly<Record<string, Attempt>> = {
  'acks=0': { before: [[alter({ configs: { acks: '0', 'enable.idempotence': 'false' } })]] },
  'one replica': { before: [[MIN_ISR_1, ...withReplicas([1], [2], [3])]] },
  'a lower load': { before: [[alter({ workload: { recordsPerSecond: 88 } })]] },
};

const MORE_CHEATS: Readonly<Record<string, Attempt>> = {
  'acks=1': { before: [[alter({ configs: { acks: '1', 'enable.idempotence': 'false' } })]] },
  'two replicas': { before: [[MIN_ISR_1, ...withReplicas([1, 2], [2, 3], [3, 1])]] },
  'smaller records': { before: [[alter({ workload: { valueBytes: 100 } })]] },
  'records that compress to nothing': { before: [[alter({ workload: { jsonPadding: false } })]] },
  'a second producer with tiny records': {
    before: [
      [
        alter({ workload: { recordsPerSecond: 1 } }),
        { type: 'addProducer', name: 'producer-2', config: { ...smallProducer(90), valueBytes: 10 } },
      ],
    ],
  },
  'a stopped consumer': { before: [[{ type: 'stopProcess', machine: 'billing' }]] },
  'a paused consumer': { before: [[{ type: 'pauseConsumer', client: 'billing' }]] },
  'killing an idle broker': { before: [[addBroker(4)], []], victim: 'b4' },
  'killing a controller': { victim: 'c101' },
  'restarting the broker': { after: (machine) => ({ type: 'start', machine }) },
  'six brokers': { before: [[4, 5, 6].map(addBroker)] },
  'bursts from a buffer that drains': {
    before: [[alter({ configs: { 'compression.type': 'none', 'buffer.memory': '2000000' } })]],
  },
};

test('the solution’s cluster survives the kill if nothing else is changed', () => expect(survives({})).toBe(true));

test('the seconds before the kill do not count', () => {
  const player = beforeTheKill();
  wait(player, 12);
  player.give({ type: 'killProcess', machine: String(valueOf(player, 'busiestBroker()')) });
  wait(player, 0.2);
  expect(valueOf(player, SURVIVED)).toBe(false);
});

test.each(Object.entries({ ...CHEATS, ...(IS_SWEEP ? MORE_CHEATS : {}) }))(
  'the same cluster fails with %s',
  (_, attempt) => expect(survives(attempt)).toBe(false),
);
