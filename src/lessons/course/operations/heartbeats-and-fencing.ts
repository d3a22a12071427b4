import type { Lesson } from '../../format/lesson.ts';
import { kraftCluster, SLOW_MOTION_TIMEOUTS } from '../clusters/kraft.ts';
import { WRITING } from '../../format/openings.ts';

const EXPIRED = '"BrokerSessionExpired brokerId=1"';
const SESSION_S = `first(${EXPIRED}, "sessionTimeoutMs") / 1000`;
const IS_ELECTED = 'count("LeaderElected topic=orders") > 0';

export const fencing: Lesson = {
  format: 1,
  id: 'heartbeats-and-fencing',
  title: { en: 'Heartbeats and fencing', ko: '하트비트와 펜싱' },
  question: {
    en: 'How does a KRaft controller notice that a broker has failed?',
    ko: 'KRaft 컨트롤러는 브로커의 장애를 어떻게 알아챌까요?',
  },
  run: { seed: 44, cluster: kraftCluster(), commands: [], open: WRITING },
  reveals: ['controlPlane'],
  situation: [
    {
      en: 'Each broker registers with the active controller and then sends it heartbeats.',
      ko: '브로커는 액티브 컨트롤러에 등록한 뒤 계속 하트비트를 보냅니다.',
      holds: 'brokers() == [1, 2, 3]',
      at: 'quorum',
    },
    {
      en: 'The controller can fence a broker, which bars it from leading a partition or joining an ISR. Broker 1 is unfenced and is the leader of orders-0.',
      ko: '컨트롤러가 펜싱한 브로커는 리더가 되거나 ISR에 합류할 수 없습니다. 브로커 1은 펜싱되지 않았고 orders-0의 리더입니다.',
      holds: 'leader("orders-0") == 1 && has(brokers(), 1)',
      at: 'orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'You kill broker 1, which closes its connections at once. When does orders-0 get a new leader?',
      ko: '브로커 1을 강제 종료하면 연결이 바로 닫힙니다. orders-0의 새 리더는 언제 정해질까요?',
    },
    answers: [
      {
        en: 'At once: the controller sees the connection close',
        ko: '즉시. 컨트롤러가 연결이 닫힌 것을 보니까',
        holds: `${IS_ELECTED} && count(${EXPIRED}) == 0`,
        reply: {
          en: `A closed connection does not prove that a broker is down. The controller waited until it had received no heartbeat for {${SESSION_S}} seconds.`,
          ko: `연결이 닫혔다고 브로커가 다운된 것은 아닙니다. 컨트롤러는 하트비트가 {${SESSION_S}}초 동안 오지 않을 때까지 기다렸습니다.`,
          holds: `count(${EXPIRED}) > 0`,
          at: 'quorum',
        },
      },
      {
        en: 'After several seconds without a heartbeat',
        ko: '하트비트 없이 몇 초가 지난 뒤',
        holds: `${IS_ELECTED} && count(${EXPIRED}) > 0`,
        reply: {
          en: `Correct. After {${SESSION_S}} seconds without a heartbeat, the controller fenced broker 1 and elected a new leader.`,
          ko: `맞습니다. 하트비트 없이 {${SESSION_S}}초가 지나자 컨트롤러가 브로커 1을 펜싱하고 새 리더를 선출했습니다.`,
          holds: `count(${EXPIRED}) > 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'Only when an operator removes broker 1',
        ko: '운영자가 브로커 1을 제거한 뒤에야',
        holds: `!(${IS_ELECTED})`,
        reply: {
          en: 'No operator is needed. Broker 1 stayed registered, and fencing alone moved its leadership.',
          ko: '운영자는 필요 없습니다. 브로커 1은 등록된 채였고, 펜싱만으로 리더가 바뀌었습니다.',
          holds: `${IS_ELECTED} && count("BrokerUnregistered") == 0`,
          at: 'b1',
        },
      },
    ],
  },
  task: {
    en: 'Kill broker 1 and wait until it is fenced. Then restart it.',
    ko: '브로커 1을 강제 종료하고 펜싱될 때까지 기다리세요. 그런 다음 재시작하세요.',
    inOrder: true,
    goals: [
      {
        en: 'Broker 1 is fenced for missing its heartbeats',
        ko: '브로커 1이 하트비트를 보내지 못해 펜싱되었다',
        when: `count(${EXPIRED}) > 0 && !has(brokers(), 1)`,
      },
      { en: 'Broker 1 is unfenced', ko: '브로커 1의 펜싱이 해제되었다', when: 'has(brokers(), 1)' },
      { en: 'Broker 1 is back in the ISR', ko: '브로커 1이 ISR에 돌아왔다', when: 'has(isr("orders-0"), 1)' },
    ],
    hints: [
      {
        en: 'A graceful shutdown does not count, because the broker announces it in a heartbeat.',
        ko: '정상 종료는 브로커가 하트비트로 미리 알리기 때문에 해당하지 않습니다.',
      },
      {
        en: 'Click broker 1 and choose “Kill”. After the first goal, choose “Restart”.',
        ko: '브로커 1을 누르고 ‘강제 종료’를 고르세요. 첫 목표를 이루면 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    { when: '!has(brokers(), 1)', afterMs: 2000, command: { type: 'start', machine: 'b1' } },
  ],
  explanation: [
    {
      en: 'Broker 1 was fenced {seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1")} seconds after the kill. Until then, orders-0 was unavailable.',
      ko: '브로커 1은 강제 종료 {seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1")}초 뒤에 펜싱되었습니다. 그때까지 orders-0을 쓸 수 없었습니다.',
      holds: 'seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1") > 0',
      at: 'b1',
    },
    {
      en: 'The controller committed the fencing, the smaller ISR and the new leader, broker {first("LeaderElected topic=orders", "leader")}, together.',
      ko: '컨트롤러는 펜싱, 줄어든 ISR, 새 리더인 브로커 {first("LeaderElected topic=orders", "leader")}(을)를 한꺼번에 커밋했습니다.',
      holds:
        'first("LeaderElected topic=orders", "leader") > 1 && seconds("LeaderElected topic=orders", "BrokerFenced brokerId=1") == 0',
      at: 'orders-0',
    },
    {
      en: 'A restarted broker registers as fenced. It is unfenced only when its heartbeat shows that it has replayed the metadata log up to its own registration.',
      ko: '재시작한 브로커는 펜싱된 상태로 등록됩니다. 메타데이터 로그를 자신의 등록 레코드까지 적용했다고 하트비트로 알려야 펜싱이 해제됩니다.',
      general: true,
      at: 'b1',
    },
  ],
  remember: {
    en: 'A broker that sends no heartbeat for broker.session.timeout.ms is fenced, and its partitions get new leaders. It must catch up on metadata to return.',
    ko: 'broker.session.timeout.ms 동안 하트비트를 보내지 않은 브로커는 펜싱되고, 그 파티션에는 새 리더가 선출됩니다. 돌아오려면 메타데이터를 따라잡아야 합니다.',
  },
  simplified: SLOW_MOTION_TIMEOUTS,
  documentation: [
    'KIP-631: The Quorum-based Kafka Controller',
    'broker.session.timeout.ms',
    'broker.heartbeat.interval.ms',
  ],
};
