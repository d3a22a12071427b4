import type { Chapter } from '../../format/lesson.ts';
import { underLoad } from '../load/chapter.ts';
import { segments } from './segments.ts';
import { findingAnOffset } from './finding-an-offset.ts';
import { retentionOvertakes } from './retention-overtakes.ts';
import { compaction } from './compaction.ts';
import { metadataLog } from './metadata-is-a-log.ts';
import { activeController } from './active-controller.ts';
import { losingTheQuorum } from './losing-the-quorum.ts';
import { replacingAController } from './replacing-a-controller.ts';
import { emptyingATopic } from './emptying-a-topic.ts';
import { expiredRecordsRemain } from './expired-records-remain.ts';
import { fencing } from './heartbeats-and-fencing.ts';
import { offsetsTopicUnavailable } from './offsets-topic-unavailable.ts';
import { preferredLeaders } from './preferred-leaders.ts';
import { pageCache } from './page-cache.ts';
import { whatABrokerRemembers } from './what-a-broker-remembers.ts';
import { divergedLog } from './diverged-log.ts';
import { uncleanElection } from './unclean-election.ts';
import { lastReplicaStanding } from './last-replica-standing.ts';
import { paymentsTopic } from './payments-topic.ts';
import { newBroker } from './new-broker.ts';
import { rollingUpgrade } from './rolling-upgrade.ts';
import { replacingADisk } from './replacing-a-disk.ts';
import { acrossRacks } from './replicas-across-racks.ts';
import { twoDataCentres } from './two-data-centres.ts';
import { nearestFollower } from './nearest-follower.ts';

export const OPERATIONS_CHAPTERS: readonly Chapter[] = [
  {
    id: 'retention',
    title: { en: 'Retention and compaction', ko: '보존 기간과 컴팩션' },
    lessons: [segments, findingAnOffset, expiredRecordsRemain, retentionOvertakes, emptyingATopic, compaction],
    taskId: 'erase-an-address',
  },
  {
    id: 'kraft',
    title: { en: 'KRaft controllers', ko: 'KRaft 컨트롤러' },
    lessons: [metadataLog, activeController, losingTheQuorum, replacingAController, fencing],
    taskId: 'fence-a-running-broker',
  },
  {
    id: 'data-loss',
    title: { en: 'Preventing data loss', ko: '데이터 유실 막기' },
    lessons: [pageCache, whatABrokerRemembers, divergedLog, uncleanElection, lastReplicaStanding, paymentsTopic],
    taskId: 'lose-with-acks-all',
  },
  {
    id: 'maintenance',
    title: { en: 'Maintenance', ko: '유지 보수' },
    lessons: [newBroker, rollingUpgrade, preferredLeaders, replacingADisk, offsetsTopicUnavailable],
    taskId: 'on-call-under-replicated',
  },
  underLoad,
  {
    id: 'zones',
    title: { en: 'Racks and zones', ko: '랙(rack)과 가용 영역' },
    lessons: [acrossRacks, twoDataCentres, nearestFollower],
    taskId: 'survive-a-zone',
  },
];
