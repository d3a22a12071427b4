import type { Lesson } from '../../format/lesson.ts';

export const applicationChallenges: readonly Lesson[] = [];
