import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { uncleanElection } from '../../lessons/course/operations/unclean-election.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { lessonRun } from '../../lessons/play-lesson.test-support.ts';
import { addABroker } from '../../scenario/built-in/add-a-broker.ts';
import { beforeLeaderEpochs } from '../../scenario/built-in/before-leader-epochs.ts';
import { duplicatesAndIdempotence } from '../../scenario/built-in/duplicates-and-idempotence.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { plainText } from '../narration/sentence.ts';
import { formatFact } from './format-why.ts';
import { servers } from '../../testing/servers.ts';
import {
  kill,
  playUntilUnflushed,
  playWhyRun,
  powerOff,
  producerWith,
  SINGLE_REPLICA,
  start,
} from '../../testing/why-helpers.ts';
import type { Language } from '../../engine/kernel/language.ts';

function whyRunOfLesson(
  id: string,
  commands: readonly (readonly [number, Command])[],
  cluster: Partial<Scenario['cluster']> = {},
): WhyRun {
  const lesson = lessonOf(id);
  if (lesson === undefined) throw new Error(`no lesson ${id}`);
  const scenario = lessonRun(lesson).scenario;
  return createWhyRun({
    ...scenario,
    cluster: { ...scenario.cluster, ...cluster },
    commands: commands.map(([atS, command]) => ({ atMs: atS * 1000, command })),
  });
}

/** Returns the sentences that explain the latest rejection with this error. */
function why(run: WhyRun, error: string, language: Language = 'en'): readonly string[] {
  const { steps } = run.askEvent('RequestRefused', { error });
  for (const { event } of steps) expect(event !== null && run.hasStep(event)).toBe(true);
  return steps.map(({ fact }) => plainText(formatFact(servers, language, fact)).replaceAll('\u00a0', ' '));
}

const OUT_OF_ORDER = 'OUT_OF_ORDER_SEQUENCE_NUMBER';

describe('OUT_OF_ORDER_SEQUENCE_NUMBER', () => {
  test('is explained by the rejection of the previous batch', () => {
    const run = createWhyRun(duplicatesAndIdempotence);
    run.playTo(79_000);
    expect(why(run, OUT_OF_ORDER)).toEqual([
      'Broker 1 accepts batches from careful only in sequence, and an earlier batch was missing from its log.',
      'Broker 1 had rejected an earlier batch: NOT_ENOUGH_REPLICAS.',
      'Only 2 replicas are in sync, but min.insync.replicas requires 3.',
      'Broker 3 was killed (SIGKILL).',
    ]);
    expect(why(run, OUT_OF_ORDER, 'ko').slice(0, 2)).toEqual([
      '브로커 1은 careful의 배치를 순서대로만 받는데, 앞선 배치가 로그에 없었습니다.',
      '브로커 1이 앞선 배치를 거부했습니다: NOT_ENOUGH_REPLICAS.',
    ]);
  });

  test('is explained by a previous batch sent to a former leader', () => {
    const run = createWhyRun(addABroker);
    run.playTo(65_000);
    const explanation = why(run, OUT_OF_ORDER);
    expect([explanation[1], explanation.at(-1)]).toEqual([
      'Broker 2 had rejected an earlier batch: NOT_LEADER_OR_FOLLOWER.',
      'A command reassigned the replicas of orders-1.',
    ]);
  });

  test('is explained by a previous batch lost with the page cache', () => {
    const run = playWhyRun(0, [], SINGLE_REPLICA);
    playUntilUnflushed(run);
    run.issue(powerOff('b1'));
    run.playToEvent('ZooKeeperSessionClosed');
    run.issue(start('b1'));
    run.playToEvent('RequestRefused', { error: OUT_OF_ORDER });
    expect(why(run, OUT_OF_ORDER).slice(1)).toEqual([
      'Broker 1 had appended it, but later lost it.',
      'Broker 1 lost power.',
    ]);
  });

  test('is explained by a previous batch lost in an unclean election', () => {
    const run = whyRunOfLesson(uncleanElection.id, [
      [30, { type: 'stopProcess', machine: 'b2' }],
      [40, { type: 'killProcess', machine: 'b1' }],
      [41, { type: 'start', machine: 'b2' }],
      [54, { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 }],
    ]);
    run.playTo(59_000);
    expect(why(run, OUT_OF_ORDER).slice(1)).toEqual([
      'Broker 1 had appended it, but broker 2 had not replicated it.',
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 3, in an unclean election.',
      'A command requested an unclean leader election.',
    ]);
    expect(why(run, OUT_OF_ORDER, 'ko')[1]).toBe('그 배치는 브로커 1이 썼지만, 브로커 2에는 복제되지 않았습니다.');
  });
});

describe('UNKNOWN_TOPIC_OR_PARTITION', () => {
  test('is explained by a broker restart before UpdateMetadata', () => {
    const eager = {
      'linger.ms': '0',
      'reconnect.backoff.ms': '20',
      'reconnect.backoff.max.ms': '20',
      'retry.backoff.ms': '50',
      'retry.backoff.max.ms': '50',
    };
    const run = playWhyRun(0, [], { ...SINGLE_REPLICA, producers: producerWith(eager) });
    run.playToEvent('RecordsAcknowledged');
    run.issue(kill('b1'));
    run.playToEvent('ZooKeeperSessionClosed');
    run.issue(start('b1'));
    run.playToEvent('RequestRefused', { error: 'UNKNOWN_TOPIC_OR_PARTITION' });
    const unknown = [
      'Broker 1 had not yet received metadata for orders-0 from the controller (UpdateMetadata).',
      'A broker starts without metadata, because it keeps metadata only in memory.',
      'Broker 1 was started.',
      'Broker 1 was killed (SIGKILL).',
    ];
    expect(why(run, 'UNKNOWN_TOPIC_OR_PARTITION')).toEqual(unknown);
    expect(why(run, 'UNKNOWN_TOPIC_OR_PARTITION', 'ko').slice(0, 2)).toEqual([
      '브로커 1은 컨트롤러에게서 아직 orders-0의 메타데이터를 받지 못했습니다(UpdateMetadata).',
      '브로커는 메타데이터를 메모리에만 두므로, 메타데이터 없이 시작합니다.',
    ]);
  });

  test('is explained by the deletion of the topic', () => {
    const run = whyRunOfLesson('page-cache', [[24, { type: 'deleteTopic', topic: 'orders' }]]);
    run.playTo(30_000);
    const explanation = why(run, 'UNKNOWN_TOPIC_OR_PARTITION');
    expect([explanation[0], explanation.at(-1)]).toEqual([
      'Broker 1 had no metadata for partition orders-0.',
      'A command deleted topic orders.',
    ]);
  });
});

describe('a paused controller', () => {
  const run = createWhyRun(zombieController);

  test("causes UNKNOWN_TOPIC_ID on a new topic's leader that never received UpdateMetadata", () => {
    run.playTo(32_000);
    const explanation = why(run, 'UNKNOWN_TOPIC_ID');
    expect(explanation[0]).toBe(
      'Broker 2 had not yet received metadata for payments-0 from the controller (UpdateMetadata).',
    );
    expect(explanation.slice(-2)).toEqual(['A command created topic payments.', 'Broker 1 was paused (SIGSTOP).']);
  });

  test('causes REQUEST_TIMED_OUT when it resumes as a deposed leader without followers', () => {
    run.playTo(53_000);
    const explanation = why(run, 'REQUEST_TIMED_OUT');
    expect([explanation[1], explanation.at(-1)]).toEqual([
      'Broker 1 had not learned that broker 2 had replaced it as the leader.',
      'Broker 1 was paused (SIGSTOP).',
    ]);
  });
});

test('explains OFFSET_OUT_OF_RANGE for an offset that only the previous leader had', () => {
  const run = createWhyRun(beforeLeaderEpochs);
  run.playToEvent('RequestRefused', { error: 'OFFSET_OUT_OF_RANGE' });
  const explanation = why(run, 'OFFSET_OUT_OF_RANGE');
  expect(explanation.slice(0, 2)).toEqual([
    'consumer-1 requested offset 2, but the log on broker 2 ended at 1.',
    'The controller elected broker 2 as the leader of payments-0 in leader epoch 2.',
  ]);
  expect(why(run, 'OFFSET_OUT_OF_RANGE', 'ko')[0]).toBe(
    'consumer-1은 오프셋 2를 요청했지만, 브로커 2의 로그는 1에서 끝났습니다.',
  );
});

test('blames the fault that stopped a follower while that follower is restarting', () => {
  const run = whyRunOfLesson('disk-full', [[30, { type: 'fillDisk', machine: 'b3' }]]);
  run.playTo(42_000);
  expect(why(run, 'REQUEST_TIMED_OUT').at(-1)).toBe('The disk of broker 3 was full.');
  expect(why(run, 'UNKNOWN_LEADER_EPOCH')).toContain('The disk of broker 3 was full.');
});

describe('two brokers that fail and restart at the same time', () => {
  const both = (atS: number, type: 'start' | 'powerOff'): readonly (readonly [number, Command])[] => [
    [atS, { type, machine: 'b2' }],
    [atS, { type, machine: 'b3' }],
  ];
  const last = (run: WhyRun, ...requested: Parameters<WhyRun['askEvent']>): string => {
    const fact = run.askEvent(...requested).steps.at(-1)?.fact;
    return fact === undefined ? '' : plainText(formatFact(servers, 'en', fact));
  };
  const lastOfReplica = (run: WhyRun, brokerId: number): string => {
    const fact = run.ask({ kind: 'replica', key: 'orders-0', brokerId }).steps.at(-1)?.fact;
    return fact === undefined ? '' : plainText(formatFact(servers, 'en', fact));
  };

  test.each([1, 3] as const)(
    "explains each broker's ISR removal and return by its own events, with %i ZooKeeper servers",
    (zookeeperServers) => {
      const run = whyRunOfLesson('three-replicas', [...both(30, 'powerOff'), ...both(50, 'start')], {
        zookeeperServers,
      });
      run.playTo(45_000);
      expect([2, 3].map((brokerId) => lastOfReplica(run, brokerId))).toEqual([
        'Broker 2 lost power.',
        'Broker 3 lost power.',
      ]);
      run.playTo(66_000);
      for (const brokerId of [2, 3]) {
        expect(lastOfReplica(run, brokerId)).toBe(`Broker ${brokerId} was started.`);
        expect(last(run, 'LogRecovered', { brokerId })).toBe(`Broker ${brokerId} was started.`);
        const started = run
          .view()
          .events.findLast(({ host, event }) => host === `b${brokerId}` && event.type === 'ProcessStarting');
        expect(run.ask({ kind: 'event', id: started?.id ?? -1 }).steps.map(({ fact }) => fact)).toEqual([
          { type: 'command', command: { type: 'start', machine: `b${brokerId}` } },
        ]);
      }
    },
  );
});
