import type { LocalizedText } from '../../engine/kernel/language.ts';

/** Regular expression sources that match a term. Korean texts also match the English form. */
type Forms = LocalizedText;

/** All glossary terms. Their definitions are in separate modules that are loaded on demand. */
export const TERMS = {
  broker: { en: 'brokers?', ko: '브로커' },
  controller: { en: 'controllers?', ko: '컨트롤러' },
  controllerEpoch: { en: 'controller epochs?', ko: '컨트롤러 에포크' },
  topic: { en: 'topics?', ko: '토픽' },
  partition: { en: 'partitions?', ko: '파티션' },
  replica: { en: 'replicas?', ko: '복제본|레플리카' },
  leader: { en: 'leaders?', ko: '리더' },
  follower: { en: 'followers?', ko: '팔로워' },
  preferredLeader: { en: 'preferred (?:leader|replica)s?', ko: '(?:선호|우선) (?:리더|복제본|레플리카)' },
  uncleanElection: { en: 'unclean (?:leader )?elections?', ko: '언클린 (?:리더 )?선출' },
  isr: { en: 'ISRs?|in-sync replicas?', ko: 'ISR' },
  highWatermark: { en: 'high watermarks?|HW', ko: '하이 ?워터마크|HW' },
  logEndOffset: { en: 'log end offsets?|LEO', ko: '로그 끝 오프셋|로그 끝|LEO' },
  leaderEpoch: { en: 'leader epochs?', ko: '리더 ?에포크' },
  truncation: { en: 'truncat(?:ion|es|ed|e)', ko: '잘라냅니다|잘라냈습니다|잘라냄' },
  log: {
    en: '(?<!(?:access|application|server|error|it|and|that|which) )logs?(?! (?:lines?|messages?|levels?|an?|the|it)\\b)',
    ko: '(?<!(?:접속|접근|액세스|애플리케이션|서버|오류) )로그(?!인| 메시지| 레벨| 한 줄)',
  },
  segment: { en: 'segments?', ko: '세그먼트' },
  offset: { en: 'offsets?', ko: '오프셋' },
  batch: { en: '(?:record )?batch(?:es)?', ko: '(?:레코드 )?(?<!복제본 )배치' },
  acks: { en: 'acks(?:=(?:all|-1|0|1))?', ko: 'acks(?:=(?:all|-1|0|1))?' },
  minIsr: { en: 'min\\.insync\\.replicas(?:=\\d+)?', ko: 'min\\.insync\\.replicas(?:=\\d+)?' },
  pageCache: { en: 'page caches?', ko: '페이지 ?캐시' },
  flush: { en: 'flush(?:es|ed)?|fsync', ko: '플러시|fsync' },
  checkpoint: { en: 'checkpoints?', ko: '체크포인트' },
  retention: { en: 'retention', ko: '보존 (?:기간|시간|크기)' },
  compaction: { en: 'compact(?:ion|ed)', ko: '컴팩션' },
  tombstone: { en: 'tombstones?', ko: '툼스톤' },
  zooKeeper: { en: 'ZooKeeper', ko: 'ZooKeeper|주키퍼' },
  znode: { en: 'znodes?', ko: 'znode' },
  ephemeral: { en: 'ephemeral(?: (?:znode|node)s?)?', ko: '임시 (?:노드|znode)' },
  watch: { en: 'watch(?:es)?(?= on)|watchers?', ko: '워치' },
  session: { en: 'sessions?', ko: '세션' },
  kraft: { en: 'KRaft', ko: 'KRaft' },
  elr: { en: 'ELRs?|eligible leader replicas?', ko: 'ELR' },
  quorum: { en: 'quorums?|majority', ko: '쿼럼|과반수?' },
  zombie: { en: 'zombies?', ko: '좀비' },
  fencing: { en: 'fenc(?:ing|ed|es)', ko: '펜싱' },
  producer: { en: 'producers?', ko: '프로듀서' },
  consumer: { en: 'consumers?', ko: '컨슈머' },
  consumerGroup: { en: 'consumer groups?', ko: '컨슈머 그룹' },
  coordinator: { en: '(?:group |(?<!share ))coordinators?', ko: '(?:그룹 |(?<!공유 ))코디네이터' },
  rebalance: { en: 'rebalanc(?:es?|ed|ing)', ko: '리밸런스|리밸런싱' },
  generation: { en: 'generations?', ko: '세대(?! 프로토콜)' },
  assignor: { en: 'assignors?', ko: '(?:파티션 )?할당 전략|할당자' },
  lag: { en: 'lag', ko: '컨슈머 랙' },
  heartbeat: { en: 'heartbeats?', ko: '하트비트' },
  idempotence: { en: 'idempoten(?:ce|t)', ko: '멱등성|멱등' },
  producerId: { en: 'producer ids?', ko: '프로듀서 ID' },
  sequence: { en: 'sequence numbers?', ko: '시퀀스(?: 번호)?' },
  transaction: { en: 'transactions?', ko: '트랜잭션' },
  lastStableOffset: { en: 'last stable offsets?|LSO', ko: '마지막 안정 오프셋|LSO' },
  committedOffset: { en: 'committed offsets?', ko: '커밋된 오프셋' },
  position: { en: 'consumer(?:’s)? position', ko: '현재 위치' },
  atLeastOnce: { en: 'at-least-once', ko: 'at-least-once' },
  atMostOnce: { en: 'at-most-once', ko: 'at-most-once' },
  exactlyOnce: { en: 'exactly-once', ko: 'exactly-once' },
  staticMember: { en: 'static member(?:ship|s)?', ko: '정적 멤버십?' },
  hotKey: { en: 'hot keys?', ko: '핫 키' },
  poisonRecord: { en: 'poison records?', ko: '포이즌 레코드' },
  shareGroup: { en: 'share groups?', ko: '공유 그룹' },
  acquisitionLock: { en: 'acquisition locks?|lock records', ko: '획득 잠금' },
  deadLetterTopic: { en: 'dead letter topics?', ko: '데드 레터 토픽' },
  purgatory: { en: 'purgator(?:y|ies)', ko: '퍼거토리' },
  reassignment: { en: 'reassignments?', ko: '재할당' },
  rack: { en: 'racks?', ko: 'rack' },
  metadata: { en: 'metadata', ko: '메타데이터' },
  linger: { en: 'linger\\.ms', ko: 'linger\\.ms' },
  record: {
    en: '(?<!(?:kafka|it|they|which|to|controller|coordinator|markers?) )records?(?! (?:the|an?|its|their|how|which|what|whether)\\b)',
    ko: '레코드',
  },
  key: { en: 'keys?(?! takeaway)', ko: '키' },
  cluster: { en: 'clusters?', ko: '클러스터' },
  replicationFactor: { en: 'replication factors?', ko: '리플리케이션 팩터|복제 계수' },
  committedRecord: { en: 'committed records?', ko: '커밋된 레코드' },
  commit: { en: 'commit(?:s|ted|ting)?', ko: '커밋' },
  bootstrapServer: { en: 'bootstrap[ .]servers?', ko: '부트스트랩 서버|bootstrap\\.servers' },
  listener: { en: '(?<!rebalance )listeners?', ko: '(?<!리밸런싱 )리스너' },
  poll: { en: 'poll\\(\\)', ko: 'poll\\(\\)' },
  controlPlane: { en: 'control planes?', ko: '컨트롤 플레인' },
  brokerHeartbeat: { en: 'broker(?:’s)? heartbeats?', ko: '브로커의? 하트비트' },
  brokerFencing: { en: 'fenced brokers?|unfenced', ko: '펜싱된 브로커' },
  idempotentProcessing: { en: 'idempotent (?:processing|consumers?)', ko: '멱등한? 처리' },
  transactionCoordinator: { en: 'transaction coordinators?', ko: '트랜잭션 코디네이터' },
  throughput: { en: 'throughput', ko: '처리량' },
  bottleneck: { en: 'bottlenecks?', ko: '병목' },
  requestThread: { en: 'request threads?', ko: '요청 처리 스레드' },
  zeroCopy: { en: 'zero-copy|sendfile', ko: '제로 ?카피' },
  quota: { en: 'quotas?', ko: '할당량' },
} as const satisfies Readonly<Record<string, Forms>>;

export type TermId = keyof typeof TERMS;

export const TERM_IDS = Object.keys(TERMS) as readonly TermId[];

/** What a term means, in one language. */
export interface Explanation {
  readonly name: string;
  /** One or two sentences. */
  readonly text: string;
}

export type Explanations = Readonly<Record<TermId, Explanation>>;
