import { koreanText } from '../../projection/narration/particles.ts';
import type { scriptActionsEn } from './script-actions-en.ts';

const position = (to: number | 'earliest' | 'latest'): string =>
  typeof to === 'number' ? String(to) : { earliest: '로그의 처음', latest: '로그의 끝' }[to];

export const scriptActionsKo: typeof scriptActionsEn = {
  sentences: {
    siteReload: () => '모든 머신의 전원이 꺼졌다가 다시 켜집니다',
    stopProcess: ({ machine }, nameOf) => koreanText`${nameOf(machine)}(이)가 정상 종료됩니다`,
    killProcess: ({ machine }, nameOf) => koreanText`${nameOf(machine)}(이)가 강제 종료됩니다`,
    pauseProcess: ({ machine }, nameOf) => koreanText`${nameOf(machine)}(이)가 일시 정지됩니다`,
    resumeProcess: ({ machine }, nameOf) => koreanText`${nameOf(machine)}(이)가 재개됩니다`,
    powerOff: ({ machine }, nameOf) => `${nameOf(machine)}의 전원이 차단됩니다`,
    start: ({ machine }, nameOf) => koreanText`${nameOf(machine)}(이)가 시작됩니다`,
    fillDisk: ({ machine }, nameOf) => `${nameOf(machine)}의 디스크가 채워집니다`,
    freeDisk: ({ machine }, nameOf) => `${nameOf(machine)}의 디스크에 다시 공간이 생깁니다`,
    failDisk: ({ machine }, nameOf) => `${nameOf(machine)}의 디스크가 고장 납니다`,
    healDisk: ({ machine }, nameOf) => `${nameOf(machine)}의 디스크가 수리됩니다`,
    replaceDisk: ({ machine }, nameOf) => `${nameOf(machine)}의 디스크가 빈 디스크로 교체됩니다`,
    corruptPage: ({ machine, path }, nameOf) => `${nameOf(machine)}의 ${path} 파일이 손상됩니다`,
    slowDisk: ({ factor, machine }, nameOf) =>
      factor === 1
        ? `${nameOf(machine)}의 디스크 속도가 정상으로 돌아옵니다`
        : `${nameOf(machine)}의 디스크가 ${factor}배 느려집니다`,
    cutLink: ({ oneWay, from, to }, nameOf) =>
      oneWay === true
        ? koreanText`${nameOf(from)}에서 ${nameOf(to)}(으)로 가는 네트워크 연결이 끊깁니다`
        : koreanText`${nameOf(from)}(과)와 ${nameOf(to)} 사이의 네트워크 연결이 끊깁니다`,
    healLink: ({ oneWay, from, to }, nameOf) =>
      oneWay === true
        ? koreanText`${nameOf(from)}에서 ${nameOf(to)}(으)로 가는 네트워크 연결이 복구됩니다`
        : koreanText`${nameOf(from)}(과)와 ${nameOf(to)} 사이의 네트워크 연결이 복구됩니다`,
    slowLink: ({ from, to, latencyMs }, nameOf) =>
      koreanText`${nameOf(from)}(과)와 ${nameOf(to)} 사이의 네트워크 지연이 ${latencyMs}밀리초가 됩니다`,
    addBroker: ({ brokerId }) => koreanText`브로커 ${brokerId}(이)가 추가됩니다`,
    addProducer: ({ config, name }) => koreanText`${config.topic}에 쓰는 프로듀서 ${name}(이)가 추가됩니다`,
    addConsumer: ({ config, name }) =>
      config.group === undefined
        ? koreanText`${config.topic}(을)를 읽는 컨슈머 ${name}(이)가 추가됩니다`
        : koreanText`그룹 ${config.group}에 ${name}(이)가 추가됩니다`,
    addProcessor: ({ config, name }) =>
      koreanText`${config.topic}(을)를 읽어 ${config.outputTopic}에 쓰는 ${name}(이)가 추가됩니다`,
    addShareConsumer: ({ config, name }) => koreanText`공유 그룹 ${config.group}에 ${name}(이)가 추가됩니다`,
    addApplication: ({ name }) => koreanText`애플리케이션 ${name}(이)가 추가됩니다`,
    removeClient: ({ client }) => koreanText`${client}(이)가 제거됩니다`,
    configureNetwork: () => '네트워크 설정이 바뀝니다',
    createTopic: ({ topic }) => koreanText`토픽 ${topic}(이)가 만들어집니다`,
    createPartitions: ({ topic, totalCount }) => `${topic}의 파티션이 ${totalCount}개로 늘어납니다`,
    resetOffsets: ({ group, topic, partition, to }) =>
      koreanText`그룹 ${group}의 ${topic}-${partition} 오프셋이 ${position(to)}(으)로 재설정됩니다`,
    deleteGroup: ({ group }) => koreanText`그룹 ${group}(이)가 삭제됩니다`,
    alterShareGroupOffsets: ({ group, topic }) => `공유 그룹 ${group}의 ${topic} 시작 오프셋이 재설정됩니다`,
    deleteShareGroupOffsets: ({ group, topic }) => `공유 그룹 ${group}의 ${topic} 오프셋이 삭제됩니다`,
    fetchRecords: ({ broker, topic, partition, offset }) =>
      `브로커 ${broker}에서 ${topic}-${partition} 오프셋 ${offset}부터 가져옵니다`,
    deleteRecords: ({ beforeOffset, topic, partition }) =>
      beforeOffset === -1
        ? `${topic}-${partition}의 커밋된 레코드가 모두 삭제됩니다`
        : `${topic}-${partition}에서 오프셋 ${beforeOffset} 앞의 레코드가 삭제됩니다`,
    deleteTopic: ({ topic }) => koreanText`토픽 ${topic}(이)가 삭제됩니다`,
    alterPartitionReassignments: ({ replicas, topic, partition }) =>
      replicas === null
        ? `${topic}-${partition}의 재할당이 취소됩니다`
        : koreanText`${topic}-${partition}(이)가 브로커 ${replicas.join(', ')}에 재할당됩니다`,
    updateFeatures: () => '기능 버전 변경이 요청됩니다',
    unregisterBroker: ({ brokerId }) => `브로커 ${brokerId}의 등록이 해제됩니다`,
    addRaftVoter: ({ controllerId }) => koreanText`컨트롤러 ${controllerId}(이)가 투표자로 추가됩니다`,
    removeRaftVoter: ({ controllerId }) => koreanText`컨트롤러 ${controllerId}(이)가 투표자에서 제거됩니다`,
    electLeaders: ({ electionType, topic, partition }) =>
      electionType === 'PREFERRED'
        ? `${topic}-${partition}의 선호 리더 선출이 요청됩니다`
        : `${topic}-${partition}의 언클린 리더 선출이 요청됩니다`,
    alterProducer: ({ client }) => `${client}의 설정이 바뀝니다`,
    alterConsumer: ({ client }) => `${client}의 설정이 바뀝니다`,
    beginTransaction: ({ client }) => koreanText`${client}(이)가 트랜잭션을 시작합니다`,
    commitTransaction: ({ client }) => koreanText`${client}(이)가 트랜잭션 커밋을 요청합니다`,
    abortTransaction: ({ client }) => koreanText`${client}(이)가 트랜잭션을 중단합니다`,
    sendOffsetsToTransaction: ({ client, group }) =>
      koreanText`${client}(이)가 그룹 ${group}의 오프셋을 트랜잭션에 추가합니다`,
    produce: ({ value, topic, partition }) =>
      `${topic}${partition === null ? '' : `-${partition}`}에 ${value === null ? '툼스톤이' : `‘${value}’ 메시지가`} 전송됩니다`,
    pauseConsumer: ({ client }) => koreanText`${client}(이)가 읽기를 일시 정지합니다`,
    resumeConsumer: ({ client }) => koreanText`${client}(이)가 읽기를 재개합니다`,
    seek: ({ client, topic, partition, to }) =>
      koreanText`${client}(이)가 ${topic}-${partition}의 읽기 위치를 ${position(to)}(으)로 옮깁니다`,
    crashAtLine: ({ line, client }) =>
      line === null
        ? `${client}에 예약된 비정상 종료가 취소됩니다`
        : koreanText`${client}(이)가 ${line}행에 이르면 비정상 종료됩니다`,
    addExternalClient: ({ name }) => koreanText`실제 클라이언트 ${name}(이)가 추가됩니다`,
    externalConnect: ({ client, brokerId }) => koreanText`${client}(이)가 브로커 ${brokerId}에 연결합니다`,
    externalSend: ({ client }) => koreanText`${client}(이)가 요청을 보냅니다`,
    stepClock: () => '모든 머신의 시계가 조정됩니다',
    externalClose: ({ client }) => koreanText`${client}(이)가 연결을 닫습니다`,
    zone: ({ rack, action }) =>
      `영역 ${rack}의 ${{ powerOff: '전원이 차단됩니다', start: '전원이 켜집니다', isolate: '네트워크가 격리됩니다', reconnect: '네트워크가 복구됩니다' }[action]}`,
    injectFault: ({ api, action }) =>
      `다음 ${api} ${action.endsWith('Response') ? '응답이' : '요청이'} ${action === 'error' ? '실패합니다' : action.startsWith('drop') ? '유실됩니다' : '지연됩니다'}`,
    alterClientQuotas: ({ clientId = null }) =>
      `${clientId === null ? '기본' : `클라이언트 id ${clientId}의`} 할당량이 바뀝니다`,
    alterConfig: ({ topic, group, broker }) =>
      `${topic ?? group ?? (broker === 'default' ? '모든 브로커' : `브로커 ${broker}`)}의 설정이 바뀝니다`,
  },
  query: '클러스터를 조회하며, 바뀌는 것은 없습니다',
  links: {
    cutLink: (name, count) => `${name}의 네트워크 연결 ${count}개가 끊깁니다`,
    healLink: (name, count) => `${name}의 네트워크 연결 ${count}개가 복구됩니다`,
  },
  toDefault: (config) => `${config} 기본값 복원`,
  appended: (config, items) => `${config}에 ${items} 추가`,
  subtracted: (config, items) => `${config}에서 ${items} 제거`,
  commits: {
    auto: '자동 커밋',
    beforeProcessing: '처리 전 커밋',
    afterProcessing: '처리 후 커밋',
    never: '커밋하지 않음',
  },
  details: {
    key: '키',
    dir: '로그 디렉터리',
    rack: '영역',
    freeBytes: '남은 바이트',
    jitterMs: '지터(ms)',
    lossPercent: '패킷 손실률(%)',
    bytesPerSecond: '초당 바이트',
    clientId: '클라이언트',
    count: '횟수',
    delayMs: '지연(ms)',
    error: '오류',
    partitionCount: '파티션 수',
    replicationFactor: '리플리케이션 팩터',
    recordsPerSecond: '초당 레코드',
    recordCount: '레코드 수',
    keyCount: '키 개수',
    valueBytes: '값 크기(바이트)',
    processingMs: '레코드당 처리 시간(ms)',
    failEvery: '실패 간격(레코드 수)',
  },
};
