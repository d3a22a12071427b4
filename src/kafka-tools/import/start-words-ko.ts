import { withParticle } from '../../projection/narration/particles.ts';
import type { QuorumWay } from './known-quorums.ts';
import { list, type Items } from './note-lists.ts';
import type { startWordsEn, WayFacts } from './start-words-en.ts';

const WAYS: Readonly<Record<QuorumWay, string>> = {
  zookeeper: '주키퍼를 쓰는 방식',
  oneVoter: 'controller.quorum.voters에 컨트롤러 하나를 적는 방식',
  voters: 'controller.quorum.voters에 컨트롤러 여럿을 적는 방식',
  votersOfVersion0: 'controller.quorum.voters와 KAFKA_KRAFT_VERSION=0을 함께 쓰는 방식',
  votersAndFlag: '동적 쿼럼용으로 포맷한 스토리지에 controller.quorum.voters를 쓰는 방식',
  standalone: 'controller.quorum.voters 없이 단독(standalone) 컨트롤러 하나를 두는 방식',
  initialControllers: '초기 컨트롤러(KAFKA_INITIAL_CONTROLLERS 또는 --initial-controllers)를 지정하는 방식',
  joining: '다른 컨트롤러가 만든 쿼럼에 --no-initial-controllers로 참여하는 방식',
  bootstrapServers: 'controller.quorum.bootstrap.servers만 쓰는 방식',
};

function subjectOf({ image }: WayFacts): string {
  return image === null ? '카프카는' : `${image || '직접 빌드하는'} 이미지는`;
}

function alternatives({ working, zooKeeperImage }: WayFacts): string {
  const instead = zooKeeperImage === undefined ? '' : ` 주키퍼를 쓰려면 ${zooKeeperImage} 이미지를 쓰세요.`;
  return `동작이 확인된 것: ${working.map((way) => WAYS[way]).join(', ')}.${instead}`;
}

function about(servers: Items, predicate: string): string {
  return servers.length === 0 ? `서버는 ${predicate}.` : `다음 서버는 ${predicate}: ${list(servers)}.`;
}

export const startWordsKo: typeof startWordsEn = {
  problems: {
    stops: (servers) =>
      servers.length === 0 ? '어느 브로커도 시작하지 못합니다.' : about(servers, '시작하지 못합니다'),
    noCluster: (servers) => about(servers, '동작하는 클러스터를 이루지 못합니다'),
    unknown: (servers) => about(servers, '시작 여부를 확인할 수 없습니다'),
  },
  customized: '내용을 알 수 없는 명령, 스크립트 또는 이미지가 이를 바로잡을 수도 있습니다.',
  missingConfig: (names) => `필수 항목인 ${names.join(' 또는 ')} 설정이 없습니다.`,
  noZooKeeperMode: (image, instead) =>
    image === undefined
      ? 'Kafka 4.0부터는 주키퍼로 실행할 수 없습니다. KRaft나 Kafka 3.9를 쓰세요.'
      : `${image} 이미지는 Kafka 4.0 이상이어서 주키퍼로 실행할 수 없습니다. KRaft나 ${instead} 이미지를 쓰세요.`,
  reservedId: (max) => `broker.id는 reserved.broker.max.id(${max})보다 클 수 없습니다.`,
  idsDiffer: 'node.id와 broker.id가 다릅니다.',
  malformedList: (name, form) => `${name} 값은 ${form} 형식을 쉼표로 구분한 목록이어야 합니다.`,
  notAVoter: '컨트롤러의 ID는 controller.quorum.voters에 있어야 합니다.',
  brokerIsVoter: '브로커 역할만 하는 노드의 ID는 controller.quorum.voters에 있으면 안 됩니다.',
  migration: '주키퍼에서 KRaft로의 마이그레이션은 시뮬레이션하지 않습니다. 마이그레이션 전이나 후의 설정을 주세요.',
  bothModes:
    'Bitnami 이미지의 빌드 대부분은 process.roles와 zookeeper.connect가 함께 있으면 종료됩니다. 하나를 지우세요.',
  quotedVariable: (variable) =>
    `${variable} 값의 따옴표가 컨테이너까지 전달되어 카프카가 값의 일부로 읽습니다. 따옴표를 지우세요.`,
  unreadableValue: (name) => `${name} 값에 줄 바꿈처럼 리스너에 쓸 수 없는 문자가 있습니다.`,
  advertisedController: 'Kafka 3.9 전에는 advertised.listeners에 컨트롤러 리스너를 넣을 수 없습니다.',
  wildcardController:
    'Kafka 3.9.0은 0.0.0.0에 바인딩하고 주소를 알리지 않은 컨트롤러 리스너를 거부합니다(KAFKA-18281). 호스트를 비우거나 3.9.1을 쓰세요.',
  sameId: (id) => `ID가 ${id}인 서버가 여럿이어서 그중 하나만 참여할 수 있습니다.`,
  sameContainerName: (name) => `container_name이 모두 ${name}인데, Docker는 한 이름을 한 컨테이너에만 줍니다.`,
  disagree: (name) => `${name} 값이 서로 달라 다른 클러스터에 속할 수 있습니다. 모두 같은 값으로 맞추세요.`,
  protocolsDiffer: '브로커 간 리스너나 컨트롤러 리스너의 보안 프로토콜이 서로 다릅니다.',
  missingInterBroker: (listener) =>
    `다른 브로커가 브로커 간 리스너로 쓰는 ${listener} 리스너의 주소를 알리지 않습니다.`,
  advertisesLocalhost:
    '브로커 간 리스너의 주소를 localhost로 알려서 다른 컨테이너나 머신의 팔로워가 접속할 수 없습니다.',
  sameAddress: (address) => `모두 브로커 간 리스너로 ${address} 주소를 알리는데, 이 주소는 그중 하나로만 이어집니다.`,
  unknownHost: (host) => `브로커 간 리스너가 알리는 ${host} 이름을 다른 컨테이너가 알지 못합니다.`,
  sameVoterAddress: (address) => `controller.quorum.voters에서 여러 투표자의 주소가 ${address}입니다.`,
  wrongVoter: (id, address) =>
    `controller.quorum.voters에는 컨트롤러 ${id}의 주소가 ${address}인데, 그 컨트롤러 리스너의 호스트나 포트는 다릅니다.`,
  boundToLocalhost: (address) =>
    `리스너를 ${address} 주소에 열어서 다른 머신의 서버가 접속할 수 없습니다. 그 리스너의 호스트를 비워 두세요.`,
  decoratedValue: (name) =>
    `${name} 값에 주석이나 따옴표가 있는데, properties 파일에서는 이것도 값의 일부입니다. 지우세요.`,
  mechanismNotEnabled: (config, enabledConfig) =>
    `${config} 값(기본값 GSSAPI)이 ${enabledConfig} 목록에 있어야 합니다. 대소문자를 구분합니다.`,
  wrongInterBrokerProtocol: (used, expected) =>
    `브로커는 ${used} 리스너에 ${used} 프로토콜로 접속하는데, listener.security.protocol.map에서 그 리스너의 프로토콜은 ${expected}입니다. inter.broker.listener.name=${used} 설정을 추가하고 security.inter.broker.protocol 설정은 빼세요.`,
  anonymousDenied:
    '컨트롤러 리스너가 PLAINTEXT라서 authorizer가 모든 서버를 User:ANONYMOUS로 보고 요청을 거부합니다. 인증을 쓰거나 그 사용자를 super.users에 추가하세요.',
  zooKeeperAuthorizer:
    'AclAuthorizer에는 주키퍼가 필요합니다. KRaft에서는 org.apache.kafka.metadata.authorizer.StandardAuthorizer를 쓰세요.',
  missingClass: (image, name) => `${image} 이미지에는 ${name} 클래스가 없습니다. 그 설정을 지우세요.`,
  plainRoute: (listener) => `Strimzi의 ${listener} 리스너는 route나 ingress 유형이라 tls: true 설정이 필요합니다.`,
  awaitedByVoters:
    '헬스 체크에는 쿼럼이 필요한데, 너무 많은 투표자가 이 서버의 헬스 체크가 성공한 뒤에야 시작합니다. depends_on을 지우거나 컨트롤러 포트만 검사하세요.',
  malformedEnsemble:
    '앙상블 목록의 각 항목은 host:port:port 형식이어야 하고, 표기와 구분자는 이미지가 요구하는 대로 써야 합니다.',
  clientPortInEnsemble: (address) =>
    `주키퍼가 ${address} 주소를 클라이언트용과 서버 간 통신용으로 함께 쓰게 됩니다. 목록에는 2888, 3888 같은 다른 포트를 쓰세요.`,
  samePort: (port) => `한 머신에서 실행되므로 ${port}번 포트는 그중 하나만 열 수 있습니다.`,
  sharedDirectory: (directory) =>
    `모두 ${directory}에 데이터를 저장하는데, 먼저 시작한 서버만 쓸 수 있습니다. 서버마다 다른 디렉터리를 주세요.`,
  wayFails: (facts) =>
    `${subjectOf(facts)} ${withParticle(WAYS[facts.way], '(으)로')} 쿼럼을 만들 수 없습니다. ${alternatives(facts)}`,
  wayUnknown: (facts) =>
    `${subjectOf(facts)} ${withParticle(WAYS[facts.way], '(으)로')} 쿼럼을 만드는지 확인되지 않았습니다. ${alternatives(facts)}`,
  notFormatted:
    'KRaft에 필요한 스토리지 포맷을 서비스 어디에서도 하지 않습니다. 명령에서 kafka-storage.sh format을 실행하세요.',
  invalidClusterId: 'Kafka 3.7 전에는 클러스터 ID가 kafka-storage.sh random-uuid의 출력처럼 22자 UUID여야 합니다.',
  idsOfClustersDiffer: '클러스터 ID가 서로 달라 한 클러스터에 참여할 수 없습니다.',
  drawnId: (server, variable) =>
    `${server} 서버가 클러스터 ID를 무작위로 만들어서 ID가 서로 다릅니다. 모든 서버에 같은 ${variable ?? '--cluster-id'} 값을 주세요.`,
  separateQuorums: '컨트롤러가 서로 다른 쿼럼으로 포맷됩니다. 모든 컨트롤러에 같은 초기 컨트롤러 목록을 주세요.',
  noFounder: '모든 컨트롤러가 --no-initial-controllers로 포맷되어 투표자가 없습니다.',
  staysObserver:
    '쿼럼에 추가될 때까지 옵저버로 남는데, 입력에는 추가하는 과정이 없습니다. --initial-controllers나 controller.quorum.auto.join.enable을 쓰세요.',
  undefinedControllers: (name) =>
    `${name}에 입력에서 정의하지 않은 컨트롤러가 있습니다. 그 컨트롤러를 정의한 파일을 추가하세요.`,
  computedControllers: '초기 컨트롤러 목록이 값을 알 수 없는 변수나 명령에서 나옵니다.',
  wrongInitialController: (id) => `초기 컨트롤러 ${id}의 주소가 그 컨트롤러의 리스너로 이어지지 않습니다.`,
  noEnsemble: (variable) =>
    `주키퍼 서버가 서로를 ${variable ?? '목록'}에 두지 않아 각자 따로 실행되므로 앙상블이 아닙니다.`,
  unknownZooKeepers:
    '이 서버들이 정상적인 앙상블 하나를 이루는지 확인되지 않았고, zookeeper.connect 값으로는 브로커가 어느 서버를 쓰는지도 알 수 없습니다. 그 값에 서비스 이름을 쓰세요.',
  noZooKeeperAt: (addresses) =>
    `zookeeper.connect에 있는 ${addresses} 주소가 파일의 주키퍼 서버로 이어지는지 확인되지 않습니다. 같은 도커 네트워크에서 그 서비스 이름을 쓰거나, 호스트에 열린 그 서버의 클라이언트 포트를 쓰세요.`,
  unknownMembers: '주키퍼 앙상블의 목록이 읽지 못한 파일, 변수 또는 명령에 있습니다. 그 파일을 추가하세요.',
  notAMember: '주키퍼 서버의 ID는 자신의 앙상블 목록에 있어야 합니다.',
  otherMembers: '앙상블 목록의 투표자가 입력의 주키퍼 서버와 일치하지 않습니다.',
  wrongMember: (id, host) =>
    `앙상블 목록에서 서버 ${id}의 주소는 ${host}인데, 다른 서버가 그 주소로는 접속할 수 없습니다.`,
  releaseAssumed: (image, way) =>
    `${image} 이미지의 태그로는 릴리스를 알 수 없어 ${withParticle(WAYS[way], '(이)가')} 동작하는 릴리스라고 가정했습니다.`,
  buildAssumed: (image) =>
    `${image} 이미지를 그 릴리스의 초기 빌드로 가정했습니다. 이후 빌드는 KAFKA_INITIAL_CONTROLLERS가 없으면 컨트롤러마다 별도의 쿼럼으로 포맷할 수 있습니다.`,
  idAssumed: '클러스터 ID가 변수나 스크립트에서 나오며, 모든 서버에서 같다고 가정했습니다.',
  machinesAssumed:
    '주소에서 달리 드러나지 않는 한, 서버마다 머신이 따로 있고 모두 하나의 쿼럼이나 앙상블을 쓴다고 가정했습니다.',
  restAssumed:
    '발췌한 설정이나 env 파일에는 서버 설정의 일부만 있습니다. 나머지 설정은 서버가 시작하는 데 문제가 없다고 가정했습니다.',
  labelAssumed:
    '모든 KafkaNodePool에 strimzi.io/cluster 레이블이 붙는다고 가정했습니다. 이 레이블이 없으면 오퍼레이터가 무시합니다.',
  formatAssumed:
    '모든 서버의 스토리지가 하나의 클러스터 ID로, 목록의 모든 컨트롤러를 투표자로 하여 포맷되었다고 가정했습니다.',
};
