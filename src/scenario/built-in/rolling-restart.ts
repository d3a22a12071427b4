import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const BROKERS = [1, 2, 3] as const;
const ALL_IN_SYNC = "size(isr('orders-0')) == 3 && size(isr('orders-1')) == 3 && size(isr('orders-2')) == 3";

/** Returns the operator's steps for one broker: stop it, confirm that it is down, start it and wait for full ISRs. */
function turnOf(brokerId: number): readonly Cued<TimedCommand>[] {
  const machine = `b${brokerId}`;
  return [
    { at: `stop${brokerId}`, command: { type: 'stopProcess', machine } },
    { at: `start${brokerId}`, command: { type: 'start', machine } },
  ];
}

function claimsOf(brokerId: number): readonly Cued<Claim>[] {
  const down = `start${brokerId}`;
  const next = brokerId === BROKERS.length ? 'election' : `stop${brokerId + 1}`;
  const others = BROKERS.filter((id) => id !== brokerId);
  return [
    { type: 'liveBrokers', at: down, brokerIds: others },
    { type: 'isr', at: down, topic: 'orders', partition: brokerId - 1, isr: others, anyOrder: true },
    {
      type: 'traceCount',
      since: `stop${brokerId}`,
      at: down,
      event: 'ProcessExited',
      where: { host: `b${brokerId}`, reason: 'SIGTERM' },
      atLeast: 1,
      atMost: 1,
    },
    // Records are still accepted, committed and consumed while the broker is down.
    { type: 'acknowledged', since: down, at: next, topic: 'orders', acks: -1, atLeast: 40 },
    {
      type: 'traceCount',
      since: down,
      at: next,
      event: 'RecordsConsumed',
      where: { client: 'consumer-1' },
      atLeast: 10,
    },
    ...[0, 1, 2].map((partition): Cued<Claim> => ({
      type: 'isr',
      at: next,
      topic: 'orders',
      partition,
      isr: BROKERS,
      anyOrder: true,
    })),
  ];
}

/** Restarts every broker in turn under load. This repeats the recorded timeline `controlled-shutdown` three times. */
export const rollingRestart: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'rolling-restart',
  title: { en: 'Rolling restart', ko: '롤링 재시작' },
  seed: 8,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    stop1: { event: 'RecordsConsumed', notBeforeMs: 24_000 },
    start1: { after: 'stop1', event: 'ProcessExited', when: '!has(brokers(), 1)', notBeforeMs: 32_000 },
    stop2: { after: 'start1', when: ALL_IN_SYNC, notBeforeMs: 48_000 },
    start2: { after: 'stop2', event: 'ProcessExited', when: '!has(brokers(), 2)', notBeforeMs: 56_000 },
    stop3: { after: 'start2', when: ALL_IN_SYNC, notBeforeMs: 72_000 },
    start3: { after: 'stop3', event: 'ProcessExited', when: '!has(brokers(), 3)', notBeforeMs: 80_000 },
    election: { after: 'start3', when: ALL_IN_SYNC, notBeforeMs: 96_000 },
    end: { after: 'election', afterMs: 12_000 },
  },
  commands: [
    ...BROKERS.flatMap(turnOf),
    { at: 'election', command: { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 2 } },
  ],
  ...story({
    summary: {
      en: 'Each broker is restarted in turn, and no write fails.',
      ko: '브로커를 한 대씩 재시작하며, 쓰기는 하나도 실패하지 않습니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'The brokers are about to restart one at a time, while the producer writes with acks=all.',
          ko: '프로듀서가 acks=all로 쓰는 동안 브로커를 한 대씩 재시작합니다.',
        },
      },
      {
        at: { after: 'stop1', event: 'LeaderElected partition=0 leader=2', when: 'now() >= 2' },
        pauses: true,
        text: {
          en: 'Broker 1 shuts down gracefully (SIGTERM). It asked the controller to move its leadership first, so there is no session timeout to wait for. The producer retries at the new leader.',
          ko: '브로커 1이 정상 종료 중입니다(SIGTERM). 먼저 컨트롤러에 리더 이전을 요청했으므로 세션 타임아웃을 기다릴 필요가 없습니다. 프로듀서는 새 리더에 재시도합니다.',
        },
      },
      {
        at: { after: 'start1', event: 'ProcessStarting' },
        text: {
          en: 'Broker 1 restarts. With min.insync.replicas=2, only one of three replicas may be missing, so the next broker waits until broker 1 is in sync again.',
          ko: '브로커 1이 재시작합니다. min.insync.replicas=2에서는 복제본 3개 중 1개만 빠질 수 있으므로, 다음 브로커는 브로커 1이 다시 동기화될 때까지 기다립니다.',
        },
      },
      {
        at: after('stop2', 100),
        text: {
          en: 'Broker 1 is in sync again. Now broker 2 shuts down and restarts.',
          ko: '브로커 1이 다시 동기화되었습니다. 이제 브로커 2를 정상 종료하고 재시작합니다.',
        },
      },
      {
        at: after('stop3', 100),
        text:
          mode === 'kraft'
            ? {
                en: 'Broker 3 is last. The controllers run on machines of their own, so the restarts do not affect them.',
                ko: '마지막은 브로커 3입니다. 컨트롤러는 별도의 머신에서 실행되므로 재시작의 영향을 받지 않습니다.',
              }
            : {
                en: 'Broker 3 is last. It is also the controller, so another broker takes over that role.',
                ko: '마지막은 브로커 3입니다. 컨트롤러이기도 하므로 다른 브로커가 그 역할을 이어받습니다.',
              },
      },
      {
        at: { after: 'start3', when: ALL_IN_SYNC },
        text: {
          en: 'All replicas are in sync again, but broker 3 is not the leader of any partition.',
          ko: '모든 복제본이 다시 동기화되었지만, 브로커 3이 리더인 파티션은 없습니다.',
        },
      },
      {
        at: { when: "leader('orders-2') == 3 && now() > 4" },
        text: {
          en: 'A preferred leader election makes broker 3 the leader of orders-2 again. No write has failed.',
          ko: '선호 리더 선출로 브로커 3이 다시 orders-2의 리더가 되었습니다. 실패한 쓰기는 없습니다.',
        },
      },
    ],
  }),
  claims: [
    ...BROKERS.flatMap(claimsOf),
    // Every election was a controlled handover, not the result of a failure.
    { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'controlledShutdown' }, atLeast: 3 },
    { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'offline' }, atMost: 0 },
    { type: 'controller', at: 'end', epochAtLeast: mode === 'kraft' ? 1 : 2 },
    { type: 'leader', at: 'election', topic: 'orders', partition: 2, leader: 1 },
    ...[0, 1, 2].map((partition): Cued<Claim> => ({
      type: 'leader',
      at: 'end',
      topic: 'orders',
      partition,
      leader: partition + 1,
    })),
    // No record fails or is lost.
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'acknowledged', at: 'end', topic: 'orders', acks: -1, atLeast: 300 },
    ...[0, 1, 2].map((partition): Cued<Claim> => ({ type: 'logsAgree', at: 'end', topic: 'orders', partition })),
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
