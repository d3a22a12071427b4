import { koreanText } from '../../narration/particles.ts';
import { brokers } from './situation-ko.ts';
import type { stepsEn } from './steps-en.ts';

export const stepsKo: typeof stepsEn = {
  foundLeader: (producer, id) => koreanText`${producer}(이)가 새 리더인 ${brokers(id, '(을)를')} 찾았습니다.`,
  foundLeaderDetail: {
    waiting: '브로커에 메타데이터를 요청해 알아냈고, 이제 레코드를 새 리더로 보냅니다.',
    yours: '브로커에 메타데이터를 요청해 알아냈고, ack를 받지 못한 내 레코드를 새 리더로 보냅니다.',
  },
  truncated: (id, count) => `${brokers(id, '(이)가')} 돌아와 리더에게 없는 레코드 ${count}개를 잘라냈습니다.`,
  truncatedDetail: (offset) => `오프셋 ${offset}부터 리더의 로그와 달랐습니다. 거기서부터 리더의 레코드를 가져옵니다.`,
  asksToAdd: (id) => `${brokers(id, '(이)가')} 따라잡아 리더가 ISR에 추가해 달라고 요청합니다.`,
  controllerRemoves: (ids) => `${brokers(ids)}의 세션이 끝나, 컨트롤러가 ISR을 줄이고 리더에게 알립니다.`,
  asksToRemove: (ids) =>
    `리더는 replica.lag.time.max.ms만큼 기다린 뒤 ${brokers(ids, '(을)를')} ISR에서 빼 달라고 요청합니다.`,
  machine: (host, brokerId, controllerId) =>
    brokerId !== null ? `브로커 ${brokerId}` : controllerId !== null ? `컨트롤러 ${controllerId}` : host,
  stopped: (name) => koreanText`${name}(이)가 종료되었습니다.`,
  crashed: (name) => koreanText`${name}(이)가 오류로 종료되었습니다.`,
  compacted: (key) => koreanText`로그 클리너가 ${key}(을)를 컴팩션했습니다.`,
  compactedDetail: '닫힌 세그먼트에서 키마다 가장 최근 레코드를 남깁니다. 오프셋은 바뀌지 않습니다.',
};
