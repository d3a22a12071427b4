import { readdirSync, readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { codecs } from '../../../runtime/compression/loaded-codecs.ts';
import { decodeFile } from '../../../projection/files/decode-file.ts';
import type { FileSpan } from '../../../projection/files/span.ts';
import { panelStringsEn as en } from '../../i18n/panel-strings-en.ts';
import { panelStringsKo as ko } from '../../i18n/panel-strings-ko.ts';
import { nameOf, reasonText, valueOf } from './span-text.ts';

const SEGMENTS = fileURLToPath(new URL('../../../testing/goldens/segments/', import.meta.url));
const GOLDENS = readdirSync(SEGMENTS)
  .filter((name) => statSync(SEGMENTS + name).isDirectory())
  .flatMap((dir) => readdirSync(SEGMENTS + dir).map((name) => `${dir}/${name}`));

function spansOf(path: string, change: (bytes: Uint8Array) => Uint8Array = (bytes) => bytes): readonly FileSpan[] {
  return decodeFile(path, change(new Uint8Array(readFileSync(SEGMENTS + path))), codecs).spans;
}

function* everySpan(spans: readonly FileSpan[]): Generator<FileSpan> {
  for (const span of spans) {
    yield span;
    yield* everySpan(span.children);
  }
}

/** Returns all long strings in a dictionary, at any depth. */
function sentencesOf(strings: unknown): string[] {
  if (typeof strings === 'string') return strings.length > 20 ? [strings] : [];
  return typeof strings === 'object' && strings !== null ? Object.values(strings).flatMap(sentencesOf) : [];
}

describe('field descriptions', () => {
  test("translates rows but keeps Kafka's names and values", () => {
    const rows = (strings: typeof en | typeof ko, path: string): string[] =>
      spansOf(path).map((span) => `${nameOf(strings.fields, span)} ${valueOf(strings.fields, span)}`.trim());
    expect(rows(en, 'g-txn-0/00000000000000000004.log')[1]).toMatch(/^batch offset \d+, control batch$/);
    expect(rows(ko, 'g-txn-0/00000000000000000004.log')[1]).toMatch(/^배치 오프셋 \d+, 컨트롤 배치$/);
    expect(rows(en, 'g-none-0/00000000000000000120.index')[0]).toBe('offset 159 at byte 1499 of the .log');
    expect(rows(ko, 'g-none-0/00000000000000000120.index')[0]).toBe('오프셋 159 .log의 바이트 1499');
    expect(rows(ko, 'g-none-0/leader-epoch-checkpoint')).toEqual(['버전 0', '항목 수 1', '리더 에포크 0 오프셋 0부터']);
    const crc = [...everySpan(spansOf('g-none-0/00000000000000000000.log'))].find((span) => span.field === 'crc');
    if (crc === undefined) throw new Error('a crc expected');
    expect([nameOf(ko.fields, crc), valueOf(ko.fields, crc)]).toEqual(['crc', expect.stringMatching(/^\d+, 맞음$/)]);
  });

  test("labels a tombstone and shows its batch's delete horizon", () => {
    const spans = [...everySpan(spansOf('g-compact-0-after/00000000000000000076.log'))];
    const tombstone = spans.find(
      (span) => span.field === 'record' && 'value' in span.value.text && span.value.text.value.is === 'null',
    );
    if (tombstone === undefined) throw new Error('a tombstone expected');
    expect([valueOf(en.fields, tombstone), valueOf(ko.fields, tombstone)]).toEqual([
      expect.stringMatching(/^.+: null, a tombstone$/),
      expect.stringMatching(/^.+: null, 툼스톤$/),
    ]);
    expect(spans.some((span) => span.field === 'deleteHorizon')).toBe(true);
  });

  test('gives every byte of a real or corrupt file a name and a value', () => {
    const flipped = (bytes: Uint8Array): Uint8Array => bytes.map((byte, i) => (i === 70 ? byte ^ 1 : byte));
    const cut = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, Math.max(0, bytes.length - 3));
    let count = 0;
    for (const path of GOLDENS) {
      for (const span of [undefined, flipped, cut].flatMap((change) => [...everySpan(spansOf(path, change))])) {
        count += 1;
        for (const strings of [en.fields, ko.fields]) {
          const text = `${nameOf(strings, span)}|${valueOf(strings, span)}`;
          if (!/^[^|]+\|[^|]/.test(text) || /undefined|\[object/.test(text))
            expect.unreachable(`${path} ${span.field}: ${text}`);
        }
      }
    }
    expect(count).toBeGreaterThan(10_000);
  });

  test('gives each field a unique one-sentence description', () => {
    for (const strings of [en, ko]) {
      const all = sentencesOf(strings);
      for (const [field, sentence] of Object.entries(strings.fields.about)) {
        expect(sentence, field).toMatch(/\.$/);
        expect(all.filter((one) => one === sentence).length, `${field}: ${sentence}`).toBeLessThan(2);
      }
    }
    for (const [field, sentence] of Object.entries(ko.fields.about)) expect(sentence, field).toMatch(/[가-힣]+다\.$/);
  });

  test('explains an unreadable file in both languages', () => {
    const { problem: error } = decodeFile('x/1.index', new Uint8Array(9), codecs);
    if (error === null) throw new Error('a problem expected');
    expect(reasonText(en.fields, error.reason)).toBe('The last entry is incomplete: it has 1 of 8 bytes.');
    expect(reasonText(ko.fields, error.reason)).toBe('항목 하나는 8바이트인데 끝에 1바이트만 남았습니다.');
    expect(error.kafkaMessage).toBe('found 9 bytes which is neither positive nor a multiple of 8');
  });
});
