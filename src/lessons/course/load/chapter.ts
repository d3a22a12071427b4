import type { Chapter } from '../../format/lesson.ts';
import { loadBatching } from './batching.ts';
import { loadCompression } from './compression.ts';
import { loadNewBroker } from './new-broker.ts';
import { loadPageCache } from './page-cache.ts';
import { loadPartitions } from './partitions.ts';
import { loadQuota } from './quota.ts';

export const underLoad: Chapter = {
  id: 'load',
  title: { en: 'Throughput and bottlenecks', ko: '처리량과 병목' },
  lessons: [loadBatching, loadPartitions, loadCompression, loadNewBroker, loadPageCache, loadQuota],
  taskId: 'load-challenge',
};
