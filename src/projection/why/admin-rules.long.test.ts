import { beforeAll, describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import type { WhyRun } from '../../testing/why-run.ts';
import { kill, playWhyRun, sentencesOf } from '../../testing/why-helpers.ts';
import type { Language } from '../../engine/kernel/language.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const KILLED = 'Broker 1 was killed (SIGKILL).';
const create = (topic: string, replicationFactor = 1): Command => ({
  type: 'createTopic',
  topic,
  partitionCount: 1,
  replicationFactor,
});
const elect = (electionType: 'PREFERRED' | 'UNCLEAN'): Command => ({ type: 'electLeaders', electionType, ...ORDERS });

/** Returns the sentences that explain why the command issued at second `atS` was rejected. */
function why(run: WhyRun, atS: number, language: Language = 'en'): readonly string[] {
  const explanation = run.askEvent('CommandRefused', {
    commandId: run.world.commands.find(({ atUs }) => atUs === atS * 1_000_000)?.id,
  });
  for (const { event, message } of explanation.steps)
    expect(event !== null && run.hasStep(event) && (message === null || run.hasMessage(message.id))).toBe(true);
  return sentencesOf(explanation, language);
}

describe('admin commands that a broker rejects, explained after the cluster has changed', () => {
  let run: WhyRun;
  beforeAll(() => {
    run = playWhyRun(
      70,
      [
        [25, create('orders')],
        [26, elect('PREFERRED')],
        [27, { type: 'deleteTopic', topic: 'nothing' }],
        [28, { type: 'createPartitions', topic: 'orders', totalCount: 1 }],
        [32, { type: 'resetOffsets', group: 'g', ...ORDERS, to: 0 }],
        [35, kill('b1')],
        [48, elect('PREFERRED')],
        [49, create('three', 3)],
        [50, create('four', 4)],
        [53, { type: 'deleteTopic', topic: 'orders' }],
        [56, create('orders')],
        [58, { type: 'start', machine: 'b1' }],
      ],
      { producers: [], consumers: [{ name: 'c', config: { ...consumerOf('orders'), group: 'g' } }] },
    );
  });

  test('explains an existing, deleted or unknown topic without blaming a topic created at the same time', () => {
    const refused = 'Broker 3 rejected the CreateTopics request.';
    expect(why(run, 25)).toEqual([refused, 'Topic orders was created.', 'This is part of the scenario’s setup.']);
    expect(why(run, 56)).toEqual([
      refused,
      'The controller began to delete topic orders.',
      'A command deleted topic orders.',
    ]);
    expect(why(run, 27, 'ko')).toEqual(['브로커 3이 DeleteTopics 요청을 거부했습니다.', '토픽 nothing이 없었습니다.']);
  });

  test('blames a stopped broker only if it would have satisfied the replication factor', () => {
    expect(why(run, 49).slice(1)).toEqual([
      'Replication factor 3 needs that many brokers, but only 2 brokers were registered.',
      KILLED,
    ]);
    expect(why(run, 50, 'ko').slice(1)).toEqual([
      '복제본 4개는 저마다 다른 브로커에 있어야 하는데, 등록된 브로커는 2대였습니다.',
    ]);
  });

  test('explains a failed preferred election when the preferred replica already leads or is out of the ISR', () => {
    expect(why(run, 26)[1]).toBe('Broker 1 was already the leader of orders-0, so no election was needed.');
    const out = why(run, 48);
    expect([out[1], out.at(-1)]).toEqual([
      'Broker 1 is the preferred leader, but can be elected only while it is running and in the ISR.',
      KILLED,
    ]);
  });

  test("explains a rejected offset reset by the group's active members", () => {
    expect(why(run, 32)).toEqual([
      'The command failed on the DescribeGroups response from broker 1.',
      'Group g still had members, whose commits would overwrite the new offset.',
      'c joined group g.',
    ]);
  });

  test('ends at the command when the command itself is invalid', () => {
    expect(why(run, 28)).toEqual([
      'Broker 3 rejected the CreatePartitions request.',
      'The command createPartitions had been issued at 00:28.000.',
    ]);
  });
});

test('explains failed elections, reassignments and config requests when the only replica is down', () => {
  const run = playWhyRun(
    103,
    [
      [25, kill('b1')],
      [36, elect('UNCLEAN')],
      [37, { type: 'alterPartitionReassignments', ...ORDERS, replicas: [2] }],
      [40, { type: 'createPartitions', topic: 'orders', totalCount: 2 }],
      [42, { type: 'describeConfigs', broker: 1 }],
    ],
    { producers: [], topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }] },
  );
  expect(why(run, 36).slice(1)).toEqual([
    'No replica of orders-0 was running, so even an unclean election had no candidate.',
    KILLED,
  ]);
  expect(why(run, 40).at(-1)).toBe('A command reassigned the replicas of orders-0.');
  expect(why(run, 42)).toEqual(['The admin client timed out after 60 s (default.api.timeout.ms).', KILLED]);
});

test.each<[string, Command, string]>([
  ['ZooKeeper is dead', kill('zk1'), 'zk1이 강제 종료되었습니다(SIGKILL).'],
  [
    'the controller is out of reach',
    { type: 'cutLink', from: 'admin', to: 'b3' },
    '브로커 3과 admin 사이의 네트워크 연결이 끊겼습니다.',
  ],
])('explains a createTopic timeout: %s', (_, fault, cause) => {
  const explanation = why(
    playWhyRun(
      87,
      [
        [25, fault],
        [26, create('late')],
      ],
      { producers: [] },
    ),
    26,
    'ko',
  );
  expect([explanation.length, explanation[0], explanation.at(-1)]).toEqual([
    3,
    '어드민 클라이언트가 60초 만에 포기했습니다(default.api.timeout.ms).',
    cause,
  ]);
});

test('explains a describeTopics timeout by the cut link to the controller', () => {
  const commands = [
    [25, { type: 'cutLink', from: 'admin', to: 'b3' }],
    [26, { type: 'describeTopics', topics: ['orders'] }],
  ] as const;
  expect(why(playWhyRun(87, commands, { producers: [] }), 26).slice(1)).toEqual([
    'Only the controller can do this, and the controller was broker 3.',
    'The network link between broker 3 and admin was cut.',
  ]);
});

test('explains an offset reset timeout by the unreachable group coordinator', () => {
  const run = playWhyRun(
    93,
    [
      [31, { type: 'cutLink', from: 'admin', to: 'b1' }],
      [32, { type: 'resetOffsets', group: 'g', ...ORDERS, to: 0 }],
    ],
    {
      producers: [],
      consumers: [{ name: 'c', config: { ...consumerOf('orders'), group: 'g' } }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [2] } }],
    },
  );
  expect([run.view().groups[0]?.coordinator, why(run, 32).at(-1)]).toEqual([
    1,
    'The network link between broker 1 and admin was cut.',
  ]);
});

describe('a killed broker that blocks commands that do not name it', () => {
  let run: WhyRun;
  beforeAll(() => {
    run = playWhyRun(
      101,
      [
        [20, { type: 'stopProcess', machine: 'c' }],
        [26, kill('b1')],
        [40, { type: 'resetOffsets', group: 'g', ...ORDERS, to: 0 }],
        [41, { type: 'createPartitions', topic: 'three', totalCount: 2 }],
        [42, { type: 'createTopic', topic: 'usual' }],
      ],
      {
        producers: [],
        brokerConfigs: { 'default.replication.factor': '3' },
        consumers: [{ name: 'c', config: { ...consumerOf('orders'), group: 'g' } }],
        topics: [
          { topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } },
          { topic: 'three', partitionCount: 1, replicationFactor: 3 },
        ],
      },
    );
  });

  test('explains a failed offset reset by the killed partition leader', () => {
    expect(why(run, 40).at(-1)).toBe(KILLED);
  });

  test.each([41, 42])(
    'explains that the implicit replication factor of the command at %i s exceeds the live brokers',
    (atS) => {
      expect(why(run, atS).slice(1)).toEqual([
        'Replication factor 3 needs that many brokers, but only 2 brokers were registered.',
        KILLED,
      ]);
    },
  );
});
