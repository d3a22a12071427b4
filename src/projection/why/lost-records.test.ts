import { expect, test } from 'vitest';
import { acks1LosesData } from '../../playground/scenarios/acks1-loses-data.ts';
import { producerByHand, steadyProducer } from '../../playground/scenarios/building-blocks.ts';
import { askedRun } from '../../testing/asked-run.ts';
import { played, told } from '../../testing/played-causes.ts';

const LOST = { kind: 'lost', key: 'orders-0' } as const;
const ACKS_1 = { acks: '1', 'enable.idempotence': 'false' };
const PAIR = { topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } };

test('[R3] [R8] a lost record is explained before anybody has cut it off', () => {
  const run = askedRun(acks1LosesData);
  run.playTo(47_000);
  expect(run.log.some(({ event }) => event.type === 'LogTruncated' && event.from > event.to)).toBe(false);
  const answer = run.ask({ kind: 'lost', key: 'payments-0' });
  expect(answer.subject).toEqual({ type: 'recordLost', key: 'payments-0', offset: 4, end: 5 });
  expect(told(answer)).toEqual([
    'The controller made broker 2 the leader of payments-0, in epoch 1.',
    'Broker 2 had no copy of offset 4, and was in the ISR all the same.',
    'Broker 1 was killed (SIGKILL).',
    'producer-1 asked for acks=1, so broker 1 alone said that offset 4 was kept.',
    'Broker 2 was stopped where it stood (SIGSTOP).',
  ]);
  expect(told(answer, 'ko')[1]).toContain('브로커 2에는 오프셋 4의 사본이 없었');
  expect(answer.steps.every(({ event }) => event !== null && run.hasStep(event))).toBe(true);
});

test('[R8] the only copy goes with the page cache: the power cut is told, not a start that failed after it', () => {
  const run = played(
    55,
    [
      [33, { type: 'killProcess', machine: 'p' }],
      [35.5, { type: 'powerOff', machine: 'b1' }],
      [37, { type: 'start', machine: 'b1' }],
    ],
    {
      brokers: [{ brokerId: 1 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [{ name: 'p', config: { ...steadyProducer(1), configs: { acks: 'all', 'linger.ms': '0' }, valueBytes: 8000 } }],
    },
  );
  expect(told(run.ask(LOST))).toEqual([expect.stringContaining('had lost its copy'), 'Broker 1 lost power.', expect.stringContaining('(acks=all)')]);
});

test('[R4] [R8] behind what a deposed leader acknowledged stands what deposed it', () => {
  const run = played(40, [[25, { type: 'cutLink', from: 'b1', to: 'zk1' }]], { producers: [{ name: 'p', config: { ...steadyProducer(2), configs: ACKS_1 } }] });
  expect(told(run.ask(LOST)).at(-1)).toMatch(/^The cable between (broker 1 and zk1|zk1 and broker 1) was cut/);
});

test('[R8] a topic that was made anew loses records under its own name', () => {
  const run = played(
    56,
    [
      [22, { type: 'deleteTopic', topic: 'orders' }],
      [30, { type: 'createTopic', topic: 'orders', assignment: PAIR.assignment }],
      [34, { type: 'addProducer', name: 'fresh', config: producerByHand('orders', ACKS_1) }],
      [40, { type: 'cutLink', from: 'b1', to: 'b2' }],
      [40, { type: 'produce', client: 'fresh', topic: 'orders', partition: 0, key: null, value: 'v' }],
      [44, { type: 'killProcess', machine: 'b1' }],
    ],
    { topics: [PAIR], producers: [] },
  );
  expect(run.view().losses).toMatchObject([{ key: 'orders-0', fromOffset: 0, recordCount: 1 }]);
  expect(told(run.ask(LOST))).toContain('fresh asked for acks=1, so broker 1 alone said that offset 0 was kept.');
});
