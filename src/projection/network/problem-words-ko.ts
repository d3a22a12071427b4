import { formatAddress } from '../../engine/kernel/address.ts';
import type { AddressProblem } from '../network-view.ts';
import { problemWordsEn } from './problem-words-en.ts';

function clause({ kind, from, address: { host, port }, boundTo, target }: AddressProblem): string {
  const where = from === 'host' ? '내 노트북' : from === 'container' ? '클라이언트의 컨테이너' : `브로커 ${from}`;
  const name = target?.name ?? host;
  switch (kind) {
    case 'unknownHost':
      return `${where}에서는 호스트 이름 ${host}의 주소를 찾을 수 없습니다`;
    case 'outsideHost':
      return `${where}에서 ${host} 주소가 어디로 이어지는지는 이 설정만으로 알 수 없습니다`;
    case 'notPublished':
      return `노트북의 ${port}번 포트를 매핑한 브로커가 없습니다`;
    case 'ownContainer':
      return typeof from === 'number'
        ? `${where}에서 ${host} 주소는 자기 컨테이너이고, 거기에는 ${port}번 포트의 리스너가 없습니다`
        : `컨테이너 안에서 ${host} 주소는 그 컨테이너 자신입니다`;
    case 'noListener':
      return `${name}의 ${target?.port}번 포트에는 리스너가 없습니다`;
    case 'otherInterface':
      return `${name}의 ${target?.port}번 포트 리스너는 ${boundTo}에만 바인딩되어 있습니다`;
    case 'controllerListener':
      return `${name}의 ${target?.port}번 포트는 컨트롤러의 리스너입니다`;
    case 'wrongBroker':
      return `${where}에서는 그 주소가 브로커 ${target?.brokerId}${target?.brokerId === from ? ' 자신' : ''}에 연결됩니다`;
    case 'brokerDown':
      return `브로커 ${target?.brokerId}의 프로세스가 다운되었습니다`;
  }
}

export const problemWordsKo: typeof problemWordsEn = {
  cause(problem) {
    if (problem.kind === 'startFailed') return problemWordsEn.cause(problem);
    if (problem.kind === 'missingListener')
      return `브로커 ${problem.brokerId}의 advertised.listeners에 ${problem.listener} 리스너가 없습니다`;
    return clause(problem);
  },
  sentence(problem) {
    const cause = problemWordsKo.cause(problem);
    if (problem.kind === 'startFailed')
      return `${problem.brokerId === null ? '클라이언트' : `브로커 ${problem.brokerId}`}의 프로세스가 시작되지 않습니다: ${cause}.`;
    if (problem.kind === 'missingListener') return `${cause}. 그래서 메타데이터에 그 브로커의 주소가 없습니다.`;
    const { brokerId, from } = problem;
    const address = formatAddress(problem.address);
    if (brokerId === null) return `클라이언트의 부트스트랩 주소는 ${address}인데, ${cause}.`;
    return `브로커 ${brokerId}에서 ${typeof from === 'number' ? '브로커 간 리스너로 ' : ''}알리는 주소는 ${address}인데, ${cause}.`;
  },
  rules: {
    unknownHost: '컨테이너의 이름은 같은 Docker 네트워크의 컨테이너만 찾을 수 있습니다.',
    outsideHost: 'DNS, hosts 파일, 변수 값에 따라 달라지므로 Highwater는 연결 여부를 판단할 수 없습니다.',
    notPublished: 'Docker 밖에서는 매핑한 포트로만 컨테이너에 접속할 수 있습니다.',
    ownContainer: '컨테이너마다 자기만의 localhost가 있습니다. 컨테이너끼리는 이름으로 접속합니다.',
    noListener:
      '브로커는 listeners에 적힌 포트로만 연결을 받습니다. 컨테이너 사이에는 매핑한 포트가 적용되지 않습니다.',
    otherInterface:
      'localhost에 바인딩한 리스너는 포트를 매핑해도 자기 컨테이너 안의 연결만 받습니다. 0.0.0.0에 바인딩하면 모든 주소로 받습니다.',
    controllerListener: '컨트롤러의 리스너는 프로듀서와 컨슈머의 요청을 처리하지 않습니다.',
    wrongBroker: '파티션의 레코드는 리더만 받으므로, 브로커마다 서로 다른 주소를 알려야 합니다.',
    brokerDown: '아직 메타데이터가 없는 클라이언트는 bootstrap.servers에 적힌 브로커만 압니다.',
  },
};
