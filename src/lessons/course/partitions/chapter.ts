import type { Chapter } from '../../format/lesson.ts';
import { growing } from './growing.ts';
import { howMany } from './how-many.ts';
import { idleConsumer } from './idle-consumer.ts';

export const partitions: Chapter = {
  id: 'partitions',
  title: { en: 'Partitions', ko: '파티션' },
  lessons: [idleConsumer, growing, howMany],
};
