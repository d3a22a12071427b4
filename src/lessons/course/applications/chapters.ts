import type { Chapter } from '../../format/lesson.ts';
import { findTheLeader } from './find-the-leader.ts';
import { kafkaInDocker } from './kafka-in-docker.ts';
import { batches } from './batches.ts';
import { codecs } from './codecs.ts';
import { idempotentProducer } from './idempotent-producer.ts';
import { atLeastOnce } from './at-least-once.ts';
import { offsetReset } from './offset-reset.ts';
import { poisonRecord } from './poison-record.ts';
import { growing } from './growing-moves-keys.ts';
import { howMany } from './how-many-partitions.ts';
import { hotKey } from './hot-key.ts';
import { whoStops } from './rebalance-who-stops.ts';
import { staticMembership } from './static-membership.ts';
import { consumerProtocol } from './consumer-protocol.ts';
import { readCommitted } from './read-committed.ts';
import { exactlyOnce } from './exactly-once.ts';
import { shareGroup } from './share-group.ts';
import { acquisitionLock } from './acquisition-lock.ts';
import { deliveryLimit } from './delivery-limit.ts';
import { whatSendPromises } from './what-send-promises.ts';
import { recordTooLarge } from './record-too-large.ts';
import { recordsWithoutAKey } from './records-without-a-key.ts';
import { offsetsAreNotACount } from './offsets-are-not-a-count.ts';

export const APPLICATION_CHAPTERS: readonly Chapter[] = [
  {
    id: 'producing',
    title: { en: 'Connecting and producing', ko: '연결하고 보내기' },
    lessons: [findTheLeader, kafkaInDocker, whatSendPromises, batches, codecs, recordTooLarge, idempotentProducer],
    taskId: 'code-ignored-error',
  },
  {
    id: 'consuming',
    title: { en: 'Consuming and committing', ko: '읽고 커밋하기' },
    lessons: [atLeastOnce, offsetReset, poisonRecord],
    taskId: 'code-bill-once',
  },
  {
    id: 'keys',
    title: { en: 'Choosing keys and partitions', ko: '키와 파티션 정하기' },
    lessons: [recordsWithoutAKey, growing, howMany, hotKey],
    taskId: 'grow-without-skipping',
  },
  {
    id: 'rebalancing',
    title: { en: 'Rebalancing', ko: '리밸런싱' },
    lessons: [whoStops, staticMembership, consumerProtocol],
    taskId: 'code-poll-interval',
  },
  {
    id: 'transactions',
    title: { en: 'Transactions', ko: '트랜잭션' },
    lessons: [readCommitted, offsetsAreNotACount, exactlyOnce],
    taskId: 'code-read-process-write',
  },
  {
    id: 'share-groups',
    title: { en: 'Share groups', ko: '공유 그룹' },
    lessons: [shareGroup, acquisitionLock, deliveryLimit],
    taskId: 'pack-once',
  },
];
