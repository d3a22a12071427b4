import { expect, test } from 'vitest';
import { catalog, languageOfTag, localize } from './language.ts';

test('a catalog without a translation falls back to English', () => {
  expect(localize(catalog({ en: { stop: 'Stop' } }), ({ stop }) => stop)).toEqual({ en: 'Stop', ko: 'Stop' });
});

test('a browser’s language tag selects its language, or else English', () => {
  expect(['ko', 'ko-KR', 'kok', 'de', ''].map(languageOfTag)).toEqual(['ko', 'ko', 'en', 'en', 'en']);
});
