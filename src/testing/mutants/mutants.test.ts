import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MUTANTS } from './mutants.ts';

test.each(MUTANTS)('the text that $name replaces occurs exactly once', ({ file, from }) => {
  const source = readFileSync(new URL(`../../engine/${file}`, import.meta.url), 'utf8');
  expect(source.split(from)).toHaveLength(2);
});

test('mutants have unique names', () => {
  expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length);
});
