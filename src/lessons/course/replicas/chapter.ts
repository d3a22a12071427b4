import type { Chapter } from '../../format/lesson.ts';
import { leaderServes } from './leader-serves.ts';
import { oneReplica } from './one-replica.ts';
import { threeReplicas } from './three-replicas.ts';
import { twoReplicas } from './two-replicas.ts';

export const replicas: Chapter = {
  id: 'replicas',
  title: { en: 'Replication', ko: '복제' },
  lessons: [oneReplica, twoReplicas, threeReplicas, leaderServes],
};
