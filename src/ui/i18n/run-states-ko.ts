import type { Dictionary } from './en.ts';

/** Korean strings for the loading and failure states. */
export const runStatesKo: Dictionary['states'] = {
  loading: '클러스터를 시작하는 중…',
  loadingHint: '모든 것이 브라우저 안에서 실행됩니다.',
  wasHidden: '탭이 가려진 동안 클러스터가 멈춰 있었습니다. 그 시점부터 이어집니다.',
  offline: '지금은 네트워크가 없습니다. 클러스터 전체가 이 탭에서 실행되므로 그대로 계속됩니다.',
  memory: '이 실행은 메모리에만 있습니다',
  memoryReasons: {
    refused: '브라우저가 저장을 허용하지 않습니다',
    'second-tab': '저장된 실행을 다른 탭이 쓰고 있습니다',
    full: '브라우저의 저장 공간이 다 찼습니다',
    failed: '저장에 실패했습니다',
  },
  nowStored: '이제 이 실행이 저장됩니다. 다른 실행은 더 보기 ▸ 최근 실행에 있습니다.',
  memoryLost: (since) =>
    `${since}에 저장이 실패해 이후의 이벤트는 저장되지 않았습니다. 마지막으로 저장된 상태에서 계속합니다.`,
  memoryBudget: (size) =>
    `일시 정지했습니다. 브로커가 쓴 데이터가 ${size}에 이르렀고, 로그는 메모리에 남습니다. 이 속도로 계속하면 탭이 멈출 수 있습니다.`,
  stopProducers: '레코드 생성 중지',
  story: '이 실행에 대한 설명',
  pausedAt: (time) => `${time}에서 일시 정지했습니다. 재생을 누르면 계속됩니다.`,
  keyEvent: '핵심 장면에서 일시 정지했습니다.',
  continue: '계속',
  momentDiffers: (moment) =>
    `공유된 실행과 결과가 다릅니다. 링크의 트레이스 해시는 ${moment.expectedHash}, 이 엔진의 결과는 ${moment.actualHash}입니다.${moment.otherEngine ? ' 이 링크는 다른 버전의 엔진에서 만들어졌습니다.' : ''} 여기서부터 계속 실행할 수는 있습니다.`,
  recordingOtherEngine: '다른 버전의 엔진에서 만든 기록이어서 재생 결과가 기록된 실행과 다를 수 있습니다.',
  recordingDiffers: (expectedHash, actualHash) =>
    `재생 결과가 기록된 실행과 다릅니다. 기록의 트레이스 해시는 ${expectedHash}, 재생 결과는 ${actualHash}입니다.`,
  momentUnknown: '다른 버전의 엔진에서 만든 링크이고 트레이스 해시가 없어, 원래 실행과 다를 수 있습니다.',
  momentBranch: (name, fork) => `분기 “${name}”입니다. ${fork}에 원래 실행에서 갈라졌습니다.`,
  passedOver: (count, first, at) =>
    count === 1
      ? `링크의 명령 하나를 적용할 수 없어 건너뛰었습니다: ${at}의 ${first}.`
      : `링크의 명령 ${count}개를 적용할 수 없어 건너뛰었습니다. 첫 번째는 ${at}의 ${first}입니다.`,
  failedTitle: '실행이 멈췄습니다',
  failedKinds: {
    assertion: '엔진 내부 오류가 발생했습니다.',
    storage: '디스크를 담는 저장소에 문제가 생겼습니다. 카프카와는 관계없습니다.',
    divergence: '머신의 상태가 재생 결과와 다릅니다.',
    otherEngine: '다른 버전의 엔진에서 만든 링크이고, 이 엔진은 그 실행을 재생할 수 없습니다.',
    worker: 'Highwater의 일부를 불러오지 못했거나, 이 브라우저가 실행을 막았습니다.',
    unreachable: '클러스터가 종료되었거나 이전에 시작했을 때의 주소입니다. highwater serve가 출력한 주소를 여세요.',
  },
  failedWhere: '위치',
  failedWhen: '시각',
  linkRefused: '이 링크는 열 수 없습니다',
  linkRefusedAt: (place) => `글자 위치 ${place}부터 읽을 수 없습니다.`,
  runNotAffected: '현재 실행에는 영향이 없습니다. 기술적인 세부 내용(영문):',
  runBehind: '현재 실행으로 돌아가기',
  replay: '이 실행 다시 보기',
  newRun: '새로 시작',
  inMemory: '메모리에서 이어 가기',
  copyLink: '링크 복사',
  crashed: '페이지에 문제가 생겼습니다',
  crashedHint: '실행은 남아 있습니다. 새로 고치면 이어집니다.',
  retry: '다시 시도',
  reload: '새로 고침',
  refusedCommand: '거부됨',
  dismiss: '닫기',
  newerVersion:
    '새 버전의 Highwater가 준비됐습니다. 탭을 모두 닫거나 한 탭에서 업데이트하면 바뀝니다. 지금 열린 실행은 그대로입니다.',
  updateMayRead: '새 버전의 Highwater가 준비됐습니다. 새 버전에서는 읽을 수 있을지도 모릅니다.',
  updateDiscardsRun: '현재 실행은 메모리에만 있어서 새로 고치면 사라집니다.',
  updateAndReload: '업데이트하고 새로 고침',
};
