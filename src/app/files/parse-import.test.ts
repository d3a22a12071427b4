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
