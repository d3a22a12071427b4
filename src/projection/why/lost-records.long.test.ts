import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { manualProducer } from '../../scenario/format/building-blocks.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import {
  ACKS_1,
  cut,
  heal,
  kill,
  linkedApis,
  SINGLE_REPLICA,
  playWhyRun,
  playPowerCut,
  powerOff,
  producerWith,
  start,
  sentencesOf,
} from '../../testing/why-helpers.ts';

const LOST = { kind: 'lost', key: 'orders-0' } as const;
const PAIR = { topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } };

test('explains a lost record before any replica has truncated it', () => {
  const run = createWhyRun(acks1LosesData);
  run.playTo(47_000);
  expect(run.log.some(({ event }) => event.type === 'LogTruncated' && event.from > event.to)).toBe(false);
  const explanation = run.ask({ kind: 'lost', key: 'payments-0' });
  expect(explanation.subject).toEqual({ type: 'recordLost', key: 'payments-0', offset: 4, end: 5 });
  expect(sentencesOf(explanation)).toEqual([
    'The controller elected broker 2 as the leader of payments-0 in leader epoch 1.',
    'Broker 2 had not replicated offset 4, and was still in the ISR.',
    'Broker 1 was killed (SIGKILL).',
    'producer-1 used acks=1, so only broker 1 acknowledged that offset 4 was written.',
    'Broker 2 was paused (SIGSTOP).',
  ]);
  expect(sentencesOf(explanation, 'ko')[1]).toContain('브로커 2에는 오프셋 4의 레코드가 없었');
  expect(explanation.steps.every(({ event }) => event !== null && run.hasStep(event))).toBe(true);
});

test('blames the power loss, not a later failed start, when the only replica loses its page cache', () => {
  const run = playPowerCut(55);
  expect(sentencesOf(run.ask(LOST))).toEqual([
    expect.stringContaining('was in the ISR, but had lost offset'),
    'Broker 1 lost power.',
    expect.stringContaining('(acks=all)'),
  ]);
});

test('traces records acknowledged by a deposed leader to the fault that deposed it', () => {
  const run = playWhyRun(40, [[25, cut('b1', 'zk1')]], { producers: producerWith(ACKS_1) });
  expect(sentencesOf(run.ask(LOST)).at(-1)).toMatch(
    /^The network link between (broker 1 and zk1|zk1 and broker 1) was cut/,
  );
});

test('reports the losses of a recreated topic under its plain name', () => {
  const run = playWhyRun(
    56,
    [
      [22, { type: 'deleteTopic', topic: 'orders' }],
      [30, { type: 'createTopic', topic: 'orders', assignment: PAIR.assignment }],
      [34, { type: 'addProducer', name: 'fresh', config: manualProducer('orders', ACKS_1) }],
      [40, cut('b1', 'b2')],
      [40, { type: 'produce', client: 'fresh', topic: 'orders', partition: 0, key: null, value: 'v' }],
      [44, kill('b1')],
    ],
    { topics: [PAIR], producers: [] },
  );
  expect(run.view().losses).toMatchObject([{ key: 'orders-0', fromOffset: 0, recordCount: 1 }]);
  expect(sentencesOf(run.ask(LOST))).toContain(
    'fresh used acks=1, so only broker 1 acknowledged that offset 0 was written.',
  );
});

const send = (value: string): Command => ({
  type: 'produce',
  client: 'p',
  topic: 'orders',
  partition: 0,
  key: null,
  value,
});

test('explains two losses at the same offsets by their separate causes', () => {
  const run = playWhyRun(
    80,
    [
      [25, cut('b1', 'b2')],
      [25, send('first')],
      [28, kill('b1')],
      [38, heal('b1', 'b2')],
      [38, start('b1')],
      [60, cut('b1', 'b2')],
      [60, send('second')],
      [60.5, send('third')],
      [65, powerOff('b2')],
    ],
    { topics: [PAIR], producers: [{ name: 'p', config: manualProducer('orders', ACKS_1) }] },
  );
  expect(run.view().losses).toEqual([
    { key: 'orders-0', fromOffset: 0, recordCount: 3, atUs: expect.any(Number) as number },
  ]);
  const [first, second] = [run.ask(LOST), run.ask({ ...LOST, nth: 2 })];
  expect(first.losses?.map(({ recordCount }) => recordCount)).toEqual([1, 2]);
  expect(second.losses).toEqual(first.losses);
  expect(first.subject).toMatchObject({ offset: 0, end: 1 });
  expect(sentencesOf(first).slice(1, 3)).toEqual([
    'Broker 2 had not replicated offset 0, and was still in the ISR.',
    'Broker 1 was killed (SIGKILL).',
  ]);
  expect(second.subject).toMatchObject({ offset: 0, end: 2 });
  expect(sentencesOf(second).slice(1, 4)).toEqual([
    'Broker 1 had not replicated offsets 0–1, and was still in the ISR.',
    'Broker 2 lost power.',
    'p used acks=1, so only broker 2 acknowledged that offsets 0–1 were written.',
  ]);
  expect(sentencesOf(second, 'ko')[1]).toBe('브로커 1에는 오프셋 0–1의 레코드가 없었지만 ISR에는 들어 있었습니다.');
  linkedApis(run, second);
  expect(() => run.ask({ ...LOST, nth: 3 })).toThrow(/No answer/);
});

test('reports two power losses of the only replica as two separate losses', () => {
  const producer = (name: string): Command[] =>
    (SINGLE_REPLICA.producers ?? []).map(({ config }) => ({ type: 'addProducer', name, config }));
  const cutAt = (atS: number, client: string) => [
    [atS - 2.5, kill(client)] as const,
    [atS, powerOff('b1')] as const,
    [atS + 1.5, start('b1')] as const,
  ];
  const run = playWhyRun(
    78,
    [...cutAt(35.5, 'p'), ...producer('q').map((command) => [52, command] as const), ...cutAt(62, 'q')],
    SINGLE_REPLICA,
  );
  const answers = [1, 2].map((nth) => run.ask({ ...LOST, nth }));
  const powerCuts = answers.map(
    ({ steps }) => steps.find(({ fact }) => fact.type === 'event' && fact.event.type === 'PoweredOff')?.event?.atUs,
  );
  expect(powerCuts).toEqual([35_500_000, 62_000_000]);
  expect(answers.map((explanation) => sentencesOf(explanation).at(-1)?.[0])).toEqual(['p', 'q']);
});

test('reports all records acknowledged by a deposed leader as one loss', () => {
  const others = ['zk1', 'b2', 'b3'].map((host) => [25, cut('b1', host)] as const);
  const run = playWhyRun(45, others, { producers: producerWith(ACKS_1) });
  const [{ fromOffset, recordCount } = { fromOffset: 0, recordCount: 0 }] = run.view().losses;
  const explanation = run.ask(LOST);
  expect(explanation.losses).toMatchObject([{ recordCount }]);
  expect(explanation.subject).toMatchObject({ offset: fromOffset, end: fromOffset + recordCount });
  expect(sentencesOf(explanation)).toContain(
    `p used acks=1, so only broker 1 acknowledged that offsets ${fromOffset}–${fromOffset + recordCount - 1} were written.`,
  );
});

test('blames the intervening election when a delayed acknowledgment arrives after its broker is leader again', () => {
  const others = ['zk1', 'b2', 'b3'];
  const held = { from: 'b1', to: 'p', oneWay: true };
  const run = playWhyRun(
    62,
    [
      [22, send('kept')],
      ...others.map((host) => [25, cut('b1', host)] as const),
      [36, { type: 'cutLink', ...held }],
      [36, send('lost')],
      ...others.map((host) => [38, heal('b1', host)] as const),
      [52, { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 }],
      [58, { type: 'healLink', ...held }],
    ],
    {
      topics: [PAIR],
      producers: [
        {
          name: 'p',
          config: manualProducer('orders', {
            ...ACKS_1,
            'request.timeout.ms': '30000',
            'delivery.timeout.ms': '60000',
          }),
        },
      ],
    },
  );
  expect(run.view().partitions[0]?.leader).toBe(1);
  expect(sentencesOf(run.ask(LOST)).slice(0, 2)).toEqual([
    'The controller elected broker 2 as the leader of orders-0 in leader epoch 1.',
    'Broker 2 had not replicated offset 1, and was still in the ISR.',
  ]);
});

test('treats an uncleanly elected leader as in sync when it loses records that it wrote itself', () => {
  const run = playWhyRun(
    100,
    [
      [20, kill('b2')],
      [32, kill('b1')],
      [42, start('b2')],
      [52, { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 }],
      [62, send('own')],
      [65, powerOff('b2')],
      // No controller saw the broker fail, so it stays leader in the same epoch.
      [80, start('b2')],
    ],
    {
      brokers: [{ brokerId: 1 }, { brokerId: 2 }],
      topics: [PAIR],
      producers: [{ name: 'p', config: manualProducer('orders', ACKS_1) }],
    },
  );
  expect(
    run.log.findLast(({ event }) => event.type === 'LeaderElected' && event.topic === 'orders')?.event,
  ).toMatchObject({ strategy: 'unclean' });
  expect(sentencesOf(run.ask(LOST))[0]).toBe('Broker 2 was in the ISR, but had lost offset 0 from its log.');
});

test.each([
  ['a power cut', powerOff('b1')],
  ['a kill', kill('b1')],
])('blames the flipped bit for flushed records lost after %s, and violates no invariant', (_, end) => {
  const rot: Command = {
    type: 'corruptPage',
    machine: 'b1',
    path: 'orders-0/00000000000000000000.log',
    page: 0,
    byte: 100,
  };
  const run = playWhyRun(
    70,
    [
      [20, end],
      [21, rot],
      [45, start('b1')],
    ],
    { ...SINGLE_REPLICA, brokerConfigs: { 'log.flush.interval.messages': '1' }, producers: producerWith({}) },
  );
  expect(run.view().invariants.filter(({ holds }) => !holds)).toEqual([]);
  const explanation = run.ask(LOST);
  expect(sentencesOf(explanation).slice(0, 4)).toContain(
    'A bit of orders-0/00000000000000000000.log flipped on broker 1.',
  );
  linkedApis(run, explanation);
});
