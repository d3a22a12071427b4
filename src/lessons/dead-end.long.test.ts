import { expect, test } from 'vitest';
import { paymentsTopic } from './course/operations/payments-topic.ts';
import { replacingAController } from './course/operations/replacing-a-controller.ts';
import { highWatermark } from './course/first-steps/high-watermark.ts';
import { lastReplicaStanding } from './course/operations/last-replica-standing.ts';
import { Learner } from './detours.test-support.ts';
import { inMode } from './modes.ts';
import { groupMemberOf } from '../scenario/format/building-blocks.ts';
import { twoGroups } from './course/first-steps/two-groups.ts';

test('a crash in place of the graceful shutdown is explained, and rewinding keeps the goals before it', () => {
  const learner = new Learner(lastReplicaStanding);
  learner.follow(() => learner.open.reached[0] !== null);
  learner.run.give({ type: 'killProcess', machine: 'b2' });
  expect(learner.follow()).toBe('reported');
  expect(learner.deadEnd()?.reason?.en).toContain('graceful shutdown');
  for (let i = 0; i < 30; i++) learner.step(false);
  expect(learner.open.reached[1]).not.toBeNull();
  learner.rewind();
  learner.step(false);
  expect(learner.open.reached.map((atUs) => atUs !== null)).toEqual([true, false, false, false]);
  expect(learner.follow()).toBe('solved');
});

test.each([
  { type: 'removeRaftVoter', controllerId: 101 },
  { type: 'replaceDisk', machine: 'c101' },
] as const)('a quorum that $type has lost for good is explained', (command) => {
  const learner = new Learner(replacingAController);
  learner.follow(() => learner.open.reached[0] !== null);
  learner.run.give(command);
  for (let i = 0; i < 10; i++) learner.step(false);
  expect(learner.deadEnd()?.reason?.en).toContain('no majority');
  learner.rewind();
  expect(learner.follow()).toBe('solved');
});

test('a detour that the lesson did not foresee is named once the task has stalled', () => {
  const learner = new Learner(inMode(highWatermark, 'kraft'));
  const stop = { type: 'stopProcess', machine: 'consumer-1' } as const;
  learner.run.give({ type: 'cutLink', from: 'b3', to: 'b1' });
  learner.step(false);
  learner.run.give(stop);
  expect(learner.follow()).toBe('reported');
  expect(learner.deadEnd()).toMatchObject({ reason: null, detours: [{ command: stop }] });
  learner.rewind();
  expect(learner.follow()).toBe('solved');
});

test('goals accept a default that is in effect, and a producer setting before its first acknowledgment', () => {
  const solution = [
    {
      command: {
        type: 'alterConfig',
        topic: 'payments',
        set: { 'min.insync.replicas': '2' },
        remove: ['unclean.leader.election.enable'],
      },
    },
    { afterMs: 4000, command: { type: 'alterProducer', client: 'producer-1', configs: { acks: 'all' } } },
    { command: { type: 'killProcess', machine: 'b1' } },
    { command: { type: 'killProcess', machine: 'b2' } },
  ] as const;
  const learner = new Learner({ ...inMode(paymentsTopic, 'kraft'), solution });
  expect(learner.follow()).toBe('solved');
});

test('a group that is added on the stage counts as the move of the solution, although its configs differ', () => {
  const learner = new Learner(twoGroups);
  learner.run.give({ type: 'addConsumer', name: 'consumer-2', config: groupMemberOf('orders', 'shipping') });
  learner.step(false);
  expect(learner.open.actions.map(({ kind }) => kind)).toEqual(['move']);
  expect(learner.follow()).toBe('solved');
});
