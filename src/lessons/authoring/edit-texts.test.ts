import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { highWatermark } from '../course/first-steps/high-watermark.ts';
import type { LessonText } from '../texts.ts';
import { editedTemplate, readableText, withText } from './edit-texts.ts';
import { mixesLanguages, onlyIn } from './languages.ts';

const VALUES = { 'controller()': 101, 'brokers()': [1, 2] };
const textOf = (template: string): LessonText => ({ place: '', words: inOneLanguage(template), refersTo: 'end' });
const TEXT = textOf('{{a}} {controller()}(이)가 브로커 {brokers()} 관리');
const SHOWN = '{a} 101이 브로커 1, 2 관리';

test('a text reads as it was typed after any change', async () => {
  const inserted = fc.string({ unit: fc.constantFrom('{', '}', '1', ' ', '가'), maxLength: 3 });
  await fc.assert(
    fc.property(fc.nat(SHOWN.length), fc.nat(6), inserted, (at, count, text) => {
      const typed = SHOWN.slice(0, at) + text + SHOWN.slice(at + count);
      expect(readableText(textOf(editedTemplate(TEXT, 'ko', VALUES, typed)), 'ko', VALUES)).toBe(typed);
    }),
  );
});

test('only the value that was changed stops following the run', () => {
  expect(editedTemplate(TEXT, 'ko', VALUES, SHOWN.replace('101', '7'))).toBe('{{a}} 7이 브로커 {brokers()} 관리');
});

test('a Korean text lists its values in Korean on an English page', () => {
  expect(readableText(TEXT, 'en', VALUES)).toBe(SHOWN);
});

test('an edit mixes the languages of a translated lesson, but not of a copy in one language', () => {
  const edited = [highWatermark, onlyIn('ko', highWatermark)].map((one) => withText(one, 'task', '연결을 끊으세요'));
  expect([highWatermark, ...edited].map(mixesLanguages)).toEqual([false, true, false]);
});
