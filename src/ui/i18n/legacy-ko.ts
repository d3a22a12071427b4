import type { LegacyStrings } from './legacy-en.ts';

/** The Korean translation of the English strings of the same name. */
export const legacyKo: LegacyStrings = {
  pill: (count) => `다른 규칙 ${count}개`,
  pillShort: '옛 규칙',
  truncation: {
    highWatermark: ['새 리더를 따르는 팔로워가 자기 하이워터마크까지 로그를 잘라 냅니다.', '0.10.2까지, KIP-101 이전'],
    epochEnd: [
      '팔로워가 자기의 마지막 리더 에포크가 리더에서 어디서 끝나는지 한 번만 묻고, 거기서 로그를 잘라 냅니다.',
      '0.11~1.1, KIP-279 이전',
    ],
    commonEpoch: [
      '팔로워가 Fetch 요청을 보내기 전에, 둘 다 아는 에포크가 나올 때까지 에포크의 끝을 리더에게 묻습니다.',
      '2.0~2.6',
    ],
  },
  fencesLeaderEpochs: [
    '요청에 리더 에포크가 없어, 리더나 팔로워가 뒤처져 있어도 아무도 알아채지 못합니다.',
    '2.0까지, KIP-320 이전',
  ],
  isrWriter: ['리더가 ISR을 주키퍼에 직접 쓰고, 컨트롤러는 나중에 읽습니다.', '2.6까지, KIP-497 이전'],
  fencesBrokerEpochs: [
    '컨트롤러가 확인하기 전에 돌아온 브로커는 나간 적이 없는 것으로 보입니다.',
    '2.1까지, KIP-380 이전',
  ],
  uncleanByDefault: ['unclean.leader.election.enable을 정하지 않으면 true입니다.', '0.10.2까지'],
  consumerGroupProtocol: [
    '그룹이 컨슈머 프로토콜(KIP-848)을 쓸 수 있습니다. 코디네이터가 할당하고, 그룹은 계속 읽습니다.',
    '3.9에서는 KRaft에서만 가능. 여기서는 주키퍼 모드에서도',
  ],
  eligibleLeaderReplicas: ['컨트롤러가 리더 후보 복제본(ELR)을 추적하지 않습니다.', '4.0까지, KIP-966 이전'],
  holdsBelowMinIsr: ['ISR이 min.insync.replicas보다 작아도 하이워터마크가 올라갑니다.', '3.6까지'],
};
