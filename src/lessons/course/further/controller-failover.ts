import { controllerFirst, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { FAILOVERS } from '../../format/stage-look.ts';
import { loadingReplay } from './loading-replay.ts';

const FEW = 10;
const MANY = 2000;
/** The limit allows for a small topic that the learner may have created. */
const STILL_FEW = 100;
const FEW_MS = `failoverMs(0, ${STILL_FEW})`;
const MANY_MS = `failoverMs(${MANY})`;
const LEADERS = `failoverLeaders(${MANY})`;
const FEW_PARTITIONS = `failoverPartitions(0, ${STILL_FEW})`;
const PARTITIONS = `failoverPartitions(${MANY})`;

export const controllerFailover: Lesson = {
  format: 1,
  id: 'controller-failover',
  title: { en: 'Controller failover with many partitions', ko: '파티션이 많을 때의 컨트롤러 페일오버' },
  question: { en: 'Why did Kafka replace ZooKeeper with KRaft?', ko: '카프카는 왜 주키퍼를 KRaft로 대체했을까요?' },
  run: {
    seed: 30,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: controllerFirst(1, 2, 3),
      brokerConfigs: { 'zookeeper.session.timeout.ms': '6000' },
      // Use real timing, because the lesson is about the real cost of thousands of partitions.
      timing: 'kafka',
      topics: [{ topic: 'orders', partitionCount: FEW, replicationFactor: 3 }],
      producers: [],
      consumers: [],
    }),
    commands: [],
    open: { when: 'partitions() == 10 && unavailable() == 0', afterMs: 3000 },
    speed: 1,
  },
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'The cluster has {partitions()} partitions, and broker {controller()} is the controller.',
      ko: '클러스터에 파티션이 {partitions()}개 있고, 컨트롤러는 브로커 {controller()}입니다.',
      holds: `partitions() == ${FEW} && controller() == 1 && unavailable() == 0`,
      at: 'controller-steps',
    },
    {
      en: 'The state of each partition is stored in ZooKeeper, in an entry called a znode.',
      ko: '파티션의 상태는 주키퍼의 znode라는 항목에 저장됩니다.',
      general: true,
      at: 'znode:/brokers/topics/orders/partitions/0/state',
    },
  ],
  prediction: {
    question: {
      en: `You will kill the controller twice: now, and again with ${MANY} partitions. How long will the second failover take to elect all the leaders?`,
      ko: `컨트롤러를 두 번 강제 종료합니다. 지금 한 번, 파티션이 ${MANY}개일 때 또 한 번입니다. 두 번째 페일오버에서는 모든 파티션에 리더를 정하기까지 얼마나 걸릴까요?`,
    },
    answers: [
      {
        en: 'As long as the first, because just the role moves',
        ko: '역할만 이어받으므로 첫 번째와 같다',
        holds: `${MANY_MS} < 2 * ${FEW_MS}`,
        reply: {
          en: `The role changes hands quickly, but the work comes afterwards. It took {${MANY_MS}} milliseconds instead of {${FEW_MS}}.`,
          ko: `역할은 바로 이어받았지만 일은 그때부터였습니다. {${FEW_MS}}밀리초가 아니라 {${MANY_MS}}밀리초가 걸렸습니다.`,
          holds: `${MANY_MS} > ${FEW_MS}`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
      {
        en: 'Much longer, because each partition adds work',
        ko: '파티션마다 일이 늘어 훨씬 오래 걸린다',
        holds: `${MANY_MS} >= 2 * ${FEW_MS}`,
        reply: {
          en: `Correct. It took {${MANY_MS}} milliseconds instead of {${FEW_MS}}.`,
          ko: `맞습니다. {${FEW_MS}}밀리초가 아니라 {${MANY_MS}}밀리초가 걸렸습니다.`,
          holds: `${MANY_MS} > ${FEW_MS}`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
      {
        en: 'No time, because brokers elect their own leaders',
        ko: '브로커끼리 리더를 뽑으므로 시간이 들지 않는다',
        holds: `${LEADERS} == 0`,
        reply: {
          en: `Brokers do not vote on partition leaders. The controller elected {${LEADERS}} leaders and wrote each one to ZooKeeper.`,
          ko: `브로커들은 투표하지 않습니다. 컨트롤러가 리더를 {${LEADERS}}번 정했고, 하나하나 주키퍼에 썼습니다.`,
          holds: `${LEADERS} > 0`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
    ],
  },
  task: {
    en: `Kill the controller. Then create a topic with replication factor 2 that brings the cluster to at least ${MANY} partitions, and kill the new controller.`,
    ko: `컨트롤러를 강제 종료하세요. 그다음 리플리케이션 팩터가 2인 토픽을 만들어 파티션을 모두 ${MANY}개 이상으로 늘리고, 새 컨트롤러도 강제 종료하세요.`,
    goals: [
      {
        en: `A new controller has elected leaders with fewer than ${STILL_FEW} partitions`,
        ko: `파티션이 ${STILL_FEW}개 미만일 때 새 컨트롤러가 리더를 정했다`,
        when: `${FEW_MS} > 0`,
      },
      {
        en: `The cluster has at least ${MANY} partitions`,
        ko: `파티션이 ${MANY}개 이상이다`,
        when: `partitions() >= ${MANY}`,
      },
      {
        en: 'A new controller has elected leaders for those partitions',
        ko: '새 컨트롤러가 그 파티션들의 리더를 정했다',
        when: `${MANY_MS} > 0`,
      },
    ],
    hints: [
      {
        en: 'The new topic needs two replicas so that one survives the kill. If you created it first, restart all brokers and delete it to measure the small cluster.',
        ko: '컨트롤러가 다운되어도 복제본이 남도록 새 토픽은 리플리케이션 팩터가 2여야 합니다. 순서는 바꿔도 됩니다. 브로커를 모두 켜고 큰 토픽을 삭제하면 파티션이 다시 적어집니다.',
      },
      {
        en: `Press “Kill” on the controller’s card. Open “Change the metadata”, choose “Create a topic with settings…” and enter any name, ${MANY - FEW} partitions and replication factor 2. Once its partitions have leaders, kill the new controller.`,
        ko: `컨트롤러의 카드에서 ‘강제 종료’를 누르세요. ‘메타데이터 변경’에서 ‘설정을 정해 토픽 만들기…’를 고르고 이름은 아무거나, 파티션 ${MANY - FEW}개, 리플리케이션 팩터 2로 만드세요. 파티션에 리더가 생기면 새 컨트롤러를 강제 종료하세요.`,
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b{controller()}' } },
    {
      when: 'controllerEpoch() >= 2 && unavailable() == 0',
      afterMs: 1000,
      command: { type: 'createTopic', topic: 'clicks', partitionCount: MANY - FEW, replicationFactor: 2 },
    },
    {
      when: `partitions() >= ${MANY} && unavailable() == 0`,
      afterMs: 2000,
      command: { type: 'killProcess', machine: 'b{controller()}' },
    },
  ],
  explanation: [
    {
      en: `A new controller starts with nothing in memory. It had to read the state of all {${PARTITIONS}} partitions from ZooKeeper before it could elect the first leader.`,
      ko: `새 컨트롤러의 메모리에는 아무것도 없습니다. 파티션 {${PARTITIONS}}개의 상태를 주키퍼에서 모두 읽고 나서야 첫 리더를 선출할 수 있었습니다.`,
      holds: `${MANY_MS} > 0`,
      at: 'controller-steps',
      replay: loadingReplay(MANY),
    },
    {
      en: `Failover took {${FEW_MS}} milliseconds with {${FEW_PARTITIONS}} partitions and {${MANY_MS}} milliseconds with {${PARTITIONS}} partitions. Some partitions were unavailable during that time.`,
      ko: `파티션이 {${FEW_PARTITIONS}}개일 때 새 컨트롤러는 {${FEW_MS}}밀리초 만에 일을 마쳤고, {${PARTITIONS}}개일 때는 {${MANY_MS}}밀리초가 걸렸습니다. 그동안 일부 파티션에는 쓸 수 없었습니다.`,
      holds: `${MANY_MS} > ${FEW_MS}`,
      at: 'failovers',
      look: FAILOVERS,
    },
    {
      en: `After loading, the controller elected {${LEADERS}} leaders and wrote each one to ZooKeeper. Both parts grow with the partitions, so 200,000 would take about {round(${MANY_MS} * 200 / ${PARTITIONS} / 60, 1)} minutes at this rate.`,
      ko: `다 읽은 뒤에는 리더 {${LEADERS}}개를 선출해 하나하나 주키퍼에 썼습니다. 읽기와 쓰기 모두 파티션 수만큼 늘어나므로, 이대로라면 파티션 200,000개에는 {round(${MANY_MS} * 200 / ${PARTITIONS} / 60, 1)}분쯤 걸립니다.`,
      holds: `${MANY_MS} > ${FEW_MS}`,
      at: 'failovers',
    },
    {
      en: 'In KRaft, metadata is a replicated log that the standby controllers have already read. A new active controller has nothing to load.',
      ko: 'KRaft에서는 메타데이터가 복제되는 로그이고, 스탠바이 컨트롤러도 그 로그를 미리 읽어 둡니다. 새 액티브 컨트롤러는 따로 불러올 것이 없습니다.',
      general: true,
      at: 'failovers',
    },
  ],
  remember: {
    en: 'With ZooKeeper, a new controller must first load all the metadata, which limits the number of partitions. KRaft removes that step.',
    ko: '주키퍼를 쓰면 새 컨트롤러가 먼저 메타데이터 전체를 읽어야 하고, 그래서 파티션 수에 한계가 있었습니다. KRaft가 그 과정을 없앴습니다.',
  },
  simplified: {
    en: 'Network and disk latencies here match a data center, but computation takes no time. A production controller takes longer.',
    ko: '여기서는 메시지와 디스크에 드는 시간만 데이터센터와 같고, 계산에는 시간이 들지 않습니다. 실제 컨트롤러는 더 오래 걸립니다.',
  },
  documentation: [
    'KIP-500: Replace ZooKeeper with a Self-Managed Metadata Quorum',
    'KIP-866: ZooKeeper to KRaft Migration',
    'Operations: KRaft',
  ],
  recorded: 'controller-failover',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
};
