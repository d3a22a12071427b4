import { expect, test } from 'vitest';
import { impliedConfigs, parseSetting } from './producer-settings.ts';

test.each([
  ['batch.size', ' 16,384 ', '16384'],
  ['batch.size', '16 384', '16384'],
  ['linger.ms', '５００', '500'],
  ['linger.ms', '007', '7'],
  ['rate', '.5', '0.5'],
  ['rate', '300', '300'],
  ['rate', '0,5', null],
  ['linger.ms', '1.5', null],
  ['linger.ms', '5 ms', null],
  ['linger.ms', '-1', null],
  ['linger.ms', '', null],
] as const)('%s typed as "%s" is read as %s', (name, text, expected) => {
  expect(parseSetting(name, text)).toBe(expected);
});

test('under load, a batch.size that leaves the buffer fewer than three batches raises buffer.memory', () => {
  const configs = {
    batchSizeBytes: 0,
    lingerMs: 5,
    codec: 'none',
    bufferBytes: 32_768,
    maxInFlight: 5,
    acks: -1,
    isIdempotent: true,
    isTransactional: false,
    recordsPerSecond: 3,
  } as const;
  const loaded = { ...configs, isUnderLoad: true } as const;
  expect(impliedConfigs('batch.size', '16384', loaded)).toEqual({ 'buffer.memory': '131072' });
  expect(impliedConfigs('batch.size', '2048', loaded)).toEqual({});
  expect(impliedConfigs('batch.size', '16384', configs)).toEqual({});
});
