import type { Command } from '../../engine/world/command.ts';
import { koreanSentence } from '../narration/particles.ts';
import { span, type Sentence } from '../narration/sentence.ts';
import {
  controllerIdOf,
  isKRaft,
  idList,
  isrChange,
  offsetRange,
  partitionName,
  registeredBroker,
} from '../narration/format.ts';
import { externalFactsKorean } from './external-ko.ts';
import { isr, watermarkSpan, highWatermarkKorean } from './high-watermark-ko.ts';
import type { ElectionEvent } from '../view.ts';
import { clock, seconds, type WhyTemplates } from './templates.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { addsClient } from '../../engine/world/client-kinds.ts';
import { applicationFactsKorean, applicationSubjectsKorean } from './application-ko.ts';
import { leader, brokers } from '../narration/narration-ko.ts';
import { problemWordsKo } from '../network/problem-words-ko.ts';

function machine(servers: Servers, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return `브로커 ${brokerId}`;
  const nodeId = controllerIdOf(servers, host);
  return nodeId === null ? host : `컨트롤러 ${nodeId}`;
}

/** Formats a client id. Followers use ids such as `broker-1`. */
function sender(clientId: string): string {
  return clientId.replace(/^broker-(\d+)$/, '브로커 $1');
}

function secondsKo(ms: number): string {
  return `${seconds(ms).replace(/\s.*$/, '')}초`;
}

const REBALANCE_REASONS = {
  memberJoined: '참여해',
  memberRejoined: '다시 참여해',
  leaderRejoined: '그룹 리더로서 다시 참여해',
  protocolsChanged: '구독이나 할당 방식을 바꿔',
  partitionsRevoked: '파티션을 내놓아',
  memberLeft: '떠나',
  sessionExpired: '세션 타임아웃을 넘겨',
  syncExpired: '할당을 받아 가지 않아',
  assignmentNotStored: '할당을 받지 못해',
  overCapacity: 'group.max.size를 넘어',
} as const;

const ELECTION_KINDS: Readonly<Partial<Record<ElectionEvent['strategy'], string>>> = {
  unclean: '언클린 선출',
  eligible: 'ELR에서 선출',
  lastKnownLeader: '다시 선출',
};

export const whyKorean = (servers: Servers): WhyTemplates => ({
  subjects: {
    highWatermarkAt: highWatermarkKorean.highWatermarkAt,
    leads: ({ key, leader: id, leaderEpoch }) =>
      koreanSentence`왜 ${leader(id)}(이)가 ${span('leader', `리더 에포크 ${leaderEpoch}`)}에서 ${key}의 리더인가요?`,
    hasNoLeader: ({ key }) => koreanSentence`${key}에 왜 리더가 없나요?`,
    inIsr: ({ key, brokerId }) => koreanSentence`브로커 ${brokerId}(은)는 왜 ${key}의 ISR에 있나요?`,
    outOfIsr: ({ key, brokerId }) =>
      koreanSentence`브로커 ${brokerId}(은)는 왜 ${key}의 ${span('out', 'ISR에서 빠져')} 있나요?`,
    produceWaits: ({ host }) => koreanSentence`${host}(은)는 왜 기다리나요?`,
    produceDone: ({ host }) => koreanSentence`${host}(은)는 왜 기다릴 것이 없나요?`,
    produceRefused: ({ host, error }) => koreanSentence`${host}(은)는 왜 ${span('out', error)}(을)를 받았나요?`,
    ...applicationSubjectsKorean,
    externalFine: ({ name }) => koreanSentence`${name}에 문제가 있나요?`,
    externalFailing: ({ name }) => koreanSentence`${name}의 요청은 왜 실패했나요?`,
    consumerIdle: ({ host }) => koreanSentence`${host}(은)는 왜 읽을 것이 없나요?`,
    consumerNotReading: ({ host }) => koreanSentence`${host}(은)는 왜 아무것도 읽지 않나요?`,
    consumerLags: ({ host, lag }) => koreanSentence`${host}(은)는 왜 레코드 ${lag}개만큼 뒤처졌나요?`,
    machineUp: ({ host }) => koreanSentence`${machine(servers, host)}(은)는 왜 실행 중인가요?`,
    machineDown: ({ host }) => koreanSentence`${machine(servers, host)}(은)는 왜 응답이 없나요?`,
    controller: ({ brokerId }) =>
      isKRaft(servers)
        ? koreanSentence`왜 ${span('control', `컨트롤러 ${brokerId}`)}(이)가 액티브 컨트롤러인가요?`
        : koreanSentence`왜 ${span('control', `브로커 ${brokerId}`)}(이)가 컨트롤러인가요?`,
    noController: () => koreanSentence`왜 컨트롤러가 없나요?`,
    quorum: () => koreanSentence`주키퍼에 왜 쿼럼이 있나요?`,
    noQuorum: () =>
      isKRaft(servers)
        ? koreanSentence`왜 메타데이터를 바꿀 수 없나요?`
        : koreanSentence`주키퍼를 왜 사용할 수 없나요?`,
    message: ({ from, to, api, answer: explanation }) =>
      koreanSentence`${machine(servers, from)}(은)는 왜 ${machine(servers, to)}에게 ${api} ${explanation ? '응답을' : '요청을'} 보내나요?`,
    recordLost: ({ key, offset, end }) =>
      koreanSentence`${key}의 오프셋 ${offsetRange(offset, end)} 레코드는 왜 ${span('out', '사라졌')}나요?`,
    event: () => [],
  },
  facts: {
    ...highWatermarkKorean.facts,
    ...applicationFactsKorean,
    ...externalFactsKorean,
    mayLag: (fact) =>
      fact.isOver
        ? koreanSentence`${clock(fact.untilUs)}에 허용 시간이 지나(replica.lag.time.max.ms, ${secondsKo(fact.maxLagMs)}) 리더가 ISR에서 빼려고 합니다.`
        : koreanSentence`${clock(fact.untilUs)}까지는 ISR에 남습니다(replica.lag.time.max.ms, ${secondsKo(fact.maxLagMs)}).`,
    lagLimit: (fact) =>
      koreanSentence`${secondsKo(fact.maxLagMs)} 동안 뒤처지지 않는 한 ISR에 남습니다(replica.lag.time.max.ms).`,
    scenarioBegan: () => koreanSentence`이 시나리오는 그렇게 시작합니다.`,
    ordinary: () => koreanSentence`평소대로 돌아가는 일이며, 특별한 원인은 없습니다.`,
    beforeHistory: () => koreanSentence`이 클러스터가 보관하는 과거보다 오래되어 원인을 추적할 수 없습니다.`,
    addressProblem: ({ problem }) => koreanSentence`${problemWordsKo.sentence(problem)}`,
    addressRule: ({ kind }) => koreanSentence`${problemWordsKo.rules[kind]}`,
    listenerUsed: ({ listener }) =>
      koreanSentence`클라이언트가 ${listener} 리스너로 접속했으므로, 메타데이터에는 advertised.listeners에서 그 이름에 해당하는 주소가 담깁니다.`,
    untraced: () => koreanSentence`원인이 된 앞선 사건을 찾지 못했습니다.`,
    answers: (fact) => koreanSentence`${fact.api} 요청에 대한 응답입니다.`,
    periodicRequest: (fact) =>
      koreanSentence`${machine(servers, fact.from)}(이)가 늘 주고받는 메시지이며, 특별한 원인은 없습니다.`,
    isLeader: (fact) => koreanSentence`${leader(fact.brokerId)}(이)가 리더이며, 리더는 항상 동기화된 복제본입니다.`,
    starts: (fact) => koreanSentence`브로커 ${fact.brokerId}(이)가 시작하면서 로그를 읽고 있습니다.`,
    isrExpansionRequested: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(이)가 따라잡아, ${leader(fact.leader)}(이)가 지금 ISR에 넣는 중입니다.`,
    isrUnchanged: (fact) =>
      fact.leader < 0
        ? koreanSentence`컨트롤러는 사라진 브로커를 ISR에서 빼지만, 마지막 하나는 남겨 둡니다.`
        : koreanSentence`${leader(fact.leader)}(은)는 지금 ISR을 바꿀 수 없고, 컨트롤러도 아직 바꾸지 않았습니다.`,
    lastToReplicate: (fact) =>
      koreanSentence`ISR에서 브로커 ${fact.brokerId}(이)가 마지막으로 오프셋 ${fact.offset}(을)를 복제했습니다.`,
    outOfDate: (fact) => koreanSentence`${sender(fact.from)}(은)는 리더에 대한 오래된 메타데이터로 요청했습니다.`,
    ahead: (fact) =>
      koreanSentence`${sender(fact.from)}(은)는 브로커 ${fact.brokerId}(이)가 아직 받지 못한 새 리더 에포크로 요청했습니다.`,
    timedOut: () => koreanSentence`레코드가 커밋되기 전에 요청의 제한 시간이 지났습니다(acks=all).`,
    sequenceGap: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 ${fact.client}의 배치를 순서대로만 받는데, 앞선 배치가 로그에 없었습니다.`,
    batchRefused: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(이)가 앞선 배치를 거부했습니다: ${span('out', fact.error)}.`,
    lacksBatch: (fact) =>
      fact.writer === fact.brokerId
        ? koreanSentence`브로커 ${fact.writer}(은)는 그 배치를 썼지만 그 뒤에 잃었습니다.`
        : koreanSentence`그 배치는 브로커 ${fact.writer}(이)가 썼지만, 브로커 ${fact.brokerId}에는 복제되지 않았습니다.`,
    partitionNotInMetadata: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 컨트롤러에게서 아직 ${fact.key}의 메타데이터를 받지 못했습니다(${isKRaft(servers) ? '메타데이터 로그' : 'UpdateMetadata'}).`,
    noSuchPartition: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}의 메타데이터에는 파티션 ${fact.key}(이)가 없었습니다.`,
    highWatermarkHeld: () => koreanSentence`동기화된 복제본이 모자라는 동안에는 하이워터마크가 오르지 않습니다.`,
    notLeadingYet: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 자신이 리더라는 통보를 아직 받지 못했습니다(${isKRaft(servers) ? '메타데이터 로그' : 'LeaderAndIsr'}).`,
    followerBehindOffset: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 팔로워였고, 아직 거기까지 복제하지 못했습니다.`,
    startsWithoutMetadata: () => koreanSentence`브로커는 메타데이터를 메모리에만 두므로, 메타데이터 없이 시작합니다.`,
    deposed: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 리더가 ${leader(fact.leader)}(으)로 바뀐 것을 모르고 있었습니다.`,
    outOfRange: (fact) =>
      koreanSentence`${sender(fact.from)}(은)는 오프셋 ${fact.offset}(을)를 요청했지만, 브로커 ${fact.brokerId}의 로그는 ${fact.bound}에서 ${fact.offset > fact.bound ? '끝났습니다' : '시작했습니다'}.`,
    removedFirst: (fact) =>
      koreanSentence`새 컨트롤러는 사라진 리더를 먼저 빼고 나서 선출하므로, 리더를 빼는 데 리더 에포크 ${fact.leaderEpoch}(을)를 썼습니다.`,
    oldController: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(이)가 컨트롤러 에포크 ${fact.controllerEpoch}(으)로 보낸 요청입니다.`,
    newerController: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 이미 컨트롤러 에포크 ${fact.controllerEpoch}(을)를 받았으므로 그보다 오래된 요청을 거부합니다.`,
    oldRegistration: (fact) =>
      koreanSentence`브로커 ${fact.controllerId}(이)가 브로커 ${fact.brokerId}의 브로커 에포크를 ${fact.brokerEpoch}(으)로 알고 보낸 요청입니다.`,
    registeredAgain: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 그사이 주키퍼에 다시 등록해 브로커 에포크 ${fact.brokerEpoch}(을)를 받았습니다.`,
    oldLeader: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 이미 끝난 ${fact.key}의 리더 에포크로 요청했습니다.`,
    ineligible: (fact) =>
      koreanSentence`컨트롤러가 보기에 브로커 ${fact.brokerId}(은)는 ${fact.isStopping ? '종료하는 중이었고' : isKRaft(servers) ? '펜싱되어 있었고' : '등록되어 있지 않았고'}, 그런 브로커가 든 ISR은 받아 주지 않습니다.`,
    oldProducer: (fact) =>
      koreanSentence`${fact.client}(은)는 아직 ${fact.transactionalId}의 프로듀서 에포크 ${fact.producerEpoch}(을)를 쓰고 있었는데, 가장 새 에포크만 기록할 수 있습니다.`,
    idTaken: (fact) =>
      koreanSentence`${fact.client}도 ${fact.transactionalId}(을)를 요청해(InitProducerId), 코디네이터가 프로듀서 에포크를 올렸습니다.`,
    adminRejected: (fact) => koreanSentence`${machine(servers, fact.host)}(이)가 ${fact.api} 요청을 거부했습니다.`,
    timeoutResponse: (fact) =>
      koreanSentence`${machine(servers, fact.host)}(이)가 ${fact.api} 요청을 제한 시간 안에 끝내지 못했습니다.`,
    stoppedAt: (fact) => koreanSentence`${machine(servers, fact.host)}의 ${fact.api} 응답을 보고 명령을 멈췄습니다.`,
    gaveUp: (fact) =>
      koreanSentence`어드민 클라이언트가 ${secondsKo(fact.waitedMs)} 만에 포기했습니다(default.api.timeout.ms).`,
    commandIssued: (fact) => koreanSentence`${clock(fact.atUs)}에 ${span('strong', fact.name)} 명령이 실행되었습니다.`,
    noSuchTopic: (fact) => koreanSentence`토픽 ${fact.topic}(이)가 없었습니다.`,
    tooFewBrokers: (fact) =>
      koreanSentence`복제본 ${fact.replicationFactor}개는 저마다 다른 브로커에 있어야 하는데, 등록된 브로커는 ${fact.count}대였습니다.`,
    alreadyPreferred: (fact) =>
      koreanSentence`${leader(fact.leader)}(이)가 이미 ${fact.key}의 리더여서 선출할 필요가 없었습니다.`,
    preferredUnavailable: (fact) =>
      koreanSentence`선호 리더인 브로커 ${fact.brokerId}(은)는 살아 있고 ISR에 들어 있어야만 리더가 될 수 있습니다.`,
    noReplicaAlive: (fact) =>
      koreanSentence`${fact.key}에 살아 있는 복제본이 없어, 언클린 선출로도 뽑을 수 없었습니다.`,
    groupActive: (fact) =>
      koreanSentence`그룹 ${fact.group}에 아직 멤버가 있어, 오프셋을 바꿔도 멤버의 커밋이 덮어쓰게 됩니다.`,
    controllerNeeded: (fact) => koreanSentence`컨트롤러인 브로커 ${fact.brokerId}만 할 수 있는 일이었습니다.`,
    lagged: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(이)가 ${secondsKo(fact.maxLagMs)} 동안 ${leader(fact.leader)}(을)를 따라잡지 못했습니다(replica.lag.time.max.ms).`,
    sessionExpired: (fact) =>
      koreanSentence`주키퍼가 ${secondsKo(fact.timeoutMs)} 동안 브로커 ${fact.brokerId}의 하트비트를 받지 못해 세션을 만료시켰습니다.`,
    sessionLasts: (fact) =>
      koreanSentence`${secondsKo(fact.timeoutMs)} 동안 하트비트가 없으면 주키퍼 세션이 만료되고, 그 뒤에야 다른 리더를 뽑을 수 있습니다.`,
    fencedAt: (fact) =>
      koreanSentence`하트비트가 없으면 액티브 컨트롤러가 ${clock(fact.atUs)}에 브로커 ${fact.brokerId}(을)를 펜싱합니다(broker.session.timeout.ms, ${secondsKo(fact.timeoutMs)}). 펜싱하면서 모든 ISR에서 빼고 새 리더를 선출합니다.`,
    needsHighWatermark: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 마지막으로 오프셋 ${fact.offset}(을)를 요청했고, 하이워터마크 ${watermarkSpan(fact.highWatermark)}에 이르면 ISR에 들어갑니다.`,
    caughtUp: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 리더가 가진 것을 오프셋 ${fact.offset} 앞까지 모두 가지고 있습니다.`,
    quorum: (fact) =>
      fact.running < fact.needed
        ? koreanSentence`${isKRaft(servers) ? '컨트롤러' : '주키퍼 서버'} ${fact.servers}대 가운데 ${fact.running}대까지만 모일 수 있는데, 과반수는 ${fact.needed}대입니다.`
        : koreanSentence`${isKRaft(servers) ? '컨트롤러' : '주키퍼 서버'} ${fact.servers}대 가운데 ${fact.running}대가 서로 이어져 있지만, 아직 리더를 정하지 못했습니다.`,
    epochEnded: (fact) =>
      koreanSentence`리더인 ${leader(fact.leader)}의 로그에는 오프셋 ${fact.offset}부터 이 레코드들이 없습니다.`,
    truncatesToHighWatermark: () =>
      koreanSentence`리더 에포크가 없으면 팔로워는 리더에게 무엇이 있든 자기 하이워터마크 위를 모두 잘라 냅니다.`,
    votes: ({ nodeId, epoch, voters, voterCount }) =>
      koreanSentence`컨트롤러 ${nodeId}(이)가 쿼럼 에포크 ${epoch}에서 ${voterCount}표 중 ${voters.length}표를 얻었습니다(${voters.map((id) => (id === nodeId ? '자신' : `컨트롤러 ${id}`)).join(', ')}).`,
    skippedEpochs: ({ first, last, candidates }) =>
      koreanSentence`에포크는 선거마다 올라가는데, 쿼럼 에포크 ${first === last ? last : `${first}–${last}`}에는 액티브 컨트롤러가 없었습니다.${candidates.length === 0 ? '' : ` 후보(컨트롤러 ${candidates.join(', ')})가 ${candidates.length > 1 ? '저마다 자신에게 투표했습니다' : '과반수를 모으지 못했습니다'}.`}`,
    notAcknowledged: () => koreanSentence`이 레코드의 ack를 받은 클라이언트는 없습니다.`,
    notReplicated: ({ brokerId, offset, end, as }) =>
      as === 'loser'
        ? koreanSentence`브로커 ${brokerId}(은)는 ISR에 있었지만 오프셋 ${offsetRange(offset, end)}의 레코드를 잃은 뒤였습니다.`
        : koreanSentence`브로커 ${brokerId}에는 오프셋 ${offsetRange(offset, end)}의 레코드가 ${as === 'member' ? '없었지만 ISR에는 들어 있었습니다' : '없었고, ISR에도 들어 있지 않았습니다'}.`,
    acknowledged: (fact) =>
      fact.acks === -1
        ? koreanSentence`${fact.client}(은)는 오프셋 ${offsetRange(fact.offset, fact.end)}(이)가 저장되었다는 ack를 받았습니다(acks=all).`
        : koreanSentence`${fact.client}(이)가 acks=${fact.acks}만 요구해, 브로커 ${fact.brokerId} 혼자 오프셋 ${offsetRange(fact.offset, fact.end)}의 ack를 보냈습니다.`,
    requestAt: (fact) => koreanSentence`${fact.key}에 보내는 요청이 ${leader(fact.brokerId)}에 있거나 가는 중입니다.`,
    acksAll: (fact) =>
      koreanSentence`${leader(fact.brokerId)}(은)는 배치를 썼고, 하이워터마크가 ${watermarkSpan(fact.requiredOffset)}에 이르면 응답합니다(acks=all).`,
    recordsWait: (fact) => koreanSentence`${fact.key}(으)로 보낼 레코드 ${fact.count}개가 아직 ack를 받지 못했습니다.`,
    awaitsCoordinator: (fact) =>
      koreanSentence`${fact.transactionalId}의 코디네이터가 ${fact.operation}에 답하기를 기다립니다. 그 전에는 레코드를 보내지 않습니다.`,
    throttled: (fact) =>
      koreanSentence`client.id가 할당량(quota)을 넘어서 ${leader(fact.brokerId)}(이)가 스로틀링하고 있습니다.`,
    lingers: () =>
      koreanSentence`배치가 차기를 기다리거나(linger.ms), 앞선 요청이 끝나기를, 또는 재시도할 때를 기다립니다.`,
    allAcknowledged: (fact) =>
      fact.count === 0
        ? koreanSentence`아직 아무것도 보내지 않았습니다.`
        : koreanSentence`기다리는 레코드는 없고, 지금까지 ${fact.count}개가 ack를 받았습니다.`,
    membersAndPartitions: (fact) =>
      koreanSentence`그룹 ${fact.group}에는 멤버가 ${fact.members}개인데 파티션은 ${fact.partitions}개입니다.`,
    assigned: (fact) => koreanSentence`${fact.partitions.join(', ')}(을)를 할당받았고, 곧 할당 결과를 받습니다.`,
    oneMemberEach: () => koreanSentence`순서를 지키려고 파티션 하나는 멤버 하나만 읽습니다.`,
    readAll: (fact) =>
      fact.position === 0
        ? koreanSentence`${fact.key}에는 아직 커밋된 것이 없습니다.`
        : koreanSentence`${fact.key}에서 커밋된 것은 ${watermarkSpan(fact.position)}까지 모두 읽었습니다.`,
    uncommittedRecords: (fact) =>
      koreanSentence`그 위의 레코드 ${fact.count}개는 커밋되지 않아 아직 아무도 읽을 수 없습니다.`,
    paused: () => koreanSentence`애플리케이션이 일시 정지해, 그룹에는 남아 있지만 가져오지 않습니다.`,
    processing: (fact) =>
      koreanSentence`애플리케이션이 레코드 하나에 ${fact.processingMs} ms를 쓰고, ${fact.waiting}개가 그 안에서 기다립니다.`,
    behind: (fact) =>
      koreanSentence`${fact.key}(을)를 ${fact.position}까지 읽었고, 하이워터마크는 ${watermarkSpan(fact.highWatermark)}입니다.`,
    fetchInFlight: (fact) => koreanSentence`다음 레코드는 ${leader(fact.brokerId)}의 다음 응답에 실려 옵니다.`,
    openTransaction: (fact) =>
      koreanSentence`오프셋 ${fact.offset}부터 트랜잭션이 열려 있고, read_committed는 끝나기를 기다립니다.`,
    rebalancing: (fact) =>
      fact.keepsConsuming
        ? koreanSentence`그룹 ${fact.group}(이)가 리밸런싱 중이지만, 멤버는 계속 읽고 옮길 파티션만 내놓습니다.`
        : koreanSentence`그룹 ${fact.group}(이)가 리밸런싱 중이라, 끝날 때까지 아무도 파티션을 맡지 않습니다.`,
    looksUp: () => koreanSentence`막 시작해서 자기 토픽을 찾는 중입니다.`,
    processorStep: ({ step }) =>
      ({
        starting: koreanSentence`initTransactions() 호출을 기다립니다. 같은 transactional.id의 열린 트랜잭션이 먼저 끝나야 합니다.`,
        writing: koreanSentence`마지막으로 읽은 레코드의 출력이 ack를 받을 때까지 기다립니다.`,
        committing: koreanSentence`출력은 기록되었고, 입력 오프셋을 커밋한 뒤에 다시 읽습니다.`,
        aborting: koreanSentence`트랜잭션을 중단하는 중이며, 그 뒤 커밋된 오프셋으로 돌아갑니다.`,
        fenced: koreanSentence`펜싱되었습니다. 다른 인스턴스가 같은 transactional.id를 가져갔거나 트랜잭션 시간이 초과되었습니다.`,
      })[step],
    seeks: () => koreanSentence`어느 오프셋부터 읽을지 아직 알아보는 중입니다.`,
    noGroupYet: () => koreanSentence`아직 그룹에 들지 못해, 코디네이터를 찾거나 참여를 기다립니다.`,
  },
  events: {
    ProcessKilled: (_, host) =>
      koreanSentence`${machine(servers, host)}(이)가 ${span('out', '강제 종료')}되었습니다(SIGKILL).`,
    ProcessStopping: (_, host) => koreanSentence`${machine(servers, host)}에 정상 종료를 요청했습니다(SIGTERM).`,
    ProcessPaused: (_, host) =>
      koreanSentence`${machine(servers, host)}(이)가 ${span('out', '일시 정지되었습니다')}(SIGSTOP).`,
    ProcessResumed: (_, host) => koreanSentence`${machine(servers, host)}(이)가 재개되었습니다(SIGCONT).`,
    ProcessStarting: (_, host) => koreanSentence`${machine(servers, host)}(이)가 시작되었습니다.`,
    PoweredOff: (_, host) => koreanSentence`${machine(servers, host)}의 ${span('out', '전원이 꺼졌습니다')}.`,
    LinkCut: (event, host) =>
      koreanSentence`${machine(servers, host)}(과)와 ${machine(servers, event.to)} 사이의 네트워크 연결이 ${span('out', '끊겼습니다')}.`,
    LinkHealed: (event, host) =>
      koreanSentence`${machine(servers, host)}(과)와 ${machine(servers, event.to)} 사이의 네트워크 연결이 복구되었습니다.`,
    BrokerFailureHandled: (event, host) =>
      koreanSentence`컨트롤러인 ${machine(servers, host)}(이)가 브로커 ${idList(event.brokerIds, '?')}의 이탈을 감지했습니다.`,
    BrokerStartupHandled: (event, host) =>
      koreanSentence`컨트롤러인 ${machine(servers, host)}(이)가 브로커 ${idList(event.brokerIds, '?')}의 등록을 감지했습니다.`,
    TopicCreated: (event) => koreanSentence`토픽 ${event.topic}(이)가 만들어졌습니다.`,
    TopicDeletionQueued: (event) => koreanSentence`컨트롤러가 토픽 ${event.topic}의 삭제를 시작했습니다.`,
    BrokerRegistered: (event) =>
      koreanSentence`브로커 ${event.brokerId}(이)가 ${isKRaft(servers) ? '컨트롤러' : '주키퍼'}에 등록했습니다.`,
    LeaderElected: (event) =>
      event.leader < 0
        ? koreanSentence`컨트롤러가 ${partitionName(event)}의 리더 자리를 비웠고, ISR은 ${event.isr.length === 0 ? '빈 상태' : isr(event.isr)}입니다.`
        : koreanSentence`컨트롤러가 ${leader(event.leader)}(을)를 ${partitionName(event)}의 리더로 ${ELECTION_KINDS[event.strategy] ?? '선출'}했습니다(리더 에포크 ${event.leaderEpoch}).`,
    IsrChanged: (event) => {
      const { removed, added } = isrChange(event);
      if (removed.length > 0)
        return koreanSentence`브로커 ${idList(removed, '?')}(이)가 빠져 ${partitionName(event)}의 ISR이 ${isr(event.isr)}(이)가 되었습니다.`;
      if (added.length > 0)
        return koreanSentence`브로커 ${idList(added, '?')}(이)가 들어와 ${partitionName(event)}의 ISR이 ${isr(event.isr)}(이)가 되었습니다.`;
      return koreanSentence`${partitionName(event)}의 ISR은 ${isr(event.isr)}입니다.`;
    },
    IsrChangeRequested: (event) =>
      event.change === 'expand'
        ? koreanSentence`브로커 ${idList(event.replicas, '?')}(이)가 따라잡아, ${leader(event.brokerId)}(이)가 ISR에 넣어 달라고 했습니다.`
        : koreanSentence`${leader(event.brokerId)}(이)가 브로커 ${idList(event.replicas, '?')}(을)를 ISR에서 빼 달라고 했습니다.`,
    BecameLeader: (event) =>
      koreanSentence`${leader(event.brokerId)}(이)가 리더 에포크 ${event.leaderEpoch}의 리더가 되었습니다.`,
    BecameFollower: (event) =>
      koreanSentence`브로커 ${event.brokerId}(은)는 ${leader(event.leader)}의 팔로워가 되었습니다.`,
    LeaderEpochRaised: (event) =>
      koreanSentence`${partitionName(event)}(이)가 같은 리더로 리더 에포크 ${event.leaderEpoch}(을)를 시작했습니다.`,
    ReassignmentStarted: (event) =>
      koreanSentence`${partitionName(event)} 재할당이 시작되었습니다${event.adding.length === 0 ? '' : `(들어옴: ${brokers(event.adding)})`}${event.removing.length === 0 ? '' : `(나감: ${brokers(event.removing)})`}.`,
    LogDirFailed: (event) =>
      koreanSentence`브로커 ${event.brokerId}(이)가 로그 디렉터리 ${event.dir}(을)를 ${span('out', '오프라인')}으로 돌렸습니다(${event.error}).`,
    LogDirFailureHandled: () => koreanSentence`컨트롤러가 로그 디렉터리 고장을 통보받았습니다.`,
    DiskReplaced: (_, host) =>
      koreanSentence`${machine(servers, host)}의 디스크가 ${span('out', '빈 디스크')}로 교체되었습니다.`,
    DiskBroken: (_, host) => koreanSentence`${machine(servers, host)}의 디스크가 ${span('out', '고장')} 났습니다.`,
    DiskFilled: (_, host) => koreanSentence`${machine(servers, host)}의 디스크가 ${span('out', '가득 찼습니다')}.`,
    PageCorrupted: (event, host) =>
      koreanSentence`${machine(servers, host)}에서 ${event.path}의 비트 하나가 ${span('out', '뒤집혔습니다')}.`,
    TransactionBegun: (event) => koreanSentence`${event.client}(이)가 트랜잭션을 시작했습니다.`,
    LogTruncated: (event) =>
      koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}의 로그를 ${event.from}에서 ${event.to}(으)로 잘라 냈습니다.`,
    RecordsAppended: (event) =>
      event.role === 'leader'
        ? koreanSentence`${leader(event.brokerId)}(이)가 오프셋 ${offsetRange(event.baseOffset, event.logEndOffset)}(을)를 썼습니다.`
        : koreanSentence`브로커 ${event.brokerId}(이)가 오프셋 ${offsetRange(event.baseOffset, event.logEndOffset)}(을)를 복제했습니다.`,
    HighWatermarkAdvanced: (event) =>
      koreanSentence`하이워터마크가 ${event.previous}에서 ${watermarkSpan(event.highWatermark)}(으)로 올랐습니다.`,
    RequestRefused: (event) =>
      koreanSentence`브로커 ${event.brokerId}(이)가 거부했습니다: ${span('out', event.error)}.`,
    RecordsFailed: (event) => koreanSentence`${event.client}(이)가 레코드 ${event.recordCount}개를 포기했습니다.`,
    ControllerElected: (event) =>
      koreanSentence`${span('control', `브로커 ${event.brokerId}`)}(이)가 /controller를 가장 먼저 만들었습니다.`,
    RaftRoleChanged: ({ nodeId, reason }) => {
      if (reason === 'fetchTimeout')
        return koreanSentence`컨트롤러 ${nodeId}(이)가 controller.quorum.fetch.timeout.ms 동안 쿼럼의 리더에게서 Fetch 응답을 받지 못해 투표를 요청했습니다.`;
      if (reason === 'leaderResigned')
        return koreanSentence`쿼럼의 리더가 컨트롤러 ${nodeId}에 사임을 알렸습니다(EndQuorumEpoch).`;
      if (reason === 'checkQuorum')
        return koreanSentence`과반수의 투표자가 Fetch 요청을 보내지 않아 컨트롤러 ${nodeId}(이)가 사임했습니다.`;
      return reason === 'discovered'
        ? koreanSentence`컨트롤러 ${nodeId}(이)가 더 새로운 쿼럼 에포크를 알게 되었습니다.`
        : koreanSentence`컨트롤러 ${nodeId}(이)가 사임했습니다.`;
    },
    ControllerActivated: (event) =>
      koreanSentence`${span('control', `컨트롤러 ${event.nodeId}`)}(이)가 쿼럼 에포크 ${event.controllerEpoch}에서 과반수의 표를 얻었습니다.`,
    BrokerSessionExpired: (event) =>
      koreanSentence`액티브 컨트롤러가 ${secondsKo(event.sessionTimeoutMs)} 동안 브로커 ${event.brokerId}의 하트비트를 받지 못해 펜싱했습니다(broker.session.timeout.ms).`,
    ZooKeeperSessionClosed: (event) =>
      koreanSentence`${registeredBroker(event) === null ? '클라이언트' : `브로커 ${registeredBroker(event)}`}(이)가 주키퍼 세션을 닫았습니다.`,
    ZooKeeperQuorumLost: (event) => koreanSentence`zk${event.server}(이)가 ${span('out', '쿼럼에서 빠졌습니다')}.`,
    ZooKeeperLeaderEstablished: (event) =>
      event.followers.length === 0
        ? koreanSentence`zk${event.server}(이)가 혼자 리더가 되었습니다.`
        : koreanSentence`zk${event.server}(이)가 ${event.followers.map((id) => `zk${id}`).join(', ')}의 지지로 리더가 되었습니다.`,
    GroupRebalanceStarted: (event) =>
      koreanSentence`${event.clientId}(이)가 ${REBALANCE_REASONS[event.reason]} 그룹 ${event.groupId}의 리밸런싱이 시작되었습니다.`,
    GroupMemberRemoved: (event) =>
      event.reason === 'left'
        ? koreanSentence`${event.clientId}(이)가 그룹 ${event.groupId}(을)를 떠났습니다.`
        : koreanSentence`코디네이터가 ${event.clientId}(을)를 기다리다 제한 시간이 지났습니다.`,
  },
  command: (command) => commandInKorean(servers, command),
});

function commandInKorean(servers: Servers, command: Command): Sentence {
  switch (command.type) {
    case 'killProcess':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}(을)를 강제 종료했습니다.`;
    case 'stopProcess':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}에 정상 종료를 요청했습니다.`;
    case 'pauseProcess':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}(을)를 일시 정지했습니다.`;
    case 'resumeProcess':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}(을)를 재개했습니다.`;
    case 'powerOff':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}의 전원을 껐습니다.`;
    case 'start':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}(을)를 시작했습니다.`;
    case 'cutLink':
      return koreanSentence`명령으로 ${machine(servers, command.from)}(과)와 ${machine(servers, command.to)} 사이의 네트워크 연결을 끊었습니다.`;
    case 'healLink':
      return koreanSentence`명령으로 ${machine(servers, command.from)}(과)와 ${machine(servers, command.to)} 사이의 네트워크 연결을 복구했습니다.`;
    case 'zone':
      return koreanSentence`명령으로 영역 ${command.rack}의 ${{ powerOff: '전원을 껐습니다', start: '머신을 시작했습니다', isolate: '네트워크를 격리했습니다', reconnect: '연결을 복구했습니다' }[command.action]}.`;
    case 'siteReload':
      return koreanSentence`클러스터 전체의 전원이 나갔습니다.`;
    case 'failDisk':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}의 디스크를 고장 냈습니다.`;
    case 'fillDisk':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}의 디스크를 가득 채웠습니다.`;
    case 'replaceDisk':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}의 디스크를 교체했습니다.`;
    case 'healDisk':
    case 'freeDisk':
      return koreanSentence`명령으로 ${machine(servers, command.machine)}의 디스크를 복구했습니다.`;
    case 'electLeaders':
      return command.electionType === 'PREFERRED'
        ? koreanSentence`명령으로 선호 리더 선출을 요청했습니다.`
        : koreanSentence`명령으로 언클린 리더 선출을 요청했습니다.`;
    case 'createTopic':
      return koreanSentence`명령으로 토픽 ${command.topic}(을)를 만들었습니다.`;
    case 'createPartitions':
      return koreanSentence`명령으로 토픽 ${command.topic}의 파티션을 늘렸습니다.`;
    case 'deleteTopic':
      return koreanSentence`명령으로 토픽 ${command.topic}(을)를 삭제했습니다.`;
    case 'alterPartitionReassignments':
      return koreanSentence`명령으로 ${partitionName(command)}의 복제본을 재할당했습니다.`;
    case 'produce':
      return koreanSentence`명령으로 ${command.client}에게 레코드를 보내게 했습니다.`;
    case 'beginTransaction':
      return koreanSentence`명령으로 ${command.client}의 트랜잭션을 시작했습니다.`;
    case 'commitTransaction':
      return koreanSentence`명령으로 ${command.client}의 트랜잭션을 커밋했습니다.`;
    case 'abortTransaction':
      return koreanSentence`명령으로 ${command.client}의 트랜잭션을 중단했습니다.`;
    default:
      if (addsClient(command)) return koreanSentence`명령으로 ${command.name}(을)를 추가했습니다.`;
      return koreanSentence`${span('strong', command.type)} 명령이 실행되었습니다.`;
  }
}
