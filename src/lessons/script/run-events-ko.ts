import type { runEventsEn } from './run-events-en.ts';
import { koreanText } from '../../projection/narration/particles.ts';

export const runEventsKo: typeof runEventsEn = {
  joinsIsr: (id, key) => koreanText`브로커 ${id}(이)가 ${key}의 ISR에 들어올 때`,
  leavesIsr: (id, key) => koreanText`브로커 ${id}(이)가 ${key}의 ISR에서 빠질 때`,
  leaderless: (key) => `${key}의 리더가 없어질 때`,
  elected: (key) => `${key}의 새 리더가 선출될 때`,
  fenced: (id) => koreanText`브로커 ${id}(이)가 펜싱될 때`,
  registers: (id) => koreanText`브로커 ${id}(이)가 등록될 때`,
  truncates: (id, key) => koreanText`브로커 ${id}(이)가 ${key}의 로그를 잘라낼 때`,
  newController: '새 컨트롤러가 이어받을 때',
  segmentsDeleted: (id, key) => `브로커 ${id}에서 ${key}의 세그먼트가 삭제될 때`,
  compacted: (id, key) => `브로커 ${id}에서 ${key}의 컴팩션이 끝날 때`,
  rebalances: (group) => `그룹 ${group}의 리밸런싱이 시작될 때`,
  assigned: (group) => `그룹 ${group}에 파티션이 새로 할당될 때`,
  commits: (group) => `그룹 ${group}의 오프셋이 커밋될 때`,
  acknowledged: (key) => `${key}에 쓴 레코드가 ack를 받을 때`,
  writeFails: (key) => `${key}에 쓰기가 실패할 때`,
  reads: (client, value) => koreanText`${client}(이)가 ‘${value}’ 메시지를 읽을 때`,
  committed: '트랜잭션이 커밋될 때',
  aborted: '트랜잭션이 중단될 때',
};
