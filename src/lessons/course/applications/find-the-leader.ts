import type { Command } from '../../../engine/world/command.ts';
import { steadyProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import { isDown, isRunning } from '../../format/conditions.ts';
import type { Lesson } from '../../format/lesson.ts';
import { NETWORK_LESSON } from '../clusters/orders.ts';

const IS_CONNECTED = 'connection("producer") == "connected"';
const HAS_FAILED = `${isDown('b1')} && connection("producer") == "failed" && leaderAddress("producer") == ""`;
const BOOTSTRAP_STEP = 'ConnectionStep step=bootstrap outcome=ok';
const LEADER_STEP = 'ConnectionStep step=leader outcome=ok';
const FIRST_ADDRESS = `first("${LEADER_STEP}", "address")`;
const WENT_DIRECTLY = `count("${LEADER_STEP}") > 0 && ${FIRST_ADDRESS} != "kafka-1:9092"`;

function restartWith(servers: string): Command {
  return { type: 'configureNetwork', changes: [{ machine: 'producer', configs: { 'bootstrap.servers': servers } }] };
}

export const findTheLeader: Lesson = {
  ...NETWORK_LESSON,
  id: 'find-the-leader',
  title: { en: 'A client’s first connection', ko: '클라이언트의 첫 연결' },
  question: {
    en: 'Which brokers belong in bootstrap.servers?',
    ko: 'bootstrap.servers에는 어느 브로커를 적어야 할까요?',
  },
  run: {
    seed: 60,
    cluster: threeBrokers({
      mode: 'kraft',
      zookeeperServers: 1,
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [3, 2] } }],
      producers: [{ name: 'producer', config: steadyProducer(0.5) }],
      consumers: [],
      network: [
        ...[1, 2, 3].map((id) => ({
          machine: `b${id}`,
          networks: ['default'],
          names: [`kafka-${id}`],
          configs: { listeners: 'PLAINTEXT://0.0.0.0:9092', 'advertised.listeners': `PLAINTEXT://kafka-${id}:9092` },
        })),
        { machine: 'producer', networks: ['default'], configs: { 'bootstrap.servers': 'kafka-1:9092' } },
      ],
    }),
    commands: [{ atMs: 1, command: { type: 'stopProcess', machine: 'producer' } }],
    open: { when: 'leader("orders-0") == 3', afterMs: 4000 },
  },
  showsCode: ['producer'],
  situation: [
    {
      en: 'You are deploying the shop’s checkout service, and were given one address for Kafka: kafka-1, which is broker 1. It goes into bootstrap.servers, the list that a client tries when it starts.',
      ko: '쇼핑몰의 주문 서비스를 배포하려는데, 받은 카프카 주소는 브로커 1인 kafka-1 하나뿐입니다. 이 주소를 클라이언트가 시작할 때 접속해 보는 목록인 bootstrap.servers에 넣었습니다.',
      holds: 'connection("producer") == "down"',
      at: 'producer',
    },
    {
      en: 'The service has to write to orders, but the leader of its only partition is broker 3.',
      ko: '이 서비스는 orders에 써야 하는데, 하나뿐인 파티션의 리더는 브로커 3입니다.',
      holds: 'leader("orders-0") == 3',
      at: 'orders-0@b3',
    },
  ],
  prediction: {
    question: {
      en: 'You start the producer. What happens to its records?',
      ko: '프로듀서를 시작하면 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Broker 1 passes them on to broker 3',
        ko: '브로커 1이 브로커 3에 전달해 준다',
        holds: `${FIRST_ADDRESS} == "kafka-1:9092"`,
        reply: {
          en: `A broker does not forward a producer’s records. The producer asked for the leader’s address, and sent them to {${FIRST_ADDRESS}} itself.`,
          ko: `브로커는 프로듀서의 레코드를 대신 전달하지 않습니다. 프로듀서가 리더의 주소를 물은 뒤 {${FIRST_ADDRESS}}에 직접 보냈습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
      {
        en: 'The producer sends them straight to broker 3',
        ko: '프로듀서가 브로커 3에 곧바로 보낸다',
        holds: WENT_DIRECTLY,
        reply: {
          en: `Correct. The producer learned the address {${FIRST_ADDRESS}}, and opened a second connection to it.`,
          ko: `맞습니다. 프로듀서는 리더의 주소가 {${FIRST_ADDRESS}}임을 알아내고 그곳에 따로 연결했습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
      {
        en: 'They fail until you list broker 3',
        ko: '브로커 3을 적기 전에는 실패한다',
        holds: `count("${LEADER_STEP}") == 0`,
        reply: {
          en: `The leader need not be in bootstrap.servers. Every broker knows where it is, so the producer found {${FIRST_ADDRESS}}.`,
          ko: `리더가 bootstrap.servers에 없어도 됩니다. 모든 브로커가 리더의 위치를 알기 때문에 프로듀서는 {${FIRST_ADDRESS}} 주소를 찾았습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
    ],
    replay: { until: `firstAt("${LEADER_STEP}")`, shows: IS_CONNECTED },
  },
  task: {
    en: 'Get the first orders through. Then find out whether the producer can restart while broker 1 is down, and make sure that it can.',
    ko: '먼저 주문이 전송되게 하세요. 그다음 브로커 1이 다운된 동안에도 프로듀서를 재시작할 수 있는지 확인하고, 안 된다면 고치세요.',
    showsActions: true,
    goals: [
      { en: 'The producer writes to the leader', ko: '프로듀서가 리더에 쓴다', when: IS_CONNECTED },
      {
        en: 'A restart fails, because broker 1 is down',
        ko: '브로커 1이 다운되어 재시작에 실패한다',
        when: HAS_FAILED,
      },
      {
        en: 'It bootstraps and writes without broker 1',
        ko: '브로커 1 없이 부트스트랩하고 쓴다',
        when: `${isDown('b1')} && ${IS_CONNECTED} && count("${BOOTSTRAP_STEP}") > count("${BOOTSTRAP_STEP} address=kafka-1:9092")`,
      },
    ],
    hints: [
      {
        en: 'A new client needs one address that answers, and any broker can name the leader.',
        ko: '새로 시작한 클라이언트에는 응답하는 주소가 하나만 있으면 됩니다. 리더가 어디인지는 어느 브로커나 알려 줍니다.',
      },
      {
        en: 'Start the producer, kill broker 1 and press “Apply and restart”. Once that has failed, choose all three brokers in the bootstrap.servers menu and press it again.',
        ko: '프로듀서를 시작하고 브로커 1을 강제 종료한 뒤 ‘적용하고 재시작’을 누르세요. 연결에 실패하면 bootstrap.servers 메뉴에서 브로커 셋을 모두 고르고 다시 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Start the producer', ko: '프로듀서 시작' },
      when: isDown('producer'),
      command: { type: 'start', machine: 'producer' },
    },
    { when: `${IS_CONNECTED} && ${isRunning('b1')}`, command: { type: 'killProcess', machine: 'b1' } },
    {
      when: `${isDown('b1')} && ${IS_CONNECTED}`,
      afterMs: 4000,
      command: restartWith('kafka-1:9092'),
    },
    { when: HAS_FAILED, afterMs: 2000, command: restartWith('kafka-1:9092,kafka-2:9092,kafka-3:9092') },
  ],
  explanation: [
    {
      en: 'The producer first asked its bootstrap server for metadata, which lists the brokers’ addresses and each partition’s leader. Then it connected to the leader itself.',
      ko: '프로듀서는 먼저 부트스트랩 서버에 메타데이터를 요청했습니다. 여기에는 브로커들의 주소와 각 파티션의 리더가 들어 있습니다. 그다음 리더에 직접 연결했습니다.',
      holds: WENT_DIRECTLY,
      at: 'producer',
      replay: { from: `firstAt("${BOOTSTRAP_STEP}")`, until: `firstAt("${LEADER_STEP}")`, shows: IS_CONNECTED },
    },
    {
      en: 'A running client does not miss its bootstrap server, because it knows the other brokers. A list with one address therefore fails only at the next restart.',
      ko: '실행 중인 클라이언트는 다른 브로커들을 알고 있어서 부트스트랩 서버가 없어도 됩니다. 그래서 주소를 하나만 적은 문제는 다음 재시작 때에야 드러납니다.',
      general: true,
      at: 'producer',
      replay: { until: 'latestAt("ProcessStarting host=producer") - 0.1', shows: HAS_FAILED },
    },
  ],
  remember: {
    en: 'bootstrap.servers is only the way in. A client learns the leaders from any broker, and then connects to them directly.',
    ko: 'bootstrap.servers는 입구일 뿐입니다. 클라이언트는 아무 브로커에서나 리더를 알아낸 뒤 직접 연결합니다.',
  },
  production: {
    en: 'List two or three brokers, in different zones if you can. Open the firewall to every broker, because any of them can become a leader. If a client keeps logging the line below, check the address in it.',
    ko: '브로커를 두세 개, 가능하면 서로 다른 영역에서 골라 적으세요. 어느 브로커든 리더가 될 수 있으므로 방화벽은 모든 브로커에 열어야 합니다. 아래 로그가 반복되면 거기에 찍힌 주소부터 확인하세요.',
    configs: [{ of: 'producer', name: 'bootstrap.servers', value: 'kafka-1:9092,kafka-2:9092,kafka-3:9092' }],
    logs: ['could not be established. Node may not be available.'],
    link: '41/configuration/producer-configs/#producerconfigs_bootstrap.servers',
  },
  simplified: {
    en: 'The picture leaves out the controller, replication, the TCP handshake and the request for a producer id.',
    ko: '그림에서는 컨트롤러, 복제, TCP 핸드셰이크, 프로듀서 ID 요청을 생략했습니다.',
  },
  documentation: ['bootstrap.servers', 'metadata.recovery.strategy'],
};
