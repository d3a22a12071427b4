import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const prices0 = { topic: 'prices', partition: 0 } as const;
const clicks0 = { topic: 'clicks', partition: 0 } as const;

function price(
  delayMs: number,
  key: string,
  value: string | null,
): { delayMs: number; command: TimedCommand['command'] } {
  return { delayMs, command: { type: 'produce', client: 'prices', topic: 'prices', partition: 0, key, value } };
}

/** Repeatedly updates the prices of five items, one of which is eventually deleted. */
function prices(): readonly Cued<TimedCommand>[] {
  const updates = Array.from({ length: 60 }, (_, i) => price(i * 1200, `thing-${i % 5}`, `${i % 5} costs ${10 + i}`));
  return [...updates, price(500, 'relic', 'relic costs 7'), price(10_500, 'relic', null)]
    .toSorted((a, b) => a.delayMs - b.delayMs)
    .map(({ delayMs, command }) => ({ at: after('ready', delayMs), command }));
}

/** Removes old records by retention time in one topic and by compaction in the other. */
export const compaction: Scenario = builtIn(() => ({
  format: 1,
  name: 'compaction',
  title: { en: 'Retention and compaction', ko: '보존 기간과 컴팩션' },
  seed: 6,
  cluster: threeBrokers({
    topics: [
      {
        topic: 'prices',
        partitionCount: 1,
        replicationFactor: 3,
        configs: {
          'cleanup.policy': 'compact',
          'segment.bytes': '600',
          'min.cleanable.dirty.ratio': '0.3',
          'delete.retention.ms': '12000',
        },
        assignment: { 0: [1, 2, 3] },
      },
      {
        topic: 'clicks',
        partitionCount: 1,
        replicationFactor: 3,
        configs: { 'retention.ms': '15000', 'segment.bytes': '1000' },
        assignment: { 0: [2, 3, 1] },
      },
    ],
    producers: [
      { name: 'prices', config: manualProducer('prices', { acks: 'all' }) },
      {
        name: 'clicks',
        config: { configs: { acks: 'all' }, topic: 'clicks', recordsPerSecond: 3, keyCount: 0, valueBytes: 24 },
      },
    ],
    consumers: [{ name: 'consumer-1', config: consumerOf('clicks') }],
  }),
  cues: {
    ready: { event: 'BecameLeader topic=prices', notBeforeMs: 20_500 },
    end: { after: 'ready', afterMs: 79_500 },
  },
  commands: prices(),
  ...story({
    summary: {
      en: 'One topic deletes old segments, and another keeps only the latest record of each key.',
      ko: '한 토픽은 오래된 세그먼트를 삭제하고, 다른 토픽은 키마다 최신 레코드만 남깁니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'A log is stored in files called segments. The topic “clicks” keeps records for 15 seconds (retention.ms), and “prices” is compacted.',
          ko: '로그는 세그먼트라는 파일에 저장됩니다. 토픽 “clicks”는 레코드를 15초 동안 보존하고(retention.ms), “prices”는 컴팩션을 사용합니다.',
        },
      },
      {
        at: { event: 'LogCleaned brokerId=1' },
        pauses: true,
        text: {
          en: 'The log cleaner has compacted a segment of “prices”: it removed the records whose keys have newer ones. Offsets never change, so the log now has gaps.',
          ko: '로그 클리너가 “prices”의 세그먼트를 컴팩션했습니다. 같은 키에 더 새로운 레코드가 있는 레코드를 제거했습니다. 오프셋은 바뀌지 않으므로 로그에 빈 구간이 생깁니다.',
        },
      },
      {
        at: { event: 'LogCleaned brokerId=1 tombstones=1' },
        text: {
          en: 'A record with a null value is a tombstone. It has deleted the key “relic”, and stays for delete.retention.ms so that slow consumers see it.',
          ko: '값이 null인 레코드는 툼스톤입니다. 툼스톤이 키 “relic”을 삭제했고, 느린 컨슈머도 볼 수 있도록 delete.retention.ms 동안 남습니다.',
        },
      },
      {
        at: { event: 'SegmentsDeleted topic=clicks', when: 'now() > 5' },
        text: {
          en: 'Every record in the first segment of “clicks” is older than 15 seconds, so the whole segment is deleted. The log no longer starts at offset 0.',
          ko: '“clicks” 첫 세그먼트의 레코드가 모두 15초보다 오래되어 세그먼트 전체가 삭제됩니다. 로그는 이제 오프셋 0에서 시작하지 않습니다.',
        },
      },
      {
        at: { event: 'LogCleaned brokerId=1 tombstones=0', when: 'now() > 5' },
        text: {
          en: 'A later compaction removes the tombstone too. To see the segments, choose “Show its disk” in a broker’s menu.',
          ko: '이후의 컴팩션에서 툼스톤도 제거됩니다. 세그먼트를 보려면 브로커의 메뉴에서 ‘디스크 보기’를 고르세요.',
        },
      },
    ],
  }),
  claims: [
    { type: 'acknowledged', at: after('ready', 12_000), topic: 'prices', acks: -1, atLeast: 8 },
    { type: 'traceCount', at: 'end', event: 'LogCleaned', where: { ...prices0, brokerId: 1 }, atLeast: 3 },
    { type: 'traceCount', at: 'end', event: 'LogCleaned', where: { ...prices0, brokerId: 2 }, atLeast: 3 },
    { type: 'traceCount', at: 'end', event: 'LogCleaned', where: { ...prices0, brokerId: 3 }, atLeast: 3 },
    // The tombstone survives one cleaning and is then removed, like the record that it deleted.
    {
      type: 'traceCount',
      at: 'end',
      event: 'LogCleaned',
      where: { ...prices0, brokerId: 1, tombstones: 1 },
      atLeast: 1,
    },
    { type: 'recordLost', at: 'end', ...prices0, value: 'relic costs 7' },
    { type: 'recordLost', at: 'end', ...prices0, value: '0 costs 10' },
    { type: 'logsAgree', at: 'end', ...prices0 },
    { type: 'traceCount', at: 'end', event: 'LogCleaned', where: clicks0, atMost: 0 },
    {
      type: 'traceCount',
      at: 'end',
      event: 'SegmentsDeleted',
      where: { ...clicks0, brokerId: 2, reason: 'retention.ms' },
      atLeast: 3,
    },
    { type: 'traceCount', at: 'end', event: 'SegmentsDeleted', where: prices0, atMost: 0 },
    { type: 'consumed', at: 'end', ...clicks0, client: 'consumer-1', atLeast: 100 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
