import { smallProducer } from '../../../scenario/format/small-machines.ts';
import type { Lesson, Move } from '../../format/lesson.ts';
import {
  CARD_KB,
  carries,
  hasConfig,
  inKb,
  OFFERED,
  ONE_PARTITION,
  setLoad,
  SMALL_ON_PURPOSE,
  smallCluster,
  THREE_PARTITIONS,
  UNDER_LOAD,
  wasBottleneck,
} from './measurements.ts';

const LOAD = 70;
const COUNT = 'partitions("orders")';
const OUT = wasBottleneck('networkOut');
const FULL_AT = 'bottleneckAt("networkOut")';
/** The rate of one partition, as the chart showed it. */
const ONE_CARRIES = `throughput(1, ${FULL_AT})`;
const NEEDED = `ceil(${OFFERED} / ${ONE_CARRIES})`;
const gaugeThen = (name: string): string => `gauge("b1", "${name}", ${FULL_AT})`;
const sentTo = (peers: string): string => inKb(`gaugePart("b1", "networkOut", "${peers}", ${FULL_AT})`);
const RECEIVED_KB = inKb('gauge("b2", "networkIn")');
const AT_THE_LIMIT = { until: FULL_AT, shows: `bottleneck() == "networkOut" && ${COUNT} == 1` };

const ADD_PARTITIONS = THREE_PARTITIONS.slice(1).map((replicas, i): Move => ({
  button: { en: 'Add a partition on the next broker', ko: '다음 브로커에 파티션 추가' },
  when: `${COUNT} == ${i + 1} && ${OUT}`,
  command: { type: 'createPartitions', topic: 'orders', totalCount: i + 2, newReplicas: [replicas] },
}));

export const loadPartitions: Lesson = {
  ...UNDER_LOAD,
  id: 'load-partitions',
  title: { en: 'Spreading the leaders', ko: '리더 분산하기' },
  question: {
    en: 'How many partitions does my throughput need?',
    ko: '원하는 처리량에는 파티션이 몇 개 필요할까요?',
  },
  run: {
    seed: 1,
    cluster: smallCluster({ assignment: ONE_PARTITION, producer: smallProducer(16) }),
    commands: [],
    open: { event: 'RecordsConsumed', afterMs: 6000 },
  },
  situation: [
    {
      en: `orders must soon take ${LOAD} records per second, of about {round(bytesPerRecord("producer-1") / 1000)} kB each. That seems to fit, because each broker’s network card carries {${CARD_KB}} kB/s in each direction.`,
      ko: `orders는 곧 약 {round(bytesPerRecord("producer-1") / 1000)} kB짜리 레코드를 초당 ${LOAD}개 받아야 합니다. 브로커의 네트워크 카드가 방향마다 {${CARD_KB}} kB/s를 전송하니 충분해 보입니다.`,
      holds: `${LOAD} * bytesPerRecord("producer-1") < hardware("networkBytesPerSecond")`,
      at: 'load:producer-1',
    },
    {
      en: 'The topic has one partition with {replicationFactor("orders")} replicas, and broker 1 is its leader. The group billing reads every record.',
      ko: '토픽에는 복제본이 {replicationFactor("orders")}개인 파티션이 하나 있고, 리더는 브로커 1입니다. billing 그룹이 모든 레코드를 읽습니다.',
      holds: 'leaders("orders") == [1]',
      at: 'leader:orders-0',
    },
  ],
  prediction: {
    question: {
      en: `You raise the load to ${LOAD} records per second, in full batches. What is the bottleneck?`,
      ko: `가득 찬 배치로 부하를 초당 레코드 ${LOAD}개까지 올립니다. 무엇이 병목이 될까요?`,
    },
    replay: AT_THE_LIMIT,
    answers: [
      {
        en: 'The leader’s network out',
        ko: '리더의 네트워크 송신',
        holds: OUT,
        reply: {
          en: `Correct. Broker 1’s network out carried {${inKb(gaugeThen('networkOut'))}} kB/s, for only {${ONE_CARRIES}} records per second.`,
          ko: `맞습니다. 초당 레코드 {${ONE_CARRIES}}개만으로 브로커 1의 네트워크 송신이 {${inKb(gaugeThen('networkOut'))}} kB/s가 되었습니다.`,
          holds: OUT,
          at: 'gauge:networkOut@b1',
        },
      },
      {
        en: 'The leader’s network in',
        ko: '리더의 네트워크 수신',
        holds: `!${OUT} && ${wasBottleneck('networkIn')}`,
        reply: {
          en: `Each record comes in once, so network in carried only {${inKb(gaugeThen('networkIn'))}} kB/s. It goes out several times, which filled network out.`,
          ko: `레코드는 한 번만 들어오므로 네트워크 수신은 {${inKb(gaugeThen('networkIn'))}} kB/s에 그쳤습니다. 나갈 때는 여러 번이라 네트워크 송신이 가득 찼습니다.`,
          holds: `${gaugeThen('networkIn')} < 50`,
          at: 'gauge:networkOut@b1',
        },
      },
      {
        en: 'Nothing, as the load fits',
        ko: '부하를 감당하므로 병목은 없다',
        holds: `!${OUT} && !${wasBottleneck('networkIn')}`,
        reply: {
          en: `It would fit if each record crossed the card once. Broker 1’s network out was full at {${ONE_CARRIES}} records per second.`,
          ko: `레코드가 카드를 한 번만 지난다면 감당했을 것입니다. 브로커 1의 네트워크 송신은 초당 레코드 {${ONE_CARRIES}}개에서 가득 찼습니다.`,
          holds: `${ONE_CARRIES} < ${LOAD}`,
          at: 'gauge:networkOut@b1',
        },
      },
    ],
  },
  task: {
    en: `Raise the load to ${LOAD}, and read from the chart what one partition carries. Then add as many partitions as the load needs.`,
    ko: `부하를 ${LOAD}까지 올리고, 파티션 하나가 감당하는 양을 차트에서 읽으세요. 그다음 부하에 필요한 만큼 파티션을 추가하세요.`,
    showsActions: true,
    inOrder: true,
    goals: [
      {
        en: 'One partition has reached its limit',
        ko: '파티션 하나가 한계에 이른다',
        when: `${COUNT} == 1 && bottleneck() == "networkOut"`,
      },
      {
        en: `${LOAD} records per second are acknowledged, without compression`,
        ko: `압축 없이 초당 레코드 ${LOAD}개가 ack를 받는다`,
        when: `${carries(LOAD)} && ${COUNT} > 1 && ${hasConfig('compression.type', 'none')}`,
      },
    ],
    deadEnds: [
      {
        en: 'You added a partition before you had measured the limit of one. A topic cannot shrink, so rewind.',
        ko: '파티션 하나의 한계를 재기 전에 파티션을 추가했습니다. 파티션은 줄일 수 없으니 되감으세요.',
        when: `${COUNT} > 1 && !${OUT}`,
      },
      {
        en: 'Two of the three partitions have the same leader, so that broker still does too much. Each broker needs to be the leader of one.',
        ko: '파티션 세 개 중 둘의 리더가 같아서 그 브로커의 일이 여전히 많습니다. 브로커마다 파티션 하나씩 리더를 맡아야 합니다.',
        when: `${COUNT} == 3 && !has(leaders("orders"), -1) && duplicates(leaders("orders")) > 0 && bottleneck() == "networkOut"`,
      },
    ],
    hints: [
      {
        en: 'Divide the offered rate by the acknowledged one, and round up. A new partition helps only if its leader is a broker with room.',
        ko: '전송 시도를 ack 받은 양으로 나누고 올림하세요. 새 파티션은 여유 있는 브로커가 리더일 때만 도움이 됩니다.',
      },
      {
        en: 'Once a gauge has turned red, click “Add a partition on the next broker” twice. Each broker is then the leader of one partition.',
        ko: '게이지가 빨갛게 되면 ‘다음 브로커에 파티션 추가’를 두 번 누르세요. 브로커마다 파티션 하나의 리더가 됩니다.',
      },
    ],
  },
  solution: [setLoad(LOAD), ...ADD_PARTITIONS],
  explanation: [
    {
      en: `A leader sends each record to every follower and every group. Broker 1 sent {${sentTo('followers')}} kB/s to its two followers, and {${sentTo('consumers')}} kB/s to billing.`,
      ko: `리더는 레코드를 모든 팔로워와 모든 그룹에 보냅니다. 브로커 1은 팔로워 둘에 {${sentTo('followers')}} kB/s를, billing에 {${sentTo('consumers')}} kB/s를 보냈습니다.`,
      holds: `${sentTo('followers')} > ${sentTo('consumers')} && ${sentTo('consumers')} > 0`,
      at: 'gauge:networkOut@b1',
      replay: AT_THE_LIMIT,
    },
    {
      en: `You measured about {${ONE_CARRIES}} records per second for one partition. {${OFFERED}} ÷ {${ONE_CARRIES}} rounds up to {${NEEDED}} partitions, with their leaders on different brokers.`,
      ko: `파티션 하나로 초당 레코드 약 {${ONE_CARRIES}}개를 측정했습니다. {${OFFERED}} ÷ {${ONE_CARRIES}}(을)를 올림하면 파티션 {${NEEDED}}개이고, 리더는 서로 다른 브로커에 있어야 합니다.`,
      holds: `${NEEDED} <= ${COUNT}`,
      at: 'chart:throughput',
    },
    {
      en: `Replicas set another limit. Every broker still receives every record, so broker 2’s network in is at {${RECEIVED_KB}} of {${CARD_KB}} kB/s. More partitions cannot lower that, but more brokers can.`,
      ko: `복제본이 정하는 한계도 있습니다. 여전히 모든 브로커가 모든 레코드를 받으므로 브로커 2의 네트워크 수신은 {${CARD_KB}} kB/s 중 {${RECEIVED_KB}} kB/s입니다. 이 값은 파티션이 아니라 브로커를 늘려야 낮아집니다.`,
      holds: 'replicationFactor("orders") == brokerCount() && gauge("b2", "networkIn") > 55',
      at: 'gauge:networkIn',
    },
  ],
  remember: {
    en: 'Measure what one partition carries, divide your load by it, and spread the leaders. A leader sends every record once more for each follower and each group.',
    ko: '파티션 하나가 감당하는 양을 재서 부하를 그 값으로 나누고, 리더를 분산하세요. 팔로워와 그룹이 하나 늘 때마다 리더는 레코드를 한 번 더 보냅니다.',
  },
  production: {
    en: 'Measure one partition with kafka-producer-perf-test.sh, with your own record size and replication factor, while your consumers read. Leave room for growth and for a failed broker. A broker’s network out is BytesOutPerSec plus ReplicationBytesOutPerSec, so compare that sum with its card, and LeaderCount across brokers.',
    ko: '실제 레코드 크기와 리플리케이션 팩터로, 컨슈머가 읽는 동안 kafka-producer-perf-test.sh로 파티션 하나를 측정하세요. 성장과 브로커 장애에 대비한 여유도 두세요. 브로커의 네트워크 송신은 BytesOutPerSec와 ReplicationBytesOutPerSec의 합이니 이를 카드 속도와 비교하고, LeaderCount는 브로커끼리 비교하세요.',
    metrics: ['BytesOutPerSec', 'ReplicationBytesOutPerSec', 'BytesInPerSec', 'LeaderCount'],
    link: '41/operations/basic-kafka-operations/#adding-and-removing-topics',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} A real partition often reaches its limit before its broker does, and then several leaders on one broker help too. Clients here notice new partitions within 2 seconds, not 5 minutes.`,
    ko: `${SMALL_ON_PURPOSE.ko} 실제로는 파티션이 브로커보다 먼저 한계에 이르는 일이 많아, 한 브로커에 리더가 여럿이어도 도움이 됩니다. 여기서는 클라이언트가 새 파티션을 5분이 아니라 2초 안에 알아챕니다.`,
  },
  documentation: ['Design: Replication', 'Operations: Modifying topics', 'kafka-producer-perf-test.sh'],
};
