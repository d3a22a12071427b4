import { controllerFirst, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { Lesson } from '../../format/lesson.ts';

const LEADER_RISES = 'HighWatermarkAdvanced topic=orders partition=0 role=leader';
const FOLLOWER_RISES = 'HighWatermarkAdvanced topic=orders partition=0 role=follower';
const LEADER_HAS_IT = 'RecordsAppended topic=orders partition=0 role=leader';
const FOLLOWER_HAS_IT = 'RecordsAppended topic=orders partition=0 role=follower';

function send(value: string): Command {
  return { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: null, value };
}

export const nextFetchTells: Lesson = {
  format: 1,
  id: 'next-fetch-tells',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Replication, one request at a time', ko: '요청 하나씩 따라가 보는 복제' },
  question: {
    en: 'How does the leader learn that a follower has a record?',
    ko: '팔로워가 레코드를 받았다는 것을 리더는 어떻게 알까요?',
  },
  run: {
    seed: 16,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [],
    }),
    commands: [
      { at: { event: 'BecameLeader', afterMs: 3000 }, command: send('first') },
      { at: { event: 'RecordsAcknowledged' }, command: send('second') },
    ],
    // The follower's next Fetch request has arrived by then, and has not expired.
    open: { when: 'highWatermark("orders-0", 2) == 2', afterMs: 800 },
    speed: 0.25,
  },
  reveals: ['samples'],
  situation: [
    {
      en: 'Both replicas of orders-0 have {logEndOffset("orders-0")} records, all committed. Nothing is being written.',
      ko: 'orders-0의 두 복제본에는 레코드가 {logEndOffset("orders-0")}개씩 있고 모두 커밋되었습니다. 지금은 아무도 쓰지 않습니다.',
      holds:
        'highWatermark("orders-0", 1) == logEndOffset("orders-0", 1) && highWatermark("orders-0", 2) == logEndOffset("orders-0", 1)',
      at: 'orders-0',
    },
    {
      en: 'A Fetch request from broker 2 is waiting at broker 1. It requests offset {logEndOffset("orders-0", 2)}, which does not exist yet.',
      ko: '브로커 2의 Fetch가 브로커 1에서 기다리고 있습니다. 아직 없는 오프셋 {logEndOffset("orders-0", 2)}(을)를 달라는 요청입니다.',
      holds: 'leader("orders-0") == 1 && logEndOffset("orders-0", 2) == logEndOffset("orders-0", 1)',
      at: 'orders-0@b2',
      reveals: ['offsets'],
    },
  ],
  prediction: {
    question: {
      en: 'You send one record. On which replica does the high watermark advance first?',
      ko: '레코드를 하나 보냅니다. 어느 복제본의 하이워터마크가 먼저 오를까요?',
    },
    answers: [
      {
        en: 'On the follower, when it gets the record',
        ko: '레코드를 받는 순간 팔로워에서',
        holds: 'highWatermark("orders-0", 2) > highWatermark("orders-0", 1)',
        reply: {
          en: 'A follower cannot tell what is committed, because other replicas might still lack the record. It sends no confirmation and simply fetches the next offset.',
          ko: '다른 복제본에는 아직 없을 수도 있어서 팔로워는 커밋 여부를 모릅니다. 브로커 2는 확인을 보내지 않고 그저 다음 레코드를 달라고 합니다.',
          holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'On both, when the record is replicated',
        ko: '복제가 끝나는 순간 양쪽에서 함께',
        holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") == 0`,
        reply: {
          en: `The follower learns the high watermark from the leader. Its high watermark advanced {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")} seconds after the leader’s.`,
          ko: `팔로워는 하이워터마크를 리더에게서 전달받습니다. 팔로워의 하이워터마크는 리더보다 {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")}초 늦게 올랐습니다.`,
          holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
          at: 'high-watermark:orders-0@b2',
        },
      },
      {
        en: 'On the leader, when the follower fetches again',
        ko: '팔로워가 다시 요청하는 순간 리더에서',
        holds: `highWatermark("orders-0", 2) <= highWatermark("orders-0", 1) && seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
        reply: {
          en: 'Correct. A request for the next offset tells the leader that the follower has every record before it.',
          ko: '맞습니다. 다음 오프셋을 달라는 요청이 곧 그 앞은 모두 받았다는 ack입니다.',
          holds: `seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}") > 0`,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
    ],
  },
  task: {
    en: 'Send one record and follow the messages between the brokers.',
    ko: '레코드를 하나 보내고, 두 브로커 사이의 메시지를 따라가 보세요.',
    inOrder: true,
    goals: [
      { en: 'The follower has the record', ko: '팔로워가 레코드를 받았다', when: `count("${FOLLOWER_HAS_IT}") > 0` },
      {
        en: 'The leader’s high watermark has advanced',
        ko: '리더의 하이워터마크가 올랐다',
        when: `count("${LEADER_RISES}") > 0`,
      },
      {
        en: 'The follower’s high watermark has advanced',
        ko: '팔로워의 하이워터마크도 올랐다',
        when: `count("${FOLLOWER_RISES}") > 0`,
      },
    ],
    hints: [
      { en: 'This producer sends only the records that you type.', ko: '이 프로듀서는 직접 입력한 레코드만 보냅니다.' },
      {
        en: 'Type a message in the send box on producer-1 and click “Send”. Then watch the two brokers.',
        ko: 'producer-1의 입력란에 메시지를 입력하고 ‘보내기’를 누른 다음 두 브로커를 지켜보세요.',
      },
    ],
  },
  solution: [{ command: send('third') }],
  explanation: [
    {
      en: `The response to the waiting Fetch delivered the record to broker 2, {seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}")} seconds after the leader appended it. It was not yet committed on either replica.`,
      ko: `기다리던 Fetch의 응답이 레코드를 브로커 2로 가져왔습니다. 리더가 받은 지 {seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}")}초 뒤였고, 아직 양쪽 다 커밋 전이었습니다.`,
      holds: `seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}") > 0 && seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}") > 0`,
      at: 'orders-0@b2',
      replay: {
        from: `firstAt("${LEADER_HAS_IT}")`,
        until: `firstAt("${FOLLOWER_HAS_IT}")`,
        shows: 'logEndOffset("orders-0", 2) > highWatermark("orders-0", 1)',
      },
    },
    {
      en: `Broker 2 then requested offset {first("${FOLLOWER_HAS_IT}", "logEndOffset")}. When that request arrived {seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}")} seconds later, the leader knew that the record was replicated and advanced its high watermark.`,
      ko: `이어서 브로커 2는 오프셋 {first("${FOLLOWER_HAS_IT}", "logEndOffset")}(을)를 요청했습니다. {seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}")}초 뒤 그 요청이 도착하자 리더는 복제가 끝난 것을 알고 하이워터마크를 올렸습니다.`,
      holds: `seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}") > 0`,
      at: 'high-watermark:orders-0',
      replay: {
        from: `firstAt("${FOLLOWER_HAS_IT}")`,
        until: `firstAt("${LEADER_RISES}")`,
        shows: 'highWatermark("orders-0", 1) > highWatermark("orders-0", 2)',
      },
    },
    {
      en: `The leader held that Fetch request while it waited for new records. Its response gave broker 2 the new high watermark {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")} seconds later.`,
      ko: `그 Fetch의 응답은 새 레코드를 기다리다가 나갔습니다. 브로커 2는 이 응답을 받고서야, 리더보다 {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")}초 늦게 커밋된 것을 알았습니다.`,
      holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
      at: 'high-watermark:orders-0@b2',
      replay: {
        from: `firstAt("${LEADER_RISES}")`,
        until: `firstAt("${FOLLOWER_RISES}")`,
        shows: 'highWatermark("orders-0", 2) == logEndOffset("orders-0", 1)',
      },
    },
    {
      en: 'Followers pull, and send no separate acknowledgment. This spares the leader, which already serves the clients: one request both confirms the last records and asks for the next.',
      ko: '팔로워는 레코드를 직접 가져가고 ack를 따로 보내지 않습니다. 클라이언트를 상대하느라 바쁜 리더의 부담을 덜기 위해서입니다. 요청 하나가 앞 레코드의 수신 확인과 다음 레코드의 요청을 겸합니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A Fetch request tells the leader what the follower has. The response tells the follower what is committed.',
    ko: 'Fetch 요청은 어디까지 받았는지를, 응답은 어디까지 커밋되었는지를 알려 줍니다.',
  },
  simplified: {
    en: 'Messages between brokers take about 0.3 seconds here, and well under a millisecond in a data center. A Fetch request waits up to 1.5 seconds for new records; the default is 0.5.',
    ko: '여기서는 브로커 사이의 메시지가 약 0.3초 걸립니다. 데이터센터에서는 1밀리초도 걸리지 않습니다. Fetch는 새 레코드를 1.5초까지 기다립니다. 기본값은 0.5초입니다.',
  },
  documentation: ['Design: Replication', 'replica.fetch.wait.max.ms', 'Fetch API'],
};
