import type { Lesson, Replay } from '../../format/lesson.ts';
import { CONTROLLERS } from '../../format/stage-look.ts';
import { kraftCluster, SLOW_MOTION_TIMEOUTS } from '../clusters/kraft.ts';
import { WRITING } from '../../format/openings.ts';

const EXPIRED = '"BrokerSessionExpired brokerId=1"';
const SESSION_S = `first(${EXPIRED}, "sessionTimeoutMs") / 1000`;
const IS_ELECTED = 'count("LeaderElected topic=orders") > 0';
const JUST_FENCED: Replay = {
  until: 'firstAt("BecameLeader topic=orders") + 0.2',
  shows: 'leader("orders-0") > 1 && !has(brokers(), 1)',
};

export const fencing: Lesson = {
  format: 1,
  id: 'heartbeats-and-fencing',
  title: { en: 'Noticing a failed broker', ko: '브로커 장애 알아채기' },
  question: {
    en: 'How does the controller notice that a broker has failed?',
    ko: '컨트롤러는 브로커의 장애를 어떻게 알아챌까요?',
  },
  run: { seed: 44, cluster: kraftCluster(), commands: [], open: WRITING },
  senses: ['brokerHeartbeat', 'brokerFencing'],
  reveals: ['controlPlane'],
  situation: [
    {
      en: 'The checkout team asks how long orders will wait if a broker crashes. Each broker keeps a connection to the active controller, and sends a short request, a heartbeat, at regular intervals. Each heartbeat refills the ring below the broker.',
      ko: '결제 팀에서 브로커가 다운되면 주문이 얼마나 지연되는지 묻습니다. 브로커는 액티브 컨트롤러와 연결을 유지하면서 하트비트라는 짧은 요청을 주기적으로 보냅니다. 하트비트가 올 때마다 브로커 아래의 고리가 다시 채워집니다.',
      holds: 'brokers() == [1, 2, 3]',
      at: 'session:b1',
    },
    {
      en: 'The controller can fence a broker, which bars it from leading a partition or joining an ISR. Broker 1 is unfenced and is the leader of orders-0.',
      ko: '컨트롤러가 펜싱한 브로커는 리더가 되거나 ISR에 합류할 수 없습니다. 브로커 1은 펜싱되지 않았고 orders-0의 리더입니다.',
      holds: 'leader("orders-0") == 1 && has(brokers(), 1)',
      at: 'session:b1',
    },
  ],
  prediction: {
    question: {
      en: 'You kill broker 1, which closes its connections at once. When does orders-0 get a new leader?',
      ko: '브로커 1을 강제 종료하면 연결이 바로 닫힙니다. orders-0의 새 리더는 언제 정해질까요?',
    },
    replay: JUST_FENCED,
    answers: [
      {
        en: 'When the controller sees the connection close',
        ko: '컨트롤러가 연결이 닫힌 것을 보았을 때',
        holds: `${IS_ELECTED} && count(${EXPIRED}) == 0`,
        reply: {
          en: `A closed connection does not prove that a broker is down. The controller waited until it had received no heartbeat for {${SESSION_S}} seconds.`,
          ko: `연결이 닫혔다고 브로커가 다운된 것은 아닙니다. 컨트롤러는 하트비트가 {${SESSION_S}}초 동안 오지 않을 때까지 기다렸습니다.`,
          holds: `count(${EXPIRED}) > 0`,
          at: 'session:b1',
        },
      },
      {
        en: 'When several heartbeats are missing',
        ko: '하트비트가 여러 번 빠졌을 때',
        holds: `${IS_ELECTED} && count(${EXPIRED}) > 0`,
        reply: {
          en: `Correct. After {${SESSION_S}} seconds without a heartbeat, the controller fenced broker 1 and elected a new leader.`,
          ko: `맞습니다. 하트비트 없이 {${SESSION_S}}초가 지나자 컨트롤러가 브로커 1을 펜싱하고 새 리더를 선출했습니다.`,
          holds: `count(${EXPIRED}) > 0`,
          at: 'leader:orders-0',
        },
      },
      {
        en: 'When an operator removes the broker’s registration',
        ko: '운영자가 브로커의 등록을 지웠을 때',
        holds: `!(${IS_ELECTED})`,
        reply: {
          en: 'No operator is needed. Broker 1 stayed registered, and fencing alone moved its leadership.',
          ko: '운영자는 필요 없습니다. 브로커 1은 등록된 채였고, 펜싱만으로 리더가 바뀌었습니다.',
          holds: `${IS_ELECTED} && count("BrokerUnregistered") == 0`,
          at: 'session:b1',
        },
      },
    ],
  },
  task: {
    en: 'Find out how long a crash of broker 1 goes unnoticed. Then bring the broker back into the ISR.',
    ko: '브로커 1의 비정상 종료가 얼마 만에 감지되는지 알아보세요. 그다음 브로커 1을 ISR로 되돌리세요.',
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
      en: 'For {seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1")} seconds after the kill, broker 1 was still the leader, so orders-0 was unavailable. The controller was waiting for its session, the time allowed between heartbeats, to expire.',
      ko: '강제 종료 뒤에도 {seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1")}초 동안은 브로커 1이 리더여서 orders-0을 쓸 수 없었습니다. 컨트롤러는 다음 하트비트를 기다려 주는 시간, 곧 세션이 만료되기를 기다리고 있었습니다.',
      holds: 'seconds("ProcessKilled host=b1", "BrokerFenced brokerId=1") > 0',
      at: 'session:b1',
      replay: { until: `firstAt(${EXPIRED}) - 0.5`, shows: 'leader("orders-0") == 1 && !isAvailable("orders-0")' },
    },
    {
      en: 'The controller committed the fencing, the smaller ISR and the new leader, broker {first("LeaderElected topic=orders", "leader")}, together.',
      ko: '컨트롤러는 펜싱, 줄어든 ISR, 새 리더인 브로커 {first("LeaderElected topic=orders", "leader")}(을)를 한꺼번에 커밋했습니다.',
      holds:
        'first("LeaderElected topic=orders", "leader") > 1 && seconds("LeaderElected topic=orders", "BrokerFenced brokerId=1") == 0',
      at: 'metadata-log:{controllerHost()}',
      look: CONTROLLERS,
      replay: JUST_FENCED,
    },
    {
      en: 'A restarted broker registers as fenced. It is unfenced only when its heartbeat shows that it has replayed the metadata log up to its own registration.',
      ko: '재시작한 브로커는 펜싱된 상태로 등록됩니다. 메타데이터 로그를 자신의 등록 레코드까지 적용했다고 하트비트로 알려야 펜싱이 해제됩니다.',
      general: true,
      at: 'metadata-record:{latest("BrokerUnfenced brokerId=1", "metadataOffset")}',
      replay: { until: 'latestAt("BrokerUnfenced brokerId=1") + 0.2', shows: 'has(brokers(), 1)' },
    },
  ],
  remember: {
    en: 'A broker that sends no heartbeat for broker.session.timeout.ms is fenced, and its partitions get new leaders. It must catch up on metadata to return.',
    ko: 'broker.session.timeout.ms 동안 하트비트를 보내지 않은 브로커는 펜싱되고, 그 파티션에는 새 리더가 선출됩니다. 돌아오려면 메타데이터를 따라잡아야 합니다.',
  },
  production: {
    en: 'Expect a crashed broker’s partitions to be unavailable for about broker.session.timeout.ms, and keep the producers’ delivery.timeout.ms well above that. A shorter session detects a crash sooner, but also fences brokers that only pause. Despite its name, you set it on the controllers.',
    ko: '브로커가 비정상 종료되면 그 파티션을 broker.session.timeout.ms쯤 쓸 수 없으므로 프로듀서의 delivery.timeout.ms는 그보다 넉넉히 잡으세요. 세션을 줄이면 장애를 빨리 감지하지만 잠깐 멈춘 브로커까지 펜싱됩니다. 이름과 달리 이 값은 컨트롤러에 설정합니다.',
    configs: [{ of: 'controller', name: 'broker.session.timeout.ms', default: '9000' }],
    metrics: ['FencedBrokerCount'],
    logs: ['because its session has timed out'],
    link: '41/configuration/broker-configs/#brokerconfigs_broker.session.timeout.ms',
  },
  simplified: SLOW_MOTION_TIMEOUTS,
  documentation: [
    'KIP-631: The Quorum-based Kafka Controller',
    'broker.session.timeout.ms',
    'broker.heartbeat.interval.ms',
  ],
};
