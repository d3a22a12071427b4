import type { Widened } from './en.ts';
import type { machinesMenuEn } from './machines-menu-en.ts';

export const machinesMenuKo: Widened<typeof machinesMenuEn> = {
  small: '저사양 서버',
  limits: {
    networkBytesPerSecond: '네트워크(방향마다)',
    diskBytesPerSecond: '디스크(순차 I/O)',
    pageCacheBytes: '페이지 캐시',
    requestMs: '요청당 처리 시간',
  },
  threads: '요청 처리 스레드',
  noLimit: '제한 없음',
  standard: '저사양 기본값',
  onPurpose: '일부러 저사양으로 만들었습니다. 실제 브로커는 수백 배 빠르지만 같은 종류의 한계에 부딪힙니다.',
  replays: '값을 바꾸면 지금까지의 실행과 조작을 새 서버에서 다시 실행합니다. 현재 실행은 최근 실행에 남습니다.',
  threadsAtOnce:
    '실행을 이어 가면서 num.io.threads를 바꿉니다. 카프카는 한 번에 절반이나 두 배까지만 바꿀 수 있습니다.',
  fixed: '이 실행의 서버 사양은 바꿀 수 없습니다.',
  fixedByLesson: '레슨의 서버 사양은 바꿀 수 없습니다.',
};
