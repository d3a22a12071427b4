import { expect, test } from 'vitest';
import { highWatermark } from '../lessons/course/commits/high-watermark.ts';
import { notFoundTrue } from './found-true.ts';

test('every shipped lesson is as it was when it was last found true; one that changed is named', () => {
  expect(notFoundTrue()).toEqual([]);
  expect(
    notFoundTrue([{ ...highWatermark, remember: { en: 'Consumers read everything.', ko: '컨슈머는 모두 읽습니다.' } }]),
  ).toEqual([highWatermark.id]);
});
