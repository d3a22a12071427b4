import type { Chapter } from '../../format/lesson.ts';
import { controller } from './controller.ts';
import { controllerFailover } from './controller-failover.ts';
import { isrInZookeeper } from './isr-in-zookeeper.ts';
import { zookeeperMajority } from './zookeeper-majority.ts';

export const deciders: Chapter = {
  id: 'deciders',
  title: { en: 'Who decides', ko: '누가 결정하는가' },
  lessons: [controller, isrInZookeeper, zookeeperMajority, controllerFailover],
};
