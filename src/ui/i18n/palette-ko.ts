import type { Dictionary } from './en.ts';

/** Korean strings for the command palette and keyboard shortcuts. */
export const paletteKo: Dictionary['palette'] = {
  title: '동작 검색',
  find: '동작 검색',
  nothingFound: '그런 이름의 명령이 없습니다.',
  more: (count) => `${count}개 더 →`,
  actionHint: 'Enter로 실행, ↑와 ↓로 고릅니다.',
  inPast: '지금은 과거를 보고 있습니다. 여기서 조작하면 새 분기가 시작됩니다.',
  cluster: '클러스터',
  stage: '보기',
  page: '화면',
  time: '시간',
  link: (from, to) => `네트워크 연결 ${from} – ${to}`,
  speed: (speed) => `속도 ${speed}배`,
  timing: (name) => `${name} 시간 설정으로 새로 시작`,
  focus: '이 파티션 보기',
  resetOffsets: '오프셋 재설정…',
  changeConfig: '설정 바꾸기…',
  filter: '필터',
  show: '보이기',
  hide: '숨기기',
  fold: '모두 접기',
  unfold: '모두 펼치기',
  usualTime: '시간을 원래 크기로',
  also: { fold: '행 닫기', unfold: '행 열기', whole: '화면에 맞추기 맞춤 배율 초기화', in: '확대', out: '축소' },
  group: (id) => `그룹 ${id}`,
};

export const shortcutsKo: Dictionary['shortcuts'] = {
  title: '키보드 단축키',
  play: '재생 / 일시 정지',
  slower: '느리게',
  faster: '빠르게',
  flow: '메시지 흐름과 클러스터 전환',
  panels: '인스펙터의 각 부분 열기',
  leave: '열린 것을 닫고, 없으면 상위 화면으로',
  move: '누를 수 있는 다음 항목으로',
  open: '누르기: 머신 이름을 누르면 메뉴가 열립니다. 용어 설명도 그 메뉴에 있습니다',
  menu: '클러스터에서: 포커스된 행이나 칸의 메뉴 열기',
  lift: '클러스터에서: 복제본을 집어 들고, 화살표 키로 브로커를 고른 뒤 Enter',
  scrub: '타임라인에서 앞뒤로 이동, Shift와 함께 누르면 이벤트 단위로',
};
