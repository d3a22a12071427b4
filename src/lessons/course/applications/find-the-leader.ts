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
  title: { en: 'How a client finds the leader', ko: '클라이언트가 리더를 찾는 방법' },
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
  situation: [
    {
      en: 'Your producer knows one address: its bootstrap.servers names kafka-1, which is broker 1.',
      ko: '프로듀서가 아는 주소는 하나뿐입니다. bootstrap.servers에 브로커 1인 kafka-1만 적혀 있습니다.',
      holds: 'connection("producer") == "down"',
      at: 'producer',
    },
    {
      en: 'It has to write to orders. Only a partition’s leader accepts records, and that is broker 3.',
      ko: '프로듀서는 orders에 써야 합니다. 레코드는 파티션의 리더만 받는데, 리더는 브로커 3입니다.',
      holds: 'leader("orders-0") == 3',
      at: 'b3',
    },
  ],
  prediction: {
    question: {
      en: 'You start the producer. What happens to its records?',
      ko: '프로듀서를 시작하면 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Broker 1 passes them on to the leader',
        ko: '브로커 1이 받아서 리더에 전달한다',
        holds: `${FIRST_ADDRESS} == "kafka-1:9092"`,
        reply: {
          en: `A broker does not forward a producer’s records. The producer asked for the leader’s address, and sent them to {${FIRST_ADDRESS}} itself.`,
          ko: `브로커는 프로듀서의 레코드를 대신 전달하지 않습니다. 프로듀서가 리더의 주소를 물은 뒤 {${FIRST_ADDRESS}}에 직접 보냈습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
      {
        en: 'The producer sends them to the leader',
        ko: '프로듀서가 리더에 직접 보낸다',
        holds: WENT_DIRECTLY,
        reply: {
          en: `Correct. The metadata named {${FIRST_ADDRESS}}, and the producer opened a second connection to that address.`,
          ko: `맞습니다. 메타데이터에 적힌 {${FIRST_ADDRESS}}에 프로듀서가 연결을 하나 더 열었습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
      {
        en: 'They fail, because the leader is not listed',
        ko: '리더가 목록에 없어서 실패한다',
        holds: `count("${LEADER_STEP}") == 0`,
        reply: {
          en: `The leader need not be in bootstrap.servers. Every broker knows where it is, so the producer found {${FIRST_ADDRESS}}.`,
          ko: `리더가 bootstrap.servers에 없어도 됩니다. 모든 브로커가 리더의 위치를 알기 때문에 프로듀서는 {${FIRST_ADDRESS}} 주소를 찾았습니다.`,
          holds: WENT_DIRECTLY,
          at: 'producer',
        },
      },
    ],
  },
  task: {
    en: 'Start the producer and follow its three steps. Then kill broker 1, and restart the producer with “Apply and restart”. Get it to connect again.',
    ko: '프로듀서를 시작해 세 단계를 따라가 보세요. 그다음 브로커 1을 강제 종료하고, ‘적용하고 재시작’으로 프로듀서를 재시작하세요. 그런 뒤 다시 연결되게 만드세요.',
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
        en: 'A new client needs one address that answers, and any broker can give it the metadata.',
        ko: '새 클라이언트에는 응답하는 주소가 하나 필요하고, 메타데이터는 어느 브로커나 줄 수 있습니다.',
      },
      {
        en: 'Once the restarted producer has failed, choose all three brokers in its bootstrap.servers menu and press “Apply and restart”.',
        ko: '재시작한 프로듀서가 실패하면, bootstrap.servers 메뉴에서 브로커 세 개가 모두 있는 항목을 고르고 ‘적용하고 재시작’을 누르세요.',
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
      en: 'A client uses bootstrap.servers to get its first metadata. That lists the brokers’ addresses and each partition’s leader, and the client connects to the leaders itself.',
      ko: '클라이언트는 첫 메타데이터를 받는 데 bootstrap.servers를 씁니다. 메타데이터에는 브로커들의 주소와 파티션별 리더가 있고, 클라이언트는 리더에 직접 연결합니다.',
      general: true,
      at: 'producer',
    },
    {
      en: 'A running client does not miss its bootstrap server, because it knows the other brokers. A list with one address therefore fails only at the next restart.',
      ko: '실행 중인 클라이언트는 다른 브로커들을 알고 있어서 부트스트랩 서버가 없어도 됩니다. 그래서 주소를 하나만 적은 문제는 다음 재시작 때에야 드러납니다.',
      general: true,
      at: 'b1',
    },
  ],
  remember: {
    en: 'List two or three brokers in bootstrap.servers, and make sure that the client can reach every broker.',
    ko: 'bootstrap.servers에는 브로커를 두세 개 적고, 클라이언트가 모든 브로커에 접속할 수 있게 하세요.',
  },
  simplified: {
    en: 'The picture leaves out the controller, replication, the TCP handshake and the request for a producer id.',
    ko: '그림에서는 컨트롤러, 복제, TCP 핸드셰이크, 프로듀서 ID 요청을 생략했습니다.',
  },
  documentation: ['bootstrap.servers', 'metadata.recovery.strategy'],
};
