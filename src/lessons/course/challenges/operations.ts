import type { Lesson } from '../../format/lesson.ts';

export const operationsChallenges: readonly Lesson[] = [];
