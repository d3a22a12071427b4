import { incidentInKorean } from '../narration/incidents-ko.ts';
import { koreanSentence } from '../narration/particles.ts';
import type { WhyTemplates } from './templates.ts';
import type { ApplicationFact } from './why-view.ts';
import { shareStatesInKorean } from '../narration/share-groups-ko.ts';

/** The Korean sentences about what applications did with their records. */
export const applicationFactsKorean: Pick<WhyTemplates['facts'], ApplicationFact['type']> = {
  shareState: ({ state, client }) =>
    ({
      available: koreanSentence`이 레코드는 처리가 끝나지 않았고 획득한 멤버도 없습니다. 리더는 요청하는 어느 멤버에게든 줄 수 있습니다.`,
      acquired: koreanSentence`${client}(이)가 가져가서 리더가 이 레코드를 잠갔습니다. 반환되거나 잠금이 만료되기 전에는 다른 멤버가 받지 못합니다.`,
      storing: koreanSentence`${client}에 대한 전달은 끝났습니다. 공유 코디네이터가 다음 상태를 저장할 때까지 획득된 상태로 남습니다.`,
      acknowledged: koreanSentence`${client || '멤버'}(이)가 처리를 마쳤다고 알렸고 공유 코디네이터가 이를 저장했습니다.`,
      archived: koreanSentence`거부되었거나 너무 자주 실패했거나 전달할 내용이 없는 레코드는 전달 종료됩니다. 이 그룹에는 다시 전달되지 않습니다.`,
      atLimit: koreanSentence`전달 횟수가 share.delivery.count.limit에 도달해 이 그룹에는 다시 전달되지 않습니다.`,
    })[state],
  shareWork: ({ key, offset, processingMs }) =>
    koreanSentence`${key} 오프셋 ${offset}(을)를 처리하는 중이며 ${processingMs / 1000}초가 걸립니다.`,
  shareWait: ({ groupId, on }) =>
    ({
      joining: koreanSentence`그룹 코디네이터를 통해 공유 그룹 ${groupId}에 참여하려는 중입니다.`,
      assignment: koreanSentence`공유 그룹 ${groupId}에 참여했습니다. 공유 코디네이터에 상태가 준비되면 이후의 하트비트로 파티션을 받습니다.`,
      records: koreanSentence`공유 그룹 ${groupId}에서 전달 가능한 레코드를 리더가 주기를 기다립니다.`,
      closing: koreanSentence`공유 세션을 닫고 공유 그룹 ${groupId}에서 나가는 중입니다.`,
    })[on],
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
  'recordRepeated' | 'recordSkipped' | 'committedAt' | 'shareRecord' | 'shareConsumer'
> = {
  shareRecord: ({ groupId, key, offset, state }) =>
    koreanSentence`공유 그룹 ${groupId}에서 ${key} 오프셋 ${offset}(은)는 왜 ${shareStatesInKorean[state]} 상태인가요?`,
  shareConsumer: ({ host }) => koreanSentence`${host}(은)는 무엇을 하고 있나요?`,
  recordRepeated: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(을)를 중복 처리했나요?`,
  committedAt: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(으)로 이동했나요?`,
  recordSkipped: ({ groupId, key, offset }) =>
    koreanSentence`그룹 ${groupId}(은)는 왜 ${key}의 오프셋 ${offset}(을)를 건너뛰었나요?`,
};
