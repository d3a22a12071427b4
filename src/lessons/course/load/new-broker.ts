import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { SMALL_MACHINES, smallProducer } from '../../../scenario/format/small-machines.ts';
import type { Lesson } from '../../format/lesson.ts';
import {
  carries,
  inKb,
  OFFERED,
  ONE_PARTITION,
  SMALL_ON_PURPOSE,
  smallCluster,
  THREE_PARTITIONS,
  UNDER_LOAD,
} from './measurements.ts';

const LOAD = 70;
const THROTTLE_KB = 25;
const THROTTLED_REPLICAS = 'follower.replication.throttled.replicas';
const THROTTLE = { en: `Throttle broker 4 to ${THROTTLE_KB} kB/s`, ko: `브로커 4를 ${THROTTLE_KB} kB/s로 스로틀링` };
const MOVE = { en: 'Move orders-3 to broker 4', ko: 'orders-3을 브로커 4로 옮기기' };

const HAS_JOINED = 'isRegistered(4)';
const IS_THROTTLED = `config("orders", "${THROTTLED_REPLICAS}") != ""`;
const STARTED = 'ReassignmentStarted topic=orders';
const COMPLETED = 'ReassignmentCompleted topic=orders';
const MOVE_S = `seconds("${STARTED}", "${COMPLETED}")`;
/** The figures at this time cover only the move. */
const MOVING_AT = `firstAt("${STARTED}") + 8`;
/** The drop is about as large as the noise of a single figure, so this is the mean of the whole move. */
const RATE_THEN = `throughput(min(60, max(1, ${MOVE_S} - 3)), firstAt("${COMPLETED}"))`;
const RATE_BEFORE = 'opening(throughput(7))';
const MOVE_SHARE = `gaugePart("b1", "networkOut", "move", ${MOVING_AT})`;
const NEW_BROKER_IN = `gauge("b4", "networkIn", ${MOVING_AT})`;
const SENT_KB = inKb('gauge("b1", "networkOut")');
const LEADER_IS_FULL = `(bottleneck(${MOVING_AT}) == "networkOut")`;
const WHILE_MOVING = { until: MOVING_AT, shows: 'bottleneck() == "networkOut" && size(replicas("orders-3")) == 4' };

/** Retention keeps the logs short, so the move takes the same time however long the learner waits. */
function cluster(): ClusterSpec {
  const small = smallCluster({
    assignment: [...THREE_PARTITIONS, ...ONE_PARTITION],
    producer: smallProducer(LOAD, { 'batch.size': '8192', 'buffer.memory': '98304' }),
  });
  const retention = { 'retention.bytes': '150000', 'segment.bytes': '50000' };
  return {
    ...small,
    // With slow seeks, the leader's disk would limit the move before its network does.
    hardware: { ...SMALL_MACHINES, diskSeekMs: 10 },
    brokerConfigs: {
      ...small.brokerConfigs,
      'log.retention.check.interval.ms': '1000',
      'replica.fetch.max.bytes': '32768',
      'replica.fetch.backoff.ms': '100',
      // With the default of 11, the first ten seconds' worth of bytes would pass at once.
      'replication.quota.window.num': '5',
    },
    topics: small.topics.map((topic) => ({ ...topic, configs: { ...topic.configs, ...retention } })),
  };
}

export const loadNewBroker: Lesson = {
  ...UNDER_LOAD,
  id: 'load-new-broker',
  title: { en: 'Scaling out under load', ko: '부하 속에서 브로커 늘리기' },
  question: { en: 'Why does a reassignment slow my cluster down?', ko: '재할당을 하면 왜 클러스터가 느려질까요?' },
  run: {
    seed: 1,
    cluster: cluster(),
    commands: [],
    open: { when: 'bottleneck() == "networkOut"', afterMs: 5000 },
  },
  situation: [
    {
      en: 'Broker 1 is the leader of two of the four partitions, and its network out is full. On average, only {throughput(7)} of {offered(1)} records per second are acknowledged.',
      ko: '브로커 1은 파티션 네 개 중 둘의 리더이고 네트워크 송신이 가득 찼습니다. 초당 레코드 {offered(1)}개 중 평균 {throughput(7)}개만 ack를 받습니다.',
      holds: 'leaders("orders") == [1, 2, 3, 1] && bottleneck() == "networkOut" && has(bottleneckHosts(), "b1")',
      at: 'gauge:networkOut@b1',
    },
    {
      en: 'A fourth broker could take over orders-3, but it must replicate the whole log first. A replication throttle limits how fast it does so.',
      ko: '네 번째 브로커가 orders-3을 넘겨받을 수 있지만, 먼저 로그 전체를 복제해야 합니다. 복제 스로틀링은 그 속도를 제한합니다.',
      general: true,
      at: 'orders-3@b1',
    },
  ],
  prediction: {
    question: {
      en: 'You add broker 4, and move orders-3 to it with a throttle. What is the bottleneck during the move?',
      ko: '브로커 4를 추가하고 스로틀링을 건 채 orders-3을 옮깁니다. 옮기는 동안 병목은 무엇일까요?',
    },
    replay: WHILE_MOVING,
    answers: [
      {
        en: 'Broker 4, which receives the whole log',
        ko: '로그 전체를 받아야 하는 브로커 4',
        holds: `!${LEADER_IS_FULL}`,
        reply: {
          en: `Broker 4’s network in carried only {${inKb(NEW_BROKER_IN)}} kB/s. The log comes from the leader, whose network out was already full.`,
          ko: `브로커 4의 네트워크 수신은 {${inKb(NEW_BROKER_IN)}} kB/s에 그쳤습니다. 로그는 네트워크 송신이 이미 가득 찬 리더가 보냅니다.`,
          holds: `${LEADER_IS_FULL} && ${NEW_BROKER_IN} < 50`,
          at: 'gauge:networkOut@b1',
        },
      },
      {
        en: 'Broker 1, and the throughput falls a little',
        ko: '브로커 1이며 처리량은 조금 줄어든다',
        holds: `${LEADER_IS_FULL} && ${RATE_THEN} < ${RATE_BEFORE}`,
        reply: {
          en: `Correct. The chart’s figure varies from second to second, but its mean fell from {${RATE_BEFORE}} records per second before the move to {${RATE_THEN}} during it.`,
          ko: `맞습니다. 차트의 수치는 매초 오르내리지만, 평균은 이동 전 초당 레코드 {${RATE_BEFORE}}개에서 이동 중 {${RATE_THEN}}개로 줄었습니다.`,
          holds: `${RATE_THEN} < ${RATE_BEFORE}`,
          at: 'gauge:networkOut@b1',
        },
      },
      {
        en: 'Broker 1, but the throughput rises a little',
        ko: '브로커 1이지만 처리량은 조금 늘어난다',
        holds: `${LEADER_IS_FULL} && ${RATE_THEN} >= ${RATE_BEFORE}`,
        reply: {
          en: `Broker 4 takes no work over until it has caught up. Meanwhile the mean throughput fell from {${RATE_BEFORE}} to {${RATE_THEN}} records per second.`,
          ko: `브로커 4는 리더를 따라잡기 전에는 일을 넘겨받지 못합니다. 그동안 처리량은 초당 레코드 평균 {${RATE_BEFORE}}개에서 {${RATE_THEN}}개로 줄었습니다.`,
          holds: `${RATE_THEN} < ${RATE_BEFORE}`,
          at: 'gauge:networkOut@b1',
        },
      },
    ],
  },
  task: {
    en: 'Add a broker, throttle it, and then move orders-3 to it. Watch the throughput until the move has ended.',
    ko: '브로커를 추가하고 스로틀링을 건 다음 orders-3을 그리로 옮기세요. 이동이 끝날 때까지 처리량을 지켜보세요.',
    showsActions: true,
    inOrder: true,
    goals: [
      {
        en: 'Broker 4 replicates a partition, with a throttle',
        ko: '브로커 4가 스로틀링을 받으며 파티션을 복제한다',
        when: `${IS_THROTTLED} && count("${STARTED} adding=4") > count("${COMPLETED}")`,
      },
      {
        en: `Broker 4 is a leader, and ${LOAD} records per second are acknowledged`,
        ko: `브로커 4가 리더가 되고 초당 레코드 ${LOAD}개가 ack를 받는다`,
        when: `has(leaders("orders"), 4) && ${carries(LOAD)}`,
      },
    ],
    deadEnds: [
      {
        en: 'The move started without a throttle. Set the throttle first.',
        ko: '스로틀링 없이 이동이 시작되었습니다. 스로틀링을 먼저 거세요.',
        when: `count("${STARTED}") > 0 && config("orders", "${THROTTLED_REPLICAS}") == ""`,
      },
    ],
    hints: [
      {
        en: 'A new broker stays empty until you reassign a partition. The first broker in the new replica list becomes the leader when the old leader leaves.',
        ko: '새 브로커는 파티션을 재할당하기 전까지 비어 있습니다. 기존 리더가 빠지면 새 복제본 목록의 첫 브로커가 리더가 됩니다.',
      },
      {
        en: `Click “Add broker 4”, then “${THROTTLE.en}”, and then “${MOVE.en}”.`,
        ko: `‘브로커 4 추가’, ‘${THROTTLE.ko}’, ‘${MOVE.ko}’를 차례로 누르세요.`,
      },
    ],
  },
  solution: [
    {
      button: { en: 'Add broker 4', ko: '브로커 4 추가' },
      when: 'brokerCount() == 3',
      command: { type: 'addBroker', brokerId: 4 },
    },
    {
      button: THROTTLE,
      when: `${HAS_JOINED} && !(${IS_THROTTLED})`,
      command: {
        type: 'alterConfig',
        broker: 'default',
        set: { 'follower.replication.throttled.rate': String(THROTTLE_KB * 1000) },
      },
    },
    { afterMs: 0, command: { type: 'alterConfig', topic: 'orders', set: { [THROTTLED_REPLICAS]: '0:4,1:4,2:4,3:4' } } },
    {
      button: MOVE,
      when: `${IS_THROTTLED} && !has(replicas("orders-3"), 4)`,
      command: { type: 'alterPartitionReassignments', topic: 'orders', partition: 3, replicas: [4, 2, 3] },
    },
  ],
  explanation: [
    {
      en: `A new replica is one more follower of the leader. The move took {${inKb(MOVE_SHARE)}} kB/s of broker 1’s network out, which clients and the other followers then lacked. The chart varies, so compare its means: {${RATE_BEFORE}} records per second before the move, and {${RATE_THEN}} during it.`,
      ko: `새 복제본은 리더의 팔로워가 하나 더 느는 것입니다. 이동이 브로커 1의 네트워크 송신 중 {${inKb(MOVE_SHARE)}} kB/s를 차지해, 그만큼 클라이언트와 다른 팔로워의 몫이 줄었습니다. 차트는 오르내리므로 평균을 비교하세요. 이동 전에는 초당 레코드 {${RATE_BEFORE}}개, 이동 중에는 {${RATE_THEN}}개였습니다.`,
      holds: `${MOVE_SHARE} > 0`,
      at: 'gauge:networkOut@b1',
      replay: WHILE_MOVING,
    },
    {
      en: `The move took {round(${MOVE_S})} seconds. A lower throttle would cost less and last longer. Below the partition’s own write rate, about {round(${RATE_THEN} * bytesPerRecord("producer-1") / 4000)} kB/s here, it would never end.`,
      ko: `이동에는 {round(${MOVE_S})}초가 걸렸습니다. 한도를 낮추면 부담은 줄고 시간은 늘어납니다. 파티션에 쓰는 속도인 약 {round(${RATE_THEN} * bytesPerRecord("producer-1") / 4000)} kB/s보다 낮으면 이동은 끝나지 않습니다.`,
      holds: `${MOVE_S} > 0 && partitions("orders") == 4`,
      at: 'chart:throughput',
    },
    {
      en: `Now each broker is the leader of one partition. Broker 1’s network out is down to {${SENT_KB}} kB/s, and all {${OFFERED}} records per second are acknowledged.`,
      ko: `이제 브로커마다 파티션 하나의 리더입니다. 브로커 1의 네트워크 송신은 {${SENT_KB}} kB/s로 내려갔고, 초당 레코드 {${OFFERED}}개가 모두 ack를 받습니다.`,
      holds: 'size(leaders("orders")) == brokerCount() && duplicates(leaders("orders")) == 0',
      at: 'gauge:networkOut',
    },
  ],
  remember: {
    en: 'A new broker helps only after a move, and the move loads the leader that you want to relieve. Scale out before it is full.',
    ko: '새 브로커는 파티션을 옮긴 뒤에야 도움이 되고, 이동은 부담을 덜어 주려던 바로 그 리더에 부하를 줍니다. 가득 차기 전에 늘리세요.',
  },
  production: {
    en: 'kafka-reassign-partitions.sh sets these configs with --throttle, and removes them with --verify. Keep the throttle above the moved partitions’ BytesInPerSec. The leader’s ReassignmentBytesOutPerSec shows what the move takes, and ReassigningPartitions falls to 0 when it ends.',
    ko: 'kafka-reassign-partitions.sh는 --throttle로 이 설정들을 걸고 --verify로 풉니다. 한도는 옮기는 파티션의 BytesInPerSec보다 높게 두세요. 이동이 차지하는 양은 리더의 ReassignmentBytesOutPerSec에 나타나고, 이동이 끝나면 ReassigningPartitions가 0이 됩니다.',
    configs: [{ of: 'topic', name: THROTTLED_REPLICAS }],
    metrics: ['ReassignmentBytesOutPerSec', 'ReassigningPartitions', 'BytesInPerSec'],
    link: '41/operations/basic-kafka-operations/#expanding-your-cluster',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} Retention keeps only seconds of records, so the move is short. The throttle is a mean over 5 seconds instead of 11. Only the follower is throttled here, whereas Kafka’s tool throttles the leader too.`,
    ko: `${SMALL_ON_PURPOSE.ko} 몇 초 분량의 레코드만 보존하므로 이동이 금방 끝납니다. 스로틀링 한도는 11초가 아니라 5초 동안의 평균입니다. 여기서는 팔로워만 스로틀링하지만 카프카의 도구는 리더도 스로틀링합니다.`,
  },
  documentation: [
    'Operations: Limiting Bandwidth Usage during Data Migration',
    'follower.replication.throttled.rate',
    'KIP-73',
  ],
};
