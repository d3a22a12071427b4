import { expect, test } from 'vitest';
import { javaString } from '../../engine/client/application/java-listing.ts';
import { javaTokens } from './java-tokens.ts';

test('colours keywords and the calls on a client', () => {
  expect(javaTokens('var records = consumer.poll(timeout);').filter(({ kind }) => kind !== 'plain')).toEqual([
    { kind: 'keyword', text: 'var' },
    { kind: 'call', text: 'poll' },
  ]);
});

test('keeps a string with quotes and keywords in one token', () => {
  const literal = javaString('a" while db.x \\');
  const line = `consumer.subscribe(List.of(${literal}));`;
  expect(javaTokens(line)).toContainEqual({ kind: 'string', text: literal });
  expect(javaTokens(line).reduce((all, { text }) => all + text, '')).toBe(line);
});
