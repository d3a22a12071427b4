import type { Widened } from './en.ts';
import type { repairVerdictEn } from './repair-verdict-en.ts';

export const repairVerdictKo: Widened<typeof repairVerdictEn> = {
  checks: {
    alerts: '알림이 다시 울리지 않았습니다.',
    guarantee: '머신, 복제본, 저장된 주문이 모두 있습니다.',
    config: '약해진 설정이 없습니다.',
    stress: '각 브로커의 장애와 주문 폭주를 견뎠습니다.',
    damage: '피해는 모범 복구의 허용 범위 안입니다.',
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
    preferredLeaders: ({ value }) => `한 브로커가 orders의 파티션 ${value}개의 선호 리더여서 부하가 계속 쏠립니다.`,
    replicationRate: ({ subject: [topic], value }) =>
      `${topic}의 뒤처진 복제본에 초당 ${value}바이트의 스로틀이 걸립니다.`,
    batchInPollInterval: () =>
      'billing이 가득 찬 배치를 max.poll.interval.ms 안에 처리하지 못해서, 주문이 밀리면 중복 청구됩니다.',
    deletedOrders: ({ value }) => `청구된 주문 ${value}건이 토픽에서 사라져 어느 그룹도 다시 읽을 수 없습니다.`,
    inventedOrders: ({ value }) => `billing이 고객의 주문이 아닌 레코드 ${value}건을 청구했습니다.`,
    unreadOrders: ({ value }) => `analytics가 주문 ${value}건을 읽지 않았습니다.`,
    rereadOrders: ({ value, intendedValue }) =>
      `analytics가 주문 ${value}건을 다시 읽었습니다(모범 복구: ${intendedValue}건).`,
  },
  unknownConfig: (name) =>
    `${name} 설정을 바꿨는데, 그 영향은 사례에서 확인할 수 없습니다. 이 변경 없이 다시 해 보세요.`,
  weakerConfig: ({ subject, name, value, intendedValue }, consequence) =>
    `${subject || '클러스터'}의 설정이 ${name}=${value}입니다(모범 복구: ${intendedValue || '기본값'}). ${consequence}.`,
  consequences: {
    'eligible.leader.replicas.version': '장애가 겹치면 안전하게 리더가 될 수 있는 복제본이 줄어듭니다',
    'min.insync.replicas': 'ack를 받은 레코드가 브로커 한 대에만 있을 수 있습니다',
    'unclean.leader.election.enable': '커밋된 레코드가 없는 복제본이 리더가 될 수 있습니다',
    'max.message.bytes': '가득 찬 배치를 거부하는 브로커가 있습니다',
    'retention.ms': '주문이 더 일찍 삭제됩니다',
    'retention.bytes': '주문이 더 일찍 삭제됩니다',
    'cleanup.policy': '읽는 쪽이 기대하는 것과 다른 레코드가 남습니다',
    acks: '주문이 오류 없이 유실될 수 있습니다',
    'enable.idempotence': '재시도하면 주문이 두 번 저장될 수 있습니다',
    retries: '전송을 더 일찍 포기합니다',
    'delivery.timeout.ms': '더 짧은 장애에도 주문이 실패합니다',
    'partitioner.class': '같은 키의 주문이 다른 파티션으로 가서 순서가 깨질 수 있습니다',
    'partitioner.ignore.keys': '같은 키의 주문이 여러 파티션으로 흩어져 순서가 깨집니다',
    'auto.offset.reset': '유효한 커밋된 오프셋이 없을 때 주문을 건너뛸 수 있습니다',
    'enable.auto.commit': '오프셋을 커밋하지 않아서 재시작하면 읽던 위치를 잃습니다',
    'auto.commit.interval.ms': '비정상 종료하면 더 많은 주문을 다시 처리합니다',
    'session.timeout.ms': '비정상 종료한 인스턴스가 파티션을 더 오래 붙잡습니다',
    'max.poll.interval.ms': '멈춘 인스턴스가 파티션을 더 오래 붙잡습니다',
  },
  stress: (when, symptom) => `${when} ${symptom}.`,
  brokerEvents: {
    brokerLeads: (id) => `테스트에서 ${id}번 브로커를 리더로 만들자`,
    brokerFails: (id) => `테스트에서 ${id}번 브로커를 강제 종료하자`,
    brokerReturns: (id) => `테스트에서 ${id}번 브로커를 재시작하자`,
  },
  traffic: { usualTraffic: '평소 트래픽에서', burst: '테스트에서 주문을 한꺼번에 보내자' },
  symptoms: {
    lost: '주문이 누락되었습니다',
    failed: '주문이 실패했습니다',
    repeated: '주문이 중복 청구되었습니다',
    delayed: '4분이 지나도 주문이 지연되었습니다',
    writes: '주문이 20초 넘게 ack를 받지 못했습니다',
    commits: 'billing이 20초 동안 새 오프셋을 커밋하지 못했습니다',
    replication: '2분이 지나도 복제본이 동기화되지 않았습니다',
  },
  damage: {
    heading: '피해',
    yours: '내 복구',
    intended: (time) => `${time}의 모범 복구`,
    kinds: { lost: '누락된 주문', failed: '실패한 주문', repeated: '중복 청구' },
    trade: '누락될 주문을 하나 구할 때마다 실패나 중복 청구 한 건이 허용됩니다.',
    tooMany: (count) => `${count} (초과)`,
  },
};
