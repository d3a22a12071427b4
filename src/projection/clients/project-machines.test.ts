import { expect, test } from 'vitest';
import { UNKNOWN_OFFSET } from '../../engine/client/consumer/state/consumer-state.ts';
import { lagOf } from './project-machines.ts';

test('excludes open transactions from the lag of a read_committed consumer', () => {
  const part = { position: 3, highWatermark: 10, lastStableOffset: 5 };
  expect(lagOf({ isolation: 'read_uncommitted' }, part)).toBe(7);
  expect(lagOf({ isolation: 'read_committed' }, part)).toBe(2);
  expect(lagOf({ isolation: 'read_uncommitted' }, { ...part, position: null })).toBeNull();
  expect(lagOf({ isolation: 'read_uncommitted' }, { ...part, highWatermark: UNKNOWN_OFFSET })).toBeNull();
  // An offset reset moved the position past the last fetched high watermark.
  expect(lagOf({ isolation: 'read_uncommitted' }, { ...part, position: 12 })).toBe(0);
});
