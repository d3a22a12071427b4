import { withParticle } from '../../projection/narration/particles.ts';
import type { OperatorStrings } from './operator-en.ts';

/** Korean strings for topic and partition operations. */
export const operatorKo: OperatorStrings = {
  reassign: '복제본 재할당…',
  reassignHint: '다른 브로커로',
  cancelMove: '재할당 취소',
  cancelMoveHint: '원래대로 둠',
  elect: '리더 선출…',
  electHint: '선호 리더 또는 언클린',
  topicHead: (topic: string) => `토픽 ${topic}`,
  addPartitions: '파티션 늘리기…',
  deleteTopic: '토픽 삭제…',
  deleteTopicHint: '레코드까지 모두',

  reassignOf: (key: string) => `${key} 복제본 재할당`,
  move: '재할당',
  pickBrokers: '복제본을 둘 브로커',
  pickHint: '고른 순서대로 놓이며, 첫 번째가 선호 리더입니다.',
  dead: '다운됨',
  onRack: (rack: string) => `서버 rack ${rack}`,
  comes: (ids: string) => `브로커 ${ids}: 로그 전체를 복제한 뒤 ISR에 들어옵니다.`,
  goes: (ids: string) => `브로커 ${ids}: 나머지가 동기화되면 빠지고 로그를 지웁니다.`,
  sameReplicas: '이미 이 브로커들에 있습니다.',
  deadRefused: (ids: string) => `브로커 ${ids}: 다운되어 있어 카프카가 재할당을 거부합니다.`,
  deadAwaited: (ids: string) => `브로커 ${ids}: 다운되어 있어, 재시작할 때까지 재할당이 끝나지 않습니다.`,
  oneRack: (rack: string) =>
    `복제본이 모두 rack ${rack}에 있습니다. 그 rack에 장애가 나면 파티션을 사용할 수 없습니다.`,
  factorChanges: (before: number, after: number) =>
    `리플리케이션 팩터가 ${before}에서 ${withParticle(String(after), '(으)로')} 바뀝니다.`,

  moving: '재할당 진행 중',
  takenBack: '재할당 취소됨',
  moved: '재할당 완료',
  epochSteps: {
    copies: '새 리더 에포크로 새 복제본 구성을 알림',
    leads: (leader: number) => `남는 브로커 중 ${leader}번이 리더`,
    announced: '리더는 그대로, 남은 복제본을 모두에게 알림',
    leaves: (ids: string) => `브로커 ${ids} 제외, 로그 삭제`,
  },
  catchesUp: (id: number, has: number, end: number) => `브로커 ${id}: ${end} 중 ${has}까지`,
  waitsToCatchUp: '새 복제본이 모두 동기화되기를 기다림',

  electOf: (key: string) => `${key} 리더 선출`,
  electNow: '선출',
  preferred: '선호 리더 선출',
  preferredFree: (id: number) => `첫 번째 복제본인 브로커 ${id}. 동기화되어 있어 잃는 것이 없습니다.`,
  preferredLeads: (id: number) =>
    `첫 번째 복제본인 브로커 ${id}번이 이미 리더입니다. 카프카는 선출이 필요 없다고 답합니다.`,
  preferredEmpty: (id) => `새 리더는 브로커 ${id}입니다. 디스크가 바뀌었으므로 이전 레코드는 모두 유실됩니다.`,
  preferredOut: (id: number) =>
    `첫 번째 복제본인 브로커 ${id}번이 동기화되지 않았거나 다운되어 있습니다. 카프카가 거부합니다.`,
  unclean: '언클린 리더 선출',
  uncleanNotNeeded: (id: number) => `리더인 브로커 ${id}번이 살아 있습니다. 카프카는 선출이 필요 없다고 답합니다.`,
  uncleanInSync: (id: number) => `동기화된 브로커 ${id}번이 살아 있어 리더가 되고, 잃는 것은 없습니다.`,
  uncleanNoCandidate: '살아 있는 복제본이 없어 아무도 리더가 될 수 없습니다.',
  uncleanCosts: (id: number, lost: number) =>
    `브로커 ${id}번은 동기화되어 있지 않았습니다. 커밋된 레코드가 적어도 ${lost}개 없으며, 이미 ack를 받은 레코드인데도 영구히 유실됩니다.`,
  uncleanCheap: (id: number) =>
    `브로커 ${id}번은 동기화되어 있지 않았지만, 커밋된 것으로 알려진 레코드는 모두 가지고 있습니다. 그 뒤의 것은 잃습니다.`,

  addPartitionsOf: (topic: string) => `${topic} 파티션 늘리기`,
  partitionsTotal: '전체 파티션 수',
  partitionsNote: '파티션은 늘릴 수만 있습니다. 늘린 뒤에는 같은 키가 다른 파티션으로 갈 수 있습니다.',
  grow: '늘리기',

  deleteTopicOf: (topic: string) => `${topic} 삭제`,
  deleteNow: '삭제',
  deleteNote: (partitions: number) =>
    `파티션 ${partitions}개의 레코드가 모든 브로커에서 지워집니다. 컨트롤러는 바로 시작하고, 모든 복제본이 답하면 끝납니다.`,
  deleteWaits: (ids: string) => `브로커 ${ids}: 복제본이 있는데 다운되어 있어, 삭제가 기다리게 됩니다.`,
  beingDeleted: (topic: string) => `${topic} 삭제 중`,
  deletionRuns: '복제본이 로그를 지우고 있습니다.',
  deletionWaits: (ids: string) =>
    `복제본이 있는 브로커 ${ids}번이 다운되어 있어 기다립니다. 시작하면 삭제가 이어집니다.`,
  deletionWaitsForMove: '재할당이 끝날 때까지 삭제가 대기합니다.',

  spread: (topic: string) => `rack별 ${topic} 복제본`,
  noRack: 'rack 없음',
  spreadGood: (racks: number) => `모든 파티션이 rack ${racks}곳에 나뉘어 있습니다.`,
  spreadPoor: (keys: string) => `${keys}: 복제본이 모두 한 rack에 있습니다.`,
};
