import type { Scenario } from '../../engine/world/scenario.ts';
import { threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { builtIn } from './built-in.ts';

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
export const compressionRace: Scenario = builtIn(() => ({
  format: 1,
  name: 'compression-race',
  title: { en: 'Comparing compression codecs', ko: '압축 코덱 비교' },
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
  cues: {
    sending: { event: 'RecordsAppended' },
    end: { after: 'sending', afterMs: 65_000, notBeforeMs: 90_000 },
  },
  commands: [],
  ...story({
    summary: {
      en: 'Five producers send the same data uncompressed and with gzip, snappy, lz4 and zstd.',
      ko: '프로듀서 5개가 같은 데이터를 압축 없이, 그리고 gzip, snappy, lz4, zstd로 보냅니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Five producers send the same web server log, each to its own topic. One does not compress it; the others use gzip, snappy, lz4 and zstd.',
          ko: '프로듀서 5개가 같은 웹 서버 로그를 각자의 토픽으로 보냅니다. 하나는 압축하지 않고, 나머지는 gzip, snappy, lz4, zstd를 사용합니다.',
        },
      },
      {
        at: {
          when: "first('SegmentRolled topic=lines-none', 'baseOffset') > 100 && first('SegmentRolled topic=lines-none', 'baseOffset') < 200",
          afterMs: 3000,
        },
        text: {
          en: 'The uncompressed topic has filled a 16 KiB segment with fewer than 200 records. A codec compresses a whole batch, and brokers store the compressed bytes unchanged.',
          ko: '압축하지 않은 토픽은 200개가 안 되는 레코드로 16KiB 세그먼트를 채웠습니다. 코덱은 배치 전체를 압축하고, 브로커는 압축된 바이트를 그대로 저장합니다.',
        },
      },
      {
        at: {
          when: "first('SegmentRolled topic=lines-snappy', 'baseOffset') > 400 && first('SegmentRolled topic=lines-lz4', 'baseOffset') > 400",
        },
        text: {
          en: 'With snappy and lz4, more than 400 records fit in the first segment.',
          ko: 'snappy와 lz4에서는 첫 세그먼트에 레코드가 400개 넘게 들어갑니다.',
        },
      },
      {
        at: {
          after: 'sending',
          when: "first('SegmentRolled topic=lines-gzip', 'baseOffset') > 600 && first('SegmentRolled topic=lines-zstd', 'baseOffset') > 600",
        },
        pauses: true,
        text: {
          en: 'gzip and zstd each fit more than 600 records in a segment. Open a producer in the Inspector to see its ratio and CPU cost.',
          ko: 'gzip과 zstd는 세그먼트 하나에 레코드를 600개 넘게 담습니다. 인스펙터에서 프로듀서를 열면 압축률과 CPU 비용을 볼 수 있습니다.',
        },
      },
    ],
  }),
  claims: [
    ...CODECS.map((codec) => ({ type: 'acknowledged', at: 'end', client: codec, acks: -1, atLeast: 900 }) as const),
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentRolled',
      where: { topic: 'lines-none', brokerId: 1 },
      atLeast: 6,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentRolled',
      where: { topic: 'lines-snappy', brokerId: 1 },
      atLeast: 1,
      atMost: 4,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentRolled',
      where: { topic: 'lines-lz4', brokerId: 1 },
      atLeast: 1,
      atMost: 4,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentRolled',
      where: { topic: 'lines-gzip', brokerId: 1 },
      atMost: 2,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentRolled',
      where: { topic: 'lines-zstd', brokerId: 1 },
      atMost: 2,
    },
    ...CODECS.map((codec) => ({ type: 'logsAgree', at: 'end', topic: `lines-${codec}`, partition: 0 }) as const),
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
