import { oneBroker, steadyProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { NETWORK_LESSON } from '../clusters/orders.ts';

const PRODUCER_ADDRESS = 'leaderAddress("producer")';
const CONSUMER_ADDRESS = 'leaderAddress("consumer")';
const HAS_TWO_ADDRESSES = `${PRODUCER_ADDRESS} != ${CONSUMER_ADDRESS}`;
const SENDS = 'connection("producer") == "connected"';
const READS = 'connection("consumer") == "connected"';

export const kafkaInDocker: Lesson = {
  ...NETWORK_LESSON,
  id: 'kafka-in-docker',
  title: { en: 'Why can’t my client connect?', ko: '클라이언트가 왜 연결하지 못할까요?' },
  question: { en: 'How do I connect to Kafka in Docker?', ko: 'Docker에서 실행한 카프카에는 어떻게 연결할까요?' },
  run: {
    seed: 61,
    cluster: oneBroker({
      mode: 'kraft',
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [{ name: 'producer', config: steadyProducer(0.5) }],
      consumers: [{ name: 'consumer', config: { topic: 'orders', configs: {} } }],
      network: [
        {
          machine: 'b1',
          networks: ['default'],
          names: ['kafka'],
          ports: ['9092:9092'],
          configs: { listeners: 'PLAINTEXT://0.0.0.0:9092', 'advertised.listeners': 'PLAINTEXT://kafka:9092' },
        },
        { machine: 'producer', configs: { 'bootstrap.servers': 'localhost:9092' } },
        { machine: 'consumer', networks: ['default'], configs: { 'bootstrap.servers': 'kafka:9092' } },
      ],
    }),
    commands: [
      { atMs: 1, command: { type: 'stopProcess', machine: 'producer' } },
      { atMs: 1, command: { type: 'stopProcess', machine: 'consumer' } },
      { at: { when: 'leader("orders-0") == 1', afterMs: 4000 }, command: { type: 'configureNetwork', changes: [] } },
    ],
    open: { when: READS, afterMs: 500 },
  },
  showsCode: ['producer', 'consumer'],
  situation: [
    {
      en: 'To test the checkout service, you run Kafka in Docker and publish its port. Yet the producer on your laptop cannot send a single order.',
      ko: '주문 서비스를 테스트하려고 Docker로 카프카를 띄우고 포트도 매핑했습니다. 그런데 노트북의 프로듀서는 주문을 하나도 보내지 못합니다.',
      holds: 'connection("producer") == "failed"',
      at: 'producer',
    },
    {
      en: 'A listener is a named port on which a broker accepts connections. For each listener, the broker advertises one address in its metadata.',
      ko: '리스너는 브로커가 연결을 받는, 이름이 붙은 포트입니다. 브로커는 리스너마다 주소 하나를 메타데이터로 알립니다.',
      general: true,
      at: 'listeners:b1',
    },
    {
      en: 'The consumer gets the same address as the producer. It runs in another container, where the name kafka works.',
      ko: '컨슈머도 프로듀서와 같은 주소를 받습니다. 컨슈머는 다른 컨테이너에서 실행되므로 kafka라는 이름을 찾을 수 있습니다.',
      holds: `${READS} && ${PRODUCER_ADDRESS} == ${CONSUMER_ADDRESS}`,
      at: 'consumer',
    },
  ],
  prediction: {
    question: {
      en: 'What will it take to connect both clients?',
      ko: '두 클라이언트가 모두 연결되려면 무엇이 필요할까요?',
    },
    answers: [
      {
        en: 'Advertising a different address to each',
        ko: '둘에게 서로 다른 주소를 알린다',
        holds: HAS_TWO_ADDRESSES,
        reply: {
          en: `Correct. The producer is now told {${PRODUCER_ADDRESS}}, and the consumer {${CONSUMER_ADDRESS}}.`,
          ko: `맞습니다. 이제 프로듀서가 받는 주소는 {${PRODUCER_ADDRESS}}, 컨슈머가 받는 주소는 {${CONSUMER_ADDRESS}}입니다.`,
          holds: HAS_TWO_ADDRESSES,
          at: 'listeners:b1',
        },
      },
      {
        en: 'Advertising localhost:9092 to both',
        ko: '둘 다에게 localhost:9092를 알린다',
        holds: `${PRODUCER_ADDRESS} == "localhost:9092" && ${CONSUMER_ADDRESS} == "localhost:9092"`,
        reply: {
          en: `That repairs the producer, but in the consumer’s container localhost is that container itself. The consumer needs {${CONSUMER_ADDRESS}}.`,
          ko: `프로듀서는 해결되지만, 컨슈머의 컨테이너에서 localhost는 그 컨테이너 자신입니다. 컨슈머에는 {${CONSUMER_ADDRESS}} 주소가 필요합니다.`,
          holds: HAS_TWO_ADDRESSES,
          at: 'consumer',
        },
      },
      {
        en: 'Changing the producer’s bootstrap.servers',
        ko: '프로듀서의 bootstrap.servers를 바꾼다',
        holds: `${PRODUCER_ADDRESS} == "kafka:9092" && ${CONSUMER_ADDRESS} == "kafka:9092"`,
        reply: {
          en: `The bootstrap already worked, and the address that failed came from the broker. It now tells the producer {${PRODUCER_ADDRESS}}.`,
          ko: `부트스트랩은 이미 성공했고, 실패한 주소는 브로커가 알려 준 것입니다. 이제 브로커는 프로듀서에 {${PRODUCER_ADDRESS}} 주소를 알립니다.`,
          holds: HAS_TWO_ADDRESSES,
          at: 'producer',
        },
      },
    ],
  },
  task: {
    en: 'Find hosts and ports with which both clients are connected at once. “Apply and restart” tries what you have chosen.',
    ko: '두 클라이언트가 동시에 연결되는 호스트와 포트를 찾으세요. 고른 값은 ‘적용하고 재시작’으로 시험해 볼 수 있습니다.',
    goals: [
      {
        en: 'The producer on your laptop has sent a record',
        ko: '노트북의 프로듀서가 레코드를 한 번 보낸다',
        when: SENDS,
      },
      { en: 'Both clients are connected at once', ko: '두 클라이언트가 동시에 연결된다', when: `${SENDS} && ${READS}` },
    ],
    hints: [
      {
        en: 'A client is told the address of the listener through which it came in. The published port decides which listener that is for your laptop.',
        ko: '클라이언트는 자신이 접속한 리스너의 주소를 받습니다. 노트북이 어느 리스너에 접속할지는 매핑한 포트가 정합니다.',
      },
      {
        en: 'Press “+ Listener”. Advertise localhost:9092 for HOST and kafka:9092 for PLAINTEXT. Publish 9092:29092, so that the laptop’s port reaches HOST.',
        ko: '‘+ 리스너’를 누르세요. HOST는 localhost:9092, PLAINTEXT는 kafka:9092를 알리게 하세요. 노트북의 포트가 HOST로 이어지도록 9092:29092로 매핑하세요.',
      },
    ],
  },
  solution: [
    {
      when: 'connection("producer") != "connecting"',
      command: {
        type: 'configureNetwork',
        changes: [
          {
            machine: 'b1',
            ports: ['9092:29092'],
            configs: {
              listeners: 'PLAINTEXT://0.0.0.0:9092,HOST://0.0.0.0:29092',
              'advertised.listeners': 'PLAINTEXT://kafka:9092,HOST://localhost:9092',
              'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,HOST:PLAINTEXT',
            },
          },
          { machine: 'producer', configs: { 'bootstrap.servers': 'localhost:9092' } },
          { machine: 'consumer', configs: { 'bootstrap.servers': 'kafka:9092' } },
        ],
      },
    },
  ],
  explanation: [
    {
      en: `Before, the producer reached the broker but was told to use kafka:9092, a name that exists only inside Docker. This time the metadata said {${PRODUCER_ADDRESS}}, which works on your laptop.`,
      ko: `전에는 프로듀서가 브로커에 닿고도 Docker 안에서만 통하는 kafka:9092를 안내받았습니다. 이번에 메타데이터가 알려 준 주소는 노트북에서도 통하는 {${PRODUCER_ADDRESS}}입니다.`,
      holds: HAS_TWO_ADDRESSES,
      at: 'producer',
      replay: {
        from: 'latestAt("ConnectionStep host=producer step=bootstrap outcome=ok")',
        until: 'latestAt("ConnectionStep host=producer step=leader outcome=ok")',
        shows: SENDS,
      },
    },
    {
      en: 'The broker does not look at where a client runs. It answers with the advertised address of the listener that the client used, so each network needs its own.',
      ko: '브로커는 클라이언트가 어디서 실행되는지 따지지 않습니다. 클라이언트가 접속한 리스너의 주소를 알려 줄 뿐이므로, 네트워크마다 리스너가 따로 필요합니다.',
      holds: HAS_TWO_ADDRESSES,
      at: 'listeners:b1',
    },
    {
      en: 'With several brokers, each advertises its own published port. They reach each other through inter.broker.listener.name, which must be the listener with the containers’ names.',
      ko: '브로커가 여러 대라면 각자 자신에게 매핑한 포트를 알려야 합니다. 브로커끼리는 inter.broker.listener.name의 리스너로 접속하므로, 컨테이너 이름을 알리는 리스너를 지정해야 합니다.',
      general: true,
      at: 'listeners:b1',
    },
    {
      en: 'A new listener also needs an entry in listener.security.protocol.map, such as HOST:PLAINTEXT. To check your own Compose file, drop it on this page.',
      ko: '새 리스너는 listener.security.protocol.map에도 HOST:PLAINTEXT처럼 등록해야 합니다. 내 Compose 파일을 확인하려면 이 페이지에 끌어다 놓으세요.',
      general: true,
      at: 'listeners:b1',
    },
  ],
  remember: {
    en: 'If a client fails on an address that you never gave it, look at the broker’s advertised.listeners.',
    ko: '설정한 적 없는 주소에서 클라이언트가 실패한다면 브로커의 advertised.listeners를 확인하세요.',
  },
  production: {
    en: 'Give the broker one listener for each network that clients come from. The lines below are your solution, for a Compose service named kafka. If it is also the controller, keep its CONTROLLER listener in the list. Test by sending a record, because an open port proves only that the bootstrap works.',
    ko: '클라이언트가 있는 네트워크마다 리스너를 하나씩 두세요. 아래는 내가 찾은 답을 kafka라는 Compose 서비스의 설정으로 옮긴 것입니다. 이 서비스가 컨트롤러도 겸한다면 CONTROLLER 리스너를 목록에 그대로 두세요. 포트가 열려 있어도 부트스트랩만 되는 것일 수 있으니 레코드를 실제로 보내서 확인하세요.',
    recipe: 'composeLines("b1")',
    logs: ['Error connecting to node'],
    link: '41/configuration/broker-configs/#brokerconfigs_advertised.listeners',
  },
  simplified: {
    en: 'The controller and its listener are not shown. The page adds a new listener to listener.security.protocol.map for you. The terminal’s tools bypass the listeners, and call the broker b1.',
    ko: '컨트롤러와 그 리스너는 그리지 않았습니다. 새 리스너는 페이지가 listener.security.protocol.map에 대신 등록합니다. 터미널의 도구는 리스너를 거치지 않고, 브로커를 b1로 표시합니다.',
  },
  documentation: [
    'bootstrap.servers',
    'listeners',
    'advertised.listeners',
    'listener.security.protocol.map',
    'inter.broker.listener.name',
  ],
};
