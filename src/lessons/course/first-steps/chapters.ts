import type { Chapter } from '../../format/lesson.ts';
import { theCast } from './the-cast.ts';
import { topicNames } from './topic-names.ts';
import { order } from './order.ts';
import { idleConsumer } from './idle-consumer.ts';
import { committedOffset } from './committed-offset.ts';
import { twoGroups } from './two-groups.ts';
import { oneReplica } from './one-replica.ts';
import { oneRecord } from './one-record.ts';
import { twoReplicas } from './two-replicas.ts';
import { inSyncReplicas } from './in-sync-replicas.ts';
import { highWatermark } from './high-watermark.ts';
import { acks } from './acks.ts';
import { threeReplicas } from './three-replicas.ts';
import { firstRecord } from './first-record.ts';

export const FIRST_STEPS_CHAPTERS: readonly Chapter[] = [
  {
    id: 'topics',
    title: { en: 'Topics and records', ko: '토픽과 레코드' },
    lessons: [firstRecord, theCast, topicNames],
    taskId: 'build-a-backlog',
  },
  {
    id: 'groups',
    title: { en: 'Keys and consumer groups', ko: '키와 컨슈머 그룹' },
    lessons: [order, idleConsumer, committedOffset, twoGroups],
    taskId: 'share-the-work',
  },
  {
    id: 'replication',
    title: { en: 'Replication', ko: '복제' },
    lessons: [oneReplica, oneRecord, twoReplicas, inSyncReplicas],
    taskId: 'choose-the-leader',
  },
  {
    id: 'safe-writes',
    title: { en: 'When a write is safe', ko: '쓰기가 안전해지는 때' },
    lessons: [highWatermark, acks, threeReplicas],
    taskId: 'stop-writes',
  },
];
