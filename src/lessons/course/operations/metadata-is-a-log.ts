import type { Lesson } from '../../format/lesson.ts';
import { kraftCluster } from '../clusters/kraft.ts';

const TOPIC = 'latest("TopicCreated", "topic")';
const OFFSET = 'latest("TopicCreated", "metadataOffset")';
const FETCHED = `metadataOffset(3) >= ${OFFSET} && count("MetadataSnapshotFetched nodeId=3") == 0`;

export const metadataLog: Lesson = {
  format: 1,
  id: 'metadata-is-a-log',
  title: { en: 'A broker misses a change', ko: '변경을 놓친 브로커' },
  question: {
    en: 'How do brokers learn about a new topic?',
    ko: '브로커는 새 토픽을 어떻게 알게 될까요?',
  },
  run: {
    seed: 41,
    cluster: kraftCluster({ producers: [] }),
    commands: [],
    open: { event: 'BecameLeader', afterMs: 3000 },
  },
  reveals: ['controlPlane', 'quorum', 'metadata'],
  situation: [
    {
      en: 'Your team creates a topic just as one broker freezes. Every broker needs the cluster’s metadata: its topics, leaders and ISRs. Three controllers, together called the control plane, keep that metadata.',
      ko: '팀에서 토픽을 만드는 순간 브로커 한 대가 멈춰 버렸습니다. 토픽, 리더, ISR 같은 메타데이터는 모든 브로커가 알아야 합니다. 메타데이터는 컨트롤러 세 대가 관리하며, 이들을 묶어 컨트롤 플레인이라고 합니다.',
      holds: 'inQuorum() == 3',
      at: 'quorum',
    },
    {
      en: 'The active controller, {controller()}, writes each change as a record in the metadata log. The other two controllers fetch that log.',
      ko: '액티브 컨트롤러인 {controller()}(이)가 변경 하나하나를 메타데이터 로그에 레코드로 씁니다. 나머지 컨트롤러 두 대는 이 로그를 복제합니다.',
      holds: 'controller() > 0',
      at: 'metadata-log:{controllerHost()}',
    },
    {
      en: 'A record is committed once a quorum, a majority of the controllers, has it. The high watermark then rises above it. This protocol is called KRaft.',
      ko: '레코드는 쿼럼, 곧 컨트롤러의 과반수가 받으면 커밋됩니다. 그러면 하이워터마크가 그 레코드 위로 올라갑니다. 이 프로토콜이 KRaft입니다.',
      general: true,
      at: 'metadata-high-watermark',
    },
    {
      en: 'Each broker keeps the metadata in memory to answer its clients. Broker 3 knows the changes up to offset {metadataOffset(3)}.',
      ko: '브로커는 클라이언트에 응답하려고 저마다 메타데이터를 메모리에 둡니다. 브로커 3은 오프셋 {metadataOffset(3)}까지의 변경을 알고 있습니다.',
      holds: 'metadataOffset(3) > 0',
      at: 'observer:b3',
    },
  ],
  prediction: {
    question: {
      en: 'A topic is created while broker 3 is paused. What happens when broker 3 resumes?',
      ko: '브로커 3이 일시 정지된 동안 토픽이 만들어집니다. 브로커 3이 재개되면 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It fetches the changes that it has missed',
        ko: '그동안 놓친 변경 내용을 직접 가져온다',
        holds: FETCHED,
        reply: {
          en: 'Correct. Broker 3 fetched from where it had stopped, and has now replayed the log through offset {metadataOffset(3)}.',
          ko: '맞습니다. 브로커 3은 멈춘 곳부터 가져와 이제 오프셋 {metadataOffset(3)}까지 적용했습니다.',
          holds: FETCHED,
          at: 'observer:b3',
        },
      },
      {
        en: 'It is sent the whole metadata again',
        ko: '메타데이터 전체를 다시 받는다',
        holds: 'count("MetadataSnapshotFetched nodeId=3") > 0',
        reply: {
          en: 'A KRaft controller does not push metadata to brokers. Broker 3 fetched only the records that it lacked.',
          ko: 'KRaft 컨트롤러는 브로커에 메타데이터를 먼저 보내지 않습니다. 브로커 3이 자신에게 없는 레코드만 가져왔습니다.',
          holds: FETCHED,
          at: 'observer:b3',
        },
      },
      {
        en: 'It stays unaware of the new topic',
        ko: '새 토픽을 모르는 채로 남는다',
        holds: `metadataOffset(3) < ${OFFSET}`,
        reply: {
          en: `A change is not an announcement that can be missed. The record stayed in the log at offset {${OFFSET}} until broker 3 fetched it.`,
          ko: `변경은 한 번 보내고 끝나는 알림이 아닙니다. 레코드는 브로커 3이 가져갈 때까지 로그의 오프셋 {${OFFSET}}에 남아 있었습니다.`,
          holds: FETCHED,
          at: `metadata-record:{${OFFSET}}`,
        },
      },
    ],
  },
  task: {
    en: 'Make broker 3 miss the creation of a topic, and find out whether it catches up.',
    ko: '브로커 3이 모르는 사이에 토픽을 만들고, 브로커 3이 나중에 따라잡는지 알아보세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'A new topic exists, but broker 3 does not know it',
        ko: '새 토픽이 생겼지만 브로커 3은 모른다',
        when: `since("TopicCreated") > 2 && metadataOffset(3) < ${OFFSET}`,
      },
      {
        en: 'Broker 3 knows the new topic',
        ko: '브로커 3이 새 토픽을 알게 되었다',
        when: `metadataOffset(3) >= ${OFFSET}`,
      },
    ],
    hints: [
      {
        en: 'A paused broker fetches nothing. Wait a few seconds after the topic appears.',
        ko: '일시 정지된 브로커는 아무것도 가져오지 않습니다. 토픽이 나타난 뒤 몇 초 기다리세요.',
      },
      {
        en: 'Click broker 3 and choose “Pause”. Open “Change the metadata” and choose “Create a topic”. After the first goal, click broker 3 and choose “Resume”.',
        ko: '브로커 3을 누르고 ‘일시 정지’를 고르세요. ‘메타데이터 변경’을 열어 ‘토픽 만들기’를 고르세요. 첫 목표를 이루면 브로커 3을 누르고 ‘재개’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'pauseProcess', machine: 'b3' } },
    {
      button: { en: 'Create the topic payments', ko: 'payments 토픽 만들기' },
      when: 'brokers() == [1, 2]',
      command: { type: 'createTopic', topic: 'payments', partitionCount: 1, replicationFactor: 2 },
    },
    { when: 'since("TopicCreated") > 3', command: { type: 'resumeProcess', machine: 'b3' } },
  ],
  explanation: [
    {
      en: `The active controller created {${TOPIC}} by appending records to the metadata log, from offset {${OFFSET}} on. They were committed without broker 3, because brokers are not part of the quorum.`,
      ko: `액티브 컨트롤러는 메타데이터 로그의 오프셋 {${OFFSET}}부터 레코드를 써서 {${TOPIC}} 토픽을 만들었습니다. 브로커는 쿼럼에 속하지 않으므로 이 레코드는 브로커 3 없이 커밋되었습니다.`,
      holds: 'count("TopicCreated") > 0',
      at: `metadata-record:{${OFFSET}}`,
      replay: { until: 'latestAt("TopicCreated") + 1', shows: `metadataOffset(3) < ${OFFSET}` },
    },
    {
      en: 'When broker 3 returned, it fetched the records after its own offset and applied them. Brokers fetch this log just as followers fetch a partition.',
      ko: '돌아온 브로커 3은 자기 오프셋 뒤의 레코드를 가져와 적용했습니다. 브로커는 팔로워가 파티션을 복제하듯 이 로그를 가져옵니다.',
      at: 'observer:b3',
      holds: FETCHED,
      replay: { until: 'now()', shows: `metadataOffset(3) >= ${OFFSET}` },
    },
    {
      en: 'Every node applies the same records in the same order. One offset therefore says exactly how stale a broker’s metadata is.',
      ko: '모든 노드가 같은 레코드를 같은 순서로 적용합니다. 그래서 오프셋 하나로 브로커의 메타데이터가 얼마나 오래되었는지 정확히 알 수 있습니다.',
      general: true,
      at: 'observers',
    },
  ],
  remember: {
    en: 'In KRaft mode, every metadata change is a record in one replicated log. Brokers fetch that log and replay it.',
    ko: 'KRaft 모드에서는 모든 메타데이터 변경이 복제되는 로그 하나의 레코드입니다. 브로커는 그 로그를 가져와 차례로 적용합니다.',
  },
  production: {
    en: 'If a broker gives clients stale leaders or does not know a topic, check how far it is behind the metadata log. This command lists the brokers as observers, each with its lag.',
    ko: '브로커가 예전 리더를 알려 주거나 토픽을 모른다면 메타데이터 로그에서 얼마나 뒤처졌는지 확인하세요. 아래 명령은 브로커를 옵저버(Observer)로 표시하고 뒤처진 정도를 보여 줍니다.',
    commands: ['kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication'],
    metrics: ['last-applied-record-lag-ms'],
    link: '41/operations/kraft/#metadata-quorum-tool',
  },
  simplified: {
    en: 'In slow motion, an idle controller writes a NoOpRecord every 5 seconds. The default is 500 milliseconds (metadata.max.idle.interval.ms).',
    ko: '슬로 모션에서는 할 일이 없는 컨트롤러가 5초마다 NoOpRecord를 씁니다. 기본값은 500밀리초입니다(metadata.max.idle.interval.ms).',
  },
  documentation: [
    'Operations: KRaft',
    'KIP-500: Replace ZooKeeper with a Self-Managed Metadata Quorum',
    'KIP-631: The Quorum-based Kafka Controller',
  ],
};
