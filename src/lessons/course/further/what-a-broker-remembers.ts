import { controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const HIGH_WATERMARK = 'checkpoint("orders-0", 2, "replication-offset-checkpoint")';
const FETCHED_FROM = 'first("RecordsAppended topic=orders partition=0 brokerId=2 role=follower", "baseOffset")';
const RISES = 'HighWatermarkAdvanced topic=orders partition=0 brokerId=2 role=follower';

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
  reveals: ['offsets'],
  situation: [
    {
      en: 'Broker 2 was killed, but its files are intact. Its log end offset for orders-0 is {logEndOffset("orders-0", 2)}.',
      ko: '브로커 2가 강제 종료되었습니다. 파일은 그대로여서, orders-0의 로그는 {logEndOffset("orders-0", 2)}에서 끝납니다.',
      holds: 'process("b2") == "killed"',
      at: 'orders-0@b2',
    },
    {
      en: `Its file replication-offset-checkpoint contains {${HIGH_WATERMARK}}, the high watermark at the time the file was last written.`,
      ko: `로그 옆에는 replication-offset-checkpoint 파일이 있습니다. 적힌 값은 {${HIGH_WATERMARK}}입니다. 이 파일을 마지막으로 썼을 때의 하이워터마크입니다.`,
      holds: `${HIGH_WATERMARK} < logEndOffset("orders-0", 2) && ${HIGH_WATERMARK} > 0 && highWatermark("orders-0", 2) == ${HIGH_WATERMARK}`,
      at: 'high-watermark:orders-0@b2',
      reveals: ['disk'],
    },
    {
      en: 'Broker 1 continued alone, and its log end offset is now {logEndOffset("orders-0", 1)}.',
      ko: '브로커 1은 혼자 쓰기를 받았고, 지금 로그 끝 오프셋은 {logEndOffset("orders-0", 1)}입니다.',
      holds: 'leader("orders-0") == 1 && logEndOffset("orders-0", 1) > logEndOffset("orders-0", 2) + 5',
      at: 'orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 2 restarts. From which offset does it fetch?',
      ko: '브로커 2가 다시 시작합니다. 어느 오프셋부터 레코드를 가져갈까요?',
    },
    answers: [
      {
        en: 'From 0, the start of the leader’s log',
        ko: '리더 로그의 시작 오프셋인 0부터',
        holds: `${FETCHED_FROM} == 0`,
        reply: {
          en: `A crash does not invalidate the log. Broker 2 verified its log, kept it and fetched from offset {${FETCHED_FROM}}.`,
          ko: `비정상 종료되었다고 로그를 못 쓰게 되지는 않습니다. 브로커 2는 로그를 검사해 그대로 두고, {${FETCHED_FROM}}부터 가져갔습니다.`,
          holds: `${FETCHED_FROM} > 0`,
          at: 'orders-0@b2',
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
          at: 'orders-0@b2',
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
          at: 'orders-0@b2',
        },
      },
    ],
  },
  task: {
    en: 'Bring broker 2 back into the ISR.',
    ko: '브로커 2를 ISR로 돌려놓으세요.',
    goals: [{ en: 'Broker 2 has rejoined the ISR', ko: '브로커 2가 ISR에 돌아왔다', when: 'has(isr("orders-0"), 2)' }],
    hints: [
      { en: 'Broker 2 needs only its own files and the leader.', ko: '자기 파일과 리더만 있으면 됩니다.' },
      {
        en: 'Click broker 2 and choose “Restart”. To read its checkpoints first, choose “Show its disk”.',
        ko: '브로커 2를 누르고 ‘재시작’을 고르세요. 그 전에 같은 메뉴의 ‘디스크 보기’에서 파일 내용을 볼 수 있습니다.',
      },
    ],
  },
  solution: [{ command: { type: 'start', machine: 'b2' } }],
  explanation: [
    {
      en: `The checkpoint only set the initial high watermark, {first("${RISES}", "previous")}. The records above it stayed in the log.`,
      ko: `체크포인트는 하이워터마크의 초깃값인 {first("${RISES}", "previous")}만 알려 주었습니다. 그 위의 레코드도 로그에 그대로 남았습니다.`,
      holds: `first("${RISES}", "previous") == opening(${HIGH_WATERMARK})`,
      at: 'high-watermark:orders-0@b2',
      replay: {
        until: `firstAt("${RISES}") - 0.01`,
        shows: `highWatermark("orders-0", 2) == opening(${HIGH_WATERMARK})`,
      },
    },
    {
      en: 'A second file, recovery-point-offset-checkpoint, contained {opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint"))}. Records from that offset on might not have been flushed, so the broker verified them after the crash.',
      ko: '옆에 있는 recovery-point-offset-checkpoint에는 {opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint"))}(이)라고 적혀 있었습니다. 그 뒤로는 디스크에 모두 쓰였다고 장담할 수 없어서, 브로커는 거기서부터 로그를 검사했습니다.',
      holds:
        'opening(checkpoint("orders-0", 2, "recovery-point-offset-checkpoint")) >= 0 && count("LogRecovered topic=orders brokerId=2") > 0',
      at: 'unflushed:orders-0@b2',
    },
    {
      en: 'The leader epoch is a number that increases with each new leader. leader-epoch-checkpoint stores the first offset of each leader epoch, which lets a follower detect a diverged log.',
      ko: '리더 에포크는 리더가 바뀔 때마다 커지는 번호입니다. leader-epoch-checkpoint에는 리더 에포크별 시작 오프셋이 적혀 있고, 팔로워는 이것으로 로그 불일치를 찾아냅니다.',
      general: true,
      at: 'b2',
      reveals: ['epochs'],
    },
  ],
  remember: {
    en: 'The log stores the records. Checkpoint files store how far they were committed and flushed, and where each leader epoch began.',
    ko: '레코드는 로그에 저장됩니다. 어디까지 커밋되고 디스크에 쓰였는지, 리더 에포크가 어디서 시작했는지는 체크포인트 파일에 저장됩니다.',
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
