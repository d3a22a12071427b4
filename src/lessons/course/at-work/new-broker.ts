import { consumerOf, steadyProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const TO_ORDER = 'seconds("BrokerRegistered brokerId=3", "ReassignmentStarted topic=orders")';
const toReplica = (partition: number): string =>
  `seconds("BrokerRegistered brokerId=3", "BecameFollower brokerId=3 topic=orders partition=${partition}")`;
/** Broker 3 received a replica only after a reassignment was requested. */
const ONLY_BY_ORDER = `(${toReplica(0)} >= ${TO_ORDER} || ${toReplica(1)} >= ${TO_ORDER})`;
const FIRST_OFFSET = 'first("RecordsAppended brokerId=3 topic=orders", "baseOffset")';
const MOVED = 'orders-{latest("ReassignmentCompleted topic=orders", "partition")}';

export const newBroker: Lesson = {
  format: 1,
  id: 'new-broker',
  title: { en: 'A cluster grows while it serves', ko: '멈추지 않고 클러스터 늘리기' },
  question: { en: 'I added a broker. Why is it idle?', ko: '브로커를 추가했는데 왜 놀고 있을까요?' },
  run: {
    seed: 24,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1, startMs: 400 }, { brokerId: 2 }],
      topics: [
        {
          topic: 'orders',
          partitionCount: 2,
          replicationFactor: 2,
          assignment: { 0: [1, 2], 1: [2, 1] },
        },
      ],
      producers: [{ name: 'producer-1', config: steadyProducer(4) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    openMs: 30_000,
  },
  situation: [
    {
      en: 'Brokers {brokers()} carry two partitions. Each broker has a replica of both.',
      ko: '브로커 {brokers()}(이)가 파티션 두 개를 맡고 있습니다. 두 브로커 모두 두 파티션의 복제본을 가지고 있습니다.',
      holds: 'brokers() == [1, 2] && size(replicas("orders-0")) == 2 && size(replicas("orders-1")) == 2',
      at: 'b1',
    },
    {
      en: 'More records will come soon. A third broker is to share the work, and the service must not stop.',
      ko: '곧 레코드가 더 많이 들어옵니다. 서비스를 멈추지 않고 세 번째 브로커를 넣어 일을 나누려 합니다.',
      general: true,
      at: 'producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 3 joins, and nobody does anything else. What will it hold?',
      ko: '브로커 3을 넣기만 하고 아무것도 하지 않으면, 브로커 3에는 무엇이 저장될까요?',
    },
    answers: [
      {
        en: 'Its share: Kafka spreads the partitions anew',
        ko: '자기 몫의 파티션. 카프카가 파티션을 다시 나눈다',
        holds: `!${ONLY_BY_ORDER} && ${FIRST_OFFSET} == 0`,
        reply: {
          en: 'Kafka moves no partition by itself. Broker 3 got its replica only when you ordered the move.',
          ko: '카프카는 파티션을 스스로 옮기지 않습니다. 브로커 3은 옮기라는 명령이 있고 나서야 복제본을 받았습니다.',
          holds: ONLY_BY_ORDER,
          at: 'b3',
        },
      },
      {
        en: 'Nothing, until somebody moves a partition there',
        ko: '누가 파티션을 옮겨 줄 때까지 아무것도 저장되지 않는다',
        holds: ONLY_BY_ORDER,
        reply: {
          en: 'That is what happened. A new broker stays empty until somebody moves partitions to it, or creates new ones.',
          ko: '그대로 되었습니다. 새 브로커는 누군가 파티션을 옮기거나 새로 만들 때까지 비어 있습니다.',
          holds: ONLY_BY_ORDER,
          at: 'b3',
        },
      },
      {
        en: 'The new records; old ones stay where they are',
        ko: '새 레코드만. 예전 레코드는 있던 곳에 남는다',
        holds: `!${ONLY_BY_ORDER} && ${FIRST_OFFSET} > 0`,
        reply: {
          en: `A replica is the whole log, not a part of it. Look at broker 3: it copied ${MOVED} from offset {${FIRST_OFFSET}} on.`,
          ko: `복제본은 로그의 일부가 아니라 전체입니다. 표시된 브로커 3도 ${MOVED} 전체를 오프셋 {${FIRST_OFFSET}}부터 복사했습니다.`,
          holds: `${FIRST_OFFSET} == 0`,
          at: `${MOVED}@b3`,
        },
      },
    ],
  },
  task: {
    en: 'Add broker 3 and give it a partition to carry.',
    ko: '브로커 3을 추가하고 파티션 하나를 맡기세요.',
    goals: [
      { en: 'Broker 3 is registered', ko: '브로커 3이 등록된다', when: 'has(brokers(), 3)' },
      {
        en: 'Broker 3 is in the ISR of a partition of orders, and the move is over',
        ko: '브로커 3이 orders의 한 파티션에서 ISR에 들고, 옮기기가 끝난다',
        when: '(has(isr("orders-0"), 3) || has(isr("orders-1"), 3) || has(latest("ReassignmentCompleted topic=orders", "replicas"), 3)) && count("ReassignmentCompleted topic=orders") > 0',
      },
    ],
    hints: [
      {
        en: 'A new broker does not ask for work. Tell the cluster which brokers shall have a partition.',
        ko: '새 브로커는 일을 스스로 가져가지 않습니다. 어느 브로커가 파티션을 맡을지 정해 주어야 합니다.',
      },
      {
        en: 'Press “+ broker” at the top (on a phone: in the ⋯ menu). Once broker 3 runs, open the menu of orders-0, choose “Move its replicas…”, and leave brokers 2 and 3 picked.',
        ko: '위쪽의 ‘+ 브로커’를 누르세요(휴대폰에서는 ⋯ 메뉴에 있습니다). 브로커 3이 뜨면 orders-0의 메뉴를 열고 ‘복제본 옮기기…’에서 브로커 2와 3만 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'addBroker', brokerId: 3 } },
    {
      when: 'has(brokers(), 3) && process("b3") == "running"',
      afterMs: 4000,
      command: { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [2, 3] },
    },
  ],
  explanation: [
    {
      en: `Broker 3 registered, and had nothing to do until the order to move came {${TO_ORDER}} seconds later.`,
      ko: `브로커 3은 등록된 뒤, 옮기라는 명령이 올 때까지 {${TO_ORDER}}초 동안 할 일이 없었습니다.`,
      holds: ONLY_BY_ORDER,
      at: 'b3',
    },
    {
      en: `Then it copied all of ${MOVED}, from offset {${FIRST_OFFSET}} on, and joined the ISR.`,
      ko: `그다음 ${MOVED} 전체를 오프셋 {${FIRST_OFFSET}}부터 복사하고 ISR에 들어갔습니다.`,
      holds: `${FIRST_OFFSET} == 0`,
      at: `${MOVED}@b3`,
    },
    {
      en: 'Only after that did broker {latest("ReassignmentStarted topic=orders", "removing")} give up its replica. There were never fewer copies in sync than before.',
      ko: '브로커 {latest("ReassignmentStarted topic=orders", "removing")}(은)는 그 뒤에야 빠졌습니다. 동기화된 복제본이 전보다 적었던 순간은 없습니다.',
      holds:
        'seconds("ReassignmentStarted topic=orders", "IsrExpanded topic=orders") <= seconds("ReassignmentStarted topic=orders", "IsrChanged topic=orders by=controller")',
      at: MOVED,
    },
    {
      en: 'Meanwhile the cluster took {acknowledged("producer-1") - opening(acknowledged("producer-1"))} records, and none failed.',
      ko: '그동안 클러스터는 레코드 {acknowledged("producer-1") - opening(acknowledged("producer-1"))}개를 받았고, 하나도 실패하지 않았습니다.',
      holds: 'failed("producer-1") == 0',
      at: 'producer-1',
    },
  ],
  remember: {
    en: 'A new broker is empty until you move partitions to it, and the cluster serves all the while.',
    ko: '새 브로커는 파티션을 옮겨 주기 전까지 비어 있고, 옮기는 동안에도 클러스터는 계속 일합니다.',
  },
  simplified: {
    en: 'The logs here are small, so the copy takes a moment. With real logs it may take hours. Give such a move a throttle (--throttle), or it takes the network that clients need.',
    ko: '여기서는 로그가 작아 복사가 금방 끝납니다. 실제 로그는 몇 시간이 걸리기도 합니다. 클라이언트가 쓸 네트워크까지 차지하지 않도록 --throttle로 속도를 제한하세요.',
  },
  documentation: ['Operations: Expanding your cluster', 'kafka-reassign-partitions.sh', 'KIP-455'],
  recorded: 'reassign',
  anchor: { real: 'alterPartitionReassignments', here: ['ReassignmentStarted'] },
};
