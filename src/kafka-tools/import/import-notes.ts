import { withParticle } from '../../projection/narration/particles.ts';
import type { Release } from '../../engine/kernel/release.ts';

/** A part of a described cluster that could not be imported unchanged, or that was added. */
export type ImportNote =
  | { readonly type: 'brokersRenumbered'; readonly from: readonly number[]; readonly to: readonly number[] }
  | { readonly type: 'brokersUnknown'; readonly brokerIds: readonly number[] }
  | { readonly type: 'fewBrokers'; readonly count: number }
  | { readonly type: 'internalTopic'; readonly topic: string }
  | { readonly type: 'placedByKafka'; readonly topic: string }
  | { readonly type: 'partitionsAdded'; readonly topic: string; readonly partitions: readonly number[] }
  | {
      readonly type: 'configLeftOut';
      readonly topic: string;
      readonly name: string;
      readonly reason: string | null;
      readonly release: Release;
    }
  | { readonly type: 'configWarning'; readonly text: NoteText }
  | { readonly type: 'dead'; readonly brokerIds: readonly number[] }
  | { readonly type: 'cut'; readonly from: number; readonly to: number }
  | { readonly type: 'isrNotTaken'; readonly partition: string; readonly isr: readonly number[] }
  | { readonly type: 'elrNotTaken'; readonly partition: string; readonly elr: readonly number[] }
  | { readonly type: 'minIsrInferred'; readonly topic: string; readonly count: number }
  | { readonly type: 'kraft'; readonly controllerIds: readonly number[] }
  | { readonly type: 'offlineNotTaken'; readonly partition: string }
  | { readonly type: 'observers'; readonly topic: string }
  | { readonly type: 'brokerAdded'; readonly brokerId: number }
  | { readonly type: 'moreNotes'; readonly count: number }
  | { readonly type: 'recordsNotTaken' }
  | {
      readonly type: 'groupWithoutMembers' | 'groupWithoutTopics' | 'membersNotNamed' | 'groupNotNamed';
      readonly group: string;
    }
  | { readonly type: 'assignorUnknown'; readonly group: string; readonly assignor: string }
  | { readonly type: 'producersAdded'; readonly count: number }
  | { readonly type: 'planAsCommands'; readonly count: number; readonly atMs: number }
  | { readonly type: 'unread'; readonly line: number; readonly file?: string }
  | { readonly type: 'sentence'; readonly kind: NoteKind; readonly text: NoteText };

export const NOTE_KINDS = ['read', 'assumed', 'leftOut'] as const;
export type NoteKind = (typeof NOTE_KINDS)[number];
export type AddNote = (note: ImportNote) => void;

const ASSUMPTIONS: ReadonlySet<ImportNote['type']> = new Set([
  'brokersRenumbered',
  'brokersUnknown',
  'fewBrokers',
  'placedByKafka',
  'partitionsAdded',
  'dead',
  'cut',
  'minIsrInferred',
  'kraft',
  'observers',
  'brokerAdded',
  'groupNotNamed',
  'producersAdded',
]);

/** Returns whether a note is about something that was read, assumed or left out. */
export function kindOfNote(note: ImportNote): NoteKind {
  if (note.type === 'sentence') return note.kind;
  if (note.type === 'planAsCommands') return 'read';
  return ASSUMPTIONS.has(note.type) ? 'assumed' : 'leftOut';
}

type NoteText = Readonly<Record<'en' | 'ko', string>>;

const TEXTS: { readonly [Type in ImportNote['type']]: (note: ImportNote & { readonly type: Type }) => NoteText } = {
  brokersRenumbered: (note) => ({
    en: `Brokers ${list(note.from)} were renumbered to ${list(note.to)}, because the largest broker id is 1000.`,
    ko: `브로커 ID는 1000까지라서 ${list(note.from)}번 브로커를 ${list(note.to)}번으로 바꿨습니다.`,
  }),
  brokersUnknown: (note) => ({
    en: `No replicas were described, so the brokers are ${list(note.brokerIds)}.`,
    ko: `복제본 설명이 없어서 브로커는 ${list(note.brokerIds)}번으로 했습니다.`,
  }),
  fewBrokers: (note) => ({
    en: `With ${note.count === 1 ? 'one broker' : `${note.count} brokers`}, offsets.topic.replication.factor, transaction.state.log.replication.factor and transaction.state.log.min.isr are ${note.count}: with Kafka's defaults, consumer groups need three brokers.`,
    ko: `브로커가 ${note.count}대뿐이라 offsets.topic.replication.factor, transaction.state.log.replication.factor, transaction.state.log.min.isr 값을 ${withParticle(String(note.count), '(으)로')} 맞췄습니다. 카프카 기본값으로는 브로커가 3대 있어야 그룹이 만들어집니다.`,
  }),
  internalTopic: (note) => ({
    en: `${note.topic} was skipped, because Kafka creates it when it is needed.`,
    ko: `${note.topic} 토픽은 필요할 때 카프카가 만들므로 뺐습니다.`,
  }),
  placedByKafka: (note) => ({
    en: `The replicas of topic ${note.topic} were not described, so they are placed automatically.`,
    ko: `${note.topic} 토픽은 복제본 설명이 없어, 배치를 카프카에 맡겼습니다.`,
  }),
  partitionsAdded: (note) => ({
    en: `Partitions ${list(note.partitions)} of ${note.topic} were not described; they use the replicas of the first described partition.`,
    ko: `${note.topic} 토픽의 파티션 ${list(note.partitions)}번은 설명이 없어, 설명된 첫 파티션과 같은 복제본을 줬습니다.`,
  }),
  configLeftOut: (note) => ({
    en: `${note.name} of topic ${note.topic} was skipped: ${note.reason ?? `it is not a Kafka ${note.release} config.`}`,
    ko: `${note.topic} 토픽의 ${note.name} 설정은 뺐습니다: ${note.reason ?? `Kafka ${note.release}에 없는 설정입니다.`}`,
  }),
  configWarning: (note) => note.text,
  dead: (note) => ({
    en: `Brokers that are not a leader or in any ISR are assumed to be down: ${list(note.brokerIds)}.`,
    ko: `어느 ISR에도 없고 리더도 아닌 브로커는 다운된 것으로 간주했습니다: ${list(note.brokerIds)}번.`,
  }),
  cut: (note) => ({
    en: `Broker ${note.from} is out of the ISR of partitions whose leader is broker ${note.to}. To reproduce this, the network link between them is cut.`,
    ko: `${note.to}번 브로커가 리더인 파티션의 ISR에 ${note.from}번 브로커가 없습니다. 이를 재현하려고 둘 사이의 네트워크 연결을 끊었습니다.`,
  }),
  isrNotTaken: (note) => ({
    en: `The ISR [${list(note.isr)}] of ${note.partition} may differ here: no broker or network failure produces it together with the other partitions.`,
    ko: `${note.partition}의 ISR은 여기서 [${list(note.isr)}]과 다를 수 있습니다. 다른 파티션의 상태와 함께 이를 재현하는 브로커 장애나 네트워크 장애가 없습니다.`,
  }),
  elrNotTaken: (note) => ({
    en: `The ELR [${list(note.elr)}] or the last known leader of ${note.partition} may differ here: the import stops each broker at most once, and no order of those failures produces them.`,
    ko: `${note.partition}의 ELR [${list(note.elr)}] 또는 마지막 리더는 여기서 다를 수 있습니다. 가져오기는 각 브로커를 많아야 한 번 멈추는데, 그것만으로는 이를 재현할 수 없습니다.`,
  }),
  minIsrInferred: (note) => ({
    en: `min.insync.replicas of topic ${note.topic} is assumed to be ${note.count}, the size of its ISR and ELR together.`,
    ko: `${note.topic} 토픽의 min.insync.replicas는 ISR과 ELR의 크기를 합한 ${withParticle(String(note.count), '(으)로')} 간주했습니다.`,
  }),
  kraft: (note) => ({
    en: `The output is from a KRaft cluster, so it runs as Kafka 4.4. Controllers ${list(note.controllerIds)} were added.`,
    ko: `KRaft 클러스터의 출력이므로 Kafka 4.4로 실행합니다. ${list(note.controllerIds)}번 컨트롤러를 추가했습니다.`,
  }),
  offlineNotTaken: (note) => ({
    en: `${note.partition} has no leader in the description, but may have one here, because a broker that can lead it is running.`,
    ko: `${note.partition} 파티션은 설명에는 리더가 없지만, 리더가 될 수 있는 브로커가 실행 중이라 여기서는 리더가 있을 수 있습니다.`,
  }),
  observers: (note) => ({
    en: `Apache Kafka has no observers, so those of topic ${note.topic} are ordinary replicas and join the ISR.`,
    ko: `아파치 카프카에는 옵저버가 없어, ${note.topic} 토픽의 옵저버는 일반 복제본이 되어 ISR에 들어갑니다.`,
  }),
  brokerAdded: (note) => ({
    en: `Broker ${note.brokerId} was added to answer requests, because every described broker is down.`,
    ko: `설명된 브로커가 모두 다운되어 있어, 요청에 응답할 ${note.brokerId}번 브로커를 추가했습니다.`,
  }),
  moreNotes: (note) => ({
    en: `Similar notes that are not listed: ${note.count}.`,
    ko: `비슷한 알림 ${note.count}개는 생략했습니다.`,
  }),
  groupNotNamed: (note) => ({
    en: `A table does not name its group, so the group is called ${note.group}.`,
    ko: `표에 그룹 이름이 없어 ${note.group} 그룹으로 했습니다.`,
  }),
  recordsNotTaken: () => ({
    en: 'Records and committed offsets are not imported, so the logs start empty.',
    ko: '레코드와 커밋된 오프셋은 옮기지 않습니다. 로그는 빈 채로 시작합니다.',
  }),
  groupWithoutMembers: (note) => ({
    en: `Group ${note.group} has no members, so it was skipped.`,
    ko: `${note.group} 그룹은 멤버가 없어 여기에 나타나지 않습니다.`,
  }),
  groupWithoutTopics: (note) => ({
    en: `The topics of group ${note.group} are unknown, so its members were skipped. Add the output of --describe without --members.`,
    ko: `${note.group} 그룹이 어느 토픽을 읽는지 알 수 없어 멤버를 뺐습니다. --members 없이 --describe를 실행한 결과도 붙여 넣어 주세요.`,
  }),
  membersNotNamed: (note) => ({
    en: `The members of group ${note.group} are not listed, so they were skipped. Add the output of --describe, taken while the group is stable.`,
    ko: `${note.group} 그룹의 멤버 목록이 없어 멤버를 뺐습니다. 그룹이 안정된 상태에서 --describe만으로 실행한 결과도 붙여 넣어 주세요.`,
  }),
  assignorUnknown: (note) => ({
    en: `The assignor ${note.assignor} of group ${note.group} is not built into Kafka, so its members use the default assignor.`,
    ko: `${note.group} 그룹의 할당 방식 ${withParticle(note.assignor, '(은)는')} 카프카에 없는 것이라 기본값을 씁니다.`,
  }),
  producersAdded: (note) => ({
    en:
      note.count === 1
        ? 'A producer was added to generate traffic.'
        : `${note.count} producers were added to generate traffic.`,
    ko: `트래픽을 만들기 위해 프로듀서 ${note.count}개를 추가했습니다.`,
  }),
  planAsCommands: (note) => ({
    en: `The plan reassigns ${note.count === 1 ? 'a partition' : `${note.count} partitions`} at ${note.atMs / 1000} seconds.`,
    ko: `계획대로 ${note.atMs / 1000}초에 파티션 ${note.count}개를 옮깁니다.`,
  }),
  sentence: (note) => note.text,
  // The line is not quoted, because it could be a secret.
  unread: (note) => ({
    en: `Line ${note.line}${note.file === undefined ? '' : ` of ${note.file}`} could not be parsed.`,
    ko: `${note.file === undefined ? '' : `${note.file}의 `}${note.line}행은 해석하지 못했습니다.`,
  }),
};

/** Returns a note's text in both languages. Notes are shown before the cluster opens and are included in its scenario. */
export function noteStrings<Type extends ImportNote['type']>(note: ImportNote & { readonly type: Type }): NoteText {
  return TEXTS[note.type](note);
}

function list(ids: readonly number[]): string {
  return ids.length > 60 ? `${ids.slice(0, 3).join(', ')}, …, ${ids.at(-1)}` : ids.join(', ');
}

const MAX_NOTES_OF_A_KIND = 20;

/** Adds the first notes of one kind, and counts the rest. */
export function noteSome(notes: readonly ImportNote[], note: (one: ImportNote) => void): void {
  for (const one of notes.slice(0, MAX_NOTES_OF_A_KIND)) note(one);
  if (notes.length > MAX_NOTES_OF_A_KIND) note({ type: 'moreNotes', count: notes.length - MAX_NOTES_OF_A_KIND });
}
