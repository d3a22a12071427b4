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
  title: { en: 'Nobody sends an ACK: the next Fetch tells', ko: 'ACK는 없다. 다음 Fetch가 알려 준다' },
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
      { atMs: 26_000, command: send('first') },
      { atMs: 28_000, command: send('second') },
    ],
    openMs: 34_000,
    speed: 0.25,
  },
  situation: [
    {
      en: 'Both copies of orders-0 have {logEndOffset("orders-0")} records, all under water. Nothing is being written.',
      ko: 'orders-0의 두 복제본에는 레코드가 {logEndOffset("orders-0")}개씩 있고 모두 물속에 있습니다. 지금은 아무도 쓰지 않습니다.',
      holds:
        'highWatermark("orders-0", 1) == logEndOffset("orders-0", 1) && highWatermark("orders-0", 2) == logEndOffset("orders-0", 1)',
      at: 'orders-0',
    },
    {
      en: 'A Fetch of broker 2 waits at broker 1. It asks for offset {logEndOffset("orders-0", 2)}, which does not exist yet.',
      ko: '브로커 2의 Fetch가 브로커 1에서 기다리고 있습니다. 아직 없는 오프셋 {logEndOffset("orders-0", 2)}(을)를 달라는 요청입니다.',
      holds: 'leader("orders-0") == 1 && logEndOffset("orders-0", 2) == logEndOffset("orders-0", 1)',
      at: 'orders-0@b2',
    },
  ],
  prediction: {
    question: {
      en: 'You send one record. Over which copy does the water rise first?',
      ko: '레코드를 하나 보냅니다. 어느 복제본의 수면이 먼저 오를까요?',
    },
    answers: [
      {
        en: 'The follower: it has the record, and confirms it to the leader',
        ko: '팔로워. 레코드를 받고 나서 리더에게 확인해 주니까',
        holds: 'highWatermark("orders-0", 2) > highWatermark("orders-0", 1)',
        reply: {
          en: 'The follower does not know what is committed: others might still lack the record. It confirms nothing, it only asks for the next one.',
          ko: '다른 복제본에는 아직 없을 수도 있어서 팔로워는 커밋 여부를 모릅니다. 브로커 2는 확인을 보내지 않고 그저 다음 레코드를 달라고 합니다.',
          holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'Both at the same moment',
        ko: '둘이 동시에',
        holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") == 0`,
        reply: {
          en: `Nothing tells both at once. The follower’s water rose {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")} seconds after the leader’s.`,
          ko: `둘에게 한꺼번에 알려 주는 것은 없습니다. 팔로워의 수면은 리더보다 {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")}초 늦게 올랐습니다.`,
          holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'The leader, when the follower fetches again',
        ko: '리더. 팔로워가 다시 Fetch를 보낼 때',
        holds: `highWatermark("orders-0", 2) <= highWatermark("orders-0", 1) && seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
        reply: {
          en: 'That is what happened. Who asks for the next offset has all before it: that is the whole ACK.',
          ko: '그대로 되었습니다. 다음 오프셋을 달라는 요청이 곧 그 앞은 모두 받았다는 ACK입니다.',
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
      { en: 'It is under water at the leader', ko: '리더에서 물속에 잠겼다', when: `count("${LEADER_RISES}") > 0` },
      {
        en: 'It is under water at the follower',
        ko: '팔로워에서도 물속에 잠겼다',
        when: `count("${FOLLOWER_RISES}") > 0`,
      },
    ],
    hints: [
      { en: 'The producer sends only what you tell it to.', ko: '프로듀서는 시키는 것만 보냅니다.' },
      {
        en: 'Click producer-1, press Send a record, and let the cluster run slowly.',
        ko: 'producer-1을 누르고 ‘레코드 보내기’를 고른 다음, 클러스터를 천천히 돌리세요.',
      },
    ],
  },
  solution: [{ command: send('third') }],
  explanation: [
    {
      en: `The waiting Fetch brought broker 2 the record, {seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}")} seconds after the leader had it. It was dry on both.`,
      ko: `기다리던 Fetch의 응답이 레코드를 브로커 2로 가져왔습니다. 리더가 받은 지 {seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}")}초 뒤였고, 아직 양쪽 다 말라 있었습니다.`,
      holds: `seconds("${LEADER_HAS_IT}", "${FOLLOWER_HAS_IT}") > 0 && seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}") > 0`,
      at: 'orders-0@b2',
    },
    {
      en: `Broker 2 then asked for offset {first("${FOLLOWER_HAS_IT}", "logEndOffset")}. When that arrived, {seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}")} seconds later, the leader knew, and the water rose.`,
      ko: `이어서 브로커 2는 오프셋 {first("${FOLLOWER_HAS_IT}", "logEndOffset")}(을)를 달라고 했습니다. {seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}")}초 뒤 그 요청이 도착하자 리더가 알게 되었고 수면이 올랐습니다.`,
      holds: `seconds("${FOLLOWER_HAS_IT}", "${LEADER_RISES}") > 0`,
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: `The response to that Fetch waited for new records. It told broker 2 of the commit {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")} seconds after the leader had seen it.`,
      ko: `그 Fetch의 응답은 새 레코드를 기다리다가 나갔습니다. 브로커 2는 이 응답을 받고서야, 리더보다 {seconds("${LEADER_RISES}", "${FOLLOWER_RISES}")}초 늦게 커밋된 것을 알았습니다.`,
      holds: `seconds("${LEADER_RISES}", "${FOLLOWER_RISES}") > 0`,
      at: 'orders-0@b2',
    },
  ],
  remember: {
    en: 'A Fetch says what its sender has; the response says what is committed.',
    ko: 'Fetch 요청은 어디까지 받았는지를, 응답은 어디까지 커밋되었는지를 알려 줍니다.',
  },
  simplified: {
    en: 'Messages between brokers take about 0.3 seconds here, and well under a millisecond in a data centre. A Fetch waits up to 1.5 seconds for new records, by default half a second.',
    ko: '여기서는 브로커 사이의 메시지가 약 0.3초 걸립니다. 데이터센터에서는 1밀리초도 걸리지 않습니다. Fetch는 새 레코드를 1.5초까지 기다립니다. 기본값은 0.5초입니다.',
  },
  documentation: ['Design: Replication', 'replica.fetch.wait.max.ms', 'Fetch API'],
};
