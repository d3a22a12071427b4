import type { gifEn } from './gif-en.ts';

/** Korean strings for the GIF export. */
export const gifKo: typeof gifEn = {
  title: '움직이는 GIF',
  hint: '지금 보고 있는 화면의 움직임을 자막이나 해설과 함께 저장합니다.',
  open: 'GIF 만들기…',
  limit: (minutes) => `글을 읽도록 멈추는 시간을 빼고 최대 ${minutes}분까지 담을 수 있습니다.`,
  part: '내보낼 부분',
  story: '스토리 전체',
  range: '구간 지정',
  from: '시작',
  until: '끝',
  pace: '재생 속도',
  auto: '자동',
  invalidRange: (start, end) => `${start}부터 ${end} 사이의 시각을 입력하세요. 시작이 끝보다 앞서야 합니다.`,
  drawing: (at, end) => `그리는 중입니다(${at} / ${end}). 이 탭을 화면에 띄워 두세요.`,
  saved: (seconds, megabytes) => `${seconds}초 길이의 GIF를 저장했습니다(${megabytes} MB).`,
  cut: (at) => `최대 길이에 도달해 GIF가 ${at}에서 끝납니다. 재생 속도를 높이거나 나머지 구간을 따로 내보내세요.`,
};
