import type { runsEn } from './runs-en.ts';

export const runsKo: typeof runsEn = {
  newCluster: '새 클러스터',
  title: '최근 실행',
  hint: '이 브라우저에 저장됩니다. 다시 열면 마지막 시점에서 일시 정지된 상태로 열립니다. 직접 만들거나 변경하거나 이름을 붙인 실행은 삭제할 때까지 남습니다.',
  notStored: '현재 실행은 메모리에만 있어서 다른 실행을 열면 사라집니다. 먼저 공유하거나 파일로 저장하세요.',
  kept: '이전 실행은 더 보기 ▸ 최근 실행에 있습니다.',
  loading: '불러오는 중…',
  unavailable: '저장된 실행을 사용할 수 없습니다. 다른 탭에서 사용 중이거나 브라우저가 저장소를 차단했을 수 있습니다.',
  details: ({ brokers, time, commands, branches }) =>
    [
      `브로커 ${brokers}대`,
      `${time} 시점`,
      ...(commands === 0 ? [] : [`조작 ${commands}회`]),
      ...(branches === 1 ? [] : [`분기 ${branches}개`]),
    ].join(' · '),
  isOpen: '현재 열려 있음',
  open: '열기',
  name: '실행 이름',
  rename: '이름 바꾸기',
  save: '파일로 저장',
  remove: '삭제',
  confirmRemove: '영구 삭제',
  pastLimit: '명령 하나가 이 버전의 Highwater 한도를 넘어서 일시 정지 상태로 열었습니다. 파일로 저장할 수 있습니다.',
  otherEngine:
    '다른 버전의 Highwater에서 저장한 실행입니다. 명령과 분기는 모두 그대로지만, 이벤트가 일어난 시각은 다를 수 있습니다.',
  cutPower: '클러스터 전체 전원 차단',
};
