import { expect, test } from 'vitest';
import { parseImport } from './parse-import.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';

test('a minified scenario that begins with its topics is not mistaken for a reassignment plan', () => {
  const {
    cluster: { topics, ...cluster },
    ...rest
  } = firstLook;
  const source = JSON.stringify({ cluster: { topics, ...cluster }, ...rest });
  expect(parseImport(source, { withProducers: false })).toMatchObject({ ok: true, kind: 'scenario' });
});

test('a scenario after a comment is rejected as invalid JSON, not as unknown tool output', () => {
  expect(parseImport(`// mine\n${JSON.stringify(firstLook)}`, { withProducers: false })).toMatchObject({
    reason: expect.stringMatching(/^line 1, column 1: invalid JSON: comments are not allowed/),
  });
});
