import type { recordedEn } from './recorded-en.ts';

export const recordedKo: typeof recordedEn = {
  signals: {
    KILL: (host) => `${host} 강제 종료(SIGKILL)`,
    TERM: (host) => `${host} 정상 종료 시작(SIGTERM)`,
    STOP: (host) => `${host} 일시 정지(SIGSTOP)`,
    CONT: (host) => `${host} 재개(SIGCONT)`,
  },
  zooKeeper: (id) => `주키퍼 서버 ${id}`,
  broker: (id) => `브로커 ${id}`,
  started: (host) => `${host} 시작`,
  partitionCount: (topic, count) => `${topic}의 파티션을 ${count}개로 변경`,
  reassignment: (topic, ids) => `${topic}-0 재할당 요청: 브로커 ${ids}`,
  election: (type, result) => `${type} 선출: ${result}`,
  acknowledged: (value, offset) => `레코드 “${value}” ack 받음, 오프셋 ${offset}`,
  rejected: (subject, error) => `${subject} 거부됨: ${error}`,
  read: (values) => `컨슈머가 읽은 레코드 값: ${values}`,
  deleted: (path) => `${path} 삭제됨`,
  registered: (ids) => `등록된 브로커: ${ids}`,
  controller: (id) => `컨트롤러: 브로커 ${id}`,
  noLeader: (key, epoch, isr) => `파티션 ${key}: 리더 없음, 리더 에포크 ${epoch}, ISR ${isr}`,
  leader: (key, id, epoch, isr) => `파티션 ${key}: 리더 브로커 ${id}, 리더 에포크 ${epoch}, ISR ${isr}`,
};
