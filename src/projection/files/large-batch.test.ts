import { expect, test } from 'vitest';
import { NO_CODECS } from '../../engine/kernel/codecs.ts';
import { buildBatch } from '../../engine/protocol/record-batch.ts';
import { logSpans } from './log-spans.ts';

test('calls a batch with very many records too large instead of decoding it or calling it corrupt', () => {
  const records = Array.from({ length: 20_001 }, () => ({ timestamp: 0, key: null, value: null, headers: [] }));
  const { spans, problem } = logSpans(
    buildBatch(records, {}, (size) => new Uint8Array(size)),
    0,
    NO_CODECS,
  );
  expect(problem).toBeNull();
  expect(spans[0]?.children.at(-1)).toMatchObject({ value: { reason: 'tooManyRecords' } });
});

test('bounds the records of all batches together', () => {
  const records = Array.from({ length: 12_000 }, () => ({ timestamp: 0, key: null, value: null, headers: [] }));
  const batch = buildBatch(records, {}, (size) => new Uint8Array(size));
  const { spans } = logSpans(Buffer.concat([batch, batch]), 0, NO_CODECS);
  expect(spans.map(({ children }) => children.at(-1)?.field)).toEqual(['record', 'broken']);
});
