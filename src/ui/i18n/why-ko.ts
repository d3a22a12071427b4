import type { Dictionary } from './en.ts';

export const whyKo: Dictionary['why'] = {
  ask: '왜?',
  label: '왜?',
  close: '설명 닫기',
  again: '새로 고침',
  at: (clock) => `${clock} 기준`,
  looking: '원인을 찾는 중…',
  gone: '더 이상 존재하지 않습니다.',
  nothing: '이 실행 안에는 원인이 없습니다.',
  showEvent: '언제 어디서 일어났는지 보기',
  showMessage: (api, from, to) => `메시지 보기: ${api}, ${from} → ${to}`,
  machineHint: '현재 상태 설명',
  water: '하이워터마크가 왜 여기에 있나요?',
  leader: '왜 이 리더인가요?',
  lost: '왜 레코드가 유실되었나요?',
  eachLoss: '유실마다 원인이 따로 있습니다',
  quorum: '쿼럼이 왜 있거나 없나요?',
  controller: '왜 이 컨트롤러인가요?',
};
