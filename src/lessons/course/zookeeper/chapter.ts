import type { Chapter } from '../../format/lesson.ts';
import { controller } from './controller.ts';
import { controllerFailover } from './controller-failover.ts';
import { isrInZookeeper } from './isr-in-zookeeper.ts';
import { zookeeperMajority } from './zookeeper-majority.ts';

export const zookeeper: Chapter = {
  id: 'zookeeper',
  title: { en: 'The controller and ZooKeeper', ko: '컨트롤러와 주키퍼' },
  lessons: [controller, isrInZookeeper, zookeeperMajority, controllerFailover],
};
