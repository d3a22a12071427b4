import { consumerOf, ordersTopic, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { send } from '../../format/moves.ts';

const APPENDED = 'RecordsAppended topic=orders baseOffset=0';
const READ = 'RecordsConsumed topic=orders baseOffset=0';

export const oneRecord: Lesson = {
  format: 1,
  id: 'one-record',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Follow one record', ko: '레코드 하나 따라가기' },
  question: {
    en: 'How does a record reach three brokers?',
    ko: '레코드는 어떻게 브로커 세 대에 저장될까요?',
  },
  run: {
    seed: 3,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 400 }, { brokerId: 3, startMs: 800 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: { when: 'position("consumer-1", "orders-0") == 0', afterMs: 3000 },
  },
  reveals: [],
  assumes: conceptsBefore('committedRecord'),
  situation: [
    {
      en: 'After that outage, you give orders three replicas. Broker {leader("orders-0")} has the leader, and the others are followers. A follower that keeps up with the leader is in sync.',
      ko: '장애를 겪고 나서 orders의 복제본을 셋으로 늘렸습니다. 브로커 {leader("orders-0")}에 리더가 있고 나머지는 팔로워입니다. 리더를 잘 따라가는 팔로워를 동기화된 팔로워라고 합니다.',
      holds: 'logEndOffset("orders-0") == 0 && size(isr("orders-0")) == 3',
      at: 'orders-0@b2',
    },
    {
      en: 'The leader’s bars show how far each replica has got. A record that all replicas in sync have is a committed record, and the blue level rises over it. This has nothing to do with a group’s committed offset.',
      ko: '리더 옆의 막대는 각 복제본이 어디까지 받았는지 보여 줍니다. 동기화된 복제본 모두에 저장된 레코드가 커밋된 레코드이고, 파란 영역에 들어갑니다. 그룹의 커밋된 오프셋과는 이름만 같을 뿐 다른 개념입니다.',
      general: true,
      at: 'orders-0@b{leader("orders-0")}',
      reveals: ['producers', 'consumers'],
      teaches: ['committedRecord'],
    },
  ],
  prediction: {
    question: {
      en: 'You send one record. Which path does it take?',
      ko: '레코드를 하나 보냅니다. 어떤 경로로 갈까요?',
    },
    answers: [
      {
        en: 'To all three brokers at once, then to the consumer',
        ko: '브로커 세 대에 동시에, 그다음 컨슈머로',
        holds: `count("${APPENDED} role=leader") > 1`,
        reply: {
          en: 'The producer sends a record only to the leader. The followers fetch it from there.',
          ko: '프로듀서는 레코드를 리더에게만 보냅니다. 팔로워는 리더에게서 가져갑니다.',
          holds: `count("${APPENDED} role=leader") == 1 && count("${APPENDED} role=follower") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'To the leader, then the consumer, then the followers',
        ko: '리더, 컨슈머, 팔로워의 순서로',
        holds: `seconds("${READ}", "${APPENDED} role=follower") > 0`,
        reply: {
          en: 'Replication comes first. The consumer could not read the record until the followers had it.',
          ko: '복제가 먼저입니다. 팔로워가 레코드를 받기 전까지 컨슈머는 읽을 수 없었습니다.',
          holds: `seconds("${APPENDED} role=follower", "${READ}") > 0`,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'To the leader, then the followers, then the consumer',
        ko: '리더, 팔로워, 컨슈머의 순서로',
        holds: `seconds("${APPENDED} role=follower", "${READ}") > 0 && count("${APPENDED} role=leader") == 1`,
        reply: {
          en: 'Correct. The consumer received the record only after it had been replicated.',
          ko: '맞습니다. 컨슈머는 복제가 끝난 뒤에야 레코드를 받았습니다.',
          holds: `seconds("${APPENDED} role=leader", "${READ}") > 0`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Send one record and follow it through the cluster.',
    ko: '레코드를 하나 직접 보내고 따라가 보세요.',
    goals: [
      { en: 'The leader has the record', ko: '리더가 받았다', when: 'logEndOffset("orders-0") > 0' },
      {
        en: 'Both followers have the record',
        ko: '두 팔로워도 받았다',
        when: 'logEndOffset("orders-0", 1) > 0 && logEndOffset("orders-0", 2) > 0 && logEndOffset("orders-0", 3) > 0',
      },
      {
        en: 'The consumer has read the record',
        ko: '컨슈머가 읽었다',
        when: 'count("RecordsConsumed topic=orders") > 0',
      },
    ],
    hints: [
      {
        en: 'Records come from a producer. Find producer-1 in the diagram.',
        ko: '레코드는 프로듀서가 보냅니다. 화면에서 producer-1을 찾아보세요.',
      },
      {
        en: 'Type a message in the send box on producer-1 and click “Send”. Make sure the simulation is playing.',
        ko: 'producer-1의 입력란에 메시지를 입력하고 ‘보내기’를 누르세요. 시뮬레이션이 재생 중이어야 합니다.',
      },
    ],
  },
  solution: [send('one coffee')],
  explanation: [
    {
      en: 'The producer sent your record to the leader alone, which appended it at offset 0. It was not committed yet.',
      ko: '프로듀서는 레코드를 리더에게만 보냈고, 리더는 오프셋 0에 기록했습니다. 아직 커밋되지 않은 상태입니다.',
      holds: `count("${APPENDED} role=leader host=b1") == 1 && leader("orders-0") == 1`,
      at: 'orders-0@b{leader("orders-0")}',
      replay: {
        from: `firstAt("${APPENDED} role=leader") - 0.5`,
        until: `firstAt("${APPENDED} role=leader")`,
        shows: 'logEndOffset("orders-0") == 1 && highWatermark("orders-0") == 0',
      },
    },
    {
      en: 'Followers pull records, just as consumers do. Each had a Fetch request waiting at the leader, and the answer carried your record.',
      ko: '팔로워도 컨슈머처럼 레코드를 직접 가져갑니다. 저마다 리더에 Fetch 요청을 걸어 두고 있었고, 그 응답에 레코드가 실려 왔습니다.',
      holds: `count("${APPENDED} role=follower") > 0`,
      at: 'orders-0@b2',
      replay: {
        from: `firstAt("${APPENDED} role=leader")`,
        until: `latestAt("${APPENDED} role=follower")`,
        shows: 'logEndOffset("orders-0", 2) == 1 && logEndOffset("orders-0", 3) == 1',
      },
    },
    {
      en: 'They sent no separate acknowledgment. Asking for the next offset told the leader that they had this one, so the record was committed. That spares a busy leader an extra message from every follower.',
      ko: '팔로워는 받았다는 응답(ack)을 따로 보내지 않았습니다. 다음 오프셋을 요청한 것이 곧 받았다는 뜻이어서 레코드가 커밋되었습니다. 바쁜 리더가 팔로워마다 메시지를 하나씩 더 처리하지 않아도 되는 방식입니다.',
      holds: 'highWatermark("orders-0") > 0',
      at: 'orders-0@b{leader("orders-0")}',
      replay: {
        from: `latestAt("${APPENDED} role=follower")`,
        until: 'firstAt("HighWatermarkAdvanced topic=orders role=leader")',
        shows: 'highWatermark("orders-0") == 1',
      },
    },
    {
      en: 'Only then did the leader hand the record to the consumer. It also sent the producer an acknowledgment, which says that the write succeeded.',
      ko: '리더는 그제야 레코드를 컨슈머에게 내주었습니다. 프로듀서에게는 쓰기에 성공했다는 응답인 ack를 보냈습니다.',
      holds: `seconds("${APPENDED} role=leader", "${READ}") > 0`,
      at: 'consumer-1',
      replay: {
        from: 'firstAt("HighWatermarkAdvanced topic=orders role=leader")',
        until: `firstAt("${READ}")`,
        shows: 'position("consumer-1", "orders-0") == 1',
      },
    },
  ],
  remember: {
    en: 'A record is written to the leader and replicated to the followers. Consumers can read it once it is committed.',
    ko: '레코드는 리더로 갔다가 팔로워로 복제되고, 커밋된 뒤에 읽힙니다.',
  },
  production: {
    en: 'Set the replication factor when you create a topic, because changing it later means moving data. With three replicas, plan for three times the disk space.',
    ko: '리플리케이션 팩터는 나중에 바꾸려면 데이터를 옮겨야 하므로 토픽을 만들 때 정하세요. 복제본이 셋이면 디스크도 세 배가 필요합니다.',
    commands: [
      'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments --partitions 3 --replication-factor 3',
    ],
    link: '41/design/design/#replication',
  },
  simplified: {
    en: 'Each network message takes about a third of a second here. In production, the whole trip takes a few milliseconds.',
    ko: '여기서는 네트워크 메시지 하나가 가는 데 3분의 1초쯤 걸립니다. 실제 클러스터에서는 전 과정이 몇 밀리초면 끝납니다.',
  },
  documentation: ['Design: Replication', 'acks'],
};
