import type { connectionWordsEn } from './connection-words-en.ts';

export const connectionWordsKo: typeof connectionWordsEn = {
  works: (listener) => `클라이언트가 ${listener} 리스너로 모든 브로커에 접속합니다.`,
  needsSecurity: (protocol, mechanisms) =>
    `이 리스너는 ${protocol} 프로토콜을 쓰므로 클라이언트에 ${mechanisms.join(', ')} 설정도 필요합니다. 그 설정은 검사하지 않았습니다.`,
  noReplication: '하지만 브로커끼리 접속하지 못해 레코드가 복제되지 않습니다.',
  undecidedReplication: '브로커끼리 접속할 수 있는지는 파일만으로 알 수 없습니다.',
  noController: '컨트롤러가 브로커에 메타데이터를 보내려면 이 연결이 필요합니다.',
  noPublishedPort: '포트를 매핑한 브로커가 없어서 컨테이너에서만 접속할 수 있습니다. 설정 오류는 아닙니다.',
  randomPort: (service, port) => `Docker가 ${service}의 ${port}번 포트를 호스트의 임의 포트에 매핑합니다.`,
  containerId: (listener) =>
    `${listener} 리스너에 알릴 호스트 이름이 없어서 카프카가 컨테이너 ID를 씁니다. 실제 ID는 이 값과 다릅니다.`,
  loopbackPort: (port) =>
    `${port}번 포트는 127.0.0.1에만 매핑되어 있어서 일부 Docker 환경에서만 컨테이너가 접속할 수 있습니다.`,
  otherService: (port) => `다른 서비스가 ${port}번 포트를 매핑하며, 그 연결을 브로커로 전달할 수도 있습니다.`,
  severalNetworks: (service, host) =>
    `${service} 서비스는 여러 네트워크에 있는데, ${host} 주소의 리스너는 Docker가 고른 한 네트워크에만 바인딩됩니다.`,
  mixedBootstrap: '클라이언트가 어느 부트스트랩 서버에 먼저 접속하느냐에 따라 결과가 달라집니다.',
  trap: (address) => `${address} 주소는 부트스트랩만 되고 그다음에 실패하므로 쓰지 마세요.`,
  otherNetwork: (service) => `${service} 서비스는 브로커와 같은 네트워크에 있지 않습니다.`,
  use: (bootstrap) => `브로커의 네트워크에서는 ${bootstrap} 주소를 쓰세요.`,
  startOrder:
    '브로커에 대한 depends_on의 service_healthy 조건이 없어서 브로커가 준비되기 전에 시작할 수 있습니다. 그때 재시도하지 않으면 실패합니다.',
  unconfirmed: '주소로 예상한 결과를 시뮬레이션에서 확인하지 못했습니다.',
  title: '내 Compose 파일의 연결',
  onlyAddresses:
    '이 실행에는 Compose 파일의 주소만 있고 토픽과 나머지 설정은 없습니다. 그 클러스터의 장애를 점검하려면 파일을 다시 끌어다 놓고 열기를 선택하세요.',
  fixedTitle: '변경 후의 연결',
  changes: {
    complete: '브로커의 시작을 막는 리스너 설정을 고치세요.',
    bind: '리스너를 0.0.0.0에 바인딩하세요.',
    advertiseService: '컨테이너에는 서비스 이름을 알리세요.',
    advertiseLocalhost: '호스트에는 localhost와 매핑한 포트를 알리세요.',
    addInside: '컨테이너용 리스너를 추가하세요.',
    addOutside: '호스트용 리스너를 추가하세요.',
    interBroker: '브로커 사이에는 컨테이너용 리스너를 쓰세요.',
    publish: '호스트용 리스너의 포트를 매핑하세요.',
    bootstrap: '아래 서비스의 부트스트랩 주소를 바꾸세요.',
    join: '아래 서비스를 브로커의 네트워크에 연결하세요.',
  },
  heading: '연결',
  places: { host: '호스트에서', container: '컨테이너에서' },
  service: (name) => `${name} 서비스에서`,
  verdict: (works) => (works === null ? '판단할 수 없음' : works ? '접속됨' : '접속 불가'),
  fix: (host, container) =>
    `이 변경을 적용해 재생하니 호스트에서는 ${host}, 컨테이너에서는 ${container} 주소로 접속되었습니다. 다음 줄을 파일에 합치거나 compose.override.yml로 저장하세요:`,
};
