import { expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import type { Listing } from '../projection/clients/consumer-listing.ts';
import { lessonExcerpts } from '../testing/lesson-excerpts.ts';
import { atLeastOnce } from './course/applications/at-least-once.ts';
import { APPLICATION_CHAPTERS } from './course/applications/chapters.ts';
import { hotKey } from './course/applications/hot-key.ts';
import { showsCodeErrors } from './shown-code.ts';

/** What each lesson's listings contain at the opening and, if that changes, after the solution. `>` marks the running line. */
const EXPECTED: Readonly<Record<string, readonly [RegExp, ...RegExp[]]>> = {
  'find-the-leader': [/"kafka-1:9092"/, /"kafka-1:9092,kafka-2:9092,kafka-3:9092"/],
  'kafka-in-docker': [/"localhost:9092".*send.*"kafka:9092".*poll/],
  'what-send-promises': [/"delivery.timeout.ms", "10000"/, /"delivery.timeout.ms", "120000"/],
  batches: [/"linger.ms", "0"/, /"linger.ms", "5000"/],
  codecs: [/"gzip".*"zstd".*"lz4".*"snappy"/],
  'record-too-large': [/"max.request.size", "4000"/],
  'idempotent-producer': [/"enable.idempotence", "false"/, /"enable.idempotence", "true"/],
  'at-least-once': [/commitSync.* >process/, /process.*commitSync/],
  'offset-reset': [/"earliest".* var records/, /"earliest".* >var records/],
  'poison-record': [/tryProcess.*consumer.seek/],
  'records-without-a-key': [/"orders", null,/, /"hana".*"orders", key,/],
  'growing-moves-keys': [/"cairo"/],
  'how-many-partitions': [/"auto.offset.reset", "earliest"/],
  'hot-key': [/"seoul"/, /"hana"/],
  'rebalance-who-stops': [/RangeAssignor.*CooperativeStickyAssignor/],
  'static-membership': [/"group.instance.id", "pod-1"/],
  'consumer-protocol': [/"group.protocol", "consumer"/],
  'read-committed': [/"read_committed".*"checkout".*beginTransaction.*abortTransaction/],
  'offsets-are-not-a-count': [/beginTransaction.*send.*commitTransaction/],
  'exactly-once': [/producerProps.put."transactional.id".* >producer.sendOffsets/, / producer.sendOffsets/],
  'share-group': [/"share.acknowledgement.mode", "explicit".*KafkaShareConsumer.*acknowledge/],
  'acquisition-lock': [/ >AcknowledgeType/, / AcknowledgeType/],
  'delivery-limit': [/"explicit".*acknowledge/],
};

const NEEDED_CONFIGS = [
  ['acknowledge(', '"share.acknowledgement.mode", "explicit"'],
  ['Transaction(', '"transactional.id"'],
  ['commitSync(', '"enable.auto.commit", "false"'],
] as const;

function textOf(listings: readonly Listing[]): string {
  return listings
    .flatMap(({ lines, line }) => lines.map(({ text }, i) => (i + 1 === line ? `>${text}` : text)))
    .join(' ');
}

test.each(APPLICATION_CHAPTERS.flatMap(({ lessons }) => lessons))(
  'the Code panel of $id follows its clients',
  (lesson) => {
    const excerpts = lessonExcerpts(lesson);
    for (const pattern of required(EXPECTED[lesson.id], 'the expected code')) {
      const listings = excerpts.next().value ?? [];
      expect(textOf(listings)).toMatch(pattern);
      for (const text of listings.map((listing) => textOf([listing])))
        for (const [call, config] of NEEDED_CONFIGS) if (text.includes(call)) expect(text).toContain(config);
    }
  },
);

test('showsCode rejects a name that is no client, and lists the clients', () => {
  expect(showsCodeErrors({ ...atLeastOnce, showsCode: ['consumer-1', 'b1'] })).toEqual([
    {
      place: 'showsCode[1]',
      reason: 'b1 is not a producer, consumer or processor of this lesson, which has producer-1, consumer-1',
    },
  ]);
});

test('showsCode accepts a client that the solution adds', () => {
  expect(showsCodeErrors({ ...hotKey, showsCode: ['consumer-3'] })).toEqual([]);
});
