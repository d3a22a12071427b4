import { producersInKorean } from './producers-ko.ts';
import { consumersInKorean } from './consumers-ko.ts';
import { membersInKorean } from './members-ko.ts';
import { coordinatorsInKorean } from './coordinators-ko.ts';
import { groupsInKorean } from './groups-ko.ts';
import { koreanSentence } from './particles.ts';
import { DETAIL, span, type Span } from './sentence.ts';
import {
  MAX_NAMED_ITEMS,
  byteSize,
  controllerIdOf,
  isKRaft,
  isServer,
  idList,
  isrChange,
  offsetRange,
  partitionName,
  registeredBroker,
  type Templates,
  reasonOf,
} from './format.ts';
import { brokerIdOf, quorumIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { quorumInKorean } from './quorum-ko.ts';
import { faultsInKorean } from './faults-ko.ts';
import { shareGroupsInKorean } from './share-groups-ko.ts';
import { resultInKorean } from './results-ko.ts';
import { errorReasonsKo } from './error-reasons-ko.ts';
import { applicationsInKorean } from './applications-ko.ts';

const DISCONNECTIONS = {
  refused: '연결이 거부되었습니다',
  unknownHost: '주소를 찾지 못했습니다',
  wrongBroker: '연결이 다른 브로커에 닿았습니다',
  disconnected: '연결이 끊겼습니다',
  requestTimeout: '요청이 타임아웃되었습니다',
  setupTimeout: '연결 시도가 타임아웃되었습니다',
} as const;

function machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return `브로커 ${brokerId}`;
  if (controllerIdOf(servers, host) !== null) return `컨트롤러 ${controllerIdOf(servers, host)}`;
  return quorumIdOf(servers, host) === null ? host : `주키퍼 서버 ${host}`;
}

export function leader(id: number): Span {
  return span('leader', `브로커 ${id}`);
}

function epoch(value: number): Span {
  return { ...span('leader', `에포크 ${value}`), term: 'leaderEpoch' };
}

export function brokers(ids: readonly number[]): string {
  return `브로커 ${idList(ids, '?')}`;
}

function peers(servers: Servers, hosts: readonly string[]): string {
  if (hosts.length > MAX_NAMED_ITEMS) return `다른 머신 ${hosts.length}대`;
  return hosts.map((host) => (quorumIdOf(servers, host) === null ? machine(servers, host) : host)).join(', ');
}

const CUT_REASONS = {
  incompleteBatch: '배치 중간에서 끝나',
  recordSize: '배치 크기가 맞지 않아',
  magic: '매직 바이트를 알 수 없어',
  crc: '체크섬이 맞지 않아',
  offset: '오프셋이 맞지 않아',
  controlRecord: '읽을 수 없는 트랜잭션 마커 뒤라서',
  none: '깨져 있어',
} as const;
const DELETION_REASONS = {
  logStartOffset: '로그 시작 오프셋보다 아래라서',
  'retention.bytes': '로그가 retention.bytes보다 커서',
  'retention.ms': 'retention.ms가 지나',
} as const;
const TRUNCATION_REASONS = {
  divergingEpoch: '거기서부터 리더의 로그와 다르기 때문입니다',
  highWatermark: '자기 하이워터마크까지만 남깁니다',
  outOfRange: '리더의 로그가 그 범위에 없기 때문입니다',
} as const;
/** Each phrase is placed before the elected broker. */
const STRATEGIES = {
  offline: 'ISR에서',
  reassign: '재할당에 따라',
  preferred: '선호 리더인',
  controlledShutdown: '종료 중인 리더 대신',
  unclean: 'ISR에 없던',
  eligible: 'ISR이 비어 ELR에서',
  lastKnownLeader: '레코드를 잃었을 수 있는 마지막 리더인',
  newPartition: '살아 있는 첫 복제본인',
} as const;

export const korean = (servers: Servers): Templates => ({
  ZoneFailed: ({ rack, action }) =>
    action === 'powerOff'
      ? koreanSentence`영역 ${rack}의 ${span('out', '전원이 나갔습니다')}.${DETAIL} 그 안의 머신이 모두 다운되었습니다.`
      : koreanSentence`영역 ${rack}(이)가 ${span('out', '격리되었습니다')}.${DETAIL} 그 안의 머신끼리만 통신할 수 있습니다.`,
  ZoneRestored: ({ rack, action }) =>
    action === 'start'
      ? koreanSentence`영역 ${rack}의 머신이 시작합니다.`
      : koreanSentence`영역 ${rack}의 연결이 복구되었습니다.`,
  SiteReloaded: (event) =>
    koreanSentence`${span('out', '클러스터 전체의 전원이 나갔다')} 들어왔습니다.${DETAIL} ${event.lostBytes === 0 ? '쓴 내용은 모두 디스크에 있었습니다.' : span('out', `페이지 캐시에만 있던 ${byteSize(event.lostBytes)}는 사라졌습니다.`)} 모든 머신이 디스크에 남은 것으로 다시 시작합니다.`,
  ProcessStarting: (_, host) => koreanSentence`${machine(servers, host)}(이)가 시작합니다.`,
  ProcessStarted: (_, host) => koreanSentence`${machine(servers, host)}의 프로세스가 돌기 시작했습니다.`,
  ProcessKilled: (_, host) =>
    koreanSentence`${machine(servers, host)}(이)가 ${span('out', '강제 종료')}되었습니다(SIGKILL).${DETAIL} ${isServer(servers, host) ? '소켓은 닫히고, 쓴 내용은 페이지 캐시에 남습니다.' : '하던 작업을 마무리할 기회가 없었습니다.'}`,
  ProcessStopping: (_, host) => koreanSentence`${machine(servers, host)}에 종료를 요청했습니다(SIGTERM).`,
  ProcessExited: (event, host) =>
    koreanSentence`${machine(servers, host)}의 프로세스가 코드 ${event.code}(으)로 끝났습니다${event.reason === '' ? '' : `: ${event.reason.replace(/\.$/, '')}`}.`,
  ProcessPaused: (_, host) =>
    koreanSentence`${machine(servers, host)}(이)가 ${span('out', '일시 정지되었습니다')}(SIGSTOP).${DETAIL} 소켓은 열린 채 버퍼가 차오릅니다.`,
  ProcessResumed: (event, host) =>
    koreanSentence`${machine(servers, host)}(이)가 다시 움직입니다(SIGCONT).${DETAIL} ${event.waitingInputs === 0 ? '기다리던 메시지는 없습니다' : `메시지 ${event.waitingInputs}개가 기다리고 있었습니다`}.`,
  PoweredOff: (event, host) =>
    event.lostBytes === 0
      ? koreanSentence`${machine(servers, host)}의 ${span('out', '전원이 꺼졌습니다')}.${DETAIL}${isServer(servers, host) ? ' 쓴 내용은 모두 디스크에 있었습니다.' : ''}`
      : koreanSentence`${machine(servers, host)}의 ${span('out', '전원이 꺼졌습니다')}.${DETAIL} 페이지 캐시에만 있던 ${span('out', byteSize(event.lostBytes))}(이)가 사라졌습니다.`,
  PoweredOn: (_, host) => koreanSentence`${machine(servers, host)}에 전원이 들어왔습니다.`,
  MachineRetired: (_, host) => koreanSentence`${machine(servers, host)}(을)를 완전히 없앴습니다.`,
  LinkCut: (event, host) =>
    koreanSentence`${machine(servers, host)}에서 ${machine(servers, event.to)}(으)로 가는 네트워크 연결이 ${span('out', '끊겼습니다')}.`,
  LinkHealed: (event, host) =>
    koreanSentence`${machine(servers, host)}에서 ${machine(servers, event.to)}(으)로 가는 네트워크 연결이 복구되었습니다.`,
  LinksCut: (event, host) =>
    koreanSentence`${machine(servers, host)}(과)와 ${peers(servers, event.peers)} 사이의 네트워크 연결이 모두 ${span('out', '끊겼습니다')}.${DETAIL} 서로 통신하지 못합니다.`,
  LinksHealed: (event, host) =>
    koreanSentence`${machine(servers, host)}(과)와 ${peers(servers, event.peers)} 사이의 네트워크 연결이 복구되었습니다.`,
  LinkChanged: (event, host) =>
    koreanSentence`${machine(servers, host)}에서 ${machine(servers, event.to)}(으)로 가는 링크의 ${event.latencyMs === undefined ? '설정이' : `지연 시간이 ${event.latencyMs} ms로`} 바뀌었습니다.`,
  ConnectionStep: ({ step, address, outcome }, host) =>
    step === 'metadata'
      ? koreanSentence`${host}(이)가 메타데이터에서 리더의 주소 ${address}(을)를 알았습니다.`
      : koreanSentence`${host}(이)가 ${address}의 ${step === 'leader' ? '리더' : '부트스트랩 서버'}에 ${outcome === 'ok' ? '연결했습니다' : outcome === 'outsideHost' ? '연결할 수 있는지는 알 수 없습니다' : '연결하지 못했습니다'}.`,
  NodeDisconnected: ({ peer, reason }, host) =>
    koreanSentence`${machine(servers, host)}에서 ${machine(servers, peer)} 쪽으로 가는 ${DISCONNECTIONS[reason]}.`,
  ReplicaFetchFailed: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 브로커 ${event.leader}에 보낸 Fetch 요청이 실패했습니다.`,
  ProduceConnectionClosed: (event) =>
    koreanSentence`acks=0에서는 ${event.error} 오류를 알릴 수 없어서 브로커 ${event.brokerId}(이)가 ${event.from}의 연결을 닫았습니다.`,
  MetadataFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${event.topic}의 메타데이터에서 오류를 받았습니다: ${event.error}.`,
  ConnectionClosed: (event, host) =>
    koreanSentence`${machine(servers, host)}(이)가 ${machine(servers, event.peer)}(과)와의 연결을 잃었습니다(${event.reason}).`,
  DiskFilled: (event, host) =>
    event.freeBytes === 0
      ? koreanSentence`${machine(servers, host)}의 디스크가 ${span('out', '가득 찼습니다')}.${DETAIL} 다음 쓰기는 ENOSPC를 받습니다.`
      : koreanSentence`${machine(servers, host)}의 디스크에 ${span('out', byteSize(event.freeBytes))}만 남았습니다.`,
  DiskFreed: (_, host) => koreanSentence`${machine(servers, host)}의 디스크에 다시 자리가 생겼습니다.`,
  DiskBroken: (event, host) =>
    koreanSentence`${machine(servers, host)}의 디스크${under(event.dir)}가 ${span('out', '고장')} 났습니다.${DETAIL} 모든 접근이 EIO를 받습니다.`,
  DiskReplaced: (_, host) =>
    koreanSentence`${machine(servers, host)}의 디스크가 ${span('out', '빈 디스크')}로 교체되었습니다.`,
  DiskHealed: (event, host) => koreanSentence`${machine(servers, host)}의 디스크${under(event.dir)}가 다시 동작합니다.`,
  DiskSlowed: (event, host) =>
    event.factor === 1
      ? koreanSentence`${machine(servers, host)}의 디스크가 이전처럼 빠릅니다.`
      : koreanSentence`${machine(servers, host)}의 디스크가 ${`${event.factor}배`} 느려졌습니다.`,
  PageCorrupted: (event, host) =>
    koreanSentence`${machine(servers, host)}의 디스크에서 ${event.path}의 비트 하나가 ${span('out', '뒤집혔습니다')}(페이지 ${event.page}, 바이트 ${event.position}).`,
  LogDirFailed: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 로그 디렉터리 ${event.dir}(을)를 ${span('out', '오프라인')}으로 돌립니다: ${event.error}.${DETAIL}${event.partitions.length === 0 ? '' : ` 함께 멈춘 파티션: ${event.partitions.join(', ')}.`}`,
  DiskFailed: (event, host) =>
    koreanSentence`${machine(servers, host)}의 디스크에서 ${event.path} 작업이 ${span('out', '실패')}했습니다: ${event.error}.`,

  BrokerStarting: (event) =>
    event.logCount === 0
      ? koreanSentence`브로커 ${event.brokerId}(이)가 로그 없이 시작합니다.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 로그 ${event.logCount}개를 읽어 들입니다. ${event.cleanShutdownFound ? '지난번에 정상 종료했습니다' : '정상 종료하지 못했으므로 로그를 복구합니다'}.`,
  BrokerRegistered: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${isKRaft(servers) ? '컨트롤러' : '주키퍼'}에 등록되었습니다(브로커 에포크 ${event.brokerEpoch}).`,
  ZooKeeperSessionLost: (event) =>
    event.state === 'expired'
      ? koreanSentence`브로커 ${event.brokerId}(이)가 자기 주키퍼 세션이 ${span('out', '만료')}된 것을 알았습니다.`
      : koreanSentence`브로커 ${event.brokerId}(과)와 주키퍼의 연결이 ${span('out', '끊겼습니다')}.${DETAIL} 다시 연결을 시도합니다.`,
  ZooKeeperSessionBack: (event) =>
    event.state === 'established'
      ? koreanSentence`브로커 ${event.brokerId}(이)가 새 주키퍼 세션을 얻었습니다.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 같은 세션으로 주키퍼에 다시 연결되었습니다.`,
  ControlledShutdownStarted: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 멈추기 전에 리더를 옮겨 달라고 컨트롤러에 요청합니다.`,
  BrokerStopped: (event) =>
    event.clean
      ? koreanSentence`브로커 ${event.brokerId}(이)가 정상 종료했고, 그 사실을 디스크에 남겼습니다.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 ${span('out', '비정상')} 종료했습니다.`,
  LogRecovered: (event) =>
    event.discardedBytes === 0
      ? koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 로그를 오프셋 ${event.logEndOffset}까지 복구했습니다.${event.indexProblems.length === 0 ? '' : ' 없거나 깨진 인덱스는 로그에서 다시 만들었습니다.'}`
      : koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 로그를 오프셋 ${event.logEndOffset}까지 복구했습니다. 그 뒤는 ${CUT_REASONS[event.cutReason]} ${span('out', byteSize(event.discardedBytes))}(을)를 버렸습니다.`,
  BecameLeader: (event) =>
    koreanSentence`${leader(event.brokerId)}(이)가 ${epoch(event.leaderEpoch)}에서 ${partitionName(event)}의 리더를 맡습니다. ISR은 ${idList(event.isr, '비어 있음')}입니다.`,
  BecameFollower: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${epoch(event.leaderEpoch)}에서 ${partitionName(event)}의 리더 ${leader(event.leader)}(을)를 따릅니다.`,
  ReplicaStopped: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)} 복제본을 ${event.deleted ? '삭제합니다' : '멈춥니다'}.`,
  RecordsAppended: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}에 ${offsetRange(event.baseOffset, event.logEndOffset)}(을)를 덧붙입니다.`,
  SegmentsDeleted: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${DELETION_REASONS[event.reason]} ${partitionName(event)}의 세그먼트 ${event.baseOffsets.length}개를 지웁니다.${DETAIL} 로그는 이제 ${event.logStartOffset}에서 시작합니다.`,
  LogStartOffsetIncremented: (event) =>
    koreanSentence`${event.reason === 'clientRecordDeletion' ? '클라이언트의 요청으로' : '리더의 로그를 따라'} 브로커 ${event.brokerId}에서 ${partitionName(event)}의 로그가 이제 ${event.logStartOffset}에서 시작합니다.`,
  LogCleaningStarted: (event) =>
    koreanSentence`브로커 ${event.brokerId}의 로그 클리너가 ${partitionName(event)}(을)를 훑습니다. ${event.firstDirtyOffset}부터 ${event.firstUncleanableOffset - 1}까지가 새로 들어온 부분입니다.`,
  LogCleaned: (event) =>
    koreanSentence`브로커 ${event.brokerId}의 로그 클리너가 ${partitionName(event)}의 레코드 ${event.records}개 중 키마다 가장 최근 ${event.kept}개${event.tombstones === 0 ? '' : `(툼스톤 ${event.tombstones}개 포함)`}만 남겼습니다. 세그먼트 ${event.segments.length}개 ${byteSize(event.bytesBefore)}에서 ${event.cleanedSegments.length}개 ${byteSize(event.bytesAfter)}로 줄었습니다.`,
  LogUncleanable: (event) =>
    koreanSentence`브로커 ${event.brokerId}의 클리너가 ${partitionName(event)}에서 ${span('out', '읽을 수 없는')} 배치를 만나, 브로커가 다시 시작할 때까지 이 로그를 컴팩션하지 않습니다.`,
  LogCleaningAborted: (event) =>
    koreanSentence`브로커 ${event.brokerId}의 로그 클리너가 ${partitionName(event)} 정리를 그만둡니다. 컴팩션 도중 로그가 바뀌었기 때문입니다.`,
  SegmentRolled: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 새 세그먼트를 ${event.baseOffset}부터 엽니다.`,
  HighWatermarkAdvanced: (event) =>
    event.role === 'leader'
      ? koreanSentence`브로커 ${event.brokerId}에서 ${partitionName(event)}의 하이워터마크가 ${span('water', event.highWatermark)}까지 올랐습니다.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 하이워터마크가 ${span('water', event.highWatermark)}까지 오른 것을 리더에게서 들었습니다.`,
  LogTruncated: (event) =>
    event.reason !== 'outOfRange' && event.to < event.from
      ? koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 로그를 잘라 오프셋 ${span('out', offsetRange(event.to, event.from))}의 레코드를 ${span('out', '버립니다')}.${DETAIL} ${TRUNCATION_REASONS[event.reason]}.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 로그를 ${event.from}에서 ${span('out', event.to)}(으)로 ${span('out', '잘라 냅니다')}.${DETAIL} ${TRUNCATION_REASONS[event.reason]}.`,
  IsrChangeRequested: (event) =>
    event.change === 'shrink'
      ? koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 ISR에서 ${brokers(event.replicas)}(을)를 빼 달라고 컨트롤러에 요청합니다.`
      : koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 ISR에 ${brokers(event.replicas)}(을)를 넣어 달라고 컨트롤러에 요청합니다.`,
  IsrChangeRefused: (event) =>
    koreanSentence`브로커 ${event.brokerId}의 ${partitionName(event)} ISR 변경 요청이 거부되었습니다: ${span('out', event.error)}.`,
  IsrShrunk: (event) =>
    koreanSentence`리더인 브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 ISR에서 ${brokers(event.removed)}(이)가 빠진 것을 확인했습니다: ${span('isr', idList(event.isr, '없음'))}.`,
  IsrExpanded: (event) =>
    koreanSentence`리더인 브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 ISR에 ${brokers(event.added)}(이)가 들어온 것을 확인했습니다: ${span('isr', idList(event.isr, '없음'))}.`,
  RequestRefused: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${event.from}의 ${event.topic === '' ? '아직 모르는 토픽에 대한' : partitionName(event)} ${event.api} 요청을 거부했습니다: ${span('out', event.error)}${reasonOf(event.error, errorReasonsKo, event.api)}.`,
  ControlRequestRefused: (event) =>
    event.error === 'STALE_CONTROLLER_EPOCH'
      ? koreanSentence`브로커 ${event.brokerId}(이)가 브로커 ${event.controllerId}의 ${event.api} 요청을 거부합니다: ${span('out', event.error)}(에포크 ${event.controllerEpoch}, 현재 ${event.latestControllerEpoch}).`
      : koreanSentence`브로커 ${event.brokerId}(이)가 컨트롤러 ${event.controllerId}의 ${event.api} 요청을 거부했습니다: ${span('out', event.error)}. 이전에 등록했을 때의 브로커에게 보낸 것입니다.`,
  BrokerConfigChanged: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${event.forAll ? '클러스터 전체' : '이 브로커만의'} 새 설정 ${event.changes.join(', ')}(을)를 적용합니다.`,
  TopicConfigChanged: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 토픽 ${event.topic}에 새 설정 ${event.changes.join(', ')}(을)를 적용합니다.`,
  ClientQuotaChanged: ({ brokerId, clientId, kind, quotaBytesPerSecond: quota }) => {
    const subject = `${clientId === null ? '기본' : `클라이언트 id ${clientId}의`} ${kind === 'produce' ? '쓰기' : '읽기'}`;
    return quota === null
      ? koreanSentence`브로커 ${brokerId}(이)가 ${subject} 할당량을 없앱니다.`
      : koreanSentence`브로커 ${brokerId}(이)가 ${subject} 할당량을 초당 ${byteSize(quota)}로 설정합니다.`;
  },
  ClientThrottled: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${event.from}(을)를 ${event.throttleTimeMs}ms 동안 스로틀링합니다. 클라이언트 id ${event.clientId}(이)가 ${event.kind === 'produce' ? '쓰기' : '읽기'} 할당량(초당 ${byteSize(event.quotaBytesPerSecond)})을 넘었습니다.`,
  ...coordinatorsInKorean,
  ...shareGroupsInKorean,
  ...quorumInKorean,
  ...groupsInKorean,
  HighWatermarksCheckpointed: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 하이워터마크를 디스크에 적었습니다.`,

  ControllerElected: (event) =>
    koreanSentence`${span('control', `브로커 ${event.brokerId}`)}(이)가 컨트롤러가 되었습니다(${span('control', `컨트롤러 에포크 ${event.controllerEpoch}`)}).`,
  ControllerResigned: (event) =>
    koreanSentence`브로커 ${event.brokerId}(은)는 이제 컨트롤러가 아닙니다(에포크 ${event.controllerEpoch}).`,
  BrokerFailureHandled: (event) =>
    koreanSentence`컨트롤러가 ${brokers(event.brokerIds)}의 주키퍼 등록이 ${span('out', '사라진')} 것을 감지하고 장애 처리를 시작합니다.`,
  BrokerStartupHandled: (event) =>
    koreanSentence`컨트롤러가 ${brokers(event.brokerIds)}(을)를 발견하고 맡을 복제본을 알려 줍니다.`,
  LogDirFailureHandled: (event) =>
    koreanSentence`컨트롤러가 ${brokers(event.brokerIds)}의 로그 디렉터리가 고장 났다는 통보를 받고 어느 복제본이 ${span('out', '오프라인')}인지 묻습니다.`,
  LeaderElected: (event) =>
    event.leader < 0
      ? koreanSentence`에포크 ${event.leaderEpoch}에서 ${span('out', `${partitionName(event)}에 리더가 없습니다`)}. ISR은 ${event.isr.length === 0 ? '비어 있습니다' : `${idList(event.isr, '')}입니다`}. 에포크는 리더를 뺄 때 한 번, 뽑을 때 또 한 번 오릅니다.`
      : koreanSentence`컨트롤러가 ${event.strategy === 'unclean' ? span('out', STRATEGIES.unclean) : STRATEGIES[event.strategy]} ${leader(event.leader)}(을)를 ${partitionName(event)}의 리더로 선출했습니다(${epoch(event.leaderEpoch)}).${event.removalEpoch === undefined ? '' : ` 이전 리더는 에포크 ${event.removalEpoch}에서 먼저 빠졌습니다.`}`,
  IsrChanged: (event) => {
    const { removed, added } = isrChange(event);
    if (removed.length > 0 && added.length === 0)
      return koreanSentence`${span('out', brokers(removed))}(이)가 ${partitionName(event)}의 ISR에서 빠졌습니다. 남은 ISR은 ${span('isr', idList(event.isr, '없음'))}입니다.`;
    if (added.length > 0 && removed.length === 0)
      return koreanSentence`${span('isr', brokers(added))}(이)가 따라잡아 ${partitionName(event)}의 ISR에 들어왔습니다. ISR은 ${span('isr', idList(event.isr, '없음'))}입니다.`;
    if (removed.length === 0)
      return koreanSentence`${partitionName(event)}의 ISR은 그대로 ${span('isr', idList(event.isr, '없음'))}입니다.`;
    return koreanSentence`${partitionName(event)}의 ISR이 ${idList(event.previousIsr, '없음')}에서 ${span('isr', idList(event.isr, '없음'))}(으)로 바뀌었습니다.`;
  },
  TopicCreated: (event) =>
    koreanSentence`토픽 ${span('strong', event.topic)}(이)가 파티션 ${event.partitionCount}개로 만들어졌습니다.`,
  LeaderEpochRaised: (event) =>
    koreanSentence`${partitionName(event)}(은)는 이제 ${epoch(event.leaderEpoch)}입니다. 리더는 그대로 ${event.leader < 0 ? '없고' : leader(event.leader)}${event.leader < 0 ? '' : '이고'}, 모든 복제본에게 새 할당을 알립니다: ${idList(event.replicas, '없음')}.`,
  PartitionsAdded: (event) =>
    koreanSentence`토픽 ${span('strong', event.topic)}에 파티션이 ${event.partitionCount}개 늘었습니다.`,
  TopicDeletionQueued: (event) =>
    koreanSentence`토픽 ${span('strong', event.topic)}(을)를 ${span('out', '삭제')}하기로 했습니다.${DETAIL} 모든 복제본에 닿을 수 있을 때 컨트롤러가 시작합니다.`,
  TopicDeletionHalted: (event) =>
    event.waitsFor.length === 0
      ? koreanSentence`토픽 ${span('strong', event.topic)}의 삭제는 재할당이 끝날 때까지 ${span('out', '기다립니다')}.`
      : koreanSentence`토픽 ${span('strong', event.topic)}의 삭제는 ${brokers(event.waitsFor)}(을)를 ${span('out', '기다립니다')}.`,
  TopicDeleted: (event) =>
    koreanSentence`토픽 ${span('strong', event.topic)}(이)가 ${span('out', '사라졌습니다')}.${DETAIL} ${isKRaft(servers) ? '각 브로커는 이 메타데이터 레코드를 적용할 때 복제본을 지웁니다' : '모든 복제본이 로그를 지웠고 주키퍼에서도 삭제되었습니다'}.`,
  ReassignmentStarted: (event) =>
    event.adding.length + event.removing.length === 0
      ? koreanSentence`컨트롤러가 ${partitionName(event)}의 이동을 취소합니다.${DETAIL} 복제본은 전처럼 ${span('strong', idList(event.replicas, '없음'))}입니다.`
      : koreanSentence`컨트롤러가 ${partitionName(event)}(을)를 옮깁니다.${DETAIL}${event.adding.length === 0 ? '' : ` 들어오는 쪽: ${brokers(event.adding)}.`}${event.removing.length === 0 ? '' : ` 나가는 쪽: ${brokers(event.removing)}.`} 끝날 때까지 복제본은 ${span('strong', idList(event.replicas, '없음'))}입니다.`,
  ReassignmentCompleted: (event) =>
    koreanSentence`${partitionName(event)}의 이동이 끝났습니다.${DETAIL} 복제본은 ${span('isr', idList(event.replicas, '없음'))}입니다.`,

  ZooKeeperLooking: (event) => koreanSentence`zk${event.server}(이)가 ${event.round}라운드에서 리더를 찾습니다.`,
  ZooKeeperVoted: (event) =>
    koreanSentence`zk${event.server}(이)가 ${event.round}라운드에서 zk${event.forServer}에 투표합니다.`,
  ZooKeeperLeaderEstablished: (event) =>
    event.epoch === 0
      ? koreanSentence`${span('control', `zk${event.server}`)}(이)가 혼자 서비스합니다.${DETAIL} 데이터를 나눠 가진 다른 서버는 없습니다.`
      : koreanSentence`${span('control', `zk${event.server}`)}(이)가 에포크 ${event.epoch}에서 앙상블의 리더가 되었습니다.${DETAIL} 팔로워는 ${event.followers.length === 0 ? '없습니다' : `${event.followers.map((id) => `zk${id}`).join(', ')}입니다`}.`,
  ZooKeeperFollowing: (event) =>
    koreanSentence`zk${event.server}(이)가 에포크 ${event.epoch}에서 ${`zk${event.leader}`}(을)를 따릅니다.`,
  ZooKeeperQuorumLost: (event) =>
    koreanSentence`zk${event.server}(이)가 ${span('out', '쿼럼에서 빠져')} 요청에 응답하지 않습니다.${DETAIL} 주키퍼는 서버 과반수가 서로 이어져 있을 때만 동작합니다.`,
  ZooKeeperDiskRefused: (event) =>
    koreanSentence`zk${event.server}의 디스크가 ${span('out', '쓰기를 거부합니다')}(${event.error}).${DETAIL} 디스크가 다시 쓰기를 받을 때까지 이 서버는 아무에게도 답하지 않습니다. 나머지는 과반수인 동안 계속합니다.`,
  ZooKeeperTransactionApplied: (event) =>
    koreanSentence`zk${event.server}(이)가 ${event.kind}${event.path === null ? '' : ` ${event.path}`}(을)를 적용합니다.`,
  ZooKeeperSessionCreated: (event) => koreanSentence`타임아웃이 ${event.timeoutMs}ms인 주키퍼 세션이 시작됩니다.`,
  ZooKeeperSessionExpiring: () => koreanSentence`주키퍼가 하트비트가 끊긴 세션을 ${span('out', '만료')}시킵니다.`,
  ZooKeeperSessionClosed: (event) =>
    koreanSentence`${registeredBroker(event) === null ? '' : `브로커 ${registeredBroker(event)}의 `}주키퍼 세션이 ${event.expired ? span('out', '만료되었습니다') : '닫혔습니다'}.${event.ephemerals.length === 0 ? '' : ` 함께 사라진 노드: ${event.ephemerals.join(', ')}.`}`,

  ...faultsInKorean((host) => machine(servers, host)),
  ...producersInKorean,
  ...applicationsInKorean,
  ...consumersInKorean,
  ...membersInKorean(servers),
  MetadataUpdated: (event) => koreanSentence`${event.client}(이)가 메타데이터를 새로 받았습니다.`,
  CommandDone: resultInKorean,
  CommandRefused: (event) => koreanSentence`거부됨: ${span('out', event.error)}. ${event.message}`,
});

function under(dir: string): string {
  return dir === '' ? '' : ` (${dir})`;
}
