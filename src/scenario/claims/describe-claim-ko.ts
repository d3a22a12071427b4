import type { Bounds, Claim, Limit } from '../../engine/world/claim.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import { withParticle } from '../../projection/narration/particles.ts';
import { keyOf } from './claim-context.ts';
import { listOf, patternText } from './values.ts';
import type { LossCause } from './describe-claim-en.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { guaranteesKo } from './guarantees-ko.ts';

/** The faults after which Kafka may lose acknowledged records. */
export const LOSS_CAUSES_KO: Readonly<Record<LossCause, string>> = {
  'unclean election': '언클린 리더 선출',
  'power cut of every in-sync copy': '동기화된 모든 복제본의 전원 차단',
  'power cut of a replica counted in sync': 'ISR에 들어 있던 복제본의 전원 차단',
  'replaced disk': '디스크 교체',
  'corruption on disk': '디스크 데이터 손상',
  'truncation by an older rule': '이전 버전 방식의 잘라내기(truncate)',
};
const PROCESSES = {
  starting: '시작하는 중입니다',
  running: '실행 중입니다',
  paused: '일시 정지되어 있습니다',
  stopping: '종료하는 중입니다',
  stopped: '종료되어 있습니다',
  killed: '강제 종료되어 있습니다',
  off: '전원이 꺼져 있습니다',
} as const;

const BOTTLENECKS: Readonly<Record<Limit | 'network', string>> = {
  none: '병목이 없습니다',
  network: '병목은 네트워크 카드입니다',
  networkIn: '병목은 네트워크 카드의 수신 방향입니다',
  networkOut: '병목은 네트워크 카드의 송신 방향입니다',
  disk: '병목은 디스크입니다',
  requestThreads: '병목은 요청 처리 스레드입니다',
  producerCpu: '병목은 프로듀서의 CPU입니다',
  consumerProcessing: '병목은 컨슈머의 처리 속도입니다',
  quota: '할당량(quota)만 클라이언트의 속도를 제한합니다',
  followerRoundTrip: '병목은 팔로워까지의 왕복 시간입니다',
  clientRoundTrip: '병목은 클라이언트와 리더 사이의 왕복 시간입니다',
  requestHandling: '병목은 한 연결의 요청을 하나씩 처리하는 시간입니다',
  diskWait: '병목은 요청마다 디스크를 기다리는 시간입니다',
  stalled: '클라이언트가 진행하지 못합니다',
};

const CHANGES = { higher: '보다 높습니다', lower: '보다 낮습니다', unchanged: '과 거의 같습니다' } as const;

/** Describes a claim in one Korean sentence. */
export function claimInKorean(claim: Claim, mode: ClusterMode): string {
  const node = mode === 'kraft' ? '노드' : '브로커';
  const at = `${seconds(claim.atMs)}에`;
  switch (claim.type) {
    case 'leader': {
      const epoch = claim.leaderEpoch === undefined ? '' : `(리더 에포크 ${claim.leaderEpoch})`;
      return claim.leader < 0
        ? `${at} ${keyOf(claim)}의 리더는 없습니다${epoch}.`
        : `${at} ${keyOf(claim)}의 리더는 브로커 ${claim.leader}입니다${epoch}.`;
    }
    case 'isr':
      return `${at} ${keyOf(claim)}의 ISR은 ${claim.anyOrder === true ? '순서와 상관없이 ' : ''}${listOf(claim.isr)}입니다.`;
    case 'replica': {
      const fields = [
        claim.role === undefined ? '' : `역할 ${claim.role}`,
        claim.leader === undefined ? '' : `리더 ${claim.leader}`,
        claim.leaderEpoch === undefined ? '' : `리더 에포크 ${claim.leaderEpoch}`,
        claim.highWatermark === undefined ? '' : `하이워터마크 ${claim.highWatermark}`,
        claim.logEndOffset === undefined ? '' : `로그 끝 오프셋 ${claim.logEndOffset}`,
      ];
      return `${at} 브로커 ${claim.brokerId}에 있는 ${keyOf(claim)} 복제본의 상태: ${fields.filter((field) => field !== '').join(', ')}.`;
    }
    case 'highWatermark':
      return `${at} ${onBroker(claim)}${keyOf(claim)}의 하이워터마크는 ${bounds(claim)}입니다.`;
    case 'highWatermarkUnchanged':
      return `${seconds(claim.fromMs)}부터 ${seconds(claim.atMs)}까지 ${onBroker(claim)}${keyOf(claim)}의 하이워터마크는 바뀌지 않습니다.`;
    case 'logEquals':
      return `${at} ${claim.brokerId === undefined ? `${keyOf(claim)}의 모든 복제본` : `브로커 ${claim.brokerId}의 ${keyOf(claim)} 로그`}에는 정확히 ${withParticle(listOf(claim.records), '(이)가')} 있습니다.`;
    case 'logsAgree':
      return `${at} ${keyOf(claim)}의 모든 복제본이 실행 중이고, 커밋된 레코드를 모두 가지며, 불일치가 없습니다.`;
    case 'recordLost':
      return `${seconds(claim.atMs)}까지 ack를 받은 ${keyOf(claim)}의 레코드 ${withParticle(claim.value, '(이)가')} 이제 어느 로그에도 없습니다.`;
    case 'acknowledged':
      return `${during(claim)} ${claim.client === undefined ? '' : `${withParticle(claim.client, '(이)가')} `}ack를 받은 ${ofPartition(claim)}레코드는 ${bounds(claim)}개입니다${acks(claim.acks)}.`;
    case 'consumed':
      return `${at} ${withParticle(claim.client, '(이)가')} ${withParticle(keyOf(claim), '(을)를')} 읽은 위치는 ${bounds(claim)}입니다.`;
    case 'controller': {
      const epoch =
        claim.epoch === undefined
          ? claim.epochAtLeast === undefined
            ? ''
            : `${claim.epochAtLeast} 이상`
          : String(claim.epoch);
      if (claim.brokerId === undefined) return `${at} 컨트롤러 에포크는 ${epoch}입니다.`;
      return `${at} ${claim.brokerId < 0 ? '컨트롤러가 없습니다' : `컨트롤러는 ${node} ${claim.brokerId}입니다`}${epoch === '' ? '' : `(컨트롤러 에포크 ${epoch})`}.`;
    }
    case 'activeControllers':
      return `${at} 컨트롤러로 동작하는 ${node}(ActiveControllerCount)는 ${claim.brokerId === undefined ? '' : `${withParticle(`${node} ${claim.brokerId}`, '(을)를')} 포함해 `}${claim.count}개입니다.`;
    case 'liveBrokers':
      if (mode === 'kraft') return `${at} 펜싱되지 않은 브로커는 ${listOf(claim.brokerIds)}입니다.`;
      return `${at} 주키퍼에 등록된 브로커는 ${listOf(claim.brokerIds)}입니다.`;
    case 'zooKeeperQuorum':
      if (mode === 'kraft')
        return `${at} ${claim.leader === undefined ? `컨트롤러에 쿼럼이 ${claim.holds ? '있습니다' : '없습니다'}` : `컨트롤러 쿼럼의 리더는 노드 ${claim.leader}입니다`}.`;
      return `${at} ${claim.leader === undefined ? (claim.holds ? '주키퍼에 쿼럼이 있습니다' : '주키퍼에 쿼럼이 없습니다') : `${withParticle(`zk${claim.leader}`, '(이)가')} 주키퍼 쿼럼의 리더입니다`}.`;
    case 'process':
      return `${at} ${claim.machine}의 프로세스는 ${PROCESSES[claim.is]}.`;
    case 'traceCount':
      return `${during(claim)} ${withParticle(patternText(claim), '(이)가')} ${claim.atMost === 0 ? '한 번도 일어나지 않습니다' : `${bounds(claim)}번 일어납니다`}.`;
    case 'inOrder':
      return `${during(claim)} 다음 순서로 일어납니다: ${claim.events.map((one) => patternText(one)).join(' → ')}.`;
    case 'refused':
      return `${during(claim)} ${claim.client ?? '클라이언트'}에게 ${withParticle(claim.error, '(이)라')}는 오류가 반환됩니다.`;
    case 'commandRefused':
      return `${during(claim)} ${claim.command} 명령이 거부됩니다${claim.because === undefined ? '' : `(“${claim.because}”)`}.`;
    case 'bottleneck':
      return `${during(claim)} ${BOTTLENECKS[claim.is]}${claim.machines === undefined ? '' : `(${claim.machines.join(', ')})`}.`;
    case 'throughput':
      return `${during(claim)}의 처리량은 ${during({ sinceMs: claim.fromMs, atMs: claim.fromMs + claim.atMs - claim.sinceMs })}의 처리량${CHANGES[claim.is]}.`;
    case 'noAcknowledgedRecordLost':
      return `${at} ack를 받은 ${claim.topic === undefined ? '' : `${claim.topic} `}레코드${acks(claim.acks)} 가운데 유실된 것이 없습니다.`;
    case 'promiseVoided':
      return `${seconds(claim.atMs)}까지 ${keyOf(claim)}의 내구성 보장이 깨집니다: ${LOSS_CAUSES_KO[claim.kind]}.`;
    case 'guaranteeHolds':
      return `${at} ${guaranteesKo.clauses[claim.guarantee]}${claim.group === undefined ? '' : `(${claim.group} 그룹만 검사)`}.`;
    case 'invariantsHold':
      return `${seconds(claim.atMs)}까지 모든 불변식이 성립합니다.`;
    default:
      return unreachable(claim);
  }
}

function seconds(ms: number): string {
  return `${Math.round(ms) / 1000}초`;
}

function during(span: { readonly sinceMs?: number; readonly atMs: number }): string {
  return span.sinceMs === undefined
    ? `${seconds(span.atMs)}까지`
    : `${seconds(span.sinceMs)}부터 ${seconds(span.atMs)}까지`;
}

function onBroker({ brokerId }: { readonly brokerId?: number }): string {
  return brokerId === undefined ? '' : `브로커 ${brokerId}에서 `;
}

function ofPartition({ topic, partition }: { readonly topic?: string; readonly partition?: number }): string {
  if (topic !== undefined && partition !== undefined) return `${topic}-${partition} `;
  return topic === undefined ? '' : `${topic} `;
}

function acks(value: -1 | 0 | 1 | undefined): string {
  return value === undefined ? '' : `(acks=${value === -1 ? 'all' : value})`;
}

function bounds({ atLeast, atMost }: Bounds): string {
  if (atLeast === atMost) return `정확히 ${atLeast}`;
  if (atMost === undefined) return `최소 ${atLeast}`;
  return atLeast === undefined ? `최대 ${atMost}` : `${atLeast}~${atMost}`;
}
