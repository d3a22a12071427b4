import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { goalOf } from '../../script/goal-conditions.ts';
import { kraftCluster } from '../clusters/kraft.ts';
import { member } from '../clusters/orders.ts';

const OFFSETS = '__consumer_offsets-0';

export const offsetsTopicUnavailable: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'offsets-topic-unavailable',
  title: { en: 'Maintenance on broker 3', ko: '브로커 3을 점검하는 날' },
  question: {
    en: 'What happens when __consumer_offsets is unavailable?',
    ko: '__consumer_offsets를 쓸 수 없으면 어떻게 될까요?',
  },
  run: {
    seed: 1,
    cluster: kraftCluster({
      brokerConfigs: { 'offsets.topic.replication.factor': '1', 'offsets.topic.num.partitions': '1' },
      consumers: [{ name: 'consumer-1', config: member() }],
    }),
    // Kafka places the replica at random, and the captions name its broker.
    commands: [
      {
        at: { event: 'OffsetsCommitted' },
        command: { type: 'alterPartitionReassignments', topic: '__consumer_offsets', partition: 0, replicas: [3] },
      },
    ],
    open: { event: 'OffsetsCommitted', when: `replicas("${OFFSETS}") == [3]`, afterMs: 15_000 },
    speed: 2,
  },
  look: { stage: 'partitions' },
  reveals: ['consumers', 'brokers'],
  script: [
    {
      kind: 'caption',
      at: {},
      text: {
        en: 'This cluster grew out of a test setup. orders has three replicas, but __consumer_offsets, the internal topic that stores committed offsets, still has one. It is on broker 3, which is due for maintenance.',
        ko: '테스트용으로 시작한 클러스터를 그대로 키웠습니다. orders는 복제본이 세 개지만 커밋된 오프셋을 저장하는 내부 토픽 __consumer_offsets는 아직 하나뿐입니다. 그 복제본이 있는 브로커 3을 점검해야 합니다.',
      },
      pauses: true,
      target: 'b3',
    },
    {
      kind: 'question',
      at: {},
      text: {
        en: 'While broker 3 is down, billing’s consumer-1 restarts. What does it do?',
        ko: '브로커 3이 내려간 동안 billing의 consumer-1이 재시작합니다. 어떻게 될까요?',
      },
      answers: [
        { en: 'It reads again from the oldest order', ko: '가장 오래된 주문부터 다시 읽는다' },
        { en: 'It waits without reading an order', ko: '주문을 읽지 못하고 기다린다' },
        { en: 'It continues where it stopped', ko: '멈춘 곳부터 이어 읽는다' },
      ],
      correct: 1,
      target: 'consumer-1',
    },
    {
      kind: 'action',
      at: { afterMs: 500 },
      commands: [
        { type: 'stopProcess', machine: 'b3' },
        { type: 'killProcess', machine: 'consumer-1' },
      ],
    },
    {
      kind: 'action',
      at: { when: 'process("b3") == "stopped"' },
      commands: [{ type: 'start', machine: 'consumer-1' }],
    },
    {
      kind: 'caption',
      at: {
        when: `now() > 10 && count("RecordsConsumed") == 0 && acceptsWrites("orders-0") && !isAvailable("${OFFSETS}")`,
      },
      text: {
        en: 'Orders still arrive, but consumer-1 reads none. To join its group or commit, it needs the group’s coordinator: the leader of the group’s partition of __consumer_offsets. No other broker has a replica to take over with.',
        ko: '주문은 계속 들어오는데 consumer-1은 하나도 읽지 못합니다. 그룹에 참여하거나 커밋하려면 코디네이터, 곧 __consumer_offsets에서 그 그룹을 맡은 파티션의 리더가 필요합니다. 다른 브로커에는 복제본이 없어 이어받을 수 없습니다.',
      },
      pauses: true,
      target: 'consumer-1',
    },
  ],
  task: {
    en: 'Get billing reading again, and give its committed offsets as many replicas as the orders have. The stage shows only orders, so inspect the internal topic with this command. `kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic __consumer_offsets`',
    ko: 'billing이 다시 읽게 하고, 커밋된 오프셋에도 주문만큼 복제본을 두세요. 화면에는 orders만 나오므로 내부 토픽은 다음 명령으로 확인하세요. `kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic __consumer_offsets`',
    goals: [
      {
        en: 'consumer-1 reads again',
        ko: 'consumer-1이 다시 읽는다',
        when: 'count("RecordsConsumed client=consumer-1") > 0',
      },
      goalOf({ kind: 'isrSize', partition: OFFSETS, count: 3 }),
    ],
    allowed: ['start', 'admin'],
    hints: [
      {
        en: 'Only broker 3 has the offsets. An existing topic gets more replicas from a reassignment, not from a setting.',
        ko: '오프셋은 브로커 3에만 있습니다. 이미 있는 토픽의 복제본은 설정이 아니라 재할당으로 늘립니다.',
      },
      {
        en: 'Restart broker 3. When it is back, press “Reassign the offsets to three brokers”.',
        ko: '브로커 3의 ‘재시작’을 누르세요. 돌아오면 ‘오프셋을 브로커 세 대에 재할당’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'start', machine: 'b3' } },
    {
      button: { en: 'Reassign the offsets to three brokers', ko: '오프셋을 브로커 세 대에 재할당' },
      when: `isAvailable("${OFFSETS}")`,
      command: { type: 'alterPartitionReassignments', topic: '__consumer_offsets', partition: 0, replicas: [3, 1, 2] },
    },
  ],
  remember: {
    en: 'A group needs its partition of __consumer_offsets to join and to commit, however well its own topics are replicated.',
    ko: '읽는 토픽이 아무리 잘 복제되어 있어도, 그룹은 __consumer_offsets의 자기 파티션이 있어야 참여하고 커밋할 수 있습니다.',
  },
  production: {
    en: 'Check the replicas of __consumer_offsets, because sample configurations often ask for only one. The setting applies only when the topic is created. After that, add replicas by reassigning every partition. With fewer brokers than this factor, the topic is never created and groups get COORDINATOR_NOT_AVAILABLE. So set it to 1 on a single broker.',
    ko: '예제 설정은 복제본을 하나만 두는 경우가 많으니 __consumer_offsets의 복제본 수를 확인하세요. 아래 설정은 토픽이 처음 만들어질 때만 적용됩니다. 그 뒤에는 모든 파티션을 재할당해 복제본을 늘리세요. 브로커 수가 이 값보다 적으면 토픽이 만들어지지 않아 그룹이 COORDINATOR_NOT_AVAILABLE 오류를 받습니다. 브로커가 한 대라면 1로 설정하세요.',
    configs: [{ of: 'broker', name: 'offsets.topic.replication.factor', value: '3', default: '3' }],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic __consumer_offsets'],
    logs: ['is unavailable or invalid due to cause'],
    link: '41/operations/basic-kafka-operations/#increasing-replication-factor',
  },
  simplified: {
    en: '__consumer_offsets has one partition here. By default it has 50, so such a failure stops only some of the groups.',
    ko: '여기서는 __consumer_offsets의 파티션이 하나입니다. 기본값은 50개라서 이런 장애가 나면 일부 그룹만 멈춥니다.',
  },
  documentation: ['offsets.topic.replication.factor', 'Implementation: Consumer Offset Tracking'],
};
