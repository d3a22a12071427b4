import type { invariantsEn } from './invariants-en.ts';

/** A one-sentence Korean description of each invariant. */
export const invariantsKo: typeof invariantsEn = {
  'one-leader-an-epoch': '한 리더 에포크에서 파티션의 리더는 많아야 하나입니다.',
  'epochs-never-go-back': '에포크와 한 리더의 하이워터마크는 뒤로 가지 않습니다.',
  'isr-within-replicas': 'ISR에는 리더가 들어 있고, 복제본만 들어갑니다.',
  'committed-prefix': '하이워터마크 아래에서는 복제본들의 레코드가 같습니다.',
  'log-matching': '같은 배치를 가진 복제본들은 그 앞부분도 모두 같습니다.',
  'acknowledged-records': 'acks=all로 ack를 받은 레코드는 카프카가 견디지 못한다고 알려진 장애에서만 유실됩니다.',
  'consumers-below-high-watermark': '컨슈머는 하이워터마크 아래의 레코드만 받습니다.',
  'groups-outlive-coordinators': '그룹의 새 코디네이터는 커밋된 오프셋을 모두 알고 있습니다.',
  'one-owner-a-generation': '그룹의 한 세대에서 한 파티션을 두 멤버가 맡지 않습니다.',
  'delivery-as-configured': '컨슈머는 설정한 대로 처리하고 커밋합니다.',
  'consumed-in-order': '컨슈머는 로그의 순서대로, 빠뜨리지 않고 읽습니다.',
  'one-holder-a-record': '리더는 한 레코드를 한 번에 공유 그룹의 한 멤버에게만 줍니다.',
  'acknowledged-not-redelivered': '확인 응답이 확정된 레코드는 공유 그룹에 다시 전달되지 않습니다.',
  'share-start-skips-nothing': '공유 그룹의 시작 오프셋은 확인되었거나 전달 종료된 레코드만 지나갑니다.',
  'zookeeper-agreement': '주키퍼 서버들은 커밋된 내용이 모두 같습니다.',
  'znodes-keep-their-rules': '임시 znode는 세션과 함께 사라지고, 버전은 바뀐 횟수와 같습니다.',
  'one-quorum-leader-an-epoch': '컨트롤러 쿼럼의 한 에포크에는 리더가 많아야 하나입니다.',
  'metadata-log-matching': '같은 레코드를 가진 메타데이터 로그들은 그 앞의 내용도 모두 같습니다.',
  'committed-metadata-survives': '커밋된 메타데이터 레코드는 이후의 모든 쿼럼 리더에게 있습니다.',
  'equal-metadata-images': '같은 오프셋에서는 모든 노드의 메타데이터가 같습니다.',
  'elr-has-committed-records': 'ELR의 복제본은 디스크에서 데이터를 잃지 않는 한 커밋된 레코드를 모두 가지고 있습니다.',
  'sequences-without-gaps': '멱등 프로듀서의 시퀀스 번호는 빠지거나 겹치지 않습니다.',
  'produced-in-order': '멱등 프로듀서의 레코드는 순서가 지켜집니다.',
  'written-once': '멱등 프로듀서의 레코드는 로그에 한 번만 기록됩니다.',
  'isr-has-committed-records': '복제본은 커밋된 레코드를 모두 가지고 있어야 ISR에 들어가고 남을 수 있습니다.',
  'unclean-only-if-allowed': '언클린 리더 선출은 설정으로 허용했거나 요청한 경우에만 일어납니다.',
  'acks-need-min-isr': 'ISR이 min.insync.replicas보다 작으면 acks=all에 ack를 보내지 않습니다.',
  'stale-controllers-rejected': '브로커는 이미 본 것보다 낮은 컨트롤러 에포크를 거부합니다.',
  'read-committed':
    '트랜잭션은 전부 반영되거나 전혀 반영되지 않고, read_committed에는 열려 있거나 중단된 것이 보이지 않습니다.',
};

/** Explains why records can be lost while every invariant holds. */
export const allowedLossKo =
  '레코드를 잃었지만 실패한 검사는 없습니다. 카프카가 보장하지 않는 경우이기 때문입니다. acks=1로 보냈거나, 언클린 선출이 있었거나, 디스크에 기록되기 전에 전원이 나갔거나, 디스크에서 손상된 복제본이 리더가 되면 잃을 수 있습니다.';

/** Explains a loss caused by legacy truncation behaviour. */
export const oldBugLossKo =
  '카프카가 보존을 보장한 레코드를 잃었습니다. 지금은 옛 카프카를 재현하고 있는데, 당시에는 복제본이 커밋된 레코드를 로그에서 잘라 내는 버그가 있었고 KIP-101, KIP-279, KIP-320에서 고쳐졌습니다. 옛 규칙에서는 예상된 일이므로 검사는 실패하지 않습니다.';
