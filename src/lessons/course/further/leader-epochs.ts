import type { Features } from '../../../engine/protocol/features.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Answer, Lesson, LessonRun, Move, Statement, Task } from '../../format/lesson.ts';

/**
 * The KIP-101 scenario with three replicas. Records arrive every 15 seconds and fetches wait that long, so the last
 * acknowledged record stays above the followers' high watermarks while the learner acts. Broker 2 cannot reach broker
 * 1, so it cannot refetch what it truncates.
 */
function runBy(features: Partial<Features>): LessonRun {
  return {
    seed: 20,
    cluster: threeBrokers({
      features,
      zookeeperServers: 1,
      brokers: [{ brokerId: 1, startMs: 4000 }, { brokerId: 2 }, { brokerId: 3, startMs: 4000 }],
      brokerConfigs: {
        'replica.lag.time.max.ms': '60000',
        'replica.fetch.wait.max.ms': '20000',
        'replica.high.watermark.checkpoint.interval.ms': '500',
      },
      topics: [{ topic: 'payments', partitionCount: 1, replicationFactor: 3, assignment: { 0: [3, 1, 2] } }],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: {
              acks: 'all',
              'enable.idempotence': 'false',
              'max.in.flight.requests.per.connection': '1',
              'linger.ms': '0',
              'batch.size': '0',
            },
            topic: 'payments',
            recordsPerSecond: 1 / 15,
            keyCount: 0,
            valueBytes: 12,
            valueLabel: 'pay',
          },
        },
      ],
      consumers: [],
    }),
    commands: [
      {
        at: {
          when: 'acknowledged("producer-1") >= 2 && highWatermark("payments-0", 3) == logEndOffset("payments-0", 3) && waiting("producer-1") == 0',
        },
        command: { type: 'cutLink', from: 'b1', to: 'b2', oneWay: true },
      },
    ],
    open: { event: 'LinkCut', afterMs: 400 },
  };
}

/** The first offset at which the logs of brokers 2 and 3 differ. */
const CUT_AT = 'first("LogTruncated topic=payments brokerId=2 reason=highWatermark", "to")';
const TWO_DIED: Pick<Task, 'en' | 'ko' | 'hints'> = {
  en: 'Kill broker 3. When broker 1 becomes the leader, kill it too. When broker 2 becomes the leader, restart broker 3.',
  ko: '브로커 3을 강제 종료하세요. 브로커 1이 리더가 되면 브로커 1도 강제 종료하세요. 브로커 2가 리더가 되면 브로커 3을 다시 시작하세요.',
  hints: [
    {
      en: 'Kill broker 3 while all its records are committed. Then watch the crown, which marks the leader.',
      ko: '브로커 3의 레코드가 모두 커밋되어 있을 때 강제 종료하세요. 그다음 왕관을 지켜보세요. 왕관이 있는 곳이 리더입니다.',
    },
    {
      en: 'Click broker 3 and choose “Kill”. Do the same for broker 1 once it is the leader. When broker 2 is the leader, click broker 3 and choose “Restart”.',
      ko: '브로커 3을 누르고 ‘강제 종료’를 고르세요. 브로커 1이 리더가 되면 똑같이 하세요. 브로커 2가 리더가 되면 브로커 3을 누르고 ‘재시작’을 고르세요.',
    },
  ],
};

const SOLUTION: readonly Move[] = [
  { command: { type: 'killProcess', machine: 'b3' } },
  { when: 'leader("payments-0") == 1', afterMs: 2000, command: { type: 'killProcess', machine: 'b1' } },
  { when: 'leader("payments-0") == 2', afterMs: 3000, command: { type: 'start', machine: 'b3' } },
];

const CABLE: Statement = {
  en: 'One network link is cut in one direction: broker 2 receives nothing from broker 1. This matters only once broker 1 is the leader.',
  ko: '네트워크 연결 하나가 한쪽 방향으로만 끊겨 있어서, 브로커 2는 브로커 1이 보내는 것을 받지 못합니다. 브로커 1이 리더가 되기 전까지는 아무 상관이 없습니다.',
  holds: 'isCut("b1", "b2") && leader("payments-0") == 3',
  at: 'link:b1~b2',
  look: { stage: 'cluster' },
};

/** The possible outcomes, with or without leader epochs. */
const NOTHING_LOST = 'leader("payments-0") == 2 && missing("producer-1") == 0 && lost() == 0';
const LOST = 'leader("payments-0") == 2 && lost() > 0';

function answersWith(replies: readonly [Statement, Statement, Statement]): readonly Answer[] {
  const [nothing, something, nobody] = replies;
  return [
    {
      en: 'They are kept, because broker 2 still has them',
      ko: '브로커 2가 그대로 갖고 있으므로 남는다',
      holds: NOTHING_LOST,
      reply: nothing,
    },
    {
      en: 'One is lost, because broker 2 has truncated its log',
      ko: '브로커 2가 로그를 잘라 내므로 하나를 잃는다',
      holds: LOST,
      reply: something,
    },
    {
      en: 'They are offline, because one of three is no majority',
      ko: '셋 중 하나는 과반수가 아니므로 읽을 수 없게 된다',
      holds: 'leader("payments-0") == -1',
      reply: nobody,
    },
  ];
}

const NO_MAJORITY: Statement = {
  en: 'A Kafka partition does not need a majority. One running member of the ISR is enough, and here that is broker {leader("payments-0")}.',
  ko: '카프카의 파티션에는 과반수가 필요 없습니다. ISR에서 하나만 살아 있으면 되고, 여기서는 브로커 {leader("payments-0")}입니다.',
  holds: 'leader("payments-0") > 0',
  at: 'isr:payments-0',
};

export const beforeLeaderEpochs: Lesson = {
  format: 1,
  id: 'before-leader-epochs',
  title: { en: 'Two failovers in Kafka 0.10', ko: 'Kafka 0.10에서 페일오버가 두 번 일어나면' },
  question: { en: 'Why do records carry a leader epoch?', ko: '레코드에는 왜 리더 에포크가 붙어 있을까요?' },
  run: runBy({ truncation: 'highWatermark', fencesLeaderEpochs: false, holdsBelowMinIsr: false }),
  reveals: ['offsets'],
  situation: [
    {
      en: 'This cluster behaves like Kafka 0.10. When the leader changes, each follower truncates its log to its own high watermark.',
      ko: '이 클러스터는 카프카 0.10의 규칙을 따릅니다. 리더가 바뀌면 팔로워는 자기 하이워터마크까지 로그를 잘라 냅니다.',
      holds: 'truncation() == "highWatermark"',
      at: 'payments-0',
    },
    {
      en: 'The high watermark is {highWatermark("payments-0", 3)} on the leader, broker 3. Broker 2 has all those records, but its high watermark is only {highWatermark("payments-0", 2)}, because followers learn of commits later.',
      ko: '브로커 3은 레코드를 {highWatermark("payments-0", 3)}개 커밋했습니다. 브로커 2에도 모두 있지만, 커밋된 줄 아는 것은 {highWatermark("payments-0", 2)}개뿐입니다. 커밋 사실은 팔로워에 늦게 전해지기 때문입니다.',
      holds:
        'highWatermark("payments-0", 2) < highWatermark("payments-0", 3) && logEndOffset("payments-0", 2) >= highWatermark("payments-0", 3)',
      at: 'high-watermark:payments-0@b2',
    },
    CABLE,
  ],
  prediction: {
    question: {
      en: 'Broker 3 fails, then broker 1. Broker 2 is still in the ISR. What happens to the records acknowledged with acks=all?',
      ko: '브로커 3이 다운되고, 이어서 브로커 1도 다운됩니다. 브로커 2는 아직 ISR에 있습니다. acks=all로 ack를 받은 레코드는 어떻게 될까요?',
    },
    answers: answersWith([
      {
        en: `Both elections were clean, yet a record was lost. Broker 2 had it but truncated its log to offset {${CUT_AT}} when broker 1 became the leader.`,
        ko: `두 번 모두 ISR에서 리더를 뽑았는데도 레코드가 사라졌습니다. 브로커 2는 그 레코드를 갖고 있었지만, 브로커 1이 리더가 되자 오프셋 {${CUT_AT}}부터 스스로 잘라 냈습니다.`,
        holds: `${CUT_AT} >= 0 && count("LeaderElected strategy=unclean") == 0`,
        at: 'payments-0@b2',
      },
      {
        en: `Correct. Broker 2 truncated its log to offset {${CUT_AT}}, because it did not know that the record there was committed.`,
        ko: `맞습니다. 브로커 2는 그 레코드가 커밋된 줄 모르고 오프셋 {${CUT_AT}}부터 로그를 잘라 냈습니다.`,
        holds: `${CUT_AT} >= 0`,
        at: 'payments-0@b2',
      },
      NO_MAJORITY,
    ]),
  },
  task: {
    ...TWO_DIED,
    look: { stage: 'replicas' },
    goals: [
      { en: 'An acknowledged record is lost', ko: 'ack를 받은 레코드를 잃는다', when: LOST },
      {
        en: 'Two brokers have different records at the same offset',
        ko: '두 브로커의 같은 오프셋에 서로 다른 레코드가 있다',
        when: `process("b3") == "running" && count("BecameFollower topic=payments brokerId=3") > 0 && value("payments-0", ${CUT_AT}, 3) != value("payments-0", ${CUT_AT}, 2)`,
      },
    ],
    inOrder: true,
  },
  solution: SOLUTION,
  explanation: [
    {
      en: 'Broker 2 could not find where its log diverged from broker 1’s. It truncated to its high watermark, expecting to fetch the rest again.',
      ko: '브로커 2는 자기 로그와 브로커 1의 로그가 어디서 갈라지는지 물어볼 수 없었습니다. 그래서 커밋되었는지 모르는 레코드를 모두 잘라 내고 다시 가져오려 했습니다.',
      holds: `${CUT_AT} >= 0`,
      at: 'payments-0@b2',
      replay: {
        until: 'firstAt("LogTruncated topic=payments brokerId=2 reason=highWatermark")',
        shows: `logEndOffset("payments-0", 2) == ${CUT_AT}`,
      },
    },
    {
      en: 'Broker 1 failed before broker 2 could fetch the record again. Broker 2 became the leader without it and wrote a different record at that offset.',
      ko: '브로커 2가 그 레코드를 다시 가져오기 전에 브로커 1이 다운되었습니다. 브로커 2는 그 레코드 없이 리더가 되었고, 같은 오프셋에 다른 레코드를 썼습니다.',
      holds: LOST,
      at: 'payments-0@b2',
      replay: {
        until: 'firstAt("RecordsAppended topic=payments brokerId=2 role=leader")',
        shows: `leader("payments-0") == 2 && logEndOffset("payments-0", 2) > ${CUT_AT}`,
      },
    },
    {
      en: `At offset {${CUT_AT}}, broker 3 still has the old record and broker 2 has the new one. The logs have diverged, and neither broker detects it.`,
      ko: `오프셋 {${CUT_AT}}에 브로커 3은 옛 레코드를, 브로커 2는 새 레코드를 갖고 있습니다. 로그가 불일치하지만 어느 브로커도 감지하지 못합니다.`,
      holds: `value("payments-0", ${CUT_AT}, 3) != value("payments-0", ${CUT_AT}, 2)`,
      at: 'payments-0@b3',
    },
  ],
  remember: {
    en: 'The high watermark does not show where two logs diverge. Truncating to it could lose acknowledged records and leave replicas inconsistent.',
    ko: '하이워터마크는 두 로그가 어디서 갈라지는지 알려 주지 않습니다. 그것을 기준으로 자르면 ack를 받은 레코드를 잃고 로그가 서로 달라질 수 있습니다.',
  },
  simplified: {
    en: 'Followers learn of commits up to 20 seconds late here, so that you have time to act. With Kafka’s defaults, the delay is up to half a second.',
    ko: '여기서는 손쓸 시간이 있도록 팔로워가 커밋 사실을 최대 20초 늦게 알게 됩니다. 카프카의 기본값으로는 0.5초입니다.',
  },
  documentation: [
    'KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation',
    'KAFKA-1211',
    'Design: Replication',
  ],
};

export const leaderEpochs: Lesson = {
  format: 1,
  id: 'leader-epochs',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'The same failure with leader epochs', ko: '리더 에포크가 있을 때의 같은 장애' },
  question: {
    en: 'Does a follower still truncate when the leader changes?',
    ko: '지금도 리더가 바뀌면 팔로워가 로그를 잘라 낼까요?',
  },
  run: runBy({}),
  reveals: ['epochs'],
  situation: [
    {
      en: 'The cluster is the same as in the previous lesson, but it uses leader epochs. The stripe on each record marks the leader epoch in which it was written, which is 0 so far.',
      ko: '클러스터는 앞의 레슨과 같지만, 이번에는 리더 에포크를 씁니다. 레코드마다 붙은 띠는 기록될 때의 리더 에포크를 나타내며, 아직은 모두 0입니다.',
      holds: 'truncation() == "fetch" && leaderEpoch("payments-0") == 0',
      at: 'payments-0@b3',
    },
    {
      en: 'As before, broker 2 has {logEndOffset("payments-0", 2)} records, but its high watermark is only {highWatermark("payments-0", 2)}.',
      ko: '이번에도 브로커 2에는 레코드가 {logEndOffset("payments-0", 2)}개 있지만, 커밋된 줄 아는 것은 {highWatermark("payments-0", 2)}개뿐입니다.',
      holds: 'highWatermark("payments-0", 2) < logEndOffset("payments-0", 2)',
      at: 'high-watermark:payments-0@b2',
      reveals: ['offsets'],
    },
    CABLE,
  ],
  prediction: {
    question: {
      en: 'Broker 3 fails, then broker 1, just as before. What happens to the acknowledged records this time?',
      ko: '앞에서처럼 브로커 3이 다운되고, 이어서 브로커 1도 다운됩니다. ack를 받은 레코드는 이번에 어떻게 될까요?',
    },
    answers: answersWith([
      {
        en: 'Correct. Broker 2 checked with the new leader first and, having no response, truncated nothing.',
        ko: '맞습니다. 브로커 2는 새 리더에게 먼저 물었고, 답이 없는 동안에는 아무것도 잘라 내지 않았습니다.',
        holds: 'count("LogTruncated topic=payments brokerId=2") == 0',
        at: 'payments-0@b2',
      },
      {
        en: 'That could happen before Kafka 0.11. Now broker 2 keeps its log until a leader reports where the logs diverge.',
        ko: '카프카 0.10까지는 그랬습니다. 지금은 로그가 갈라지는 곳을 리더가 알려 줄 때까지 브로커 2가 자기 로그를 그대로 둡니다.',
        holds: 'count("LogTruncated topic=payments brokerId=2") == 0',
        at: 'payments-0@b2',
      },
      NO_MAJORITY,
    ]),
  },
  task: {
    ...TWO_DIED,
    look: { stage: 'replicas' },
    goals: [
      { en: 'Broker 2 is the leader', ko: '브로커 2가 리더가 된다', when: 'leader("payments-0") == 2' },
      {
        en: 'Broker 3 is an in-sync follower again',
        ko: '브로커 3이 팔로워로 돌아와 다시 동기화된다',
        when: 'leader("payments-0") == 2 && has(isr("payments-0"), 3)',
      },
    ],
    inOrder: true,
  },
  solution: SOLUTION,
  explanation: [
    {
      en: 'When broker 1 became the leader, broker 2 kept its whole log. A follower now waits for its leader to report that their logs diverge, and nothing from broker 1 reached it.',
      ko: '브로커 1이 리더가 되었을 때 브로커 2는 로그를 모두 남겨 두었습니다. 이제 팔로워는 리더가 로그 불일치를 알려 줄 때까지 잘라 내지 않는데, 브로커 1이 보낸 것은 아무것도 도착하지 않았습니다.',
      holds:
        'count("BecameFollower topic=payments brokerId=2 leader=1") > 0 && isCut("b1", "b2") && count("LogTruncated topic=payments brokerId=2") == 0',
      at: 'log-end:payments-0@b2',
      replay: {
        until: 'firstAt("BecameFollower topic=payments brokerId=2 leader=1") + 1',
        shows:
          'believedLeader("payments-0", 2) == 1 && logEndOffset("payments-0", 2) >= opening(logEndOffset("payments-0", 2))',
      },
    },
    {
      en: 'Broker 2 became the leader without having truncated anything, so it had every acknowledged record.',
      ko: '브로커 2는 아무것도 잘라 내지 않은 채 리더가 되었으므로 ack를 받은 레코드를 모두 갖고 있었습니다.',
      holds: `${NOTHING_LOST} && count("LogTruncated topic=payments brokerId=2") == 0`,
      at: 'payments-0@b2',
      replay: {
        until: 'firstAt("BecameLeader topic=payments brokerId=2")',
        shows: 'leader("payments-0") == 2 && lost() == 0',
      },
    },
    {
      en: 'Broker 3 returned with no record that broker 2 lacked, so it truncated nothing either.',
      ko: '돌아온 브로커 3에는 브로커 2에 없는 레코드가 없어서, 브로커 3도 아무것도 잘라 내지 않았습니다.',
      holds: 'has(isr("payments-0"), 3) && count("LogTruncated topic=payments brokerId=3") == 0',
      at: 'payments-0@b3',
    },
    {
      en: 'To watch a returning leader truncate a diverged log, take the lesson “Truncation by leader epoch” in Running a cluster.',
      ko: '돌아온 리더가 불일치하는 로그를 잘라 내는 모습은 클러스터 운영의 ‘리더 에포크를 기준으로 잘라 내기’ 레슨에서 볼 수 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'With leader epochs, a change of leader alone does not make a follower truncate. It keeps its log unless the leader reports that the logs diverge.',
    ko: '리더 에포크가 있으면 팔로워는 리더가 바뀌었다는 이유만으로 로그를 잘라 내지 않습니다. 리더가 로그 불일치를 알려 주지 않는 한 그대로 둡니다.',
  },
  simplified: {
    en: 'As in the previous lesson, followers learn of commits up to 20 seconds late.',
    ko: '앞의 레슨처럼 팔로워가 커밋 사실을 최대 20초 늦게 알게 됩니다.',
  },
  documentation: [
    'KIP-101',
    'KIP-279: Fix log divergence between leader and follower after fast leader fail over',
    'KIP-320',
    'leader-epoch-checkpoint',
  ],
};
