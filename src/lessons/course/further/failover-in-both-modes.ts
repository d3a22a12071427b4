import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, FAILOVERS } from '../../format/stage-look.ts';
import { kraftCluster } from '../clusters/kraft.ts';
import { loadingReplay } from './loading-replay.ts';

const FEW = 10;
const MANY = 500;
/** The limit allows for a small topic that the learner may have created. */
const STILL_FEW = 100;
const FEW_WRITES = `failoverWrites(0, ${STILL_FEW})`;
const MANY_WRITES = `failoverWrites(${MANY})`;
const FEW_MS = `failoverMs(0, ${STILL_FEW})`;
const MANY_MS = `failoverMs(${MANY})`;
const FEW_PARTITIONS = `failoverPartitions(0, ${STILL_FEW})`;
const PARTITIONS = `failoverPartitions(${MANY})`;
const IS_STANDBY_ELECTED = 'count("ControllerActivated") > 0';
const SNAPSHOTS = 'count("MetadataSnapshotFetched")';
const FIRST_KILLED = 'first("ProcessKilled", "host")';

export const failoverCost: Lesson = {
  format: 1,
  id: 'failover-in-both-modes',
  title: { en: 'Controller failover in both modes', ko: '두 모드의 컨트롤러 페일오버' },
  question: {
    en: 'Does controller failover get slower with more partitions?',
    ko: '파티션이 많으면 컨트롤러 페일오버가 느려질까요?',
  },
  run: {
    seed: 46,
    // Real timing shows the real cost of many partitions.
    cluster: kraftCluster({
      timing: 'kafka',
      topics: [{ topic: 'orders', partitionCount: FEW, replicationFactor: 3 }],
      producers: [],
    }),
    commands: [],
    open: { when: 'partitions() == 10 && unavailable() == 0', afterMs: 3000 },
    speed: 2,
  },
  modes: ['zookeeper', 'kraft'],
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'The cluster has {partitions()} partitions. This lesson runs with KRaft or with ZooKeeper, and the answer depends on that mode.',
      ko: '클러스터에 파티션이 {partitions()}개 있습니다. 이 레슨은 KRaft로도 주키퍼로도 실행되고, 정답은 그 모드에 따라 다릅니다.',
      holds: `partitions() == ${FEW} && unavailable() == 0`,
    },
    {
      en: 'This cluster uses KRaft. Controller {controller()} is active, and the other two are standbys. The state of each partition is stored in the metadata log.',
      ko: '이 클러스터는 KRaft를 씁니다. 액티브 컨트롤러는 {controller()}이고 나머지 두 대는 스탠바이입니다. 파티션의 상태는 메타데이터 로그에 저장됩니다.',
      mode: 'kraft',
      holds: 'inQuorum() == 3',
      at: 'metadata-log',
    },
    {
      en: 'This cluster uses ZooKeeper, and broker {controller()} is the controller. The state of each partition is stored in its own znode.',
      ko: '이 클러스터는 주키퍼를 쓰고, 컨트롤러는 브로커 {controller()}입니다. 파티션마다 상태가 znode 하나에 담겨 있습니다.',
      mode: 'zookeeper',
      holds: 'controller() > 0',
      at: 'znode:/brokers/topics/orders/partitions/0/state',
    },
  ],
  prediction: {
    question: {
      en: `You will kill the controller twice: now, and again with ${MANY} partitions. What must the new controller read before it can work?`,
      ko: `컨트롤러를 두 번 강제 종료합니다. 지금 한 번, 파티션이 ${MANY}개일 때 또 한 번입니다. 새 컨트롤러는 일을 시작하기 전에 무엇을 읽어야 할까요?`,
    },
    answers: [
      {
        en: 'The last few changes to the metadata',
        ko: '메타데이터의 마지막 변경 몇 건',
        holds: `${IS_STANDBY_ELECTED} && ${SNAPSHOTS} == 0`,
        reply: {
          en: `That is true with KRaft, where a standby has already applied the rest. With ZooKeeper, the new controller must load the state of all {${PARTITIONS}} partitions.`,
          ko: `스탠바이가 나머지를 이미 적용해 둔 KRaft에서는 그렇습니다. 주키퍼 모드에서는 새 컨트롤러가 파티션 {${PARTITIONS}}개의 상태를 모두 읽어야 합니다.`,
          holds: `${MANY_WRITES} > 0`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
      {
        en: 'The stored state of each partition',
        ko: '저장된 파티션별 상태 전체',
        holds: `!(${IS_STANDBY_ELECTED}) && ${MANY_MS} > ${FEW_MS}`,
        reply: {
          en: `That is true with ZooKeeper, which has a znode for each of the {${PARTITIONS}} partitions. A KRaft standby already has their state in memory.`,
          ko: `파티션 {${PARTITIONS}}개마다 znode가 하나씩 있는 주키퍼 모드에서는 그렇습니다. KRaft의 스탠바이는 그 상태를 이미 메모리에 갖고 있습니다.`,
          holds: `${MANY_WRITES} > 0`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
      {
        en: 'A snapshot sent by another controller',
        ko: '다른 컨트롤러가 보내 주는 스냅샷',
        holds: `${SNAPSHOTS} > 0`,
        reply: {
          en: 'No controller hands its state over in a failover. The new one reads ZooKeeper or, with KRaft, continues from its own replica of the metadata log.',
          ko: '페일오버 때 상태를 넘겨주는 컨트롤러는 없습니다. 새 컨트롤러는 주키퍼를 읽거나, KRaft라면 자기가 복제해 둔 메타데이터 로그에서 이어 갑니다.',
          holds: `${MANY_WRITES} > 0`,
          at: 'failovers',
          look: FAILOVERS,
        },
      },
    ],
  },
  task: {
    en: `Kill the controller, and restart it once another has taken over. Then create a topic that brings the cluster to at least ${MANY} partitions, and kill the new controller.`,
    ko: `컨트롤러를 강제 종료하고, 다른 컨트롤러가 이어받으면 재시작하세요. 그다음 토픽을 만들어 파티션을 모두 ${MANY}개 이상으로 늘리고, 새 컨트롤러도 강제 종료하세요.`,
    goals: [
      {
        en: `A new controller has taken over fewer than ${STILL_FEW} partitions`,
        ko: `새 컨트롤러가 ${STILL_FEW}개 미만의 파티션을 이어받았다`,
        when: `${FEW_WRITES} >= 0`,
      },
      {
        en: `The cluster has at least ${MANY} partitions`,
        ko: `파티션이 ${MANY}개 이상이다`,
        when: `partitions() >= ${MANY}`,
      },
      {
        en: 'A new controller has taken over those partitions',
        ko: '새 컨트롤러가 그 파티션들을 이어받았다',
        when: `${MANY_WRITES} >= 0`,
      },
    ],
    hints: [
      {
        en: 'Restart the first controller before you kill the second, so that enough machines remain.',
        ko: '머신이 모자라지 않도록, 두 번째 컨트롤러를 강제 종료하기 전에 첫 번째를 재시작하세요.',
      },
      {
        en: `Press “Kill” on the active controller’s card, and “Restart” after the first goal. Open “Change the metadata”, choose “Create a topic with settings…” and enter ${MANY - FEW} partitions with replication factor 2. Then kill the new controller.`,
        ko: `액티브 컨트롤러의 카드에서 ‘강제 종료’를 누르고, 첫 목표를 이루면 ‘재시작’을 누르세요. ‘메타데이터 변경’에서 ‘설정을 정해 토픽 만들기…’를 고르고 파티션 ${MANY - FEW}개, 리플리케이션 팩터 2로 만드세요. 그다음 새 컨트롤러를 강제 종료하세요.`,
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: '{controllerHost()}' } },
    { when: `${FEW_WRITES} >= 0`, command: { type: 'start', machine: `{${FIRST_KILLED}}` } },
    {
      when: `process(${FIRST_KILLED}) == "running" && size(brokers()) == 3`,
      afterMs: 2000,
      command: { type: 'createTopic', topic: 'clicks', partitionCount: MANY - FEW, replicationFactor: 2 },
    },
    {
      when: `partitions() >= ${MANY} && unavailable() == 0`,
      afterMs: 2000,
      command: { type: 'killProcess', machine: '{controllerHost()}' },
    },
  ],
  explanation: [
    {
      en: `After its election, the new controller took {${FEW_MS}} milliseconds with {${FEW_PARTITIONS}} partitions and {${MANY_MS}} milliseconds with {${PARTITIONS}}.`,
      ko: `새 컨트롤러가 선출된 뒤 일을 마치기까지 파티션이 {${FEW_PARTITIONS}}개일 때는 {${FEW_MS}}밀리초, {${PARTITIONS}}개일 때는 {${MANY_MS}}밀리초가 걸렸습니다.`,
      holds: `${MANY_MS} >= 0`,
      at: 'failovers',
      look: FAILOVERS,
    },
    {
      en: 'The standby already had all the metadata in memory. It only had to commit the start of its epoch, and no partition needed a new leader.',
      ko: '스탠바이는 메타데이터를 이미 모두 메모리에 갖고 있었습니다. 자기 에포크의 시작만 커밋하면 되었고, 새 리더가 필요한 파티션도 없었습니다.',
      mode: 'kraft',
      holds: `failoverLeaders(${MANY}) == 0`,
      at: '{controllerHost()}',
      look: CONTROLLERS,
      replay: { until: 'latestAt("ControllerActivated") + 0.5', shows: 'quorum() && unavailable() == 0' },
    },
    {
      en: `The new controller first read the state of all {${PARTITIONS}} partitions from ZooKeeper. It could elect no leader until then.`,
      ko: `새 컨트롤러는 먼저 파티션 {${PARTITIONS}}개의 상태를 모두 주키퍼에서 읽었습니다. 그때까지는 리더를 하나도 선출할 수 없었습니다.`,
      mode: 'zookeeper',
      holds: `failoverLeaders(${MANY}) > 0`,
      at: 'controller-steps',
      look: CONTROLLERS,
      replay: loadingReplay(MANY),
    },
    {
      en: `Its predecessor was also a broker, so it then elected new leaders for {failoverLeaders(${MANY})} partitions.`,
      ko: `이전 컨트롤러는 브로커이기도 했습니다. 그래서 이어서 파티션 {failoverLeaders(${MANY})}개의 새 리더를 선출했습니다.`,
      mode: 'zookeeper',
      holds: `failoverLeaders(${MANY}) > 0`,
      at: 'failovers',
      look: FAILOVERS,
    },
    {
      en: 'The two modes’ times are not directly comparable, because only the ZooKeeper-mode controller is also a broker here. A failed broker’s partitions need new leaders in both modes. What KRaft saves is the reading.',
      ko: '여기서는 주키퍼 모드의 컨트롤러만 브로커를 겸하므로 두 모드의 시간을 그대로 비교할 수는 없습니다. 브로커에 장애가 나면 어느 모드에서나 새 리더를 뽑아야 합니다. KRaft가 아끼는 것은 읽는 시간입니다.',
      general: true,
      at: 'failovers',
      look: FAILOVERS,
    },
  ],
  remember: {
    en: 'With ZooKeeper, the work of a new controller grows with the number of partitions. A KRaft standby is already up to date, so its work does not.',
    ko: '주키퍼 모드에서는 새 컨트롤러의 일이 파티션 수만큼 늘어납니다. KRaft의 스탠바이는 이미 최신 상태여서 일이 늘지 않습니다.',
  },
  simplified: {
    en: 'Network and disk latencies here match a data center, but computation takes no time. The times leave out the wait until the failure is detected.',
    ko: '여기서는 네트워크와 디스크에 드는 시간만 데이터센터와 같고, 계산에는 시간이 들지 않습니다. 장애를 감지하기까지의 시간은 빠져 있습니다.',
  },
  documentation: [
    'KIP-500: Replace ZooKeeper with a Self-Managed Metadata Quorum',
    'KIP-631: The Quorum-based Kafka Controller',
  ],
};
