import type { Lesson } from '../../format/lesson.ts';

export const firstStepsChallenges: readonly Lesson[] = [];
