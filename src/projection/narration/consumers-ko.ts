import { koreanSentence } from './particles.ts';
import { offsetRange, partitionName, type Templates } from './format.ts';
import type { PositionCause } from '../../engine/client/trace.ts';

/** The reason of an automatic reset is a config, which is not translated. */
const POSITION_CAUSES: Partial<Record<PositionCause, string>> = {
  committedOffset: '커밋된 오프셋',
  seek: 'seek',
  seekToBound: 'seek',
  truncation: '로그 잘라내기 감지',
};

const READ_REPLICA_REASONS = {
  expired: '더 가까운 복제본을 다시 물어봅니다',
  offsetOutOfRange: '가까운 복제본에 그 오프셋이 없습니다',
  unavailable: '가까운 복제본에서 읽을 수 없습니다',
} as const;

/** Korean templates for consumer events. */
export const consumersInKorean = {
  RecordsConsumed: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}의 ${offsetRange(event.baseOffset, event.nextOffset)}(을)를 읽었습니다.`,
  ReadReplicaChanged: (event) =>
    event.reason === 'closest'
      ? koreanSentence`${event.client}(은)는 이제 ${partitionName(event)}(을)를 같은 랙에 있는 브로커 ${event.replica}에서 읽습니다.`
      : koreanSentence`${event.client}(이)가 ${partitionName(event)}의 리더로 돌아갑니다(${READ_REPLICA_REASONS[event.reason]}).`,
  PositionReset: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}(을)를 ${event.offset}부터 읽습니다(${POSITION_CAUSES[event.cause] ?? event.reason}).`,
  FetchFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}(을)를 가져오지 못했습니다: ${event.error}.`,
} satisfies Partial<Templates>;
