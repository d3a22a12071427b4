import { idList } from './note-lists.ts';
import type { NoteTemplates } from './import-notes.ts';
import { withParticle } from '../../projection/narration/particles.ts';

export const importNotesKo: NoteTemplates = {
  brokersRenumbered: (note) =>
    `브로커 ID는 1000까지라서 ${idList(note.from)}번 브로커를 ${idList(note.to)}번으로 바꿨습니다.`,
  brokersUnknown: (note) => `복제본 설명이 없어서 브로커는 ${idList(note.brokerIds)}번으로 했습니다.`,
  fewBrokers: (note) =>
    `브로커가 ${note.count}대뿐이라 offsets.topic.replication.factor, transaction.state.log.replication.factor, transaction.state.log.min.isr 값을 ${withParticle(String(note.count), '(으)로')} 맞췄습니다. 카프카 기본값으로는 브로커가 3대 있어야 그룹이 만들어집니다.`,
  internalTopic: (note) => `${note.topic} 토픽은 필요할 때 카프카가 만들므로 뺐습니다.`,
  placedByKafka: (note) => `${note.topic} 토픽은 복제본 설명이 없어, 배치를 카프카에 맡겼습니다.`,
  partitionsAdded: (note) =>
    `${note.topic} 토픽의 파티션 ${idList(note.partitions)}번은 설명이 없어, 설명된 첫 파티션과 같은 복제본을 줬습니다.`,
  configLeftOut: (note) =>
    `${note.topic} 토픽의 ${note.name} 설정은 뺐습니다: ${note.reason ?? `Kafka ${note.release}에 없는 설정입니다.`}`,
  configWarning: (note) => note.text.ko,
  dead: (note) => `어느 ISR에도 없고 리더도 아닌 브로커는 다운된 것으로 간주했습니다: ${idList(note.brokerIds)}번.`,
  cut: (note) =>
    `${note.to}번 브로커가 리더인 파티션의 ISR에 ${note.from}번 브로커가 없습니다. 이를 재현하려고 둘 사이의 네트워크 연결을 끊었습니다.`,
  isrNotTaken: (note) =>
    `${note.partition}의 ISR은 여기서 [${idList(note.isr)}]과 다를 수 있습니다. 다른 파티션의 상태와 함께 이를 재현하는 브로커 장애나 네트워크 장애가 없습니다.`,
  elrNotTaken: (note) =>
    `${note.partition}의 ELR [${idList(note.elr)}] 또는 마지막 리더는 여기서 다를 수 있습니다. 가져오기는 각 브로커를 많아야 한 번 멈추는데, 그것만으로는 이를 재현할 수 없습니다.`,
  minIsrInferred: (note) =>
    `${note.topic} 토픽의 min.insync.replicas는 ISR과 ELR의 크기를 합한 ${withParticle(String(note.count), '(으)로')} 간주했습니다.`,
  kraft: (note) =>
    `KRaft 클러스터의 출력이므로 Kafka 4.4로 실행합니다. ${idList(note.controllerIds)}번 컨트롤러를 추가했습니다.`,
  offlineNotTaken: (note) =>
    `${note.partition} 파티션은 설명에는 리더가 없지만, 리더가 될 수 있는 브로커가 실행 중이라 여기서는 리더가 있을 수 있습니다.`,
  observers: (note) =>
    `아파치 카프카에는 옵저버가 없어, ${note.topic} 토픽의 옵저버는 일반 복제본이 되어 ISR에 들어갑니다.`,
  brokerAdded: (note) => `설명된 브로커가 모두 다운되어 있어, 요청에 응답할 ${note.brokerId}번 브로커를 추가했습니다.`,
  moreNotes: (note) => `비슷한 알림 ${note.count}개는 생략했습니다.`,
  groupNotNamed: (note) => `표에 그룹 이름이 없어 ${note.group} 그룹으로 했습니다.`,
  recordsNotTaken: () => '레코드와 커밋된 오프셋은 옮기지 않습니다. 로그는 빈 채로 시작합니다.',
  groupWithoutMembers: (note) => `${note.group} 그룹은 멤버가 없어 여기에 나타나지 않습니다.`,
  groupWithoutTopics: (note) =>
    `${note.group} 그룹이 어느 토픽을 읽는지 알 수 없어 멤버를 뺐습니다. --members 없이 --describe를 실행한 결과도 붙여 넣어 주세요.`,
  membersNotNamed: (note) =>
    `${note.group} 그룹의 멤버 목록이 없어 멤버를 뺐습니다. 그룹이 안정된 상태에서 --describe만으로 실행한 결과도 붙여 넣어 주세요.`,
  assignorUnknown: (note) =>
    `${note.group} 그룹의 할당 방식 ${withParticle(note.assignor, '(은)는')} 카프카에 없는 것이라 기본값을 씁니다.`,
  producersAdded: (note) => `트래픽을 만들기 위해 프로듀서 ${note.count}개를 추가했습니다.`,
  planAsCommands: (note) => `계획대로 ${note.atMs / 1000}초에 파티션 ${note.count}개를 옮깁니다.`,
  sentence: (note) => note.text.ko,
  // The line is not quoted, because it could be a secret.
  unread: (note) => `${note.file === undefined ? '' : `${note.file}의 `}${note.line}행은 해석하지 못했습니다.`,
};
