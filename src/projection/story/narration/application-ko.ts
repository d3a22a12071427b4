import { MAX_NAMED_ITEMS } from '../../narration/format.ts';
import { incidentInKorean } from '../../narration/incidents-ko.ts';
import { koreanText } from '../../narration/particles.ts';
import type { applicationEn } from './application-en.ts';

function rows(keys: readonly string[]): string {
  return keys.length > 2 ? `${keys[0]} 외 파티션 ${keys.length - 1}개를` : `${keys.join(', ')} 파티션을`;
}

function partitions(numbers: readonly number[]): string {
  return `파티션 ${numbers.length > MAX_NAMED_ITEMS ? `${numbers.length}개` : numbers.toSorted((a, b) => a - b).join(', ')}`;
}

function killed(host: string, isByUser: boolean): string {
  return isByUser ? koreanText`${host}(을)를 강제 종료했습니다.` : koreanText`${host}(이)가 강제 종료되었습니다.`;
}

export const applicationKo: typeof applicationEn = {
  welcome: {
    headline: '레코드가 어디로 가고 누가 읽는지 살펴보세요',
    detail: '파티션을 추가하고 키가 있는 메시지를 보내 보세요. 그다음 컨슈머를 추가하고 하나를 강제 종료해 보세요.',
  },
  available: (topic) => `토픽 ${topic}에 쓰고 읽을 수 있습니다.`,
  onePartition: {
    headline: '레코드는 순서대로 추가되며, 읽어도 삭제되지 않습니다.',
    detail: '컨슈머는 파티션에서 읽을 위치를 각자 기억합니다.',
  },
  manyPartitions: {
    headline: '레코드의 키가 파티션을 결정합니다.',
    detail: '순서는 파티션 안에서만 보장됩니다. 컨슈머 그룹에서 각 파티션은 컨슈머 하나가 읽습니다.',
  },
  unavailable: (numbers) => koreanText`${partitions(numbers)}(을)를 쓸 수 없습니다.`,
  untilElection: (numbers) => koreanText`새 리더가 선출될 때까지 ${partitions(numbers)}(을)를 쓸 수 없습니다.`,
  rows: {
    unavailable: (keys) => `${rows(keys)} 쓸 수 없습니다.`,
    untilElection: (keys) => `새 리더가 선출될 때까지 ${rows(keys)} 쓸 수 없습니다.`,
    about: (key, sentence) => `${key}: ${sentence}`,
  },
  share: {
    members: (group, count) => `공유 그룹 ${group}의 멤버는 ${count}개입니다.`,
    detail: '공유 그룹의 컨슈머는 파티션을 독점하지 않고 레코드를 잠그므로 여럿이 한 파티션을 읽을 수 있습니다.',
    newDetail: '파티션은 이후의 하트비트로 할당됩니다. 새 공유 그룹은 기본적으로 로그의 끝에서 시작합니다.',
    record: (offset, key) => `${key === null ? '' : `${key} `}오프셋 ${offset}`,
    stillLocked: (offset) => `오프셋 ${offset}의 잠금은 그대로입니다.`,
    stillLockedDetail: '리더는 연결이 닫히는 것을 보지 못했으므로 잠금이 만료되기를 기다립니다.',
    failed: {
      release: (record, client, count) => `${record}의 레코드가 ${count}차 전달 뒤 ${client}에서 반환되었습니다.`,
      reject: (record, client) => `${record}의 레코드가 ${client}에서 거부되었습니다.`,
      lockExpired: (record, client) => `${client}의 잠금이 만료되어 ${record}의 레코드를 회수했습니다.`,
      sessionClosed: (record, client) => `${client}의 세션이 끝나 ${record}의 레코드를 회수했습니다.`,
    },
    retryDetail: (limit) =>
      `뒤의 레코드는 기다리지 않아도 되지만 시작 오프셋은 멈춥니다. ${limit}번 실패하면 전달 종료됩니다.`,
    accepted: (count) => `그 뒤 ${count}차 전달에서 처리가 확인되었습니다.`,
    archived: (record, count) => `${record}의 레코드가 ${count}번 시도 끝에 전달 종료되었습니다.`,
    archivedDetail: '이 공유 그룹에는 다시 전달되지 않습니다. 전달이 종료되어도 로그에서 지워지지는 않습니다.',
  },
  memberIs: {
    killedByUser: (host) => killed(host, true),
    killed: (host) => killed(host, false),
    paused: (host) => koreanText`${host}(이)가 일시 정지되었습니다.`,
    off: (host) => `${host}의 전원이 꺼졌습니다.`,
    stopped: (host) => koreanText`${host}(이)가 종료되었습니다.`,
  },
  cannotCommit: (group) => `그룹 ${group}의 오프셋을 커밋할 수 없습니다.`,
  cannotCommitDetail: (key) => `${key}의 리더가 이 그룹의 코디네이터인데, 그 파티션이 오프라인입니다.`,
  stillMember: '아직 그룹의 멤버로 남아 있습니다.',
  notRead: (numbers) => koreanText`${partitions(numbers)}(은)는 아직 할당된 채입니다.`,
  awaitsSession: (config) =>
    `코디네이터는 ${config} 동안 하트비트가 없어야 멤버를 제거합니다. 그다음 그룹이 리밸런싱합니다.`,
  awaitsStaticMember: (config) => `정적 멤버는 ${config} 안에 돌아오면 리밸런싱 없이 파티션을 유지합니다.`,
  triggers: {
    joined: (host) => koreanText`${host}(이)가 참여했습니다.`,
    left: (host) => koreanText`${host}(이)가 나갔습니다.`,
    expired: (host) => `${host}의 세션이 만료되었습니다.`,
  },
  rebalancing: (group) => koreanText`그룹 ${group}(이)가 리밸런싱 중입니다.`,
  joining: (host, group) => koreanText`${host}(이)가 그룹 ${group}에 참여하는 중입니다.`,
  joiningDetail: '그룹의 코디네이터인 브로커를 찾아 멤버로 받아 달라고 요청합니다.',
  restarting: (host) => koreanText`${host}(이)가 새 설정으로 재시작합니다.`,
  restartingDetail: '그룹을 나갔다가 다시 참여합니다. 그동안 들어온 레코드만큼 랙이 늘어납니다.',
  slow: (host, seconds) => koreanText`${host}(은)는 레코드 하나에 ${seconds}초가 걸려 뒤처지고 있습니다.`,
  slowDetail: (lag) =>
    `랙은 레코드 ${lag}개입니다. 프로듀서는 기다리지 않으며, 레코드는 읽힐 때까지 로그에 남아 있습니다.`,
  readsFollower: (host, id) => `리더가 ${host}에 팔로워인 브로커 ${id}에서 읽으라고 알렸습니다.`,
  readsFollowerDetail: '그 복제본은 컨슈머의 client.rack과 같은 곳에 있습니다. 쓰기는 여전히 리더로 갑니다.',
  aborted: (host) => `${host}의 트랜잭션이 중단되었습니다.`,
  abortedAfterKill: '트랜잭션은 중단되었습니다.',
  abortedDetail: '중단된 레코드는 로그에 남지만 read_committed 컨슈머는 건너뜁니다.',
  rebalancingDetail: {
    untold: '멤버는 다음 하트비트의 응답을 받고서야 이를 알게 됩니다.',
    first: '리밸런싱은 그룹의 현재 멤버에게 파티션을 나누는 과정입니다.',
    eager: '모든 멤버가 파티션을 반납하고 다시 참여합니다. 그다음 파티션을 다시 나눕니다.',
    incremental: '멤버는 계속 읽으면서 옮겨야 하는 파티션만 반납합니다.',
  },
  awaitsMember: (host) =>
    `코디네이터는 모든 멤버의 재참여를 기다립니다. ${host}의 기존 세션도 만료될 때까지 기다립니다.`,
  assigned: (group) => `그룹 ${group}의 새 할당이 정해졌습니다.`,
  assigning: '코디네이터의 응답이 멤버에게 파티션을 전달하고 있습니다.',
  rebalanced: (group) => `그룹 ${group}의 리밸런싱이 끝났습니다.`,
  owns: (host, numbers) => koreanText`${host}(은)는 ${partitions(numbers)}(을)를 맡습니다.`,
  shared: (memberCount, count) => `멤버 ${memberCount}개가 파티션 ${count}개를 나누어 맡습니다.`,
  idle: (hosts, memberCount, count) =>
    koreanText`${hosts.length === 1 ? hosts.join() : `컨슈머 ${hosts.length}개`}(은)는 유휴 상태입니다. 멤버는 ${memberCount}개인데 파티션은 ${count}개뿐입니다.`,
  idleDetail:
    '컨슈머 그룹에서 각 파티션은 컨슈머 하나가 읽습니다. 유휴 컨슈머는 다른 컨슈머가 나가면 넘겨받을 수 있습니다.',
  empty: (group) => `그룹 ${group}에 멤버가 없습니다.`,
  emptyDetail: '커밋된 오프셋은 남아 있어 다음 멤버가 거기서부터 읽습니다. 지금은 오프셋을 재설정할 수 있습니다.',
  noOffsetsDetail: '커밋된 오프셋이 없으므로 다음 멤버의 시작 위치는 auto.offset.reset에 따릅니다.',
  reset: (group, partition, offset) =>
    koreanText`그룹 ${group}의 파티션 ${partition} 오프셋을 ${offset}(으)로 재설정했습니다.`,
  resetDetail: '레코드는 그대로이고 커밋된 오프셋만 바뀌었습니다. 다음에 시작하는 멤버가 거기서부터 읽습니다.',
  killed: {
    repeated: (host, isByUser) => `커밋 전에 ${killed(host, isByUser)}`,
    skipped: (host, isByUser) => `커밋 후에 ${killed(host, isByUser)}`,
  },
  counts: {
    twice: (count) => `레코드 ${count}개가 두 번 처리되었습니다.`,
    repeated: (count) => `레코드 ${count}개가 다시 처리되었습니다.`,
    skipped: (count) => `레코드 ${count}개를 건너뛰었습니다.`,
  },
  incident: incidentInKorean,
  guarantees: {
    repeated: '이것이 최소 한 번(at-least-once) 전달입니다.',
    skipped: '이것이 최대 한 번(at-most-once) 전달입니다.',
  },
  failedToStart: (host) => koreanText`${host}(이)가 시작하지 못했습니다.`,
  fenced: (host) => koreanText`${host}(이)가 펜싱되어 처리를 멈췄습니다.`,
  fencedDetail: 'transactional.id의 프로듀서 에포크가 더 높아져 카프카가 쓰기와 커밋을 거부합니다.',
  poison: (partition, offset) => koreanText`오프셋 ${offset}의 레코드가 파티션 ${partition}(을)를 막고 있습니다.`,
  poisonDetail: (host) =>
    koreanText`${host}(이)가 이 포이즌 레코드의 처리에 실패할 때마다 다시 읽으므로 뒤의 레코드는 기다립니다.`,
  openTransaction: (offset) => `트랜잭션이 열려 있어 read_committed 컨슈머가 오프셋 ${offset}에서 기다립니다.`,
  openTransactionDetail: (host, key) =>
    koreanText`${host}(은)는 ${key}의 마지막 안정 오프셋(LSO)에 있습니다. 다음 레코드는 복제되었지만 COMMIT 또는 ABORT 마커를 기다립니다.`,
  ackLost: (host) => `${host}에 보낸 ack가 유실되었습니다.`,
  ackLostDetail: (partition, offset) =>
    `리더는 배치를 파티션 ${partition}의 오프셋 ${offset}에 저장했지만 프로듀서는 이를 알 수 없습니다.`,
  storedOnce: (host) => koreanText`${host}(이)가 재시도했고 레코드는 한 번만 저장되었습니다.`,
  storedOnceDetail: (partition, offset) =>
    `멱등 프로듀서이므로 리더가 시퀀스 번호로 중복을 확인하고, 파티션 ${partition}의 오프셋 ${offset}에 대한 ack만 다시 보냈습니다.`,
  storedTwice: (host, count) => koreanText`${host}(이)가 재시도해 레코드 ${count}개가 두 번 저장되었습니다.`,
  storedTwiceDetail: (partition, first, second) =>
    koreanText`멱등성이 없으면 재시도와 새 배치를 구별할 수 없습니다. 같은 배치가 파티션 ${partition}의 오프셋 ${first}(과)와 ${second}부터 저장되었습니다.`,
};
