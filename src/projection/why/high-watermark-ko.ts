import { koreanSentence } from '../narration/particles.ts';
import { span, type Span } from '../narration/sentence.ts';
import type { HighWatermarkTemplates } from './templates.ts';
import { leader } from '../narration/narration-ko.ts';

export function watermarkSpan(offset: number): Span {
  return span('water', offset);
}

export function isr(ids: readonly number[]): Span {
  return span('isr', `{${ids.join(', ')}}`);
}

export const highWatermarkKorean: HighWatermarkTemplates = {
  highWatermarkAt: ({ key, offset }) => koreanSentence`${key}의 하이워터마크가 왜 ${watermarkSpan(offset)}에 있나요?`,
  facts: {
    committedEarlier: (fact) =>
      koreanSentence`오프셋 ${watermarkSpan(fact.offset)} 앞의 레코드는 선출 전에 커밋되었습니다. 새 리더인 ${leader(fact.leader)}(은)는 아직 ${fact.own}까지만 확인했고, 읽기도 거기까지만 허용합니다.`,
    lowestLogEnd: (fact) =>
      koreanSentence`하이워터마크는 리더가 아는 ISR ${isr(fact.isr)}의 로그 끝 오프셋 가운데 가장 작은 ${watermarkSpan(fact.offset)}입니다.`,
    notFetched: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 리더 에포크 ${fact.leaderEpoch}에서 아직 ${leader(fact.leader)}에 Fetch 요청을 보내지 않았습니다.`,
    fetchedUpTo: (fact) =>
      koreanSentence`브로커 ${fact.brokerId}(은)는 마지막으로 오프셋 ${fact.offset}(을)를 요청했고, 리더의 로그는 ${fact.logEndOffset}에서 끝납니다.`,
    allCaughtUp: (fact) =>
      fact.offset === 0
        ? koreanSentence`아직 아무것도 쓰이지 않았습니다.`
        : koreanSentence`동기화된 모든 복제본이 오프셋 ${watermarkSpan(fact.offset)} 앞의 레코드를 전부 가지고 있습니다.`,
    underMinIsr: (fact) =>
      koreanSentence`동기화된 복제본은 ${fact.count}개뿐인데 min.insync.replicas는 ${fact.minIsr}입니다.`,
    underAllReplicas: (fact) =>
      koreanSentence`복제본 ${fact.replicaCount}개 중 ${fact.count}개만 동기화되어 있는데, min.insync.replicas가 ${fact.minIsr}이므로 모두 필요합니다.`,
    leaderDown: (fact) => koreanSentence`클러스터는 ${leader(fact.leader)}(을)를 리더로 여기지만 응답이 없습니다.`,
    justCreated: () => koreanSentence`막 만들어지는 중이라, 컨트롤러가 첫 리더를 아직 고르지 않았습니다.`,
    leaderNotNotified: (fact) =>
      koreanSentence`${leader(fact.leader)}(이)가 리더 에포크 ${fact.leaderEpoch}의 리더로 뽑혔지만, 아직 통보를 받지 못했습니다.`,
    logOffline: (fact) => koreanSentence`${leader(fact.leader)}(이)가 리더이지만, 로그가 든 디렉터리가 고장 났습니다.`,
    beingDeleted: () => koreanSentence`토픽을 삭제하는 중이어서 컨트롤러가 리더를 선출하지 않습니다.`,
    electing: () => koreanSentence`선출할 수 있는 복제본이 실행 중이지만, 컨트롤러가 아직 리더로 뽑지 않았습니다.`,
    emptyIsr: ({ elr, lastKnownElr }) =>
      elr.length > 0
        ? koreanSentence`ISR이 비었고 ELR ${isr(elr)}의 브로커는 모두 펜싱되어 있습니다. 돌아온 브로커는 선출할 수 있지만, 비정상 종료했다면 레코드를 잃었을 수 있어 제외됩니다.`
        : koreanSentence`ISR과 ELR이 모두 비어 있어 컨트롤러가 마지막 리더 ${isr(lastKnownElr)}의 복귀를 기다립니다.`,
    noLeader: (fact) =>
      koreanSentence`커밋된 레코드를 모두 가졌다고 보장되는 ISR ${isr(fact.isr)}에 사용할 수 있는 복제본이 없습니다.`,
  },
};
