import type { Scenario } from '../../engine/world/scenario.ts';
import { threeBrokers } from '../format/building-blocks.ts';

const END_MS = 90_000;
const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

/** Returns repetitive web server log lines. */
function logLines(): readonly string[] {
  const paths = ['/orders', '/orders/17', '/cart', '/checkout', '/login', '/static/app.js', '/api/v1/items?page=2'];
  return Array.from({ length: 2000 }, (_, i) => {
    const path = paths[(i * 5 + Math.floor(i / 7)) % paths.length] ?? '/';
    const status = i % 23 === 0 ? 404 : 200;
    return `10.0.${i % 4}.${(i * 37) % 200} - - [14/Nov/2023:22:${String(13 + Math.floor(i / 60)).padStart(2, '0')}:${String(i % 60).padStart(2, '0')} +0000] "GET ${path} HTTP/1.1" ${status} ${1000 + ((i * 131) % 9000)}`;
  });
}

const LINES = logLines();

/**
 * Five producers send the same lines to separate topics with different codecs, so that the log sizes can be compared.
 */
export const compressionRace: Scenario = {
  format: 1,
  name: 'compression-race',
  title: { en: 'A race of codecs', ko: '압축 코덱 경주' },
  seed: 5,
  cluster: threeBrokers({
    topics: CODECS.map((codec) => ({
      topic: `lines-${codec}`,
      partitionCount: 1,
      replicationFactor: 2,
      // Segments are small, so that the file count reflects the size.
      configs: { 'segment.bytes': '16384' },
      assignment: { 0: [1, 2] },
    })),
    producers: CODECS.map((codec) => ({
      name: codec,
      config: {
        configs: { 'compression.type': codec, 'linger.ms': '2000' },
        topic: `lines-${codec}`,
        recordsPerSecond: 20,
        keyCount: 0,
        valueBytes: 0,
        lines: LINES,
      },
    })),
    consumers: [],
  }),
  commands: [],
  text: {
    en: [
      'Five producers send the same lines of a web server’s log, twenty a second, each to a topic of its own. One sends them as they are; the others compress by gzip, snappy, lz4 and zstd.',
      'A codec works on a whole batch, so it finds what one line has in common with the next. The longer a batch lingers, the more there is to find: here two seconds.',
      'Brokers store the compressed bytes unchanged, and followers and consumers fetch them that way, so compressing once saves network and disk everywhere. A segment here holds 16 KiB, so the number of files in each log shows which codec is ahead.',
      'Open a producer: it tells what its codec made of the bytes, and what that costs a processor. gzip and zstd make the least of them, gzip with the most work.',
    ].join('\n\n'),
    ko: [
      '프로듀서 다섯이 같은 웹 서버 로그를 1초에 스무 줄씩 각자의 토픽으로 보냅니다. 하나는 그대로 보내고, 나머지는 gzip, snappy, lz4, zstd로 압축합니다.',
      '압축은 배치 단위로 합니다. 그래서 한 줄과 다음 줄에 겹치는 부분을 찾아낼 수 있습니다. 배치가 오래 기다릴수록 겹치는 것이 많아집니다. 여기서는 2초를 기다립니다.',
      '브로커는 받은 바이트를 그대로 저장하고, 팔로워도 그대로 복제하고, 컨슈머도 그대로 받습니다. 프로듀서가 한 번 들인 수고로 모든 네트워크와 모든 디스크에서 아낍니다. 여기서는 세그먼트가 16KiB라 로그의 파일 수만 봐도 누가 앞서는지 보입니다.',
      '프로듀서를 열어 보세요. 코덱이 바이트를 얼마나 줄였고 CPU를 얼마나 쓰는지 보여 줍니다. gzip과 zstd가 가장 작게 만들고, 일은 gzip이 가장 많이 합니다.',
    ].join('\n\n'),
  },
  claims: [
    ...CODECS.map((codec) => ({ type: 'acknowledged', atMs: END_MS, client: codec, acks: -1, atLeast: 900 }) as const),
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'SegmentRolled',
      where: { topic: 'lines-none', brokerId: 1 },
      atLeast: 6,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'SegmentRolled',
      where: { topic: 'lines-snappy', brokerId: 1 },
      atLeast: 1,
      atMost: 4,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'SegmentRolled',
      where: { topic: 'lines-lz4', brokerId: 1 },
      atLeast: 1,
      atMost: 4,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'SegmentRolled',
      where: { topic: 'lines-gzip', brokerId: 1 },
      atMost: 2,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'SegmentRolled',
      where: { topic: 'lines-zstd', brokerId: 1 },
      atMost: 2,
    },
    ...CODECS.map((codec) => ({ type: 'logsAgree', atMs: END_MS, topic: `lines-${codec}`, partition: 0 }) as const),
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
