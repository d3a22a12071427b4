import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move, Statement } from '../../format/lesson.ts';

const FOR_SIZE = ['gzip', 'zstd'] as const;
const FOR_SPEED = ['lz4', 'snappy'] as const;
const CODECS = [...FOR_SIZE, ...FOR_SPEED] as const;
type Codec = (typeof CODECS)[number];

const PATHS = ['/orders', '/orders/17', '/cart', '/checkout', '/login'] as const;
/** Web server log lines, used by the solution and as the default text. */
const SAMPLE = Array.from(
  { length: 24 },
  (_, i) =>
    `10.0.${i % 4}.${(i * 37) % 200} - - [14/Nov/2023:22:13:${i + 10} +0000] "GET ${PATHS[(i * 3) % 5] ?? '/'} HTTP/1.1" 200 ${1000 + ((i * 1319) % 9000)}`,
);
const ENOUGH = 20;

const hasSent = (codec: Codec): string => `acknowledged("${codec}") >= ${ENOUGH}`;
const left = (codec: Codec): string => `shrunkTo("${codec}")`;
const SHRUNK = `(${CODECS.map((codec) => `${left(codec)} < 1`).join(' || ')})`;
/** A size-oriented codec produced fewer bytes than a speed-oriented one. */
const DIFFERS = `(${FOR_SIZE.flatMap((small) => FOR_SPEED.map((fast) => `${left(small)} < ${left(fast)}`)).join(' || ')})`;

function producerBy(codec: Codec): ClusterSpec['producers'][number] {
  const configs = { 'compression.type': codec, 'linger.ms': '10000' };
  return { name: codec, config: { configs, topic: `by-${codec}`, recordsPerSecond: 0, keyCount: 0, valueBytes: 24 } };
}

function replay(codec: Codec): Move {
  return { command: { type: 'alterProducer', client: codec, workload: { lines: SAMPLE, recordsPerSecond: 1 } } };
}

function resultOf(codec: Codec): Statement {
  const [percent, micros] = [`{round(${left(codec)} * 100)}`, `{round(codecMicros("${codec}"))}`];
  return {
    en: `${codec} left ${percent} % of your text, for ${micros} microseconds of work a KiB.`,
    ko: `${codec}: 텍스트의 ${percent}%가 남았고, 1KiB에 CPU를 ${micros}마이크로초 썼습니다.`,
    holds: hasSent(codec),
    at: codec,
  };
}

export const codecs: Lesson = {
  format: 1,
  id: 'codecs',
  title: { en: 'Four codecs on your own text', ko: '내 텍스트로 비교하는 압축 코덱' },
  question: { en: 'Which compression.type shall I take?', ko: 'compression.type은 무엇으로 해야 할까요?' },
  run: {
    seed: 27,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }],
      topics: CODECS.map((codec) => ({ topic: `by-${codec}`, partitionCount: 1, replicationFactor: 1 })),
      producers: CODECS.map(producerBy),
      consumers: [],
    }),
    commands: [],
    openMs: 30_000,
    speed: 5,
  },
  situation: [
    {
      en: 'Four producers wait for a text. Each is named after its codec, and has a topic of its own.',
      ko: '프로듀서 넷이 텍스트를 기다립니다. 이름이 곧 압축 코덱이고, 토픽도 하나씩 따로 있습니다.',
      holds: 'acknowledged("gzip") + acknowledged("zstd") + acknowledged("lz4") + acknowledged("snappy") == 0',
      at: 'gzip',
    },
    {
      en: 'A codec works on a whole batch. Here a batch gathers lines for {setting("gzip", "linger.ms") / 1000} seconds.',
      ko: '압축은 배치 단위로 합니다. 여기서는 배치 하나가 {setting("gzip", "linger.ms") / 1000}초 동안 줄을 모읍니다.',
      holds: CODECS.map((codec) => `setting("${codec}", "linger.ms") == setting("gzip", "linger.ms")`).join(' && '),
      at: 'lz4',
    },
  ],
  prediction: {
    question: {
      en: 'The same text goes to a producer with gzip or zstd, and to one with lz4 or snappy. What is left of it?',
      ko: '같은 텍스트를 gzip이나 zstd 프로듀서에도, lz4나 snappy 프로듀서에도 줍니다. 크기가 어떻게 될까요?',
    },
    answers: [
      {
        en: 'All of it: only the broker compresses',
        ko: '그대로다. 압축은 브로커가 한다',
        holds: `!${SHRUNK}`,
        reply: {
          en: 'The producer compresses, and the broker keeps the batches as they come. Click a producer: its details tell what its codec left.',
          ko: '압축은 프로듀서가 하고, 브로커는 배치를 받은 그대로 저장합니다. 프로듀서를 눌러 자세히 보면 코덱이 얼마나 줄였는지 나옵니다.',
          holds: SHRUNK,
          at: 'gzip',
        },
      },
      {
        en: 'Equally much: they all find the same repetitions',
        ko: '모두 비슷하다. 찾아내는 반복이 같으니까',
        holds: `${SHRUNK} && !${DIFFERS}`,
        reply: {
          en: 'gzip and zstd also write frequent letters in fewer bits; lz4 and snappy save that work. Compare what the producers left of the same text.',
          ko: 'gzip과 zstd는 자주 나오는 글자를 더 적은 비트로 쓰지만, lz4와 snappy는 그 일을 건너뜁니다. 같은 텍스트가 프로듀서마다 얼마나 남았는지 비교해 보세요.',
          holds: DIFFERS,
          at: 'lz4',
        },
      },
      {
        en: 'Less with gzip or zstd, for more work',
        ko: 'gzip이나 zstd가 더 작다. 대신 일을 더 한다',
        holds: `${SHRUNK} && ${DIFFERS}`,
        reply: {
          en: 'That is what happened. Whether the bytes are worth the work depends on what you are short of.',
          ko: '그대로 되었습니다. 바이트를 아낄지 CPU를 아낄지는 무엇이 모자란지에 달려 있습니다.',
          holds: DIFFERS,
          at: 'gzip',
        },
      },
    ],
  },
  task: {
    en: `Give a text of your own, at least ${ENOUGH} lines, to one producer of each kind.`,
    ko: `${ENOUGH}줄 이상인 내 텍스트를 gzip과 zstd 중 하나, lz4와 snappy 중 하나에 주세요.`,
    goals: [
      {
        en: `gzip or zstd has sent ${ENOUGH} lines`,
        ko: `gzip이나 zstd가 ${ENOUGH}줄을 보낸다`,
        when: FOR_SIZE.map(hasSent).join(' || '),
      },
      {
        en: `lz4 or snappy has sent ${ENOUGH} lines`,
        ko: `lz4나 snappy가 ${ENOUGH}줄을 보낸다`,
        when: FOR_SPEED.map(hasSent).join(' || '),
      },
    ],
    hints: [
      {
        en: 'Copy some lines of a log, a table or an article. A producer can replay them, one record a line.',
        ko: '로그나 표, 기사에서 몇 줄을 복사하세요. 프로듀서는 한 줄을 레코드 하나로 보낼 수 있습니다.',
      },
      {
        en: 'Click gzip, choose “Look inside”, paste the text under “Lines to replay”, and press “Replay them”. Do the same with lz4.',
        ko: 'gzip을 누르고 ‘내부 보기’를 고르세요. ‘재생할 텍스트’에 붙여넣고 ‘재생’을 누른 다음, lz4에서도 똑같이 하세요.',
      },
    ],
  },
  solution: CODECS.map(replay),
  explanation: [
    ...CODECS.map(resultOf),
    {
      en: 'What the producer saves once is saved on each cable and each disk: followers and consumers get the same compressed batch.',
      ko: '프로듀서가 한 번 줄인 만큼 모든 네트워크와 모든 디스크에서 아낍니다. 팔로워도 컨슈머도 압축된 배치를 그대로 받습니다.',
      general: true,
      at: 'b1',
    },
  ],
  remember: {
    en: 'gzip and zstd for size, lz4 and snappy for speed: your own text tells which of them pays.',
    ko: '크기는 gzip과 zstd, 속도는 lz4와 snappy입니다. 어느 쪽이 이득인지는 내 데이터로 재 봐야 압니다.',
  },
  simplified: {
    en: 'The bytes are real. Processor time comes from a table of usual speeds, the same for every text.',
    ko: '바이트 수는 실제로 압축한 결과입니다. CPU 시간은 코덱별 일반 속도표로 계산하므로 어떤 텍스트든 같습니다.',
  },
  documentation: ['compression.type', 'linger.ms', 'Design: End-to-end Batch Compression'],
};
