import type { Chapter } from '../../format/lesson.ts';
import { oneRecord } from './one-record.ts';
import { order } from './order.ts';
import { segments } from './segments.ts';
import { theCast } from './the-cast.ts';
import { topicNames } from './topic-names.ts';

export const thePieces: Chapter = {
  id: 'pieces',
  title: { en: 'Kafka basics', ko: '카프카 기초' },
  lessons: [theCast, topicNames, oneRecord, segments, order],
};
