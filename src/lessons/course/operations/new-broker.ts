import { consumerOf, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Replay } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const TO_ORDER = 'seconds("BrokerRegistered brokerId=3", "ReassignmentStarted topic=orders")';
const toReplica = (partition: number): string =>
  `seconds("BrokerRegistered brokerId=3", "BecameFollower brokerId=3 topic=orders partition=${partition}")`;
/** Broker 3 received a replica only after a reassignment was requested. */
const ONLY_BY_ORDER = `(${toReplica(0)} >= ${TO_ORDER} || ${toReplica(1)} >= ${TO_ORDER})`;
const FIRST_OFFSET = 'first("RecordsAppended brokerId=3 topic=orders", "baseOffset")';
const MOVED = 'orders-{latest("ReassignmentCompleted topic=orders", "partition")}';
const STILL_EMPTY: Replay = {
  until: 'firstAt("ReassignmentStarted topic=orders") - 1',
  shows: 'has(brokers(), 3) && !has(replicas("orders-0"), 3)',
};

export const newBroker: Lesson = {
  format: 1,
  id: 'new-broker',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Adding a broker without downtime', ko: '중단 없이 브로커 추가하기' },
  question: { en: 'What happens when I add a broker?', ko: '브로커를 추가하면 어떻게 될까요?' },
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
      producers: [{ name: 'producer-1', config: orderProducer(4) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
  },
  look: { stage: 'cluster' },
  reveals: [],
  situation: [
    {
      en: 'The holiday sale will double the orders, and brokers {brokers()} are already busy. Each has a replica of both partitions.',
      ko: '연말 행사 때는 주문이 두 배가 될 텐데 브로커 {brokers()}(은)는 벌써 바쁩니다. 두 대 모두 두 파티션의 복제본을 갖고 있습니다.',
      holds: 'brokers() == [1, 2] && size(replicas("orders-0")) == 2 && size(replicas("orders-1")) == 2',
      at: 'b1',
    },
    {
      en: 'You want a third broker to share the load, while producer-1 keeps sending orders.',
      ko: 'producer-1이 주문을 계속 보내는 동안 세 번째 브로커를 넣어 부하를 나누려 합니다.',
      general: true,
      at: 'producer-1',
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'Broker 3 joins the cluster, and you do nothing else. What will it store?',
      ko: '브로커 3을 넣기만 하고 아무것도 하지 않으면, 브로커 3에는 무엇이 저장될까요?',
    },
    replay: STILL_EMPTY,
    answers: [
      {
        en: 'Its share, because Kafka moves partitions',
        ko: '카프카가 파티션을 옮겨 주므로 자기 몫을 저장한다',
        holds: `!${ONLY_BY_ORDER} && ${FIRST_OFFSET} == 0`,
        reply: {
          en: 'Kafka does not move partitions on its own. Broker 3 got a replica only after you requested a reassignment.',
          ko: '카프카는 파티션을 스스로 옮기지 않습니다. 브로커 3은 재할당을 요청하고 나서야 복제본을 받았습니다.',
          holds: ONLY_BY_ORDER,
          at: 'b3',
        },
      },
      {
        en: 'No orders, because replicas stay where they are',
        ko: '복제본은 있던 곳에 남으므로 주문을 저장하지 않는다',
        holds: ONLY_BY_ORDER,
        reply: {
          en: 'Correct. A new broker stays empty until you reassign partitions to it or create new ones.',
          ko: '맞습니다. 새 브로커는 파티션을 재할당하거나 새로 만들 때까지 비어 있습니다.',
          holds: ONLY_BY_ORDER,
          at: 'b3',
        },
      },
      {
        en: 'New orders, because old ones are not moved',
        ko: '예전 주문은 옮기지 않으므로 새 주문을 저장한다',
        holds: `!${ONLY_BY_ORDER} && ${FIRST_OFFSET} > 0`,
        reply: {
          en: `New orders go only to a partition’s replicas, and broker 3 had none. The replica that you gave it later holds the whole log, from offset {${FIRST_OFFSET}}.`,
          ko: `새 주문은 파티션의 복제본에만 저장되는데, 브로커 3에는 복제본이 없었습니다. 나중에 할당받은 복제본에는 오프셋 {${FIRST_OFFSET}}부터 로그 전체가 들어 있습니다.`,
          holds: `${ONLY_BY_ORDER} && ${FIRST_OFFSET} == 0`,
          at: 'b3',
        },
      },
    ],
  },
  task: {
    en: 'Get a third broker to take over a replica of orders.',
    ko: '세 번째 브로커가 orders의 복제본 하나를 넘겨받게 하세요.',
    showsActions: true,
    goals: [
      { en: 'Broker 3 is registered', ko: '브로커 3이 등록된다', when: 'has(brokers(), 3)' },
      {
        en: 'The reassignment is complete, and broker 3 is in the ISR of a partition of orders',
        ko: '브로커 3이 orders의 한 파티션에서 ISR에 들고, 재할당이 끝난다',
        when: '(has(isr("orders-0"), 3) || has(isr("orders-1"), 3) || has(latest("ReassignmentCompleted topic=orders", "replicas"), 3)) && count("ReassignmentCompleted topic=orders") > 0 && quiet("ReassignmentCompleted topic=orders") > 7',
      },
    ],
    hints: [
      {
        en: 'A new broker gets no existing partitions automatically. Change a partition’s replica list to include it, which is called a reassignment.',
        ko: '새 브로커는 기존 파티션을 자동으로 받지 않습니다. 파티션의 복제본 목록에 새 브로커를 넣어야 하며, 이것을 재할당이라고 합니다.',
      },
      {
        en: 'Click “+ Broker”. Once broker 3 is running, drag the replica of orders-0 from broker 1 to broker 3.',
        ko: '‘+ 브로커’를 누르세요. 브로커 3이 뜨면 orders-0의 복제본을 브로커 1에서 브로커 3으로 끌어다 놓으세요.',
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
      en: `Broker 3 joined the cluster and stayed empty for {${TO_ORDER}} seconds. It got work only from your reassignment, a change to a partition’s list of replicas.`,
      ko: `브로커 3은 클러스터에 들어온 뒤 {${TO_ORDER}}초 동안 비어 있었습니다. 파티션의 복제본 목록을 바꾸는 재할당을 요청하고 나서야 일을 맡았습니다.`,
      holds: ONLY_BY_ORDER,
      at: 'b3',
      replay: STILL_EMPTY,
    },
    {
      en: `It became an extra follower of ${MOVED}, and fetched the whole log from offset {${FIRST_OFFSET}} in order to join the ISR.`,
      ko: `브로커 3은 ${MOVED}의 팔로워로 추가되어, ISR에 들어가려고 로그 전체를 오프셋 {${FIRST_OFFSET}}부터 복제했습니다.`,
      holds: `${FIRST_OFFSET} == 0`,
      at: `${MOVED}@b3`,
      replay: {
        // The response with the whole log has nearly arrived.
        until: 'firstAt("RecordsAppended brokerId=3 topic=orders") - 0.05',
        shows: 'logEndOffset("orders-0", 3) == 0 && size(replicas("orders-0")) == 3',
      },
    },
    {
      en: 'Only then was the replica on broker {latest("ReassignmentStarted topic=orders", "removing")} removed. The number of in-sync replicas never dropped below the original count.',
      ko: '브로커 {latest("ReassignmentStarted topic=orders", "removing")}(은)는 그 뒤에야 빠졌습니다. 동기화된 복제본이 전보다 적었던 순간은 없습니다.',
      holds:
        'seconds("ReassignmentStarted topic=orders", "IsrExpanded topic=orders") <= seconds("ReassignmentStarted topic=orders", "IsrChanged topic=orders by=controller")',
      at: MOVED,
      mode: 'zookeeper',
      replay: {
        until: 'latestAt("ReassignmentCompleted topic=orders") + 1.5',
        shows: 'replicas("orders-0") == [2, 3]',
      },
    },
    {
      en: 'Only then was the replica on broker {latest("ReassignmentStarted topic=orders", "removing")} removed. The number of in-sync replicas never dropped below the original count.',
      ko: '브로커 {latest("ReassignmentStarted topic=orders", "removing")}(은)는 그 뒤에야 빠졌습니다. 동기화된 복제본이 전보다 적었던 순간은 없습니다.',
      holds: 'count("ReassignmentCompleted topic=orders") > 0 && count("IsrShrunk topic=orders") == 0',
      at: MOVED,
      mode: 'kraft',
      replay: {
        until: 'latestAt("ReassignmentCompleted topic=orders") + 1.5',
        shows: 'replicas("orders-0") == [2, 3]',
      },
    },
    {
      en: 'The cluster has acknowledged {acknowledged("producer-1") - opening(acknowledged("producer-1"))} records since the lesson began, and no write has failed. A change of leader can delay writes, which then wait in the producer’s buffer.',
      ko: '레슨을 시작한 뒤로 클러스터는 레코드 {acknowledged("producer-1") - opening(acknowledged("producer-1"))}개를 받았고, 하나도 실패하지 않았습니다. 리더가 바뀌면 쓰기가 늦어질 수 있으며, 그동안 레코드는 프로듀서의 버퍼에서 기다립니다.',
      holds: 'failed("producer-1") == 0',
      at: 'producer-1',
    },
  ],
  remember: {
    en: 'A new broker stays empty until you reassign partitions to it. The cluster keeps serving clients during the reassignment.',
    ko: '새 브로커는 파티션을 옮겨 주기 전까지 비어 있고, 옮기는 동안에도 클러스터는 계속 일합니다.',
  },
  production: {
    en: 'Move a few partitions at a time, well before the brokers are overloaded. Pass --throttle with --execute, so that clients keep some bandwidth. Repeat --verify until the move is complete, because only then does it remove the throttle.',
    ko: '브로커가 과부하에 이르기 전에 파티션을 몇 개씩 나누어 옮기세요. --execute에 --throttle을 함께 주어 클라이언트가 쓸 대역폭을 남기세요. 끝나면 --verify를 실행해야 속도 제한이 풀립니다.',
    commands: [
      'echo \'{"version":1,"partitions":[{"topic":"orders","partition":1,"replicas":[3,1]}]}\' > move.json',
      'kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --reassignment-json-file move.json --execute --throttle 50000000',
      'kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --reassignment-json-file move.json --verify',
    ],
    link: '41/operations/basic-kafka-operations/#expanding-your-cluster',
  },
  simplified: {
    en: 'The logs here are small, so replication is quick. Large logs can take hours.',
    ko: '여기서는 로그가 작아 복제가 금방 끝납니다. 실제 로그는 몇 시간이 걸리기도 합니다.',
  },
  documentation: ['Operations: Expanding your cluster', 'kafka-reassign-partitions.sh', 'KIP-455'],
  recorded: 'reassign',
  anchor: { real: 'alterPartitionReassignments', here: ['ReassignmentStarted'] },
};
