import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { WhyRun } from '../../testing/why-run.ts';
import { cut, heal, kill, linkedApis, playWhyRun, stop, sentencesOf } from '../../testing/why-helpers.ts';
import type { WhyAnswer } from './why-view.ts';

/**
 * Runs a scenario in which broker 2 catches up and the ISR expansion request is delayed on its way to the controller.
 * The given commands run during the delay.
 */
function refused(...meanwhile: readonly (readonly [number, Command])[]): {
  readonly run: WhyRun;
  readonly answer: WhyAnswer;
} {
  const catchesUp: typeof meanwhile = [
    [22, cut('b1', 'b2')],
    [39, { type: 'slowLink', from: 'b1', to: 'b3', latencyMs: 1500 }],
    [40, heal('b1', 'b2')],
  ];
  const run = playWhyRun(
    48,
    [...catchesUp, ...meanwhile].toSorted(([a], [b]) => a - b),
  );
  return { run, answer: run.askEvent('IsrChangeRefused', { error: 'INELIGIBLE_REPLICA' }) };
}

const ASKED = 'Broker 2 had caught up, and broker 1 asked to add it to the ISR.';

test('reports that the follower was shutting down when the controller responded, although it has exited since', () => {
  const { run, answer: explanation } = refused([43, stop('b2')]);
  expect(run.view().metadata.liveBrokers).not.toContain(2);
  expect(sentencesOf(explanation)).toEqual([
    ASKED,
    'The controller saw broker 2 as shutting down, and does not allow such a broker in the ISR.',
    'Broker 2 began a graceful shutdown (SIGTERM).',
  ]);
  expect(sentencesOf(explanation, 'ko')[1]).toBe(
    '컨트롤러가 보기에 브로커 2는 종료하는 중이었고, 그런 브로커가 든 ISR은 받아 주지 않습니다.',
  );
  expect(linkedApis(run, explanation)).toEqual(['AlterPartition', 'ControlledShutdown']);
});

test('explains a follower that keeps fetching after its ZooKeeper session expired', () => {
  const { run, answer: explanation } = refused([37, cut('b2', 'zk1')]);
  expect(sentencesOf(explanation)).toEqual([
    ASKED,
    'The controller saw broker 2 as not registered, and does not allow such a broker in the ISR.',
    'The controller, broker 3, detected that broker 2 was offline.',
    'ZooKeeper received no heartbeat from broker 2 for 6 s and expired its session.',
    expect.stringMatching(/^The network link between (broker 2 and zk1|zk1 and broker 2) was cut/),
  ]);
  expect(sentencesOf(explanation, 'ko')[1]).toBe(
    '컨트롤러가 보기에 브로커 2는 등록되어 있지 않았고, 그런 브로커가 든 ISR은 받아 주지 않습니다.',
  );
  expect(linkedApis(run, explanation)[0]).toBe('AlterPartition');
});

test("blames the follower's graceful shutdown, not a broker that was killed later", () => {
  const { answer: explanation } = refused([41, stop('b2')], [47, kill('b3')]);
  expect(sentencesOf(explanation).slice(2)).toEqual([
    'The controller, broker 3, detected that broker 2 was offline.',
    'Broker 2 closed its ZooKeeper session.',
    'Broker 2 began a graceful shutdown (SIGTERM).',
  ]);
});

test('blames the leader, not the follower, when the leader is shutting down', () => {
  const run = playWhyRun(
    48,
    [
      [22, cut('b1', 'b2')],
      [40, heal('b1', 'b2')],
      [40, stop('b1')],
    ],
    { topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }] },
  );
  expect(sentencesOf(run.askEvent('IsrChangeRefused', { error: 'INELIGIBLE_REPLICA' }))).toEqual([
    ASKED,
    'The controller saw broker 1 as shutting down, and does not allow such a broker in the ISR.',
    'Broker 1 began a graceful shutdown (SIGTERM).',
  ]);
});
