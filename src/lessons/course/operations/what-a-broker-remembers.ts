import { controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Replay } from '../../format/lesson.ts';
import type { StageLook } from '../../format/stage-look.ts';

const HIGH_WATERMARK = 'checkpoint("orders-0", 2, "replication-offset-checkpoint")';
const FETCHED = 'RecordsAppended topic=orders partition=0 brokerId=2 role=follower';
const FETCHED_FROM = `first("${FETCHED}", "baseOffset")`;
const RISES = 'HighWatermarkAdvanced topic=orders partition=0 brokerId=2 role=follower';
const LAST_KEPT = `record:orders-0@b2#{${FETCHED_FROM} - 1}`;
const HIGH_WATERMARK_FILE = 'replication-offset-checkpoint:orders-0@b2';
const ON_DISK: StageLook = { stage: 'disk', broker: 2 };
/** Broker 2 has its role and has read the file, but no Fetch response has raised its high watermark yet. */
const JUST_STARTED: Replay = {
  until: `firstAt("${RISES}") - 0.01`,
  shows: `highWatermark("orders-0", 2) == opening(${HIGH_WATERMARK})`,
};

export const whatABrokerRemembers: Lesson = {
  format: 1,
  id: 'what-a-broker-remembers',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Checkpoint files', ko: '체크포인트 파일' },
  question: {
    en: 'What is replication-offset-checkpoint for?',
    ko: 'replication-offset-checkpoint는 무엇에 쓰일까요?',
  },
  run: {
    seed: 18,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2),
      brokerConfigs: { 'replica.high.watermark.checkpoint.interval.ms': '10000' },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [],
    }),
    commands: [
      {
        at: {
          when: 'checkpoint("orders-0", 2, "replication-offset-checkpoint") > 10 && checkpoint("orders-0", 2, "recovery-point-offset-checkpoint") >= 0',
          afterMs: 2000,
        },
        command: { type: 'killProcess', machine: 'b2' },
      },
    ],
    open: { when: 'size(isr("orders-0")) == 1', afterMs: 6000 },
  },
  look: ON_DISK,
  reveals: ['offsets'],
  situation: [
    {
      en: 'Broker 2 was killed, but its files are intact. Its last record in orders-0 has offset {logEndOffset("orders-0", 2) - 1}, so its log end offset is {logEndOffset("orders-0", 2)}.',
      ko: '브로커 2가 강제 종료되었지만 파일은 그대로입니다. orders-0의 마지막 레코드가 오프셋 {logEndOffset("orders-0", 2) - 1}에 있으므로 로그 끝 오프셋은 {logEndOffset("orders-0", 2)}입니다.',
      holds: 'process("b2") == "killed"',
      at: 'page-cache:orders-0@b2',
    },
    {
      en: `Its file replication-offset-checkpoint has a line with the topic, the partition and {${HIGH_WATERMARK}}. That was the high watermark when the file was last written.`,
      ko: `브로커 2의 replication-offset-checkpoint 파일에는 토픽, 파티션 번호와 함께 {${HIGH_WATERMARK}}(이)가 적혀 있습니다. 이 파일을 마지막으로 썼을 때의 하이워터마크입니다.`,
      holds: `${HIGH_WATERMARK} < logEndOffset("orders-0", 2) && ${HIGH_WATERMARK} > 0 && highWatermark("orders-0", 2) == ${HIGH_WATERMARK}`,
      at: HIGH_WATERMARK_FILE,
    },
    {
      en: 'Broker 1 continued alone, and its log end offset is now {logEndOffset("orders-0", 1)}.',
      ko: '브로커 1은 혼자 쓰기를 받았고, 지금 로그 끝 오프셋은 {logEndOffset("orders-0", 1)}입니다.',
      holds: 'leader("orders-0") == 1 && logEndOffset("orders-0", 1) > logEndOffset("orders-0", 2) + 5',
      at: 'log-end:orders-0@b1',
      look: { stage: 'replicas' },
    },
  ],
  prediction: {
    question: {
      en: 'Broker 2 restarts. From which offset does it fetch?',
      ko: '브로커 2가 다시 시작합니다. 어느 오프셋부터 레코드를 가져갈까요?',
    },
    replay: JUST_STARTED,
    answers: [
      {
        en: 'From 0, the start of the leader’s log',
        ko: '리더 로그의 시작 오프셋인 0부터',
        holds: `${FETCHED_FROM} == 0`,
        reply: {
          en: `A crash does not invalidate the log. Broker 2 verified its log, kept it and fetched from offset {${FETCHED_FROM}}.`,
          ko: `비정상 종료되었다고 로그를 못 쓰게 되지는 않습니다. 브로커 2는 로그를 검사해 그대로 두고, {${FETCHED_FROM}}부터 가져갔습니다.`,
          holds: `${FETCHED_FROM} > 0`,
          at: LAST_KEPT,
        },
      },
      {
        en: `From {${HIGH_WATERMARK}}, its saved high watermark`,
        ko: `저장해 둔 하이워터마크인 {${HIGH_WATERMARK}}부터`,
        holds: `${FETCHED_FROM} > 0 && ${FETCHED_FROM} <= opening(${HIGH_WATERMARK})`,
        reply: {
          en: 'Kafka did that before version 0.11, and it could lose records. Today, a follower truncates only where its log diverges from the leader’s.',
          ko: '카프카 0.11 전에는 예상한 대로 잘라 냈고, 그래서 레코드를 잃기도 했습니다. 지금은 리더의 로그와 불일치하는 부분만 잘라 냅니다.',
          holds: 'count("LogTruncated topic=orders brokerId=2") == 0',
          at: LAST_KEPT,
        },
      },
      {
        en: 'From {logEndOffset("orders-0", 2)}, its log end offset',
        ko: '자기 로그의 끝인 {logEndOffset("orders-0", 2)}부터',
        holds: `${FETCHED_FROM} > opening(${HIGH_WATERMARK})`,
        reply: {
          en: 'Correct. The broker finds its log end offset in the log itself, so it needs no checkpoint for that.',
          ko: '맞습니다. 로그 끝 오프셋은 로그 자체에서 알 수 있으므로 다른 파일이 필요 없습니다.',
          holds: `${FETCHED_FROM} == opening(logEndOffset("orders-0", 2))`,
          at: LAST_KEPT,
        },
      },
    ],
  },
  task: {
    en: 'Bring broker 2 back into the ISR.',
    ko: '브로커 2를 ISR로 돌려놓으세요.',
    look: ON_DISK,
    goals: [{ en: 'Broker 2 has rejoined the ISR', ko: '브로커 2가 ISR에 돌아왔다', when: 'has(isr("orders-0"), 2)' }],
    hints: [
      { en: 'Broker 2 needs only its own files and the leader.', ko: '자기 파일과 리더만 있으면 됩니다.' },
      {
        en: 'Press “Restart” in the bar of broker 2, and watch its checkpoint files.',
        ko: '브로커 2 옆의 ‘재시작’을 누르고 체크포인트 파일을 지켜보세요.',
      },
    ],
  },
  solution: [{ command: { type: 'start', machine: 'b2' } }],
  explanation: [
    {
      en: `As it started, broker 2 read {first("${RISES}", "previous")} from replication-offset-checkpoint and took it as its high watermark. The records from there on stayed in the log, and the leader’s response then raised the high watermark.`,
      ko: `브로커 2는 시작하면서 replication-offset-checkpoint에서 {first("${RISES}", "previous")}(을)를 읽어 하이워터마크로 삼았습니다. 그 뒤의 레코드도 로그에 그대로 남았고, 하이워터마크는 리더의 응답을 받고서 올라갔습니다.`,
      holds: `first("${RISES}", "previous") == opening(${HIGH_WATERMARK})`,
      at: HIGH_WATERMARK_FILE,
      replay: JUST_STARTED,
    },
    {
      en: 'A second file, recovery-point-offset-checkpoint, contained {opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint"))}. Records from that offset on might not have been flushed, so the broker verified them after the crash.',
      ko: '옆에 있는 recovery-point-offset-checkpoint에는 {opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint"))}(이)라고 적혀 있었습니다. 그 뒤로는 디스크에 모두 쓰였다고 장담할 수 없어서, 브로커는 거기서부터 로그를 검사했습니다.',
      holds:
        'opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint")) >= 0 && count("LogRecovered topic=orders brokerId=2") > 0',
      at: 'recovery-point-offset-checkpoint:orders-0@b2',
      replay: JUST_STARTED,
    },
    {
      en: 'The leader epoch is a number that increases with each new leader. leader-epoch-checkpoint stores the first offset of each leader epoch, which lets a follower detect a diverged log.',
      ko: '리더 에포크는 리더가 바뀔 때마다 커지는 번호입니다. leader-epoch-checkpoint에는 리더 에포크별 시작 오프셋이 적혀 있고, 팔로워는 이것으로 로그 불일치를 찾아냅니다.',
      general: true,
      at: 'leader-epoch-checkpoint:orders-0@b2',
    },
  ],
  remember: {
    en: 'The log stores the records. Checkpoint files store how far they were committed and flushed, and where each leader epoch began.',
    ko: '레코드는 로그에 저장됩니다. 어디까지 커밋되고 디스크에 쓰였는지, 리더 에포크가 어디서 시작했는지는 체크포인트 파일에 저장됩니다.',
  },
  production: {
    en: 'Do not edit or delete checkpoint files, because the broker maintains them. Shut brokers down gracefully: after a crash, a broker must verify its unflushed segments before it can serve requests.',
    ko: '체크포인트 파일은 브로커가 관리하므로 직접 고치거나 지우지 마세요. 브로커는 정상 종료하세요. 비정상 종료된 브로커는 디스크에 쓰였는지 모르는 세그먼트를 검사한 뒤에야 요청을 처리할 수 있습니다.',
    configs: [{ of: 'broker', name: 'replica.high.watermark.checkpoint.interval.ms', default: '5000' }],
    link: '41/operations/basic-kafka-operations/#graceful-shutdown',
  },
  simplified: {
    en: 'replication-offset-checkpoint is written every 10 seconds here. The default is 5.',
    ko: '여기서는 replication-offset-checkpoint를 10초마다 씁니다. 기본값은 5초입니다.',
  },
  documentation: [
    'replica.high.watermark.checkpoint.interval.ms',
    'log.flush.offset.checkpoint.interval.ms',
    'KIP-101',
  ],
};
