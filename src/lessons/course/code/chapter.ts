import type { Chapter } from '../../format/lesson.ts';
import { billOnce, commitFirst, pollInterval, threadPool } from './consumers.ts';
import { deadLetter, outbox, readProcessWrite } from './patterns.ts';
import { exitEarly, ignoredError, reordering } from './producers.ts';

export const codeExercises: Chapter = {
  id: 'code',
  title: { en: 'Writing applications', ko: '애플리케이션 작성하기' },
  lessons: [
    exitEarly,
    ignoredError,
    reordering,
    commitFirst,
    billOnce,
    threadPool,
    pollInterval,
    deadLetter,
    readProcessWrite,
    outbox,
  ],
};
