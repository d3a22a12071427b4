import type { Chapter } from '../../format/lesson.ts';
import { oneRecord } from './one-record.ts';
import { order } from './order.ts';
import { segments } from './segments.ts';
import { theCast } from './the-cast.ts';
import { topicNames } from './topic-names.ts';

export const thePieces: Chapter = {
  id: 'pieces',
  title: { en: 'The pieces', ko: '구성 요소' },
  lessons: [theCast, topicNames, oneRecord, segments, order],
};
