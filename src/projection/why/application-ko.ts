import { incidentInKorean } from '../narration/incidents-ko.ts';
import { koreanSentence } from '../narration/particles.ts';
import type { WhyTemplates } from './templates.ts';
import type { ApplicationFact } from './why-view.ts';

/** The Korean sentences about what applications did with their records. */
export const applicationFactsKorean: Pick<WhyTemplates['facts'], ApplicationFact['type']> = {
  incident: ({ incident }) => koreanSentence`${incidentInKorean(incident)}`,
  notCommitted: ({ client }) =>
    koreanSentence`${client}(이)가 이 레코드를 처리했지만 그 뒤의 오프셋은 커밋되어 있지 않았습니다. 카프카는 커밋된 오프셋만 압니다.`,
  committedFirst: ({ client }) =>
    koreanSentence`${client}(이)가 이 레코드를 받았고, 처리하기 전에 그 뒤의 오프셋이 커밋되었습니다.`,
  offsetWasReset: ({ groupId, offset }) =>
    koreanSentence`명령으로 그룹 ${groupId}의 커밋된 오프셋을 ${offset}(으)로 설정했습니다.`,
  poisonRecord: ({ key, offset }) =>
    koreanSentence`${key}의 오프셋 ${offset}에서 처리가 매번 실패합니다. 애플리케이션이 그 레코드를 다시 읽으므로 뒤의 레코드는 기다립니다.`,
  retryOutcome: ({ lost: { client, key, offset, retry } }) => {
    if (retry === null)
      return koreanSentence`리더는 배치를 ${key}의 오프셋 ${offset}에 저장했지만 ${client}(은)는 응답을 받지 못했습니다.`;
    return retry.offset === offset
      ? koreanSentence`${client}(이)가 배치를 다시 보냈습니다. 리더는 프로듀서 ID와 시퀀스 번호로 중복을 확인하고, 다시 저장하지 않은 채 오프셋 ${offset}(을)를 반환했습니다.`
      : koreanSentence`${client}(이)가 배치를 다시 보냈습니다. 리더가 중복을 알아보지 못해 ${key}의 오프셋 ${offset}(과)와 ${retry.offset}에 저장되었습니다.`;
  },
  faultWasInjected: ({ api }) => koreanSentence`명령으로 조건에 맞는 다음 ${api} 메시지에 이 장애를 주입했습니다.`,
};

export const applicationSubjectsKorean: Pick<
  WhyTemplates['subjects'],
  'recordRepeated' | 'recordSkipped' | 'committedAt'
> = {
  recordRepeated: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(을)를 중복 처리했나요?`,
  committedAt: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(으)로 이동했나요?`,
  recordSkipped: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(을)를 건너뛰었나요?`,
};
