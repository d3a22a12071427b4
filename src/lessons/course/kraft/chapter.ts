import type { Chapter } from '../../format/lesson.ts';
import { activeController } from './active-controller.ts';
import { failoverCost } from './failover-cost.ts';
import { fencing } from './fencing.ts';
import { lastReplicaStanding } from './last-replica-standing.ts';
import { losingTheQuorum } from './losing-the-quorum.ts';
import { metadataLog } from './metadata-log.ts';

export const kraft: Chapter = {
  id: 'kraft',
  title: { en: 'KRaft: Kafka without ZooKeeper', ko: 'KRaft: 주키퍼 없는 카프카' },
  lessons: [metadataLog, activeController, losingTheQuorum, fencing, lastReplicaStanding, failoverCost],
};
