import type { Chapter } from '../../format/lesson.ts';
import { leaderServes } from './leader-serves.ts';
import { pullNotPush } from './pull-not-push.ts';
import { nextFetchTells } from './next-fetch-tells.ts';
import { beforeLeaderEpochs, leaderEpochs } from './leader-epochs.ts';
import { controller } from './controller.ts';
import { isrInZookeeper } from './isr-in-zookeeper.ts';
import { zookeeperMajority } from './zookeeper-majority.ts';
import { controllerFailover } from './controller-failover.ts';
import { failoverCost } from './failover-in-both-modes.ts';

export const FURTHER_CHAPTERS: readonly Chapter[] = [
  {
    id: 'internals',
    title: { en: 'Internals', ko: '내부 동작' },
    lessons: [leaderServes, pullNotPush, nextFetchTells, beforeLeaderEpochs, leaderEpochs],
  },
  {
    id: 'zookeeper',
    title: { en: 'ZooKeeper (Kafka 3.9)', ko: 'ZooKeeper (Kafka 3.9)' },
    lessons: [controller, isrInZookeeper, zookeeperMajority, controllerFailover, failoverCost],
  },
];
