// @vitest-environment dom
import { expect, test } from 'vitest';
import { saveMemoryNote, takeMemoryNote } from './memory-note.ts';

test('reports once after a reload when the previous run became memory-only', () => {
  expect(takeMemoryNote()).toBeNull();
  saveMemoryNote(24_000_000);
  expect(takeMemoryNote()).toBe(24_000_000);
  expect(takeMemoryNote()).toBeNull();
});
