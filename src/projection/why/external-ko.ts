import { koreanSentence } from '../narration/particles.ts';
import { span } from '../narration/sentence.ts';
import { clock, type WhyTemplates } from './templates.ts';
import type { ExplainedError, ExternalFact } from './why-view.ts';

const MEANINGS: Readonly<Record<ExplainedError, string>> = {
  LEADER_NOT_AVAILABLE: '토픽을 생성하는 중이었거나 리더에 장애가 나서 파티션에 리더가 없었습니다.',
  UNKNOWN_TOPIC_OR_PARTITION:
    '브로커에 그런 토픽이나 파티션이 없었습니다. 자동 생성되는 토픽은 준비에 잠시 시간이 걸립니다.',
  TOPIC_ALREADY_EXISTS: '같은 이름의 토픽이 이미 있었습니다.',
  INVALID_REPLICATION_FACTOR: '리플리케이션 팩터가 1보다 작거나 사용 가능한 브로커 수보다 컸습니다.',
  COORDINATOR_NOT_AVAILABLE:
    '내부 토픽을 생성하는 중이었거나 그 토픽의 리더나 ISR이 부족해 코디네이터가 준비되지 않았습니다.',
  COORDINATOR_LOAD_IN_PROGRESS: '코디네이터가 상태를 불러오거나 프로듀서 ID 블록을 기다리는 중이었습니다.',
  NOT_COORDINATOR: '그 브로커는 코디네이터가 아니었으므로 클라이언트가 코디네이터를 다시 찾아야 합니다.',
  NOT_CONTROLLER: '그 브로커는 컨트롤러가 아니었으므로 클라이언트가 컨트롤러를 다시 찾아야 합니다.',
  REBALANCE_IN_PROGRESS: '그룹이 리밸런싱 중이었으므로 클라이언트가 다시 참여해야 합니다.',
  ILLEGAL_GENERATION: '그룹이 새 세대로 넘어갔으므로 클라이언트가 다시 참여해야 합니다.',
  UNKNOWN_MEMBER_ID: '클라이언트가 더 이상 그룹의 멤버가 아니었으므로 다시 참여해야 합니다.',
  CONCURRENT_TRANSACTIONS: '이전 트랜잭션이 아직 마무리되는 중이었으므로 클라이언트가 재시도해야 합니다.',
  PRODUCER_FENCED: '새 프로듀서가 같은 transactional.id를 가져갔거나 트랜잭션이 타임아웃되었습니다.',
};

/** The Korean sentences about real clients. */
export const externalFactsKorean: Pick<WhyTemplates['facts'], ExternalFact['type']> = {
  externalRequest: ({ host }) => koreanSentence`외부 클라이언트 ${host}(이)가 요청을 보냈습니다.`,
  errorResponse: ({ api, error, brokerId, atUs }) =>
    koreanSentence`${clock(atUs)}에 브로커 ${brokerId}(이)가 ${api} 요청에 ${span('out', error)} 오류로 응답했습니다.`,
  errorMeaning: ({ error }) => koreanSentence`${MEANINGS[error]}`,
  connectionLost: ({ brokerId, atUs }) =>
    koreanSentence`${clock(atUs)}에 브로커 ${brokerId} 연결이 끊기거나 거부되었습니다.`,
  noResponses: ({ brokerId }) => koreanSentence`브로커 ${brokerId}에 보낸 요청에 응답이 오지 않습니다.`,
  noRecentErrors: () => koreanSentence`최근 1분 동안 오류를 보내거나 연결을 끊은 브로커가 없습니다.`,
};
