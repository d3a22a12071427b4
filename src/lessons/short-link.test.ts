import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fileNameOf } from './file-name.ts';
import { decodeShortLink, encodeShortLink, SHORT_LINK_HEAD } from './short-link.ts';

const opened = (file: string) => decodeShortLink(new URL(encodeShortLink(file), 'http://localhost/').hash);

test.each(['', '..', '../a', 'a/../../b', '/a', '//localhost/a', 'http:a', 'a\\b', '%2e%2e%2fa', 'a%252fb', '%ED%95'])(
  'a short link cannot name %j, which is no file beside the page',
  (name) => expect(decodeShortLink(SHORT_LINK_HEAD + name)).toBeNull(),
);

test('a file that is named after any title has a short link', async () => {
  expect([fileNameOf('2주차: Failover?', 'json'), opened('week-1 (2).json')]).toEqual([
    '2주차-failover.json',
    'week-1 (2).json',
  ]);
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme', maxLength: 200, size: 'max' }), (title) => {
      expect(opened(fileNameOf(title, 'json'))).toBe(fileNameOf(title, 'json'));
    }),
    { examples: [['❤️ Kafka'], ['J̌']] },
  );
});
