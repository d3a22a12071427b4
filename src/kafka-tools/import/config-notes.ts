import type { ConfigOwner } from '../../engine/configs/config-tables.ts';
import type { ImportNote, NoteKind } from './import-notes.ts';

const MAX_LISTED = 12;
const KOREAN = {
  broker: '브로커',
  topic: '토픽',
  producer: '프로듀서',
  consumer: '컨슈머',
  partition: '파티션',
} as const;
const FORMS = {
  compose: ['a Docker Compose file', 'Docker Compose 파일을'],
  strimzi: ['Strimzi resources', 'Strimzi 리소스를'],
  settings: ['Kafka settings', '카프카 설정을'],
  output: ['the output of Kafka’s tools', '카프카 도구의 출력을'],
} as const;

export type InputForm = keyof typeof FORMS;
type Items = readonly (string | number)[];

/** The notes about config files, nodes and limits. */
export const NOTES = {
  form: (form: InputForm, files: Items): ImportNote =>
    note(
      'read',
      `Read ${FORMS[form][0]}${files.length === 0 ? '' : ` from ${list(files)}`}.`,
      `${files.length === 0 ? '' : `${list(files)}에서 `}${FORMS[form][1]} 읽었습니다.`,
    ),
  configs: (owner: ConfigOwner, entries: Items): ImportNote =>
    note('read', `Read these ${owner} configs: ${list(entries)}.`, `읽은 ${KOREAN[owner]} 설정: ${list(entries)}.`),
  kraft: (brokers: Items, controllers: Items): ImportNote =>
    note(
      'read',
      `The cluster runs as Kafka 4.4 with KRaft. Brokers: ${list(brokers)}. Controllers: ${list(controllers)}.`,
      `KRaft 모드의 Kafka 4.4로 실행합니다. 브로커: ${list(brokers)}. 컨트롤러: ${list(controllers)}.`,
    ),
  zookeeper: (brokers: Items, count: number): ImportNote =>
    note(
      'read',
      `The cluster runs as Kafka 3.9 with ${count === 1 ? 'one ZooKeeper server' : `${count} ZooKeeper servers`}. Brokers: ${list(brokers)}.`,
      `ZooKeeper 서버 ${count}대와 Kafka 3.9로 실행합니다. 브로커: ${list(brokers)}.`,
    ),
  racks: (racks: Items): ImportNote =>
    note('read', `The brokers are in these racks: ${list(racks)}.`, `브로커가 있는 랙(rack): ${list(racks)}.`),
  controllersAssumed: (ids: Items): ImportNote =>
    note(
      'assumed',
      `The input names no controllers, so Kafka 4.4 with KRaft and these controllers is assumed: ${list(ids)}.`,
      `입력에 컨트롤러가 없어 KRaft 모드의 Kafka 4.4와 다음 컨트롤러를 가정했습니다: ${list(ids)}.`,
    ),
  zookeepersAssumed: (): ImportNote =>
    note(
      'assumed',
      'Nothing in the input shows KRaft, so Kafka 3.9 with three ZooKeeper servers is assumed.',
      '입력에 KRaft의 흔적이 없어 ZooKeeper 서버 3대와 Kafka 3.9를 가정했습니다.',
    ),
  springCommits: (): ImportNote =>
    note(
      'assumed',
      'The consumers have enable.auto.commit=false and commit after processing, as Spring’s listeners do by default.',
      'Spring 리스너의 기본 동작대로 컨슈머는 enable.auto.commit=false이고 처리한 뒤에 커밋합니다.',
    ),
  nodesAssumed: (ids: Items): ImportNote =>
    note(
      'assumed',
      `These nodes were assumed, because the quorum or the replication factors need them: ${list(ids)}.`,
      `쿼럼이나 복제 계수에 필요해서 다음 노드가 있다고 가정했습니다: ${list(ids)}.`,
    ),
  idsAssumed: (ids: Items): ImportNote =>
    note(
      'assumed',
      `Nodes without a fixed id were given these ids: ${list(ids)}.`,
      `고정 ID가 없는 노드에 다음 ID를 붙였습니다: ${list(ids)}.`,
    ),
  controllerRenumbered: (from: number, to: number): ImportNote =>
    note(
      'assumed',
      `Controller ${from} was renumbered to ${to}, because node ids are unique and at most 1000.`,
      `노드 ID는 1000 이하이고 겹칠 수 없어 ${from}번 컨트롤러를 ${to}번으로 바꿨습니다.`,
    ),
  zonesAssumed: (): ImportNote =>
    note(
      'assumed',
      'The resources do not name every zone, so the nodes are assumed to be spread evenly over three zones.',
      '리소스에 영역 이름이 다 나오지 않아, 노드가 세 영역에 고르게 있다고 가정했습니다.',
    ),
  racksAssumed: (ids: Items): ImportNote =>
    note(
      'assumed',
      `These brokers have no stated rack, so each is assumed to be in a rack of its own: ${list(ids)}.`,
      `다음 브로커는 랙(rack)이 적혀 있지 않아 각각 다른 랙에 있다고 가정했습니다: ${list(ids)}.`,
    ),
  imageDefaults: (names: Items): ImportNote =>
    note(
      'assumed',
      `The image starts from Kafka’s sample server.properties, so these configs are assumed to be 1: ${list(names)}.`,
      `이 이미지는 카프카의 예제 server.properties를 바탕으로 하므로 다음 설정을 1로 가정했습니다: ${list(names)}.`,
    ),
  internalTopicsLowered: (names: Items, count: number): ImportNote =>
    note(
      'assumed',
      `These configs are assumed to be ${count}, because Kafka’s defaults need more brokers: ${list(names)}.`,
      `카프카 기본값에는 브로커가 더 필요해서 다음 설정을 브로커 수(${count})에 맞췄습니다: ${list(names)}.`,
    ),
  offsetsTopicTooWide: (factor: number): ImportNote =>
    note(
      'read',
      `Consumer groups cannot form, because offsets.topic.replication.factor=${factor} exceeds the number of brokers.`,
      `offsets.topic.replication.factor=${factor} 설정이 브로커 수보다 커서 컨슈머 그룹이 만들어지지 않습니다.`,
    ),
  topicAssumed: (topic: string, partitions: number, factor: number): ImportNote =>
    note(
      'assumed',
      `Topic ${topic} was assumed, with ${partitions === 1 ? 'one partition' : `${partitions} partitions`} and replication factor ${factor}.`,
      `${topic} 토픽(파티션 ${partitions}개, 복제 계수 ${factor})이 있다고 가정했습니다.`,
    ),
  factorLowered: (topics: Items, count: number): ImportNote =>
    note(
      'assumed',
      `The replication factor of these topics was lowered to ${count}, the number of brokers: ${list(topics)}.`,
      `다음 토픽의 복제 계수를 브로커 수(${count})로 낮췄습니다: ${list(topics)}.`,
    ),
  consumerAssumed: (group: string): ImportNote =>
    note('assumed', `A consumer was added in group ${group}.`, `${group} 그룹에 컨슈머를 하나 추가했습니다.`),
  settingsAssumed: (entries: Items): ImportNote =>
    note(
      'assumed',
      `These settings are assumed where the input does not state them: ${list(entries)}.`,
      `입력에 없는 곳에는 다음 설정을 가정했습니다: ${list(entries)}.`,
    ),
  valuesDiffer: (names: Items): ImportNote =>
    note(
      'leftOut',
      `The brokers differ in these configs, and here all use the first value that is stated: ${list(names)}.`,
      `다음 설정은 브로커마다 다르지만 여기서는 모두 처음 나온 값을 씁니다: ${list(names)}.`,
    ),
  overridden: (owner: ConfigOwner, name: string): ImportNote =>
    note(
      'leftOut',
      `The ${owner} config ${name} has several values, and the last one applies.`,
      `${KOREAN[owner]}의 ${name} 설정은 값이 여러 개여서 마지막 값을 씁니다.`,
    ),
  noEffect: (owner: ConfigOwner, names: Items): ImportNote =>
    note(
      'leftOut',
      `These ${owner} settings were left out, because they have no effect here: ${list(names)}.`,
      `다음 ${KOREAN[owner]} 설정은 여기서 효과가 없어 뺐습니다: ${list(names)}.`,
    ),
  security: (): ImportNote =>
    note('leftOut', 'Security settings and credentials were left out.', '보안 설정과 인증 정보는 뺐습니다.'),
  invalid: (owner: ConfigOwner, name: string, reason: string): ImportNote =>
    note(
      'leftOut',
      `The ${owner} config ${name} was left out: ${reason.slice(0, 300)}`,
      `${KOREAN[owner]}의 ${name} 설정은 뺐습니다: ${reason.slice(0, 300)}`,
    ),
  unset: (name: string): ImportNote =>
    note(
      'leftOut',
      `${name} was left out, because it uses a variable that has no value. Add a .env file that sets the variable.`,
      `${name} 항목은 값이 없는 변수를 써서 뺐습니다. 그 변수를 정하는 .env 파일을 추가하세요.`,
    ),
  services: (names: Items): ImportNote =>
    note('leftOut', `These services were left out: ${list(names)}.`, `다음 서비스는 뺐습니다: ${list(names)}.`),
  resources: (kinds: Items): ImportNote =>
    note(
      'leftOut',
      `Resources of these kinds were left out: ${list(kinds)}.`,
      `다음 종류의 리소스는 뺐습니다: ${list(kinds)}.`,
    ),
  otherCluster: (names: Items): ImportNote =>
    note(
      'leftOut',
      `These were left out, because they belong to another cluster: ${list(names)}.`,
      `다음은 다른 클러스터에 속해서 뺐습니다: ${list(names)}.`,
    ),
  missingFile: (name: string): ImportNote =>
    note(
      'leftOut',
      `The Compose file refers to ${name}. Add that file to import its settings.`,
      `Compose 파일이 ${name} 파일을 참조합니다. 그 설정도 가져오려면 파일을 추가하세요.`,
    ),
  profile: (name: string): ImportNote =>
    note(
      'leftOut',
      `The Spring profile ${name} was left out, because spring.profiles.active does not name it.`,
      `Spring 프로필 ${name}의 설정은 spring.profiles.active에 없어서 뺐습니다.`,
    ),
  quorumSize: (from: number, to: number): ImportNote =>
    note(
      'leftOut',
      `The quorum has ${to} of the ${from} servers, because Highwater cannot run that number. The real quorum needs ${Math.floor(from / 2) + 1} of them to be up.`,
      `Highwater가 지원하지 않는 쿼럼 크기여서 서버 ${from}대 중 ${to}대만 씁니다. 실제 쿼럼은 ${Math.floor(from / 2) + 1}대가 살아 있어야 합니다.`,
    ),
  limit: (what: keyof typeof KOREAN, max: number, names: Items): ImportNote =>
    note(
      'leftOut',
      `An import has at most ${max} ${what}s, so it is a representative part of the cluster. ${what === 'partition' ? 'Partitions of these topics' : `These ${what}s`} were left out: ${list(names)}.`,
      `${KOREAN[what]} 수는 ${max}개까지라서 클러스터를 대표하는 일부만 가져왔습니다. ${what === 'partition' ? '파티션을 줄인 토픽' : `뺀 ${KOREAN[what]}`}: ${list(names)}.`,
    ),
};

function note(kind: NoteKind, en: string, ko: string): ImportNote {
  return { type: 'sentence', kind, text: { en, ko } };
}

function list(items: Items): string {
  const distinct = [...new Set(items)];
  const shown = distinct
    .slice(0, MAX_LISTED)
    .map((item) => String(item).slice(0, 120))
    .join(', ');
  return distinct.length > MAX_LISTED ? `${shown}, … (+${distinct.length - MAX_LISTED})` : shown;
}
