import type { Dictionary } from './en.ts';

/** Korean strings for the terminal's controls. */
export const terminalKo: Dictionary['terminal'] = {
  title: '터미널',
  tabHint: 'kafka-topics.sh, kafka-console-consumer.sh 등을 실행합니다',
  welcome:
    'help를 입력하면 명령 목록이 나옵니다. 카프카 튜토리얼의 명령을 붙여 넣어도 됩니다. Tab은 자동 완성, ↑는 이전 명령, Ctrl-C는 중지입니다.',
  openEmpty: '빈 클러스터 열기',
  collapse: '터미널 접기',
  sessions: '세션',
  shell: '셸',
  addSession: '새 세션',
  closeSession: '이 세션 닫기',
  running: (recordCount) => (recordCount === null ? '실행 중' : `실행 중 · 레코드 ${recordCount}개`),
  output: '출력',
  command: '명령',
  input: '실행 중인 명령에 보낼 입력',
  inputHint: '한 줄을 입력하고 Enter를 누르세요. Ctrl-C로 입력을 끝냅니다.',
  completions: '자동 완성',
  interrupt: '중지 (Ctrl-C)',
};
