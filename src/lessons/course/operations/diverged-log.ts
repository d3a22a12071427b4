import {
  controllerFirst,
  manualProducer,
  ordersTopic,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Wait } from '../../../scenario/format/cue.ts';
import type { Lesson, LessonRun } from '../../format/lesson.ts';
import { send } from '../../format/moves.ts';

type Commands = LessonRun['commands'];

/** Broker 1's saved high watermark, the offset at which the logs diverge, and broker 1's log end offset. */
const [SAVED, DIVERGES, END] = [1, 2, 4];

const TRUNCATED = '"LogTruncated topic=orders brokerId=1"';
const TRUNCATED_TO = `first(${TRUNCATED}, "to")`;
const BY_EPOCH = `${TRUNCATED_TO} == ${DIVERGES} && first(${TRUNCATED}, "reason") == "divergingEpoch"`;
const LOGS_DIFFER = `value("orders-0", ${DIVERGES}, 1) != value("orders-0", ${DIVERGES}, 2)`;
const LOGS_MATCH = `value("orders-0", ${DIVERGES}, 1) == value("orders-0", ${DIVERGES}, 2)`;
const BEFORE_TRUNCATION = `logEndOffset("orders-0", 1) == ${END} && ${LOGS_DIFFER}`;

/** A message between brokers takes 0.3 s. At these times the Fetch is halfway, and its response has nearly arrived. */
const FETCH_TRAVELS = `firstAt(${TRUNCATED}) - 0.47`;
const RESPONSE_TRAVELS = `firstAt(${TRUNCATED}) - 0.03`;

function sendOrders(at: Wait, ...numbers: readonly number[]): Commands {
  return numbers.map((number, i) => ({
    at: i === 0 ? at : { afterMs: 100 },
    command: send(`order #${number}`).command,
  }));
}

function linksToFollowers(at: Wait, type: 'cutLink' | 'healLink'): Commands {
  return ['b2', 'b3'].map((to, i) => ({ at: i === 0 ? at : { afterMs: 0 }, command: { type, from: 'b1', to } }));
}

/**
 * Broker 1 is killed between two checkpoints, after it has committed one more record and appended two alone. Its saved
 * high watermark, the end of leader epoch 0 and its log end offset therefore differ, and each is one of the answers.
 * The logs are short, so that the stage draws equal offsets in one row.
 */
export const divergedLog: Lesson = {
  format: 1,
  id: 'diverged-log',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Truncation by leader epoch', ko: '리더 에포크를 기준으로 잘라 내기' },
  question: {
    en: 'What happens to an old leader’s log when it returns?',
    ko: '이전 리더가 돌아오면 그 로그는 어떻게 될까요?',
  },
  run: {
    seed: 84,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      brokerConfigs: { 'replica.high.watermark.checkpoint.interval.ms': '10000' },
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: '1' }) }],
      consumers: [],
    }),
    commands: [
      ...sendOrders({ when: 'isAvailable("orders-0") && size(isr("orders-0")) == 3', afterMs: 4000 }, 1041),
      ...sendOrders({ when: `checkpoint("orders-0", 1, "replication-offset-checkpoint") == ${SAVED}` }, 1042),
      ...linksToFollowers({ when: `highWatermark("orders-0") == ${DIVERGES}` }, 'cutLink'),
      ...sendOrders({ afterMs: 100 }, 1043, 1044),
      { at: { when: `acknowledged("producer-1") == ${END}` }, command: { type: 'killProcess', machine: 'b1' } },
      // A link that healed sooner would deliver the Fetch responses that it has held back.
      ...linksToFollowers(
        { when: 'believedLeader("orders-0", 2) == 2 && believedLeader("orders-0", 3) == 2' },
        'healLink',
      ),
      ...sendOrders({ afterMs: 1000 }, 1045, 1046),
    ],
    open: { when: `highWatermark("orders-0", 3) == ${END}`, afterMs: 3000 },
  },
  look: { stage: 'replicas', details: true },
  reveals: ['offsets', 'epochs'],
  situation: [
    {
      en: 'Broker 1 was the leader, and crashed during a network failure. It had just acknowledged orders #1043 and #1044 with acks=1, and no follower had received them.',
      ko: '리더였던 브로커 1이 네트워크 장애 중에 다운되었습니다. 그 직전에 acks=1로 주문 #1043과 #1044에 ack를 보냈는데, 이 주문을 받은 팔로워는 없습니다.',
      holds: `process("b1") == "killed" && values("orders-0", 1) == ["order #1041", "order #1042", "order #1043", "order #1044"] && !has(values("orders-0", 2), "order #1043") && !has(values("orders-0", 3), "order #1043")`,
      at: 'orders-0@b1',
    },
    {
      en: `Broker 2 was elected, which raised the leader epoch, a number stored with each record, from 0 to 1. Offset ${DIVERGES} is now order #1045 on broker 2, but order #1043 on broker 1.`,
      ko: `브로커 2가 선출되면서, 레코드와 함께 저장되는 번호인 리더 에포크가 0에서 1로 올랐습니다. 이제 오프셋 ${DIVERGES}에는 브로커 2에서는 주문 #1045가, 브로커 1에서는 주문 #1043이 있습니다.`,
      holds: `leader("orders-0") == 2 && leaderEpoch("orders-0") == 1 && value("orders-0", ${DIVERGES}, 2) == "order #1045" && value("orders-0", ${DIVERGES}, 1) == "order #1043"`,
      at: 'orders-0@b2',
    },
    {
      en: `The log end offset (LEO) is ${END} on both brokers. The high watermark (HW) in broker 1’s checkpoint file is only ${SAVED}, because that file is written periodically.`,
      ko: `두 브로커의 로그 끝 오프셋(LEO)은 똑같이 ${END}입니다. 체크포인트 파일은 주기적으로만 쓰므로, 브로커 1의 파일에 적힌 하이워터마크(HW)는 아직 ${SAVED}입니다.`,
      holds: `logEndOffset("orders-0", 1) == ${END} && logEndOffset("orders-0", 2) == ${END} && checkpoint("orders-0", 1, "replication-offset-checkpoint") == ${SAVED}`,
      at: 'high-watermark:orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 1 restarts and becomes a follower. How much of its log does it keep?',
      ko: '브로커 1이 재시작해 팔로워가 됩니다. 자기 로그를 어디까지 남길까요?',
    },
    answers: [
      {
        en: `Everything below offset ${DIVERGES}, where its leader epoch ended`,
        ko: `자기 리더 에포크가 끝난 오프셋 ${DIVERGES} 앞까지`,
        holds: `${TRUNCATED_TO} == ${DIVERGES}`,
        reply: {
          en: `Correct. Broker 1 truncated its log to offset ${DIVERGES}, which deleted orders #1043 and #1044.`,
          ko: `맞습니다. 브로커 1은 오프셋 ${DIVERGES}부터 로그를 잘라 냈고, 주문 #1043과 #1044가 지워졌습니다.`,
          holds: BY_EPOCH,
          at: 'orders-0@b1',
        },
      },
      {
        en: `Everything below offset ${SAVED}, which is its saved high watermark`,
        ko: `저장해 둔 하이워터마크인 오프셋 ${SAVED} 앞까지`,
        holds: `${TRUNCATED_TO} == ${SAVED}`,
        reply: {
          en: `Kafka did that before version 0.11, and it could delete committed records such as order #1042. Broker 1 kept that order and truncated to offset ${DIVERGES}.`,
          ko: `카프카 0.11 전에는 그렇게 했고, 그래서 주문 #1042처럼 커밋된 레코드까지 지울 수 있었습니다. 브로커 1은 그 주문을 남기고 오프셋 ${DIVERGES}부터 잘라 냈습니다.`,
          holds: BY_EPOCH,
          at: 'orders-0@b1',
        },
      },
      {
        en: `Everything below offset ${END}, since it was all acknowledged`,
        ko: `모두 ack를 보낸 레코드이므로 오프셋 ${END} 앞까지 전부`,
        holds: `count(${TRUNCATED}) == 0`,
        reply: {
          en: `An acknowledgment with acks=1 does not mean that a record is committed. A follower must match its leader, so broker 1 truncated to offset ${DIVERGES}.`,
          ko: `acks=1의 ack는 레코드가 커밋되었다는 뜻이 아닙니다. 팔로워의 로그는 리더와 같아야 하므로 브로커 1은 오프셋 ${DIVERGES}부터 잘라 냈습니다.`,
          holds: BY_EPOCH,
          at: 'orders-0@b1',
        },
      },
    ],
    replay: { until: `firstAt(${TRUNCATED}) + 0.1`, shows: `logEndOffset("orders-0", 1) == ${DIVERGES}` },
  },
  task: {
    en: 'Bring broker 1 back into the ISR, and watch what becomes of orders #1043 and #1044.',
    ko: '브로커 1을 ISR로 돌려놓고, 주문 #1043과 #1044가 어떻게 되는지 지켜보세요.',
    allowed: ['start'],
    goals: [
      {
        en: `Broker 1 has the leader’s record at offset ${DIVERGES}`,
        ko: `브로커 1의 오프셋 ${DIVERGES}에 리더와 같은 레코드가 있다`,
        when: LOGS_MATCH,
      },
      { en: 'Broker 1 has rejoined the ISR', ko: '브로커 1이 ISR에 돌아왔다', when: 'has(isr("orders-0"), 1)' },
    ],
    hints: [
      {
        en: 'You need not repair any file. A running follower compares its log with the leader’s by itself.',
        ko: '파일을 고칠 필요는 없습니다. 실행 중인 팔로워는 스스로 자기 로그를 리더의 로그와 비교합니다.',
      },
      { en: 'Click broker 1 and choose “Restart”.', ko: '브로커 1을 누르고 ‘재시작’을 고르세요.' },
    ],
  },
  solution: [{ command: { type: 'start', machine: 'b1' } }],
  explanation: [
    {
      en: `Broker 1 kept its whole log at first, and fetched from offset ${END}. By that offset alone, it would have seemed caught up. But the Fetch request also said that its last record is from leader epoch 0.`,
      ko: `브로커 1은 일단 로그를 모두 남겨 둔 채 로그 끝 오프셋인 ${END}부터 Fetch 요청을 보냈습니다. 오프셋만 보면 리더를 다 따라잡은 것처럼 보입니다. 하지만 이 요청에는 마지막 레코드의 리더 에포크인 0도 들어 있습니다.`,
      holds: `${BY_EPOCH} && first(${TRUNCATED}, "from") == ${END} && logEndOffset("orders-0", 2) == ${END}`,
      at: 'log-end:orders-0@b1',
      replay: { until: FETCH_TRAVELS, shows: BEFORE_TRUNCATION },
    },
    {
      en: `In broker 2’s log, leader epoch 1 starts at offset ${DIVERGES}, so broker 1’s records from there on cannot be the same. Instead of records, broker 2 returned the offset at which leader epoch 0 ended.`,
      ko: `브로커 2의 로그에서는 리더 에포크 1이 오프셋 ${DIVERGES}에서 시작하므로, 브로커 1의 레코드는 거기서부터 리더의 것과 같을 수 없습니다. 브로커 2는 레코드 대신 리더 에포크 0이 끝난 오프셋을 응답했습니다.`,
      holds: `${BY_EPOCH} && leader("orders-0") == 2`,
      at: 'orders-0@b2',
      replay: { from: FETCH_TRAVELS, until: RESPONSE_TRAVELS, shows: BEFORE_TRUNCATION },
    },
    {
      en: `Broker 1 truncated its log to offset ${DIVERGES}. It kept order #1042, which was above its own high watermark but is also in the leader’s log.`,
      ko: `브로커 1은 오프셋 ${DIVERGES}부터 로그를 잘라 냈습니다. 주문 #1042는 자기 하이워터마크보다 위에 있었지만 리더의 로그에도 있으므로 남겼습니다.`,
      holds: `${BY_EPOCH} && value("orders-0", ${SAVED}, 1) == "order #1042" && value("orders-0", ${SAVED}, 2) == "order #1042"`,
      at: 'orders-0@b1',
      replay: {
        from: RESPONSE_TRAVELS,
        until: `firstAt(${TRUNCATED}) + 0.1`,
        shows: `logEndOffset("orders-0", 1) == ${DIVERGES} && highWatermark("orders-0", 1) == ${SAVED}`,
      },
    },
    {
      en: 'Broker 1 then fetched the records of leader epoch 1. Orders #1043 and #1044 are on no broker now, and the producer saw no error. With acks=all, it would have had no acknowledgment and would have sent them again.',
      ko: '그다음 브로커 1은 리더 에포크 1의 레코드를 가져왔습니다. 주문 #1043과 #1044는 이제 어느 브로커에도 없고, 프로듀서는 오류를 받지 않았습니다. acks=all이었다면 프로듀서는 ack를 받지 못해 이 주문을 다시 보냈을 것입니다.',
      holds: `values("orders-0", 1) == values("orders-0", 2) && !has(values("orders-0", 1), "order #1043") && !has(values("orders-0", 1), "order #1044") && failed("producer-1") == 0`,
      at: 'orders-0@b1',
    },
  ],
  remember: {
    en: 'A follower whose log has diverged truncates it to where its last leader epoch ended in the leader’s log, not to its own high watermark.',
    ko: '로그가 불일치하는 팔로워는 자기 하이워터마크가 아니라, 자기 마지막 리더 에포크가 리더의 로그에서 끝난 곳부터 로그를 잘라 냅니다.',
  },
  production: {
    en: 'Truncation after a leader change is normal. After a clean election it removes only uncommitted records, so use acks=all if an acknowledged record must survive. To inspect those records, copy the old leader’s log directory before you restart it.',
    ko: '리더가 바뀐 뒤에 로그를 잘라 내는 것은 정상입니다. 언클린 선출이 아니라면 커밋 전 레코드만 지워지므로, ack를 받은 레코드를 잃으면 안 될 때는 acks=all을 쓰세요. 지워질 레코드를 조사하려면 이전 리더를 재시작하기 전에 로그 디렉터리를 복사해 두세요.',
    configs: [
      { of: 'producer', name: 'acks', value: 'all', default: 'all' },
      { of: 'topic', name: 'min.insync.replicas', value: '2', default: '1' },
    ],
    link: '41/design/design/#replication',
  },
  simplified: {
    en: 'A Fetch request takes 0.3 seconds to arrive here, so that you can read it. replication-offset-checkpoint is written every 10 seconds instead of every 5.',
    ko: '여기서는 내용을 읽을 수 있도록 Fetch 요청이 도착하는 데 0.3초가 걸립니다. replication-offset-checkpoint는 5초가 아니라 10초마다 씁니다.',
  },
  documentation: [
    'KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation',
    'KIP-279: Fix log divergence between leader and follower after fast leader fail over',
    'KIP-595',
    'leader-epoch-checkpoint',
  ],
};
