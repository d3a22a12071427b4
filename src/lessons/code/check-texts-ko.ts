import { unreachable } from '../../engine/kernel/assert.ts';
import { orderIdOf } from '../../engine/protocol/database-messages.ts';
import { koreanSentence } from '../../projection/narration/particles.ts';
import { plainText, type Piece } from '../../projection/narration/sentence.ts';
import type { Place } from '../format/code-exercise.ts';
import { OUTAGE_S, type FailureStep } from './check-result.ts';
import type { CheckTexts } from './check-texts-en.ts';

function korean(strings: TemplateStringsArray, ...pieces: readonly Piece[]): string {
  return plainText(koreanSentence(strings, ...pieces));
}

function orderName(order: string): string {
  return `주문 #${orderIdOf(order)}`;
}

function placeName(place: Place): string {
  return 'table' in place ? `${place.table} 테이블` : `${place.topic} 토픽`;
}

function isBills(place: Place): boolean {
  return 'table' in place && place.table === 'bills';
}

function committedOffset(offset: number | null): string {
  return offset === null ? '' : ` 커밋된 오프셋은 ${offset}입니다.`;
}

function describeException(step: Extract<FailureStep, { type: 'threw' }>): string {
  const { client, line, error, otherOrder, message, isCaught } = step;
  const when = otherOrder === null ? '' : `${orderName(otherOrder)} 처리 중에 `;
  const detail = message === null ? '' : `(“${message}”)`;
  const result = isCaught ? '발생하고, 프로그램이 잡습니다.' : korean`발생해 ${client}(이)가 종료됩니다.`;
  return `${when}${line}번 줄에서 ${error}${detail} 예외가 ${result}`;
}

function describeStep(step: FailureStep, order: string): string {
  const name = orderName(order);
  switch (step.type) {
    case 'polled':
      return step.firstOffset === step.lastOffset
        ? korean`poll()이 ${step.client}에 오프셋 ${step.firstOffset}의 ${name}만 돌려줍니다.`
        : korean`poll()이 ${step.client}에 오프셋 ${step.firstOffset}~${step.lastOffset}(을)를 돌려줍니다. ${name}도 그중에 있습니다.`;
    case 'tookFromShop':
      return korean`${step.line}번 줄이 고객에게서 ${name}(을)를 받습니다.`;
    case 'foundNoBill':
      return korean`${step.client}의 ${step.line}번 줄이 ${name}의 청구서가 없다고 확인합니다.`;
    case 'submitted':
      return korean`${step.line}번 줄이 ${name}(을)를 풀에 넘깁니다.`;
    case 'sent':
      return korean`${step.client}의 ${step.line}번 줄이 ${name}(으)로 send()를 호출합니다.`;
    case 'inserted':
      return step.table === 'bills'
        ? korean`${step.client}(이)가 ${name}(을)를 청구합니다.`
        : korean`${step.client}(이)가 ${name}(을)를 ${step.table} 테이블에 추가합니다.`;
    case 'deleted':
      return korean`${step.client}(이)가 ${name}(을)를 ${step.table} 테이블에서 삭제합니다.`;
    case 'sendFailed':
      return korean`프로듀서가 ${step.error} 예외로 ${name}의 전송을 포기합니다.`;
    case 'threw':
      return describeException(step);
    case 'leftLoop':
      return `${step.line}번 줄의 break가 반복문을 빠져나갑니다.`;
    case 'seek':
      return korean`seek()가 ${step.client}의 위치를 오프셋 ${step.offset}(으)로 옮깁니다.`;
    case 'insertedWithoutCommit':
      return korean`${step.client}(이)가 ${name}(을)를 ${step.table} 테이블에 추가하지만, 그 트랜잭션을 커밋하지 않습니다.`;
    case 'aborted':
      return korean`${name}(이)가 든 트랜잭션이 중단(abort)됩니다.`;
    case 'notCommitted':
      return korean`${name}(이)가 든 트랜잭션이 커밋되지 않아 read_committed 컨슈머는 받지 못합니다.`;
    case 'overtaken':
      return '프로듀서가 응답을 받지 못한 배치를 재시도하지만, 나중 배치가 먼저 도착합니다.';
    case 'crashed':
      return korean`${step.client}(이)가 ${step.line}번 줄 앞에서 비정상 종료됩니다.${committedOffset(step.committed)}`;
    case 'killed':
      return korean`${step.client}(이)가 ${step.line}번 줄에 있을 때 비정상 종료됩니다.${committedOffset(step.committed)}`;
    case 'lostRequest':
      return 'Produce 요청이 브로커에 닿기 전에 연결이 끊깁니다.';
    case 'paused':
      return korean`${step.client}(이)가 ${step.line}번 줄 앞에서 일시 정지됩니다.${committedOffset(step.committed)}`;
    case 'startedAt':
      return korean`${step.client}(이)가 오프셋 ${step.offset}부터 읽기 시작합니다.`;
    case 'lostResponse':
      return `${step.api} 응답이 도착하기 전에 연결이 끊깁니다.`;
    case 'retried':
      return '프로듀서가 응답을 받지 못한 배치를 재시도합니다.';
    case 'resumed':
      return korean`${step.client}(이)가 정지한 자리에서 재개됩니다.`;
    case 'exceededPollInterval':
      return korean`${step.client}(이)가 max.poll.interval.ms를 넘겨 그룹을 떠납니다.`;
    case 'exited':
      return korean`프로그램이 끝나 ${step.client}(이)가 종료됩니다.`;
    case 'didNotStart':
      return korean`${step.client}(이)가 시작하지 못합니다: ${step.message}`;
    case 'committed':
      return korean`커밋된 오프셋이 ${name}(을)를 지나 ${step.offset}(이)가 됩니다.`;
    case 'brokerKilled':
      return korean`${step.leaderOf === null ? '' : `${step.leaderOf}의 리더인 `}브로커 ${step.brokerId}(이)가 강제 종료됩니다.`;
    default:
      return unreachable(step);
  }
}

/** The Korean texts of a code check. */
export const checkTextsInKorean: CheckTexts = {
  verdict: {
    passed: '코드가 목표를 달성했습니다',
    failed: '코드가 아직 목표를 달성하지 못했습니다',
    inconclusive: '검사로는 판단할 수 없습니다',
  },
  row: {
    none: '장애 없음',
    crash: '모든 줄 앞에서 비정상 종료',
    pause: '모든 줄 앞에서 긴 일시 정지, 두 번째 인스턴스가 인계',
    lostResponse: '쓰기나 커밋의 응답 유실',
    leaderFailure: '파티션 리더 장애',
  },
  rowOutcome: ({ outcome, caseCount, example }) => {
    const violation = example?.violation ?? null;
    if (outcome === 'passed') return `${caseCount}건 통과`;
    if (outcome === 'notApplicable') return '해당 없음';
    if (violation === null) return outcome === 'notTried' ? '시험하지 않음' : '판단 불가';
    const bills = isBills(violation.place);
    return {
      missing: bills ? '청구 누락' : '주문 유실',
      duplicate: bills ? '이중 청구' : '주문 중복',
      reordered: '순서 바뀜',
      uncommitted: '랙이 0이 되지 않음',
      unexpected: bills ? '잘못된 청구' : '잘못된 주문 기록',
    }[violation.kind];
  },
  fault: (fault) => {
    if (fault.kind === 'none') return '장애 없는 실행';
    if (fault.kind === 'lostResponse') return `${fault.api} 응답 유실`;
    if (fault.kind === 'leaderFailure' && fault.isUnreachable === true)
      return `${fault.partition}의 리더에 ${OUTAGE_S}초 동안 연결 불가`;
    if (fault.kind === 'leaderFailure') return `${fault.partition}의 리더 장애`;
    if (fault.kind === 'crash' && fault.isDuringSend === true)
      return `${fault.line}번 줄의 전송을 재시도하는 중에 비정상 종료`;
    return `${fault.line}번 줄 앞에서 ${fault.kind === 'crash' ? '비정상 종료' : '긴 일시 정지'}`;
  },
  step: describeStep,
  violation: ({ kind, place, order }) => {
    const name = orderName(order);
    if (kind === 'uncommitted')
      return korean`커밋된 오프셋이 ${name}(을)를 끝내 지나가지 않아, 재시작할 때마다 다시 읽게 됩니다.`;
    if (isBills(place) && kind !== 'reordered')
      return korean`${name}(은)는 ${{ missing: '청구되지 않았습니다', duplicate: '두 번 이상 청구됐습니다', unexpected: '청구하면 안 됩니다' }[kind]}.`;
    return {
      missing: korean`${name}(이)가 ${placeName(place)}에 없습니다.`,
      duplicate: korean`${name}(이)가 ${placeName(place)}에 두 번 이상 있습니다.`,
      reordered: korean`${name}(이)가 ${placeName(place)}에서 나중 주문보다 뒤에 저장됐습니다.`,
      unexpected: korean`${name}(은)는 ${placeName(place)}에 있으면 안 됩니다.`,
    }[kind];
  },
  inconclusive: ({ busyWith }) =>
    busyWith !== undefined
      ? korean`어긴 규칙은 없지만 애플리케이션이 일을 끝내지 못했습니다. 검사를 마칠 때도 ${orderName(busyWith)}(을)를 처리하고 있었습니다.`
      : '어긴 규칙은 없지만, 애플리케이션이 일을 끝내지 못했거나 처리할 주문이 없었습니다.',
  tried: (caseCount) => `모두 ${caseCount}건을 실행했습니다. 이것은 시험이지 증명은 아닙니다.`,
};
