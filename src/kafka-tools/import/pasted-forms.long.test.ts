import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isImportFormat, parseImport } from '../../app/files/parse-import.ts';
import { reportCluster } from '../../cli/cluster-report.ts';
import { PREDICTION_LESSONS } from '../../lessons/course/course.ts';
import { parseLessonText } from '../../lessons/parse-lesson.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { decodeText } from '../../scenario/format/saved-text.ts';
import { scenarioText } from '../../scenario/links/exported-scenario.ts';
import type { DescribedCluster } from './described-cluster.ts';
import { readText } from './import.test-support.ts';

const TOPICS = `Topic: pay\tTopicId: q1W2e3R4t5Y6u7I8o9P0aQ\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2,retention.ms=604800000
\tTopic: pay\tPartition: 0\tLeader: 11\tReplicas: 11,12,13\tIsr: 11,12\tElr: N/A\tLastKnownElr: N/A
\tTopic: pay\tPartition: 1\tLeader: 12\tReplicas: 12,13,11\tIsr: 12,11\tElr: N/A\tLastKnownElr: N/A
`;
const GROUPS = `GROUP    TOPIC    PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID   HOST        CLIENT-ID
billing  pay      0          40              42              2    till-1f2e3d4  /192.0.2.1  till
`;
const PLAN = '{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[13,12],"log_dirs":["any","any"]}]}\n';

function read(text: string): DescribedCluster {
  const result = readText(text);
  if (!result.ok) throw new Error(`line ${result.line}: ${result.reason}`);
  return result.cluster;
}

test('a description that lost its line breaks keeps all its partitions and configs', () => {
  expect(read(TOPICS.replaceAll(/\s+/g, ' '))).toEqual(read(TOPICS));
});

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const SAVED: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  'UTF-16LE with a byte order mark and CRLF': (text) => utf16(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  'UTF-16BE with a byte order mark': (text) => utf16(`\uFEFF${text}`).swap16(),
  'UTF-16LE': utf16,
  'UTF-16BE': (text) => utf16(text).swap16(),
  'lines that end in CR': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'a final Ctrl-Z': (text) => Buffer.from(`${text}\u001A`),
  'a code fence': (text) => Buffer.from(`\`\`\`json\n${text}\n\`\`\`\n`),
  'a quotation': (text) => Buffer.from(text.replaceAll(/^/gm, '> ')),
  'no-break spaces as indentation': (text) => Buffer.from(text.replaceAll(/^/gm, '\u00A0\u00A0')),
};

test.each(Object.entries(SAVED))('tool output, a scenario and a lesson read the same when saved as %s', (_, save) => {
  const reread = (text: string): string => decodeText(save(text)) ?? '';
  for (const text of [TOPICS + GROUPS + PLAN, scenarioText(firstLook)]) {
    const plain = parseImport(text, { withProducers: true });
    expect(plain.ok).toBe(true);
    expect(parseImport(reread(text), { withProducers: true })).toEqual(plain);
  }
  expect(parseLessonText(reread(JSON.stringify(PREDICTION_LESSONS[0], null, 2)))).toEqual({
    ok: true,
    lesson: PREDICTION_LESSONS[0],
  });
});

test('decodes the code pages of Korean and Western Windows', () => {
  expect(decodeText(Uint8Array.of(0xc7, 0xd1, 0xb1, 0xdb))).toBe('한글');
  expect(decodeText(Uint8Array.of(0x63, 0x61, 0x66, 0xe9, 0x92, 0x73))).toBe('café’s');
});

describe('decorated tool output', () => {
  test.each<[string, (text: string) => string]>([
    ['comment markers', (text) => text.replaceAll(/^/gm, '# ')],
    ['the prefix of Docker Compose logs', (text) => text.replaceAll(/^/gm, 'kafka-1  | ')],
    ['colour codes', (text) => text.replaceAll('pay', '\u001B[01;31m\u001B[Kpay\u001B[m')],
    ['remarks', (text) => text.replaceAll(/(N\/A|000)$/gm, '$1  <- expected Offline: none')],
    ['a prompt after the plan', (text) => `${text.trimEnd()}user@host:~$ `],
  ])('reads the same with %s', (_, decorate) => {
    expect(read(decorate(TOPICS + GROUPS + PLAN))).toEqual(read(TOPICS + GROUPS + PLAN));
  });

  test.each([60, 67, 72, 80, 90])('reads the same when wrapped at %i columns', (width) => {
    for (const text of [TOPICS.replaceAll('\t', '    ') + PLAN, GROUPS])
      expect(read(text.replaceAll(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n'))).toEqual(read(text));
  });

  test('counts as an import format even if it has an error, unlike other text', () => {
    expect([TOPICS.replace('Leader: 11', 'Leader: 9'), 'a holiday'].map(isImportFormat)).toEqual([true, false]);
  });
});

test.each([
  'GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\ng, a, 1, 5, 5, 0, c_/192.0.2.1',
  'Group Topic Pid Offset logSize Lag Owner\ng a 1 5 5 0 g_host-1-0\ng a 0 5 5 0 none',
  'GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng a 1 0 5 5 0 c-1 /192.0.2.1 c',
  'GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS CURRENT-EPOCH CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT\ng c-1 /192.0.2.1 c 2 3 a:0,1 3 a:0,1',
  '$ kafka-consumer-groups --describe --group g --members --verbose\nCONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\nc-1 /192.0.2.1 c 2 a(1,0)',
])('reads the member and topic of the group table %j', (text) => {
  expect(read(text).groups).toMatchObject([{ group: 'g', members: [{}], topics: [{ topic: 'a', partitionCount: 2 }] }]);
});

test('every partition of a random description is reproduced or named in a note', async () => {
  const row = fc.shuffledSubarray([1, 2, 3, 4], { minLength: 1, maxLength: 3 }).chain((replicas) =>
    fc.record({
      replicas: fc.constant(replicas),
      isr: fc.shuffledSubarray(replicas, { minLength: 1 }),
      isOffline: fc.constantFrom(false, false, true),
    }),
  );
  await fc.assert(
    fc.property(fc.array(row, { minLength: 1, maxLength: 4 }), (rows) => {
      const expected = rows.map(({ replicas, isr, isOffline }, partition) => ({
        partition,
        leader: isOffline ? -1 : isr[0],
        replicas,
        isr: isr.slice(0, isOffline ? 1 : 3).toSorted((a, b) => a - b),
      }));
      const lines = expected.map(
        (one) =>
          `Topic: a Partition: ${one.partition} Leader: ${one.leader} Replicas: ${one.replicas.join()} Isr: ${one.isr.join()}`,
      );
      const result = parseImport(lines.join('\n'), { withProducers: true });
      if (!result.ok) throw new Error(result.reason);
      const isSilent = ({ partition }: { readonly partition: number }): boolean =>
        !result.notes.some((note) => 'partition' in note && note.partition === `a-${partition}`);
      const played = reportCluster(result.run.scenario, result.notes).topics['a']?.partitions ?? [];
      expect(played.filter(isSilent).map((one) => ({ ...one, isr: one.isr.toSorted((a, b) => a - b) }))).toEqual(
        expected.filter(isSilent),
      );
    }),
    { seed: 33, numRuns: 20 },
  );
});

test('a partition without a leader and with an empty ISR stays offline', () => {
  const result = parseImport('Topic: a\tPartition: 0\tLeader: -1\tReplicas: 1001\tIsr: ', { withProducers: false });
  if (!result.ok) throw new Error(result.reason);
  expect(reportCluster(result.run.scenario, result.notes).topics).toMatchObject({
    a: { partitions: [{ leader: -1, replicas: [1001] }] },
  });
  expect(result.notes.map(({ type }) => type)).toEqual(expect.arrayContaining(['brokerAdded', 'isrNotTaken']));
});

test.each(['1,2, 3 is missing', '1, 2 (3 is down)', '1,2 3번이 빠짐'])(
  'reads the ISR "%s" as brokers 1 and 2',
  (isr) => {
    const { topics } = read(`Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: ${isr}`);
    expect(topics).toMatchObject([{ partitions: [{ isr: [1, 2] }] }]);
  },
);
