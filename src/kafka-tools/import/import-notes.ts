import { withParticle } from '../../projection/narration/particles.ts';

/** A part of a described cluster that could not be imported unchanged, or that was added. */
export type ImportNote =
  | { readonly type: 'brokersRenumbered'; readonly from: readonly number[]; readonly to: readonly number[] }
  | { readonly type: 'brokersUnknown'; readonly brokerIds: readonly number[] }
  | { readonly type: 'fewBrokers'; readonly count: number }
  | { readonly type: 'internalTopic'; readonly topic: string }
  | { readonly type: 'placedByKafka'; readonly topic: string }
  | { readonly type: 'partitionsAdded'; readonly topic: string; readonly partitions: readonly number[] }
  | { readonly type: 'configLeftOut'; readonly topic: string; readonly name: string; readonly reason: string | null }
  | { readonly type: 'dead'; readonly brokerIds: readonly number[] }
  | { readonly type: 'cut'; readonly from: number; readonly to: number }
  | { readonly type: 'isrNotTaken'; readonly partition: string; readonly isr: readonly number[] }
  | { readonly type: 'recordsNotTaken' }
  | { readonly type: 'groupWithoutMembers' | 'groupWithoutTopics' | 'membersNotNamed'; readonly group: string }
  | { readonly type: 'assignorUnknown'; readonly group: string; readonly assignor: string }
  | { readonly type: 'producersAdded'; readonly count: number }
  | { readonly type: 'planAsCommands'; readonly count: number; readonly atMs: number }
  | { readonly type: 'unread'; readonly line: number; readonly text: string };

/**
 * Returns a note's text in both languages. Notes are shown before the cluster opens and are included in its scenario.
 */
export function noteStrings(note: ImportNote): Readonly<Record<'en' | 'ko', string>> {
  switch (note.type) {
    case 'brokersRenumbered':
      return {
        en: `Brokers ${list(note.from)} were renumbered to ${list(note.to)}, because the largest broker id is 1000.`,
        ko: `브로커 ID는 1000까지라서 ${list(note.from)}번 브로커를 ${list(note.to)}번으로 바꿨습니다.`,
      };
    case 'brokersUnknown':
      return {
        en: `No replicas were described, so the brokers are ${list(note.brokerIds)}.`,
        ko: `복제본 설명이 없어서 브로커는 ${list(note.brokerIds)}번으로 했습니다.`,
      };
    case 'fewBrokers':
      return {
        en: `With ${note.count === 1 ? 'one broker' : `${note.count} brokers`}, offsets.topic.replication.factor, transaction.state.log.replication.factor and transaction.state.log.min.isr are ${note.count}: with Kafka's defaults, consumer groups need three brokers.`,
        ko: `브로커가 ${note.count}대뿐이라 offsets.topic.replication.factor, transaction.state.log.replication.factor, transaction.state.log.min.isr 값을 ${withParticle(String(note.count), '(으)로')} 맞췄습니다. 카프카 기본값으로는 브로커가 3대 있어야 그룹이 만들어집니다.`,
      };
    case 'internalTopic':
      return {
        en: `${note.topic} was skipped, because Kafka creates it when it is needed.`,
        ko: `${note.topic} 토픽은 필요할 때 카프카가 만들므로 뺐습니다.`,
      };
    case 'placedByKafka':
      return {
        en: `Topic ${note.topic} appears only in a group's description, so its replicas are placed automatically.`,
        ko: `${note.topic} 토픽은 그룹 설명에만 나와서, 복제본 배치는 카프카에 맡겼습니다.`,
      };
    case 'partitionsAdded':
      return {
        en: `Partitions ${list(note.partitions)} of ${note.topic} were not described; they use the replicas of the first described partition.`,
        ko: `${note.topic} 토픽의 파티션 ${list(note.partitions)}번은 설명이 없어, 설명된 첫 파티션과 같은 복제본을 줬습니다.`,
      };
    case 'configLeftOut':
      return {
        en: `${note.name} of topic ${note.topic} was skipped: ${note.reason ?? 'it is not a Kafka 3.9 config.'}`,
        ko: `${note.topic} 토픽의 ${note.name} 설정은 뺐습니다: ${note.reason ?? 'Kafka 3.9에 없는 설정입니다.'}`,
      };
    case 'dead':
      return {
        en: `Brokers that are not a leader or in any ISR are assumed to be down: ${list(note.brokerIds)}.`,
        ko: `어느 ISR에도 없고 리더도 아닌 브로커는 다운된 것으로 간주했습니다: ${list(note.brokerIds)}번.`,
      };
    case 'cut':
      return {
        en: `Broker ${note.from} is out of the ISR of partitions whose leader is broker ${note.to}. To reproduce this, the network link between them is cut.`,
        ko: `${note.to}번 브로커가 리더인 파티션의 ISR에 ${note.from}번 브로커가 없습니다. 이를 재현하려고 둘 사이의 네트워크 연결을 끊었습니다.`,
      };
    case 'isrNotTaken':
      return {
        en: `The ISR ${list(note.isr)} of ${note.partition} was not imported: the missing brokers are in sync for other partitions, so they will catch up.`,
        ko: `${note.partition}의 ISR ${withParticle(list(note.isr), '(은)는')} 그대로 옮기지 못했습니다. 빠진 복제본이 다른 파티션에서는 잘 따라가고 있어 여기서도 따라갑니다.`,
      };
    case 'recordsNotTaken':
      return {
        en: 'Records and committed offsets are not imported, so the logs start empty.',
        ko: '레코드와 커밋된 오프셋은 옮기지 않습니다. 로그는 빈 채로 시작합니다.',
      };
    case 'groupWithoutMembers':
      return {
        en: `Group ${note.group} has no members, so it was skipped.`,
        ko: `${note.group} 그룹은 멤버가 없어 여기에 나타나지 않습니다.`,
      };
    case 'groupWithoutTopics':
      return {
        en: `The topics of group ${note.group} are unknown, so its members were skipped. Add the output of --describe without --members.`,
        ko: `${note.group} 그룹이 어느 토픽을 읽는지 알 수 없어 멤버를 뺐습니다. --members 없이 --describe를 실행한 결과도 붙여 넣어 주세요.`,
      };
    case 'membersNotNamed':
      return {
        en: `The members of group ${note.group} are not listed, so they were skipped. Add the output of --describe, taken while the group is stable.`,
        ko: `${note.group} 그룹의 멤버 목록이 없어 멤버를 뺐습니다. 그룹이 안정된 상태에서 --describe만으로 실행한 결과도 붙여 넣어 주세요.`,
      };
    case 'assignorUnknown':
      return {
        en: `The assignor ${note.assignor} of group ${note.group} is not built into Kafka, so its members use the default assignor.`,
        ko: `${note.group} 그룹의 할당 방식 ${withParticle(note.assignor, '(은)는')} 카프카에 없는 것이라 기본값을 씁니다.`,
      };
    case 'producersAdded':
      return {
        en:
          note.count === 1
            ? 'A producer was added to generate traffic.'
            : `${note.count} producers were added to generate traffic.`,
        ko: `트래픽을 만들기 위해 프로듀서 ${note.count}개를 추가했습니다.`,
      };
    case 'planAsCommands':
      return {
        en: `The plan reassigns ${note.count === 1 ? 'a partition' : `${note.count} partitions`} at ${note.atMs / 1000} seconds.`,
        ko: `계획대로 ${note.atMs / 1000}초에 파티션 ${note.count}개를 옮깁니다.`,
      };
    case 'unread':
      return {
        en: `Line ${note.line} could not be parsed: ${note.text}`,
        ko: `${note.line}번째 줄은 해석하지 못했습니다: ${note.text}`,
      };
  }
}

function list(ids: readonly number[]): string {
  return ids.join(', ');
}
