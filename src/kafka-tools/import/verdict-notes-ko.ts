import { list } from './note-lists.ts';
import type { verdictNotesEn } from './verdict-notes-en.ts';

const FOREIGN_FORMS = {
  terraform: 'Terraform은 읽지 않습니다',
  helm: 'Helm values처럼 Compose, Strimzi, Spring, Quarkus가 아닌 YAML은 읽지 않습니다',
  kubernetes: 'Strimzi 리소스가 아닌 Kubernetes 매니페스트는 읽지 않습니다',
  product: 'Kafka Connect, Kafka Streams, Java가 아닌 클라이언트의 설정은 읽지 않습니다',
  launcher: '서버를 시작하는 명령은 읽지 않습니다',
  unknown: '읽을 수 있는 형식이 아닙니다',
} as const;
const OWNERS = { broker: '브로커', controller: '컨트롤러', producer: '프로듀서', consumer: '컨슈머' } as const;

const INSTEAD =
  'Compose 파일, Strimzi 리소스, 노드별 server.properties 중 하나를 클라이언트 설정과 함께 주거나, kafka-topics.sh --describe, kafka-broker-api-versions.sh, kafka-metadata-quorum.sh describe --status의 출력을 주세요.';

export const verdictNotesKo: typeof verdictNotesEn = {
  foreignForm: (file, form) => `${file || '입력한 글'}: ${FOREIGN_FORMS[form]}. ${INSTEAD}`,
  missingFile: (file, missing) => `${file || 'Compose 파일'}에서 참조하는 ${missing} 파일이 없습니다. 추가하세요.`,
  unknownServer: (file, service) =>
    `${file || 'Compose 파일'}의 ${service} 서비스는 이미지, 변수, 명령으로 서버 설정을 알 수 없습니다. ${INSTEAD}`,
  unknownTopics: (file) =>
    `${file || '입력한 글'}에서 만드는 토픽을 읽을 수 없습니다. 대신 단순한 kafka-topics.sh --create 명령이나 kafka-topics.sh --describe의 출력을 주세요.`,
  missingNodes: (file, names) =>
    `${file || '입력'}에 필요한 다음 서버가 정의되어 있지 않습니다: ${list(names)}. 이 서버를 정의한 파일을 추가하세요.`,
  missingResource: (file, kind) => `${file || '입력'}에 Strimzi 클러스터의 ${kind} 리소스가 없습니다. 추가하세요.`,
  sameId: (files, id) =>
    `여러 파일의 노드 ID가 ${id}입니다: ${list(files)}. 한 클러스터의 노드마다 파일을 하나씩 주세요.`,
  nodesDisagree: (name, nodes) =>
    `${name} 값이 노드(${list(nodes)})마다 달라서 어느 노드가 요청을 처리하는지에 따라 결과가 바뀝니다. 모두 같은 값으로 맞추세요.`,
  severalBinders: () =>
    'Spring Cloud Stream 애플리케이션에 바인더가 여러 개여서 읽지 못했습니다. 이 클러스터에 쓰는 바인더의 설정만 주세요.',
  unset: (name) => `${name} 항목이 값이 없는 변수를 씁니다. 그 변수를 정하는 .env 파일을 추가하세요.`,
  invalidTopic: (topic, reason) => `${topic} 토픽을 만들 수 없습니다: ${reason}`,
  minIsrAboveFactor: (topic, factor, minIsr) =>
    `${topic} 토픽은 리플리케이션 팩터 ${factor}, 최소 ISR ${minIsr}입니다. Kafka 3.7 전에는 커밋에도 필요한 acks=all 쓰기를 전혀 받지 못합니다.`,
  ignoredVariables: (image, names) => `${image} 이미지는 다음 변수를 무시하므로 효과가 없습니다: ${list(names)}.`,
  ignoredFile: (image, target) => `${image} 이미지는 ${target} 파일을 읽지 않으므로 그 파일은 효과가 없습니다.`,
  overwrittenFile: (image, { target, instead }) =>
    `${image} 이미지는 ${target} 파일을 덮어쓰고, 덮어쓸 수 없으면 종료됩니다. 파일을 ${instead} 경로에 마운트하세요.`,
  wrongRole: (name, reader) =>
    `${name} 설정이 ${reader === 'broker' ? '컨트롤러' : '브로커'}에만 있지만 적용되는 것은 ${OWNERS[reader]}의 값, 곧 카프카 기본값입니다.`,
  rolesDiffer: (name) => `${name} 설정이 브로커와 컨트롤러에서 서로 다르며, 컨트롤러의 값이 적용됩니다.`,
  topicDefaultDiffers: (name) =>
    `${name} 값이 브로커와 컨트롤러에서 다릅니다. 어드민 클라이언트가 만드는 토픽에는 컨트롤러의 값이, 자동으로 만들어지는 토픽에는 브로커의 값이 적용됩니다.`,
  wrongOwner: (owner, names) =>
    `다음 설정은 다른 프로그램의 것이어서 ${OWNERS[owner]}에서는 무시됩니다: ${list(names)}.`,
  zonesWithoutRack: () =>
    '브로커가 여러 영역에 있지만 spec.kafka.rack이 없어 카프카가 영역을 무시하고 복제본을 배치합니다. 실제 클러스터에서도 그럴 수 있으므로 여기서는 일부 파티션의 복제본 여러 개를 한 영역에 둡니다.',
  singleBootstrap: (clients) =>
    `다음 클라이언트는 부트스트랩 주소가 하나뿐입니다: ${list(clients)}. 그 주소가 여러 브로커로 이어지지 않는다면 그 브로커가 멈춘 동안에는 시작할 수 없습니다.`,
  customSettings: (names) => `다음 설정의 뜻은 애플리케이션 코드만 알 수 있어 적용하지 않았습니다: ${list(names)}.`,
  otherCluster: (file, names) =>
    `${file || '입력'}에서 다른 클러스터에 속한 다음 항목은 뺐습니다: ${list(names)}. 클러스터를 한 번에 하나씩 주세요.`,
  sameResource: (files, name) =>
    `${list(files) || '입력'}에 이름이 ${name}인 서로 다른 리소스가 여러 개 있습니다. 완전한 리소스 하나만 주세요.`,
  notCreated: (topics) =>
    `auto.create.topics.enable이 false인데 입력에서 다음 토픽을 만들지 않습니다: ${list(topics)}. 다른 곳에서 브로커 기본값으로 만든다고 가정했습니다.`,
  profile: (name) => `${name} 프로필은 활성 상태가 아니어서 그 설정을 뺐습니다.`,
  composeProfiles: (active, services) =>
    `${active.length === 0 ? '활성화한 Compose 프로필이 없다고 가정했습니다' : `다음 Compose 프로필을 활성화했다고 가정했습니다: ${list(active)}`}.${services.length === 0 ? '' : ` 뺀 서비스: ${list(services)}.`} 다른 프로필을 고르려면 .env 파일에 COMPOSE_PROFILES를 적으세요.`,
  version: (stated, simulated) =>
    `서버의 버전은 Kafka ${stated}이지만 여기서 실행하는 버전은 Kafka ${simulated}입니다.`,
  unknownImage: (image, source) =>
    `${image || '직접 빌드하는'} 이미지가 ${source === 'file' ? '마운트한 파일과 ' : ''}KAFKA_ 변수를 설정으로 삼아 카프카를 시작하고, 나머지는 카프카 기본값을 쓰며, 스토리지를 하나의 클러스터 ID로 포맷한다고 가정했습니다.`,
  controllerConfigsAssumed: () =>
    '컨트롤러의 설정이 없어 브로커와 같다고 가정했습니다. Kafka 4.1부터 새 클러스터는 min.insync.replicas를 컨트롤러에서 가져옵니다.',
  workingAssumed: () =>
    '주소, 보안, 플러그인, 직렬 변환기는 잘 동작하고 디스크는 재시작해도 데이터를 유지한다고 가정합니다.',
  securityAssumed: () =>
    '장애는 모든 주소에 접속할 수 있다고 보고 재생합니다. 보안, 플러그인, 직렬 변환기는 잘 동작하고 디스크는 재시작해도 데이터를 유지한다고 가정합니다.',
  classAssumed: (name) => `${name}의 클래스가 카프카의 것이 아니어서 카프카 기본값을 가정했습니다.`,
  identityAssumed: (name) => `${name} 항목이 값이 없는 변수를 써서 값을 가정했습니다.`,
  frameworkAcks: (framework) => `acks 설정이 없는 곳에는 ${framework}의 기본값인 1이 적용됩니다.`,
};
