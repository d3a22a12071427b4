import type { Chapter } from '../../format/lesson.ts';
import { batches } from './batches.ts';
import { codecs } from './codecs.ts';
import { newBroker } from './new-broker.ts';
import { rollingUpgrade } from './rolling-upgrade.ts';
import { whoStops } from './who-stops.ts';
import { paymentsTopic } from './payments-topic.ts';

export const atWork: Chapter = {
  id: 'at-work',
  title: { en: 'Operating a cluster', ko: '클러스터 운영' },
  lessons: [newBroker, batches, codecs, rollingUpgrade, whoStops, paymentsTopic],
};
