import { COMPRESS_NS_PER_KIB } from '../../../engine/client/producer/compression.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move, Statement } from '../../format/lesson.ts';
import type { StageLook } from '../../format/stage-look.ts';

const FOR_SIZE = ['gzip', 'zstd'] as const;
const FOR_SPEED = ['lz4', 'snappy'] as const;
const CODECS = [...FOR_SIZE, ...FOR_SPEED] as const;
type Codec = (typeof CODECS)[number];

const PATHS = ['/orders', '/orders/17', '/cart', '/checkout', '/login'] as const;
/** Web server log lines, which the solution sends. */
const SAMPLE = Array.from(
  { length: 24 },
  (_, i) =>
    `10.0.${i % 4}.${(i * 37) % 200} - - [14/Nov/2023:22:13:${i + 10} +0000] "GET ${PATHS[(i * 3) % 5] ?? '/'} HTTP/1.1" 200 ${1000 + ((i * 1319) % 9000)}`,
);
const ENOUGH = 20;
/** The comparison gives the answer away, so it appears only after the prediction. */
const COMPARISON: StageLook = { stage: 'producer', producer: 'gzip', codecs: 'logs' };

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

/** Its figures are those of the moment when the goals were reached, so the stage returns to that moment. */
function resultOf(codec: Codec): Statement {
  const [percent, micros] = [`{round(${left(codec)} * 100)}`, COMPRESS_NS_PER_KIB[codec] / 1000];
  return {
    en: `In this run, ${codec} compressed your text to ${percent}% of its size. It needs about ${micros} microseconds of CPU time per KiB.`,
    ko: `이번 실행에서 ${codec} 코덱은 텍스트를 원래 크기의 ${percent}%로 압축했습니다. CPU 시간은 KiB당 약 ${micros}마이크로초가 듭니다.`,
    holds: `${hasSent(codec)} && setting("${codec}", "compression.type") == "${codec}"`,
    at: `codec:${codec}`,
    look: COMPARISON,
    replay: { from: 'now()', until: 'now()', shows: hasSent(codec) },
  };
}

export const codecs: Lesson = {
  format: 1,
  id: 'codecs',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Comparing four compression codecs', ko: '내 텍스트로 비교하는 압축 코덱' },
  question: { en: 'Which compression.type should I use?', ko: 'compression.type은 무엇으로 해야 할까요?' },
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
    open: { when: 'count("BecameLeader") >= 4', afterMs: 6000 },
    speed: 5,
  },
  showsCode: ['gzip', 'zstd', 'lz4', 'snappy'],
  reveals: ['producers'],
  situation: [
    {
      en: 'The shop’s access logs are filling the broker’s disk, so you want to compress them. Kafka offers four algorithms, called codecs. Each of these producers is named after the one that it uses.',
      ko: '쇼핑몰의 접속 로그가 브로커 디스크를 채우고 있어 압축하려고 합니다. 카프카가 지원하는 압축 알고리즘, 즉 코덱은 네 가지입니다. 여기 있는 프로듀서의 이름이 각자 쓰는 코덱입니다.',
      holds: 'acknowledged("gzip") + acknowledged("zstd") + acknowledged("lz4") + acknowledged("snappy") == 0',
      at: 'gzip',
    },
    {
      en: 'A codec compresses a whole batch at a time. Here, each batch collects lines for {setting("gzip", "linger.ms") / 1000} seconds.',
      ko: '압축은 배치 단위로 합니다. 여기서는 배치 하나가 {setting("gzip", "linger.ms") / 1000}초 동안 줄을 모읍니다.',
      holds: CODECS.map((codec) => `setting("${codec}", "linger.ms") == setting("gzip", "linger.ms")`).join(' && '),
      at: 'batches:gzip',
      look: { stage: 'producer', producer: 'gzip' },
    },
  ],
  prediction: {
    question: {
      en: 'You give all four producers the same text. How do the batches that they send compare?',
      ko: '네 프로듀서에 같은 텍스트를 줍니다. 각자 보내는 배치의 크기는 어떨까요?',
    },
    answers: [
      {
        en: 'They keep their size until the broker',
        ko: '브로커에 닿기 전에는 줄지 않는다',
        holds: `!${SHRUNK}`,
        reply: {
          en: 'The producer compresses, and the broker stores the batches as they arrive. The column “In this run” shows how far each producer’s records shrank.',
          ko: '압축은 프로듀서가 하고, 브로커는 배치를 받은 그대로 저장합니다. ‘이번 실행’ 열에 각 프로듀서의 레코드가 얼마나 줄었는지 나옵니다.',
          holds: SHRUNK,
          at: 'codec:gzip',
        },
      },
      {
        en: 'They shrink by about the same amount',
        ko: '어느 코덱이든 비슷하게 줄어든다',
        holds: `${SHRUNK} && !${DIFFERS}`,
        reply: {
          en: 'gzip and zstd also encode frequent bytes in fewer bits, a step that lz4 and snappy skip. Compare the bars under “In this run”.',
          ko: 'gzip과 zstd는 자주 나오는 글자를 더 적은 비트로 쓰지만, lz4와 snappy는 그 일을 건너뜁니다. ‘이번 실행’ 열의 막대를 비교해 보세요.',
          holds: DIFFERS,
          at: 'codec:lz4',
        },
      },
      {
        en: 'They shrink further with gzip and zstd',
        ko: 'gzip과 zstd 쪽이 더 많이 줄어든다',
        holds: `${SHRUNK} && ${DIFFERS}`,
        reply: {
          en: 'Correct. They pay for it with CPU time, so the better choice depends on your bottleneck.',
          ko: '맞습니다. 대신 CPU 시간을 더 쓰므로 어느 쪽이 나은지는 병목이 어디냐에 달려 있습니다.',
          holds: DIFFERS,
          at: 'codec:gzip',
        },
      },
    ],
  },
  task: {
    en: `Find out which codec suits your own text. Have gzip or zstd send at least ${ENOUGH} lines, and lz4 or snappy the same lines. The results appear under “In this run”.`,
    ko: `내 텍스트에는 어느 코덱이 맞는지 알아보세요. gzip이나 zstd로 ${ENOUGH}줄 이상을 보내고, lz4나 snappy로도 같은 줄을 보내세요. 결과는 ‘이번 실행’ 열에 나옵니다.`,
    showsActions: true,
    look: COMPARISON,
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
        en: 'Copy some lines from a log, a table or an article. A producer can send each line as one record.',
        ko: '로그나 표, 기사에서 몇 줄을 복사하세요. 프로듀서는 한 줄을 레코드 하나로 보낼 수 있습니다.',
      },
      {
        en: 'Click “Configure gzip”, paste the text under “Lines to replay” and click “Replay lines”. Do the same for lz4.',
        ko: '‘gzip 설정’을 누르세요. ‘재생할 텍스트’에 붙여넣고 ‘재생’을 누른 다음, lz4에서도 똑같이 하세요.',
      },
    ],
  },
  solution: CODECS.map(replay),
  explanation: [
    ...CODECS.map(resultOf),
    {
      en: 'A codec looks for repetition within one batch. This log line alone does not shrink at all, while a full batch shrinks to a fraction of its size.',
      ko: '코덱은 배치 하나 안에서 반복을 찾습니다. 이 로그 한 줄만으로는 전혀 줄지 않지만, 가득 찬 배치는 몇 분의 일로 줄어듭니다.',
      general: true,
      at: 'codec:gzip',
      // A look of its own brings the log lines back if the learner has chosen another tab.
      look: { ...COMPARISON },
    },
    {
      en: 'The empty part of an outline is saved on every network link and disk, because followers and consumers receive the same compressed batch.',
      ko: '점선 안의 빈 부분만큼 모든 네트워크와 모든 디스크에서 아낍니다. 팔로워도 컨슈머도 압축된 배치를 그대로 받습니다.',
      general: true,
      at: 'codec:zstd',
    },
  ],
  remember: {
    en: 'gzip and zstd favor size, while lz4 and snappy favor speed. Measure with your own data before you choose.',
    ko: '크기는 gzip과 zstd, 속도는 lz4와 snappy입니다. 어느 쪽이 이득인지는 내 데이터로 재 봐야 압니다.',
  },
  production: {
    en: 'Start with lz4, or with zstd if disk and network cost you more than CPU. Leave the topic’s compression.type at producer, because a different codec there makes the broker compress each batch again. The lesson “Compression trades CPU for network” tries codecs under load.',
    ko: 'lz4로 시작하되, CPU보다 디스크와 네트워크가 비싸다면 zstd를 쓰세요. 토픽의 compression.type은 producer로 두세요. 다른 코덱을 지정하면 브로커가 배치마다 다시 압축합니다. 부하 속에서는 레슨 ‘압축은 CPU로 네트워크를 아낀다’에서 비교합니다.',
    configs: [
      { of: 'producer', name: 'compression.type', value: 'lz4', default: 'none' },
      { of: 'topic', name: 'compression.type', default: 'producer' },
    ],
    metrics: ['compression-rate-avg'],
    link: '41/configuration/producer-configs/#producerconfigs_compression.type',
  },
  simplified: {
    en: 'The sizes come from actually compressing your text. CPU time is estimated from typical codec speeds and does not depend on the text.',
    ko: '바이트 수는 실제로 압축한 결과입니다. CPU 시간은 코덱별 일반 속도표로 계산하므로 어떤 텍스트든 같습니다.',
  },
  documentation: ['compression.type', 'linger.ms', 'Design: End-to-end Batch Compression'],
};
