// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { ACTION_STATEMENTS } from './action-statements.ts';
import { bootedRun } from './clusters.ts';
import { LearnerSession } from './learner-session.ts';
import { Oracle } from './oracle.ts';

/** These are false of an untouched cluster. */
const WHILE_HEALTHY = [
  'Broker 1 lost power.',
  'Broker 2, the controller, was killed.',
  'Broker 2 is now the controller.',
  'The controller has elected broker 2.',
  'The cluster continues without broker 1.',
  'The session of broker 1 has ended.',
  'The controllers have no majority.',
  'The cluster has no live broker.',
  'Broker 1 has joined, without any replicas.',
  'orders-0 is under-replicated.',
  'orders-0 is below min.insync.replicas.',
  'orders-0 has a new leader.',
  'The link between broker 1 and broker 2 was cut.',
  'Broker 1 was isolated from the network.',
  'producer-1 cannot write to orders-0.',
  'Commits now wait longer for broker 1.',
  'producer-1 no longer writes to orders.',
  'producer-1 was set to acks=0. It does not wait.',
  'Topic orders now has 2 partitions.',
  'Topic orders now has min.insync.replicas=3.',
  'orders-0 is on broker 1 and broker 2.',
  'The log of orders-0 now starts at offset 5.',
];

/** These are false once the producer, broker 1, and then the other brokers and the quorum are down. */
const WHILE_DOWN = [
  'Partition leaders keep taking writes meanwhile.',
  'The quorum continues without zk1.',
  'Broker 1 is running again.',
  'Broker 1 has to reconnect to ZooKeeper before the session expires.',
  'ZooKeeper lists broker 1 as alive until the session expires.',
  'Every partition has a leader and all its replicas in sync.',
  'producer-1 is ready to write.',
];

test('every statement about an action rejects a false sentence', async () => {
  const session = new LearnerSession(bootedRun('default', 'zookeeper').shown);
  const rejecting = new Set<RegExp>();
  const evaluate = (sentences: readonly string[]): void => {
    const oracle = new Oracle(session.shown.world(), session.shown.recorded.recordsBetween(0, session.nowUs));
    const subject = {
      oracle,
      key: 'orders-0',
      partition: required(oracle.partition('orders-0'), 'a partition'),
      logs: oracle.logs('orders-0'),
    };
    for (const [pattern, isTrue] of ACTION_STATEMENTS)
      for (const [, ...groups] of sentences.flatMap((sentence) => [...sentence.matchAll(pattern)]))
        if (!isTrue(subject, ...groups)) rejecting.add(pattern);
  };
  evaluate(WHILE_HEALTHY);
  for (const machine of ['producer-1', 'b1', 'b2', 'b3', 'zk1', 'zk2', 'zk3']) {
    await session.api.send({ type: 'killProcess', machine });
    session.advance(machine === 'b1' ? 20_000 : 10);
  }
  evaluate(WHILE_DOWN);
  expect(ACTION_STATEMENTS.map(([pattern]) => pattern).filter((pattern) => !rejecting.has(pattern))).toEqual([]);
});
