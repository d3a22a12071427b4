import type { WeakerGuarantee } from '../../lessons/on-call/guarantees.ts';
import type { Widened } from './en.ts';
import type { repairVerdictEn } from './repair-verdict-en.ts';

function config(consequence: string): (guarantee: WeakerGuarantee) => string {
  return ({ name, subject: [owner], value, intendedValue }) =>
    `${owner}의 설정이 ${name}=${value}입니다(모범 복구: ${intendedValue}). ${consequence}.`;
}

export const repairVerdictKo: Widened<typeof repairVerdictEn> = {
  passed: (checks) => `확인한 내용: ${checks.join(', ')}.`,
  checks: {
    alerts: '알림이 다시 울리지 않음',
    guarantee: '모범 복구보다 약해진 보장이 없음',
    stress: '각 브로커의 장애와 주문 폭주를 견딤',
    damage: '복구로 인한 주문 피해가 허용 범위 이내임',
  },
  doubts: {
    backlog: '90분이 지나도 billing이 따라잡지 못해서 남은 주문은 확인하지 못했습니다.',
    intendedRepair: '같은 시각에 모범 복구가 통하지 않아서 비교할 대상이 없었습니다.',
  },
  weaker: '모범 복구보다 약해진 점',
  guarantees: {
    running: ({ subject: [name] }) => `${name}: 서비스 중이 아닙니다.`,
    link: ({ subject: [from, to] }) => `${from}, ${to} 사이의 연결이 여전히 끊겨 있습니다.`,
    inSyncReplicas: ({ subject: [topic], value, intendedValue }) =>
      `${topic}에 동기화된 복제본이 ${intendedValue}개가 아니라 ${value}개인 파티션이 있어서, 견딜 수 있는 장애가 줄었습니다.`,
    'min.insync.replicas': config('ack를 받은 레코드가 브로커 한 대에만 있을 수 있습니다'),
    'unclean.leader.election.enable': config('커밋된 레코드가 없는 복제본이 리더가 될 수 있습니다'),
    eligibleLeaderReplicas: () => 'ELR이 꺼져 있어서, 장애가 겹치면 안전하게 리더가 될 수 있는 복제본이 줄어듭니다.',
    'max.message.bytes': ({ value, intendedValue }) =>
      `한 브로커가 주문 배치를 ${intendedValue}바이트가 아니라 ${value}바이트로 제한합니다. 압축하지 않은 주문은 하나가 1,100바이트를 넘습니다.`,
    'retention.ms': config('주문이 더 일찍 삭제됩니다'),
    'retention.bytes': config('주문이 더 일찍 삭제됩니다'),
    'cleanup.policy': config('키마다 가장 최근 주문만 남습니다'),
    acks: config('주문이 오류 없이 유실될 수 있습니다'),
    'enable.idempotence': () => 'checkout이 멱등성을 쓰지 않아서, 재시도하면 주문이 두 번 저장될 수 있습니다.',
    'auto.offset.reset': config('유효한 커밋된 오프셋이 없을 때마다 주문을 건너뜁니다'),
    deletedOrders: ({ value }) => `청구된 주문 ${value}건이 토픽에서 사라져 어느 그룹도 다시 읽을 수 없습니다.`,
    unreadOrders: ({ value }) => `analytics가 주문 ${value}건을 읽지 않았습니다.`,
  },
  stress: (when, symptom) => `${when} ${symptom}.`,
  brokerEvents: {
    brokerLeads: (id) => `테스트에서 ${id}번 브로커를 리더로 만들자`,
    brokerFails: (id) => `테스트에서 ${id}번 브로커를 강제 종료하자`,
    brokerReturns: (id) => `테스트에서 ${id}번 브로커를 재시작하자`,
  },
  burst: '테스트에서 주문을 한꺼번에 보내자',
  symptoms: {
    lost: '주문이 누락되었습니다',
    failed: '주문이 실패했습니다',
    repeated: '주문이 중복 청구되었습니다',
    writes: '주문이 20초 넘게 ack를 받지 못했습니다',
    commits: 'billing이 20초 동안 새 오프셋을 커밋하지 못했습니다',
    replication: '2분이 지나도 복제본이 동기화되지 않았습니다',
  },
  damage: {
    heading: '피해',
    yours: '내 복구',
    intended: (time) => `${time}의 모범 복구`,
    kinds: { lost: '누락된 주문', failed: '실패한 주문', repeated: '중복 청구' },
    tooMany: (count) => `${count} (초과)`,
  },
};
