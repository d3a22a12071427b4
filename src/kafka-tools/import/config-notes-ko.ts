import type { configNotesEn } from './config-notes-en.ts';
import { list } from './note-lists.ts';

const NOUNS = {
  broker: '브로커',
  topic: '토픽',
  producer: '프로듀서',
  consumer: '컨슈머',
  partition: '파티션',
} as const;
const FORMS = {
  compose: 'Docker Compose 파일을',
  strimzi: 'Strimzi 리소스를',
  settings: '카프카 설정을',
  script: '셸 스크립트를',
  output: '카프카 도구의 출력을',
} as const;

export const configNotesKo: typeof configNotesEn = {
  form: (form, files) => `${files.length === 0 ? '' : `${list(files)}에서 `}${FORMS[form]} 읽었습니다.`,
  configs: (owner, entries) => `읽은 ${NOUNS[owner]} 설정: ${list(entries)}.`,
  kraft: (brokers, controllers) =>
    `KRaft 모드의 Kafka 4.4로 실행합니다. 브로커: ${list(brokers)}. 컨트롤러: ${list(controllers)}.`,
  zookeeper: (brokers, count) => `주키퍼 서버 ${count}대와 Kafka 3.9로 실행합니다. 브로커: ${list(brokers)}.`,
  racks: (racks) => `브로커가 있는 rack: ${list(racks)}.`,
  controllersAssumed: (ids) =>
    `입력에 컨트롤러가 없어 KRaft 모드의 Kafka 4.4와 다음 컨트롤러를 가정했습니다: ${list(ids)}.`,
  zookeepersAssumed: () => '입력에 KRaft의 흔적이 없어 주키퍼 서버 3대와 Kafka 3.9를 가정했습니다.',
  springCommits: () => 'Spring 리스너의 기본 동작대로 컨슈머는 enable.auto.commit=false이고 처리한 뒤에 커밋합니다.',
  observersAssumed: () =>
    '쿼럼 출력에 모든 브로커가 있다고 가정했습니다. 이 출력에는 다운된 브로커가 빠지고, 컨트롤러가 브로커를 겸하는지도 나오지 않습니다.',
  nodesAssumed: (ids) => `쿼럼이나 리플리케이션 팩터에 필요해서 다음 노드가 있다고 가정했습니다: ${list(ids)}.`,
  idsAssumed: (ids) => `고정 ID가 없는 노드에 다음 ID를 붙였습니다: ${list(ids)}.`,
  controllerRenumbered: (from, to) =>
    `노드 ID는 1000 이하이고 겹칠 수 없어 ${from}번 컨트롤러를 ${to}번으로 바꿨습니다.`,
  zonesAssumed: () => '리소스에 영역 이름이 다 나오지 않아, 노드가 세 영역에 고르게 있다고 가정했습니다.',
  racksAssumed: (ids) => `다음 브로커는 rack이 적혀 있지 않아 각각 다른 rack에 있다고 가정했습니다: ${list(ids)}.`,
  imageDefaults: (names) =>
    `이 이미지는 카프카의 예제 server.properties를 바탕으로 하므로 다음 설정을 1로 가정했습니다: ${list(names)}.`,
  internalTopicsLowered: (names, count) =>
    `카프카 기본값에는 브로커가 더 필요해서 다음 설정을 브로커 수(${count})에 맞췄습니다: ${list(names)}.`,
  topicAssumed: (topic, partitions, factor) =>
    `${topic} 토픽(파티션 ${partitions}개, 리플리케이션 팩터 ${factor})이 있다고 가정했습니다.`,
  consumerAssumed: (group) => `${group} 그룹에 컨슈머를 하나 추가했습니다.`,
  topicsAssumed: () => '설정에 토픽이 없는 프로듀서는 모든 토픽에 쓴다고 가정했습니다.',
  settingsAssumed: (entries) => `입력에 없는 곳에는 다음 설정을 가정했습니다: ${list(entries)}.`,
  valuesDiffer: (names) => `다음 설정은 브로커마다 다르지만 여기서는 모두 처음 나온 값을 씁니다: ${list(names)}.`,
  overridden: (owner, name) => `${NOUNS[owner]}의 ${name} 설정은 값이 여러 개여서 마지막 값을 씁니다.`,
  noEffect: (owner, names) => `다음 ${NOUNS[owner]} 설정은 여기서 효과가 없어 뺐습니다: ${list(names)}.`,
  security: () => '보안 설정과 인증 정보는 뺐습니다.',
  invalid: (owner, name, reason) => `${NOUNS[owner]}의 ${name} 설정은 뺐습니다: ${reason.slice(0, 300)}`,
  services: (names) => `다음 서비스는 뺐습니다: ${list(names)}.`,
  resources: (kinds) => `다음 종류의 리소스는 뺐습니다: ${list(kinds)}.`,
  quorumSize: (from, to) =>
    `Highwater가 지원하지 않는 쿼럼 크기여서 서버 ${from}대 중 ${to}대만 씁니다. 실제 쿼럼은 ${Math.floor(from / 2) + 1}대가 살아 있어야 합니다.`,
  limit: (what, max, names) =>
    `${NOUNS[what]} 수는 ${max}개까지라서 클러스터를 대표하는 일부만 가져왔습니다. ${what === 'partition' ? '파티션을 줄인 토픽' : `뺀 ${NOUNS[what]}`}: ${list(names)}.`,
};
