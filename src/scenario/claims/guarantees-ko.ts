import type { guaranteesEn } from './guarantees-en.ts';
import { koreanText } from '../../projection/narration/particles.ts';

export const guaranteesKo: typeof guaranteesEn = {
  clauses: {
    'no-loss': 'ack를 받은 레코드 가운데 유실된 것이 없습니다',
    'no-duplicates': '두 번 기록된 레코드가 없습니다',
    ordered: '각 프로듀서의 레코드가 보낸 순서대로 있습니다',
    'no-divergence': 'ISR의 복제본이 서로 어긋나지 않습니다',
    'processed-at-least-once': '레코드를 건너뛴 그룹이 없습니다',
    'processed-exactly-once': '레코드를 건너뛰거나 중복 처리한 그룹이 없습니다',
  },
  titles: {
    'no-loss': 'ack를 받은 레코드의 유실',
    'no-duplicates': '두 번 기록된 레코드',
    ordered: '순서가 바뀐 레코드',
    'no-divergence': '서로 어긋난 복제본',
    'processed-at-least-once': '건너뛴 레코드',
    'processed-exactly-once': '정확히 한 번 처리되지 않은 레코드',
  },
  neverArrived: (value, key) => `${key}에 acks=0으로 보낸 레코드가 도착하지 않았습니다: ${value}`,
  lost: (value, offset, key) => `${key}의 오프셋 ${offset}에서 ack를 받은 레코드가 유실되었습니다: ${value}`,
  duplicated: (value, key, first, second) => `${key}의 오프셋 ${first}, ${second}에 같은 레코드가 있습니다: ${value}`,
  reordered: (value, other, key, offset, otherOffset) =>
    `${key}에서 먼저 보낸 ${value}(오프셋 ${offset}) 레코드가 ${other}(오프셋 ${otherOffset}) 뒤에 있습니다`,
  diverged: (offset, key, leader, value, follower, other) =>
    `${key}의 오프셋 ${offset}에 있는 레코드가 다릅니다. 브로커 ${leader}: ${value}, 브로커 ${follower}: ${other}`,
  record: (offset, key, value) => `${key}의 오프셋 ${offset}${value} 레코드`,
  repeated: (group, record) => koreanText`${group} 그룹이 ${record}(을)를 중복 처리했습니다`,
  skipped: (group, record) => koreanText`${group} 그룹이 ${record}(을)를 처리하지 않고 지나갔습니다`,
  outputRepeated: (value, topic, group, record) =>
    `${group} 그룹이 ${record}의 출력을 ${topic}에 중복 기록했습니다: ${value}`,
  outputMissing: (value, topic, group, record) =>
    `${group} 그룹이 ${record}까지 커밋했지만 ${topic}에 그 출력이 없습니다: ${value}`,
};
