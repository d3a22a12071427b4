import type { Chapter } from '../../format/lesson.ts';
import { loadChallenge } from '../load/challenge.ts';
import { breakingClients } from './breaking-clients.ts';
import { breakingReplication } from './breaking-replication.ts';
import { firstStepsChallenges } from './first-steps.ts';
import { applicationChallenges } from './applications.ts';
import { operationsChallenges } from './operations.ts';

export const challenges: Chapter = {
  id: 'challenges',
  title: { en: 'Challenges: break it yourself', ko: '도전 과제: 직접 깨뜨려 보기' },
  lessons: [
    ...firstStepsChallenges,
    ...breakingReplication,
    ...breakingClients,
    ...applicationChallenges,
    ...operationsChallenges,
    loadChallenge,
  ],
};
