import { LOSS_CAUSES_KO } from '../scenario/claims/describe-claim-ko.ts';
import type { RunStrings } from './run-strings-en.ts';

export const runStringsKo: RunStrings = {
  heading: ({ seed, timing, untilMs }) => `시드 ${seed}, ${timing} 타이밍, ${untilMs / 1000}초까지`,
  claims: '검증 항목',
  claimsOfOtherMode: '검증 항목은 다른 모드용으로 작성되었으므로 확인하지 않습니다.',
  noClaims: '이 시나리오에는 검증 항목이 없습니다.',
  holds: '통과',
  fails: '실패',
  later: '미평가',
  found: (text) => `실제: ${text}`,
  invariantsHold: '위반된 불변식이 없습니다.',
  broken: (invariant, detail) => `불변식 위반 ${invariant}: ${detail}`,
  lost: ({ kind, partition, fromOffset }) =>
    `예상된 데이터 유실(${LOSS_CAUSES_KO[kind]}): ${partition}, 오프셋 ${fromOffset}부터`,
  lostWithAcksOne: ({ recordCount, partition, fromOffset }) =>
    `acks=1 데이터 유실: ${partition}, 오프셋 ${fromOffset}부터 레코드 ${recordCount}개`,
  refused: (command, reason) => `거부된 명령 ${command}: ${reason}`,
  hash: ({ hash, engineVersion, stepCount }) => `트레이스 해시 ${hash} (엔진 버전 ${engineVersion}, ${stepCount}단계)`,
  total: ({ holding, failing, later }) =>
    `검증 항목 ${holding}개 통과, ${failing}개 실패${later === 0 ? '' : `. ${later}개는 실행이 먼저 끝나 평가하지 않았습니다`}`,
  unexpected: (count) => `명령 ${count}개가 예상과 달리 거부되었습니다`,
  otherEngine: ({ recorded, current }) =>
    `이 기록은 엔진 버전 ${recorded}에서 만들어졌고 현재 버전은 ${current}입니다. 재생 결과가 기록된 실행과 다를 수 있습니다.`,
  endedEarly: {
    limit: '기록이 한도에 도달해 실행의 나머지 부분은 빠져 있습니다.',
    failed: '기록된 클러스터가 내부 오류로 멈췄습니다. --until에 더 늦은 시각을 지정하면 재현할 수 있습니다.',
    interrupted:
      '프로세스가 강제 종료되었거나 아직 실행 중이어서 기록에 끝이 없습니다. 마지막 부분이 빠져 있을 수 있습니다.',
  },
  replayMatches: '트레이스 해시가 기록과 일치합니다.',
  replayNotCompared: '이 시각과 시드에 해당하는 트레이스 해시가 기록에 없어 비교하지 않았습니다.',
  replayDiverged: ({ fromUs, toUs }) =>
    `재생 결과는 ${fromUs / 1e6}초와 ${toUs / 1e6}초 사이에서 달라졌습니다. 기록된 요청과 레코드는 --requests로 볼 수 있습니다.`,
  replayDiffers: (recordedHash) => `트레이스 해시가 기록된 값(${recordedHash})과 다릅니다.`,
};
