import type { Dictionary } from './en.ts';

/** Korean strings for a page that is attached to `highwater serve`. */
export const servedKo: Dictionary['served'] = {
  bootstrapHint: '카프카 클라이언트를 이 주소로 연결하세요.',
  pause: '화면 일시 정지',
  pauseHint: '이 화면만 멈춥니다. 클러스터는 실제 시간에 맞춰 계속 실행됩니다.',
  play: '현재 보기',
  past: '과거를 보고 있습니다. 클러스터는 계속 실행 중입니다.',
  pastHint: '모든 조작은 현재 클러스터에 적용됩니다.',
  history: (clock) => `${clock}부터 조회 가능`,
  historyHint:
    '서버로 실행 중인 클러스터는 과거를 최대 5분까지 보관하며, 트래픽이 많으면 더 짧아집니다. 실시간으로 실행되므로 속도 조절, 분기, 링크는 쓸 수 없습니다. 실행을 남기려면 highwater serve에 --record를 붙이세요.',
  disconnected:
    '클러스터와 연결이 끊겨 다시 연결하는 중입니다. highwater serve를 재시작했다면 새로 출력된 주소를 여세요.',
  unreachable: '클러스터에 연결할 수 없습니다',
  attachAgain: '다시 연결',
  cannotOpen:
    '이 페이지는 서버로 실행 중인 클러스터에 연결되어 있습니다. 실행이나 레슨을 열려면 serve 없이 highwater를 시작하세요.',
  recording: {
    title: '서버로 실행한 클러스터의 기록',
    hint: '타임라인에서 과거로 이동한 뒤 이벤트를 하나씩 넘기거나 ‘재생’을 누르세요. 실제 클라이언트는 없으므로 새 분기나 기록이 끝난 뒤에는 아무것도 보내지 않습니다.',
    ends: {
      stopped: '',
      limit: '기록이 한도에 도달해 실행의 나머지 부분은 빠져 있습니다.',
      failed: '기록된 클러스터가 내부 오류로 멈췄습니다. 재생하면 재현됩니다.',
      interrupted: '프로세스가 강제 종료되었거나 아직 실행 중이어서 마지막 부분이 빠져 있을 수 있습니다.',
    },
  },
  external: {
    title: '외부 클라이언트',
    client: '외부 클라이언트',
    unnamed: '(client.id 없음)',
    none: '아직 연결된 클라이언트가 없습니다. 예를 들어 다음 명령을 실행해 보세요.',
    copy: '복사',
    copied: '복사됨',
    notCopied: '복사 실패',
    disconnected: '연결 끊김',
    connectionCount: (count) => `연결 ${count}개`,
    requests: '요청',
    produced: '보낸 레코드',
    fetched: '받은 레코드',
    producedShort: '보냄',
    fetchedShort: '받음',
    brokers: '연결된 브로커',
    host: '터미널에서 쓰는 이름',
    lastError: '최근 오류',
  },
};
