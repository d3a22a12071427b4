import type { Chapter } from '../../format/lesson.ts';
import { whatABrokerRemembers } from './what-a-broker-remembers.ts';
import { acks } from './acks.ts';
import { beforeLeaderEpochs, leaderEpochs } from './leader-epochs.ts';
import { pageCache } from './page-cache.ts';

export const crashes: Chapter = {
  id: 'crashes',
  title: { en: 'Crashes and recovery', ko: '장애와 복구' },
  lessons: [whatABrokerRemembers, acks, beforeLeaderEpochs, leaderEpochs, pageCache],
};
