import { koreanText } from '../../narration/particles.ts';
import type { adminActionsEn } from './admin-actions-en.ts';
import { clients, machines, partitions } from './names-ko.ts';

const ROLLS = '다음 배치를 쓰면 이 크기를 넘게 될 때 액티브 세그먼트를 닫습니다.';

export const adminActionsKo: typeof adminActionsEn = {
  awaited: {
    controller: '어드민 클라이언트가 컨트롤러의 응답을 기다립니다.',
    configs: '어드민 클라이언트는 브로커가 변경을 주키퍼에 쓰기를 기다립니다.',
    coordinator: '어드민 클라이언트는 그룹 코디네이터를 기다립니다.',
    leader: '어드민 클라이언트는 파티션의 리더를 기다립니다.',
    replica: '어드민 클라이언트가 그 브로커의 응답을 기다립니다.',
    noBroker:
      '실행 중인 브로커가 없어, 어드민 클라이언트는 브로커가 돌아오거나 호출이 시간 초과될 때까지 재시도합니다.',
    noQuorum: '쿼럼 없이는 메타데이터를 바꿀 수 없어, 어드민 클라이언트는 호출이 시간 초과될 때까지 기다립니다.',
    leaders: '컨트롤러는 결정했지만, 브로커는 아직 자기 역할을 모릅니다.',
  },
  createTopic: {
    cause: (topics) => `토픽 ${topics.length === 1 ? topics.join() : `${topics.length}개`}의 생성을 요청했습니다.`,
    outcome: (topic, partitionCount, replicaCount) => ({
      headline: koreanText`토픽 ${topic}(이)가 파티션 ${partitionCount}개로 생성되었습니다.`,
      detail: `컨트롤러가 파티션마다 복제본 ${replicaCount}개를 배정했습니다. 새 토픽은 프로듀서가 쓸 때까지 비어 있습니다.`,
    }),
  },
  createPartitions: {
    more: (topic) => `${topic}의 파티션 추가를 요청했습니다.`,
    fewer: (topic) => `${topic}의 파티션을 줄여 달라고 요청했습니다.`,
    outcome: (topic, count) => `토픽 ${topic}의 파티션이 ${count}개가 되었습니다.`,
    awaitsMetadata: (hosts) =>
      koreanText`${clients(hosts)}(은)는 다음 메타데이터 갱신(metadata.max.age.ms) 때 새 파티션을 알게 됩니다.`,
    rebalancing: (group) => koreanText`그룹 ${group}(이)가 파티션을 멤버들에게 다시 나눕니다.`,
    settled: '기존 레코드는 제자리에 남지만, 이제부터 같은 키가 다른 파티션으로 갈 수 있습니다.',
  },
  deleteTopic: {
    cause: (topic) => `토픽 ${topic}의 삭제를 요청했습니다.`,
    awaited: '먼저 모든 복제본이 로그를 지워야 합니다.',
    outcome: (topic) => ({
      headline: koreanText`토픽 ${topic}(이)가 삭제되었습니다.`,
      detail:
        '레코드도 사라졌습니다. auto.create.topics.enable이 허용하면, 이 토픽을 쓰던 클라이언트가 빈 토픽을 다시 만듭니다.',
    }),
  },
  alterConfig: {
    cause: (names) => `${names.length === 1 ? names.join() : `설정 ${names.length}개`}의 변경을 요청했습니다.`,
    owners: { topic: (topic) => `토픽 ${topic}`, group: (group) => `그룹 ${group}`, allBrokers: '클러스터' },
    outcome: (owner, setting) =>
      setting === null ? `${owner}의 설정이 바뀌었습니다.` : `${owner}의 설정은 이제 ${setting}입니다.`,
    applied: '브로커는 변경을 알게 되면 재시작 없이 적용합니다.',
    meanings: {
      'min.insync.replicas':
        'ISR이 이보다 작으면 리더가 acks=all 쓰기를 거부합니다. 카프카 3.7부터 최솟값은 리플리케이션 팩터를 넘지 않습니다.',
      'unclean.leader.election.enable':
        '동기화된 복제본이 리더가 될 수 없을 때 ISR 밖의 복제본을 리더로 삼을지 정합니다. 그러면 레코드를 잃을 수 있습니다.',
      'segment.bytes': ROLLS,
      'internal.segment.bytes': ROLLS,
    },
  },
  alterClientQuotas: {
    cause: '할당량(quota) 변경을 요청했습니다.',
    set: (clientId) => ({
      headline: `${clientId === null ? '기본' : `클라이언트 id ${clientId}의`} 할당량을 설정했습니다.`,
      detail: '브로커마다 속도를 따로 측정하고, 할당량을 넘은 클라이언트를 스로틀링합니다.',
    }),
    removed: (clientId) => ({
      headline: `${clientId === null ? '기본' : `클라이언트 id ${clientId}의`} 할당량을 없앴습니다.`,
      detail: '자기 할당량이 없는 클라이언트 id에는 기본 할당량이 있으면 그것을 적용합니다.',
    }),
  },
  reassign: {
    cause: (keys) => `${partitions(keys)}의 재할당을 요청했습니다.`,
    cancelling: (keys) => `${partitions(keys)}의 재할당 취소를 요청했습니다.`,
    copying: (names) =>
      koreanText`${machines(names)}(이)가 로그 전체를 복제하고 ISR에 들어가야 기존 복제본이 제거됩니다.`,
    finishing: '남는 복제본이 충분히 동기화되면 컨트롤러가 기존 복제본을 제거합니다.',
    outcome: (keys) => `${partitions(keys)}의 재할당이 끝났습니다.`,
    cancelled: (keys) => koreanText`${partitions(keys)}(은)는 원래 복제본을 유지합니다.`,
    replicas: (key, names) => `${key}의 복제본은 ${names.join(', ')}에 있습니다.`,
  },
  elect: {
    cause: { PREFERRED: '선호 리더 선출을 요청했습니다.', UNCLEAN: '언클린 리더 선출을 요청했습니다.' },
    outcome: '선출이 끝났습니다.',
    unchanged: '선출로 바뀐 리더가 없습니다.',
  },
  fetchRecords: {
    cause: (offset, brokerId) => `브로커 ${brokerId}에 오프셋 ${offset}부터 읽는 Fetch를 요청했습니다.`,
    fetched: (offsets) => ({
      headline: `Fetch로 받은 오프셋은 ${offsets}입니다.`,
      detail: '브로커는 한 세그먼트에서 배치를 통째로 돌려줍니다.',
    }),
    nothing: (offset) => ({
      headline: `오프셋 ${offset}부터 읽는 Fetch가 레코드를 받지 못했습니다.`,
      detail: '컨슈머는 하이워터마크 아래의 레코드만 받습니다.',
    }),
  },
  deleteRecords: {
    cause: (key) => `${key}의 레코드 삭제를 요청했습니다.`,
    outcome: (key, offset) => ({
      headline: `${key}의 로그는 이제 오프셋 ${offset}부터 시작합니다.`,
      detail: '그 앞의 레코드는 더 이상 읽을 수 없습니다. 뒤의 레코드는 오프셋이 그대로입니다.',
    }),
  },
  resetOffsets: {
    cause: (group) => `그룹 ${group}의 오프셋 재설정을 요청했습니다.`,
    outcome: (group, key, offset) => ({
      headline: `그룹 ${group}의 커밋된 오프셋이 바뀌었습니다.`,
      detail: koreanText`다음 멤버는 ${key}(을)를 ${offset === null ? '그 위치' : `오프셋 ${offset}`}부터 읽습니다. 레코드는 그대로입니다.`,
    }),
  },
  deleteGroup: {
    cause: (group) => `그룹 ${group}의 삭제를 요청했습니다.`,
    outcome: (group) => ({
      headline: koreanText`그룹 ${group}(이)가 삭제되었습니다.`,
      detail: '카프카는 이 그룹이 어디까지 읽었는지 잊었습니다. 레코드는 토픽에 남습니다.',
    }),
  },
  alterShareGroupOffsets: {
    cause: (group) => `${group}의 시작 오프셋 변경을 요청했습니다.`,
    outcome: (group) => ({
      headline: `공유 그룹 ${group}의 시작 오프셋이 바뀌었습니다.`,
      detail: '이전 전달 기록은 지워졌고, 다음 멤버는 그 위치에서 시작합니다.',
    }),
  },
  deleteShareGroupOffsets: {
    cause: (group) => `${group}의 오프셋 삭제를 요청했습니다.`,
    outcome: (group) => ({
      headline: `공유 그룹 ${group}에서 그 토픽의 상태가 지워졌습니다.`,
      detail: '다음 멤버가 어디서 시작할지는 그룹 설정 share.auto.offset.reset이 정합니다.',
    }),
  },
  updateFeatures: {
    cause: '기능 수준 변경을 요청했습니다.',
    outcome: (levels) => ({
      headline: '클러스터의 기능 수준이 바뀌었습니다.',
      detail: `메타데이터 로그에 기록된 값: ${Object.entries(levels)
        .map(([name, level]) => `${name}=${level}`)
        .join(', ')}.`,
    }),
  },
  unregisterBroker: {
    cause: (id) => `브로커 ${id}의 등록 해제를 요청했습니다.`,
    outcome: (id) => `컨트롤러가 브로커 ${id}의 등록을 지웠습니다.`,
  },
  voters: {
    cause: '쿼럼의 투표자 변경을 요청했습니다.',
    addRaftVoter: (id) => ({
      headline: koreanText`컨트롤러 ${id}(은)는 이제 투표자입니다.`,
      detail: '메타데이터를 커밋하고 액티브 컨트롤러를 선출하는 과반에 포함됩니다.',
    }),
    removeRaftVoter: (id) => ({
      headline: koreanText`컨트롤러 ${id}(은)는 더 이상 투표자가 아닙니다.`,
      detail: '이제 남은 투표자 중에서 과반을 셉니다.',
    }),
  },
};
