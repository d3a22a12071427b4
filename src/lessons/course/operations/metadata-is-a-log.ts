import type { Lesson } from '../../format/lesson.ts';
import { kraftCluster } from '../clusters/kraft.ts';

const TOPIC = 'latest("TopicCreated", "topic")';
const OFFSET = 'latest("TopicCreated", "metadataOffset")';
const FETCHED = `metadataOffset(3) >= ${OFFSET} && count("MetadataSnapshotFetched nodeId=3") == 0`;

export const metadataLog: Lesson = {
  format: 1,
  id: 'metadata-is-a-log',
  title: { en: 'Metadata is a log', ko: '메타데이터는 로그입니다' },
  question: {
    en: 'Where does Kafka store its metadata without ZooKeeper?',
    ko: '주키퍼가 없으면 메타데이터는 어디에 저장될까요?',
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
      en: 'This cluster runs in KRaft mode. Three controllers store its metadata as records in a replicated log, __cluster_metadata.',
      ko: '이 클러스터는 KRaft 모드입니다. 컨트롤러 세 대가 메타데이터를 복제되는 로그인 __cluster_metadata에 레코드로 저장합니다.',
      holds: 'inQuorum() == 3',
      at: 'quorum',
    },
    {
      en: 'Only the active controller, {controller()}, appends to that log. A record is committed once a majority of the controllers has it.',
      ko: '이 로그에는 액티브 컨트롤러인 {controller()}만 씁니다. 레코드는 컨트롤러의 과반수가 받으면 커밋됩니다.',
      holds: 'controller() > 0',
      at: 'quorum',
    },
    {
      en: 'Each broker builds its metadata by replaying those records. Broker 3 has reached offset {metadataOffset(3)}.',
      ko: '브로커는 저마다 이 레코드를 차례로 적용해 메타데이터를 만듭니다. 브로커 3은 오프셋 {metadataOffset(3)}까지 적용했습니다.',
      holds: 'metadataOffset(3) > 0',
      at: 'b3',
    },
  ],
  prediction: {
    question: {
      en: 'A topic is created while broker 3 is paused. How does broker 3 learn about it after it resumes?',
      ko: '브로커 3이 일시 정지된 동안 토픽이 만들어집니다. 재개된 브로커 3은 이 토픽을 어떻게 알게 될까요?',
    },
    answers: [
      {
        en: 'It fetches the records that it missed',
        ko: '놓친 레코드를 직접 가져온다',
        holds: FETCHED,
        reply: {
          en: 'Correct. Broker 3 fetched from where it had stopped, and has now replayed the log through offset {metadataOffset(3)}.',
          ko: '맞습니다. 브로커 3은 멈춘 곳부터 가져와 이제 오프셋 {metadataOffset(3)}까지 적용했습니다.',
          holds: FETCHED,
          at: 'b3',
        },
      },
      {
        en: 'The controller sends it all the metadata again',
        ko: '컨트롤러가 메타데이터 전체를 다시 보낸다',
        holds: 'count("MetadataSnapshotFetched nodeId=3") > 0',
        reply: {
          en: 'That is how a controller updates a restarted broker in ZooKeeper mode. Here, broker 3 fetched only the records that it lacked.',
          ko: '주키퍼 모드에서는 재시작한 브로커에 그렇게 합니다. 여기서는 브로커 3이 자신에게 없는 레코드만 가져왔습니다.',
          holds: FETCHED,
          at: 'b3',
        },
      },
      {
        en: 'It does not: it missed the announcement',
        ko: '알 수 없다. 알림을 놓쳤으니까',
        holds: `metadataOffset(3) < ${OFFSET}`,
        reply: {
          en: `A change is not an announcement that can be missed. The record stayed in the log at offset {${OFFSET}} until broker 3 fetched it.`,
          ko: `변경은 한 번 보내고 끝나는 알림이 아닙니다. 레코드는 브로커 3이 가져갈 때까지 로그의 오프셋 {${OFFSET}}에 남아 있었습니다.`,
          holds: FETCHED,
          at: 'quorum',
        },
      },
    ],
  },
  task: {
    en: 'Pause broker 3 and create a topic. Then resume broker 3.',
    ko: '브로커 3을 일시 정지하고 토픽을 만드세요. 그런 다음 브로커 3을 재개하세요.',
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
        en: 'Click broker 3 and choose “Pause”. Click “+ topic” and create any topic. Then click broker 3 and choose “Resume”.',
        ko: '브로커 3을 누르고 ‘일시 정지’를 고르세요. ‘+ 토픽’을 눌러 아무 토픽이나 만드세요. 그다음 브로커 3을 누르고 ‘재개’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'pauseProcess', machine: 'b3' } },
    {
      when: 'brokers() == [1, 2]',
      command: { type: 'createTopic', topic: 'payments', partitionCount: 1, replicationFactor: 2 },
    },
    { when: 'since("TopicCreated") > 3', command: { type: 'resumeProcess', machine: 'b3' } },
  ],
  explanation: [
    {
      en: `The active controller created {${TOPIC}} by appending a TopicRecord at offset {${OFFSET}}, followed by a PartitionRecord for each partition.`,
      ko: `액티브 컨트롤러는 오프셋 {${OFFSET}}에 TopicRecord를 쓰고 이어서 파티션마다 PartitionRecord를 써서 {${TOPIC}} 토픽을 만들었습니다.`,
      holds: 'count("TopicCreated") > 0',
      at: 'quorum',
    },
    {
      en: 'Brokers fetch this log just as followers fetch a partition. They are observers: they do not vote, and commits do not wait for them.',
      ko: '브로커는 팔로워가 파티션을 복제하듯 이 로그를 가져옵니다. 브로커는 옵저버여서 투표하지 않고, 커밋도 브로커를 기다리지 않습니다.',
      general: true,
      at: 'b3',
    },
    {
      en: 'Every node applies the same records in the same order. One offset therefore says exactly how stale a broker’s metadata is.',
      ko: '모든 노드가 같은 레코드를 같은 순서로 적용합니다. 그래서 오프셋 하나로 브로커의 메타데이터가 얼마나 오래되었는지 정확히 알 수 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'In KRaft mode, every metadata change is a record in one replicated log. Brokers fetch that log and replay it.',
    ko: 'KRaft 모드에서는 모든 메타데이터 변경이 복제되는 로그 하나의 레코드입니다. 브로커는 그 로그를 가져와 차례로 적용합니다.',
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
