import { expect, test } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { isRewording, isSameText } from './rewording.ts';

test.each([
  ['It is lost', 'it is lost.', 'same'],
  ['그대로 남는다', '그대로남는다!', 'same'],
  ['Is it in snyc?', 'Is it in sync?', 'reworded'],
  ['It is commited', 'It is committed', 'reworded'],
  ['It stays', 'It stays on the disk', 'reworded'],
  ['레코드는?', '레코드는 어떻게 될까요?', 'reworded'],
  ['Is the record lost?', 'Is the record kept?', 'different'],
  ['Is the record lost?', 'Is the record not lost?', 'different'],
  ['Is the record lost?', 'Is the record lost after a restart?', 'different'],
  ['It can be read', 'It can’t be read', 'different'],
  ['A clean election', 'An unclean election', 'different'],
  ['It is synchronous', 'It is asynchronous', 'different'],
  ['From leader to follower', 'From follower to leader', 'different'],
  ['Broker 1', 'Broker 2', 'different'],
  ['acks=1', 'acks=-1', 'different'],
  ['1.5 s', '15 s', 'different'],
  ['1, 2', '12', 'different'],
  ['lag > 0', 'lag < 0', 'different'],
  ['레코드가 있다', '레코드가 없다', 'different'],
  ['읽힌다', '안 읽힌다', 'different'],
  ['?', 'Which one?', 'different'],
])('“%s” and “%s” are %s', (first, second, expected) => {
  const [a, b] = [inOneLanguage(first), inOneLanguage(second)];
  const relations = [isSameText(a, b), isRewording(a, b), isRewording(b, a)];
  expect(relations).toEqual([expected === 'same', expected !== 'different', expected !== 'different']);
});

test('an added translation changes nothing, but an outdated one hides no change', () => {
  const translated = { en: 'It is lost', ko: '사라진다' };
  expect(isSameText(inOneLanguage('사라진다'), translated)).toBe(true);
  expect(isRewording(translated, { ...translated, en: 'It is kept' })).toBe(false);
});
