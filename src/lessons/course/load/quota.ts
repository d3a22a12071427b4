import { after } from '../../../scenario/format/cue.ts';
import type { Lesson } from '../../format/lesson.ts';
import { keepsUpWith, OFFERED, SMALL_ON_PURPOSE, UNDER_LOAD } from './measurements.ts';
import { ADD_AUDIT, HISTORY_MS, REPLAY_CLUSTER, REPLAY_LOAD } from './replay-cluster.ts';

const BYTE_RATE = 2000;
const SET = { en: `Limit audit to ${BYTE_RATE} bytes/s`, ko: `audit을 초당 ${BYTE_RATE}바이트로 제한` };
const THROTTLED = 'ClientThrottled clientId=audit';
const QUOTA = `latest("${THROTTLED}", "quotaBytesPerSecond")`;
const DELAY_S = `round(first("${THROTTLED}", "throttleTimeMs") / 1000, 1)`;
const OTHERS_THROTTLED = `(count("ClientThrottled") > count("${THROTTLED}"))`;
const IS_QUOTA = '(bottleneck() == "quota")';
const READING = 'gaugePart("b1", "disk", "reading")';

export const loadQuota: Lesson = {
  ...UNDER_LOAD,
  id: 'load-quota',
  title: { en: 'A quota protects the other clients', ko: '할당량으로 다른 클라이언트 보호하기' },
  question: {
    en: 'How do I stop one client from slowing down the rest?',
    ko: '클라이언트 하나가 나머지를 느리게 하는 것을 어떻게 막을까요?',
  },
  run: {
    seed: 1,
    cluster: REPLAY_CLUSTER,
    cues: {
      history: { event: 'RecordsConsumed', afterMs: HISTORY_MS },
      replaying: { after: 'history', event: 'RecordsConsumed client=audit' },
    },
    commands: [{ at: 'history', command: ADD_AUDIT }],
    open: after('replaying', 8000),
  },
  situation: [
    {
      en: 'The group audit replays old records, and keeps the disks busy. Only about {throughput(5)} of the producer’s {offered(1)} records per second are acknowledged.',
      ko: 'audit 그룹이 과거 레코드를 다시 읽느라 디스크가 바쁩니다. 프로듀서의 초당 레코드 {offered(1)}개 중 약 {throughput(5)}개만 ack를 받습니다.',
      holds: 'bottleneck() == "disk" && readsFromDisk("audit") && throughput(5) < offered(1)',
      at: 'gauge:disk',
    },
    {
      en: 'Orders matter more than the audit, and you cannot change its code. A quota limits the bytes per second that one client.id may fetch from each broker.',
      ko: '감사보다 주문이 중요하지만 audit의 코드는 고칠 수 없습니다. 할당량(quota)은 client.id 하나가 각 브로커에서 가져갈 수 있는 초당 바이트 수를 제한합니다.',
      general: true,
      at: 'audit',
    },
  ],
  prediction: {
    question: {
      en: `You give audit a quota of ${BYTE_RATE} bytes per second. Which limit holds whom back then?`,
      ko: `audit에 초당 ${BYTE_RATE}바이트의 할당량을 겁니다. 그러면 어떤 한계가 누구를 붙잡을까요?`,
    },
    answers: [
      {
        en: 'The disks, for the producer and audit',
        ko: '프로듀서와 audit을 붙잡는 디스크',
        holds: `!${IS_QUOTA}`,
        reply: {
          en: `audit now fetches so rarely that the disks have time to write. All {${OFFERED}} records per second are acknowledged again.`,
          ko: `audit이 드물게 가져가므로 디스크에 쓸 시간이 생겼습니다. 초당 레코드 {${OFFERED}}개가 다시 모두 ack를 받습니다.`,
          holds: IS_QUOTA,
          at: 'chart:throughput',
        },
      },
      {
        en: 'The quota, for audit and billing',
        ko: 'audit과 billing을 붙잡는 할당량',
        holds: `${IS_QUOTA} && ${OTHERS_THROTTLED}`,
        reply: {
          en: 'A quota belongs to a client.id, not to a topic. billing was never throttled, and its lag is {positionLag("billing")} records.',
          ko: '할당량은 토픽이 아니라 client.id에 걸립니다. billing은 스로틀링된 적이 없고, 랙은 레코드 {positionLag("billing")}개입니다.',
          holds: `!${OTHERS_THROTTLED}`,
          at: 'billing',
        },
      },
      {
        en: 'The quota, for the group audit alone',
        ko: 'audit 그룹 하나를 붙잡는 할당량',
        holds: `${IS_QUOTA} && !${OTHERS_THROTTLED}`,
        reply: {
          en: `Correct. audit is throttled, and all {${OFFERED}} of the producer’s records per second are acknowledged again.`,
          ko: `맞습니다. audit은 스로틀링되고, 프로듀서의 초당 레코드 {${OFFERED}}개는 다시 모두 ack를 받습니다.`,
          holds: IS_QUOTA,
          at: 'chart:throughput',
        },
      },
    ],
  },
  task: {
    en: 'Give the producer its throughput back, without stopping audit. Set a quota from audit’s menu, or with the button below.',
    ko: 'audit을 멈추지 않고 프로듀서의 처리량을 되찾으세요. audit의 메뉴나 아래 버튼으로 할당량을 거세요.',
    showsActions: true,
    goals: [
      { en: 'A broker throttles audit', ko: '브로커가 audit을 스로틀링한다', when: `count("${THROTTLED}") > 0` },
      {
        en: `${REPLAY_LOAD} records per second are acknowledged while audit runs`,
        ko: `audit이 실행 중인 채로 초당 레코드 ${REPLAY_LOAD}개가 ack를 받는다`,
        when: `${keepsUpWith(REPLAY_LOAD)} && ${IS_QUOTA} && has(bottleneckHosts(), "audit")`,
      },
    ],
    hints: [
      {
        en: 'A consumer’s quota is consumer_byte_rate. It helps only if it is well below what audit now reads from each broker.',
        ko: '컨슈머의 할당량은 consumer_byte_rate입니다. audit이 지금 각 브로커에서 읽는 양보다 충분히 낮아야 효과가 있습니다.',
      },
      { en: `Click “${SET.en}”, and wait for a few seconds.`, ko: `‘${SET.ko}’을 누르고 몇 초 기다리세요.` },
    ],
  },
  solution: [{ button: SET, command: { type: 'alterClientQuotas', clientId: 'audit', consumerByteRate: BYTE_RATE } }],
  explanation: [
    {
      en: `A broker enforces a quota by delaying the client, without an error. The first one that found audit above its quota returned no records, and made it wait for {${DELAY_S}} seconds.`,
      ko: `브로커는 오류 없이 클라이언트를 기다리게 해서 할당량을 지킵니다. audit의 초과를 처음 발견한 브로커는 레코드 없이 응답하고 {${DELAY_S}}초를 기다리게 했습니다.`,
      holds: `${DELAY_S} > 0`,
      at: 'audit',
      replay: { until: 'bottleneckAt("quota")', shows: IS_QUOTA },
    },
    {
      en: `Broker 1’s disk spent {opening(${READING})}% of its time reading, and now {${READING}}%. The writes have room again, so the producer keeps up.`,
      ko: `브로커 1의 디스크가 읽기에 쓰는 시간은 {opening(${READING})}%에서 {${READING}}%로 줄었습니다. 쓰기에 다시 여유가 생겨 프로듀서가 부하를 따라갑니다.`,
      holds: `${READING} < opening(${READING})`,
      at: 'gauge:disk@b1',
    },
    {
      en: `A quota adds no capacity. audit may read {${QUOTA} * brokerCount() / 1000} kB/s from the {brokerCount()} brokers together, which is less than the producer writes. Its lag can only grow.`,
      ko: `할당량이 용량을 늘려 주지는 않습니다. audit은 브로커 {brokerCount()}대에서 합쳐 {${QUOTA} * brokerCount() / 1000} kB/s만 읽을 수 있어 프로듀서가 쓰는 양에 못 미칩니다. 그래서 랙은 늘어나기만 합니다.`,
      holds: `${QUOTA} * brokerCount() < ${OFFERED} * bytesPerRecord("producer-1")`,
      at: 'audit',
    },
  ],
  remember: {
    en: 'A quota decides who waits when a resource is short. Each broker delays the client that exceeds it, and the others keep their throughput.',
    ko: '할당량은 자원이 모자랄 때 누가 기다릴지를 정합니다. 각 브로커가 한도를 넘은 클라이언트를 기다리게 하므로 나머지는 처리량을 유지합니다.',
  },
  production: {
    en: 'Give each application its own client.id, and set a default quota before you need one. A throttled client gets no error, so watch its fetch-throttle-time-avg or produce-throttle-time-avg. Raise the quota when the peak is over, or the consumer never catches up.',
    ko: '애플리케이션마다 client.id를 따로 주고, 필요해지기 전에 기본 할당량을 걸어 두세요. 스로틀링된 클라이언트는 오류를 받지 않으니 fetch-throttle-time-avg나 produce-throttle-time-avg를 지켜보세요. 피크가 지나면 할당량을 올려야 컨슈머가 따라잡습니다.',
    commands: [
      'kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type clients --entity-name audit --add-config consumer_byte_rate=10000000',
    ],
    metrics: ['fetch-throttle-time-avg', 'produce-throttle-time-avg', 'ThrottleTimeMs'],
    link: '41/design/design/#quotas',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} Highwater has only byte rates for client ids. Kafka also has quotas for authenticated users, which a client cannot escape by changing its id, and for request thread time.`,
    ko: `${SMALL_ON_PURPOSE.ko} Highwater에는 클라이언트 ID별 바이트 할당량만 있습니다. 카프카에는 ID를 바꿔도 피할 수 없는 인증 사용자별 할당량과 요청 처리 시간 할당량도 있습니다.`,
  },
  documentation: ['Design: Quotas', 'consumer_byte_rate', 'KIP-219'],
};
