import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';

const BROKERS = [1, 2, 3] as const;
const FIRST_MS = 24_000;
/** The time between two brokers' SIGTERMs, in which one stops, restarts, catches up and rejoins every ISR. */
const TURN_MS = 24_000;
const DOWN_MS = 8000;
const PREFERRED_MS = FIRST_MS + BROKERS.length * TURN_MS;
const END_MS = PREFERRED_MS + 12_000;

/** Returns the operator's steps for one broker: stop it, confirm that it is down, start it and wait for full ISRs. */
function turnOf(brokerId: number): readonly TimedCommand[] {
  const machine = `b${brokerId}`;
  return [
    { atMs: stopMs(brokerId), command: { type: 'stopProcess', machine } },
    { atMs: stopMs(brokerId) + DOWN_MS, command: { type: 'start', machine } },
  ];
}

function stopMs(brokerId: number): number {
  return FIRST_MS + BROKERS.indexOf(brokerId as 1) * TURN_MS;
}

function claimsOf(brokerId: number): readonly Claim[] {
  const downMs = stopMs(brokerId) + DOWN_MS;
  const nextMs = stopMs(brokerId) + TURN_MS;
  const others = BROKERS.filter((id) => id !== brokerId);
  return [
    { type: 'liveBrokers', atMs: downMs, brokerIds: others },
    { type: 'isr', atMs: downMs, topic: 'orders', partition: brokerId - 1, isr: others, anyOrder: true },
    {
      type: 'traceCount',
      sinceMs: stopMs(brokerId),
      atMs: downMs,
      event: 'ProcessExited',
      where: { host: `b${brokerId}`, reason: 'SIGTERM' },
      atLeast: 1,
      atMost: 1,
    },
    // Records are still accepted, committed and consumed while the broker is down.
    { type: 'acknowledged', sinceMs: downMs, atMs: nextMs, topic: 'orders', acks: -1, atLeast: 40 },
    {
      type: 'traceCount',
      sinceMs: downMs,
      atMs: nextMs,
      event: 'RecordsConsumed',
      where: { client: 'consumer-1' },
      atLeast: 10,
    },
    ...[0, 1, 2].map((partition): Claim => ({
      type: 'isr',
      atMs: nextMs,
      topic: 'orders',
      partition,
      isr: BROKERS,
      anyOrder: true,
    })),
  ];
}

/** Restarts every broker in turn under load. This repeats the recorded timeline `controlled-shutdown` three times. */
export const rollingRestart: Scenario = {
  format: 1,
  name: 'rolling-restart',
  title: { en: 'Rolling restart', ko: '롤링 재시작' },
  seed: 8,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: steadyProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    ...BROKERS.flatMap(turnOf),
    { atMs: PREFERRED_MS, command: { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 2 } },
  ],
  text: {
    en: [
      'Every broker gets a new version of its software tonight, one after another, while records keep coming with acks=all. Not one of them may be refused.',
      'A broker that is told to stop (SIGTERM) asks the controller first: ControlledShutdown. The controller moves its leaderships to others in the ISR and takes it out of every ISR. Only then does it go, and nobody has to notice a death. A producer that still asks the old leader hears NOT_LEADER_OR_FOLLOWER, asks the new one, and its application never knows.',
      'Back again, it follows, catches up, and is in every ISR once more. Only now is it the next one’s turn: with min.insync.replicas=2 of 3, one may be missing, two may not. When the controller’s own broker has its turn, another is elected and the epoch rises.',
      'Leadership does not come back by itself: the broker restarted last leads nothing. A preferred election gives it its share again.',
    ].join('\n\n'),
    ko: [
      '오늘 밤 모든 브로커를 하나씩 새 버전으로 바꿉니다. 그동안에도 레코드는 acks=all로 계속 들어오고, 단 하나도 거절되어서는 안 됩니다.',
      '종료하라는 신호(SIGTERM)를 받은 브로커는 먼저 컨트롤러에 알립니다(ControlledShutdown). 컨트롤러는 그 브로커가 맡던 리더 자리를 ISR의 다른 브로커로 옮기고, 모든 ISR에서 그 브로커를 뺍니다. 그런 다음에야 브로커가 내려가므로 누구도 장애를 겪지 않습니다. 아직 옛 리더에게 보내는 프로듀서는 NOT_LEADER_OR_FOLLOWER를 듣고 새 리더에게 다시 보냅니다. 애플리케이션은 알지도 못합니다.',
      '다시 올라온 브로커는 팔로워가 되어 따라잡고 모든 ISR에 돌아옵니다. 그제야 다음 브로커 차례입니다. min.insync.replicas=2이고 복제본이 셋이면 하나는 빠져도 되지만 둘은 안 되기 때문입니다. 컨트롤러인 브로커의 차례가 되면 다른 브로커가 컨트롤러로 뽑히고 에포크가 올라갑니다.',
      '리더 자리는 저절로 돌아오지 않습니다. 마지막으로 재시작한 브로커는 아무것도 이끌지 않습니다. 선호 리더 선출을 하면 제 몫을 되찾습니다.',
    ].join('\n\n'),
  },
  claims: [
    ...BROKERS.flatMap(claimsOf),
    // Every election was a controlled handover, not the result of a failure.
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'controlledShutdown' }, atLeast: 3 },
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'offline' }, atMost: 0 },
    { type: 'controller', atMs: END_MS, epochAtLeast: 2 },
    { type: 'leader', atMs: PREFERRED_MS, topic: 'orders', partition: 2, leader: 1 },
    ...[0, 1, 2].map((partition): Claim => ({
      type: 'leader',
      atMs: END_MS,
      topic: 'orders',
      partition,
      leader: partition + 1,
    })),
    // No record fails or is lost.
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'acknowledged', atMs: END_MS, topic: 'orders', acks: -1, atLeast: 300 },
    ...[0, 1, 2].map((partition): Claim => ({ type: 'logsAgree', atMs: END_MS, topic: 'orders', partition })),
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
