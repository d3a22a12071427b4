import { koreanText } from '../../projection/narration/particles.ts';
import { offsetsKo } from './disk-ko.ts';
import { waitedMs, type diskReportsEn } from './disk-reports-en.ts';
import type { Widened } from './en.ts';

const DELETION_REASONS = {
  'retention.ms': '가장 최근 레코드도 retention.ms보다 오래되었습니다.',
  'retention.bytes': '로그가 retention.bytes보다 컸습니다.',
  logStartOffset: '로그 시작 오프셋보다 앞에 있었습니다.',
};

export const diskReportsKo: Widened<typeof diskReportsEn> = {
  empty: {
    headline: '이 로그에는 아직 배치가 없습니다.',
    detail: '첫 세그먼트는 다음 오프셋을 이름으로 삼은 빈 파일입니다.',
  },
  allOnDisk: {
    headline: '이 로그의 배치는 모두 디스크에 있습니다.',
    detail: '정전이 나도 잃지 않습니다. 배치를 누르면 레코드를 볼 수 있습니다.',
  },
  appended: {
    headline: '브로커는 배치를 액티브 세그먼트 끝에 덧붙입니다.',
    detail: '쓴 내용은 페이지 캐시로 갑니다. 카프카는 디스크를 기다리지 않습니다.',
  },
  committedButDirty: (offset) => ({
    headline: `오프셋 ${offset}부터는 커밋된 레코드도 아직 이 디스크에 없습니다.`,
    detail:
      '카프카는 페이지 캐시에 덧붙이고, 운영체제가 나중에 디스크에 기록합니다. 배치를 누르면 레코드를 볼 수 있습니다.',
  }),
  segmentCount: (count) => ({ headline: `이 로그에는 세그먼트가 ${count}개 있습니다.`, detail: '' }),
  recordCount: (count) => ({ headline: `이 배치에는 레코드가 ${count}개 들어 있습니다.`, detail: '' }),
  writtenBack: {
    headline: '운영체제가 더티 페이지를 디스크에 기록했습니다.',
    detail: '읽는 쪽을 위해 페이지 캐시에도 그대로 남습니다.',
  },
  evicting: {
    headline: '페이지 캐시가 가득 차서 오래된 레코드가 밀려납니다.',
    detail:
      '밀려난 레코드는 디스크에 남습니다. 최근 레코드를 읽는 쪽은 영향이 없지만, 과거 레코드를 다시 읽으려면 디스크를 기다려야 합니다.',
  },
  readFromDisk: (brokerId) => ({
    headline: `캐시에 없는 오래된 레코드를 브로커 ${brokerId}의 디스크에서 읽습니다.`,
    detail:
      '읽을 때마다 쓰기에 쓸 디스크 시간을 빼앗고, 읽은 페이지는 가득 찬 페이지 캐시에서 다른 페이지를 밀어냅니다.',
  }),
  rolled: (baseOffset) => ({
    headline: `로그가 오프셋 ${baseOffset}에서 새 세그먼트로 롤링되었습니다.`,
    detail: '세그먼트의 이름은 첫 오프셋입니다. 카프카는 닫힌 세그먼트를 플러시하고, 나중에 복구 지점을 저장합니다.',
  }),
  lookup: (lookup) => ({
    headline:
      lookup.waitedUs > 0
        ? `오프셋 ${lookup.offset}부터 읽는 Fetch가 디스크를 ${waitedMs(lookup)}ms 기다렸습니다.`
        : `오프셋 ${lookup.offset}부터 읽는 Fetch에 페이지 캐시로 응답했습니다.`,
    detail:
      lookup.waitedUs > 0
        ? '필요한 페이지가 페이지 캐시에 없었습니다. 다음에 읽을 때는 그사이 밀려나지 않았다면 캐시에서 읽습니다.'
        : lookup.fetched.from > lookup.offset
          ? `그 오프셋의 레코드는 이제 없으므로 응답은 ${lookup.fetched.from}부터 시작합니다.`
          : `브로커는 이름으로 세그먼트를 고르고(1), ${lookup.entry === null ? '그 오프셋 이하의 인덱스 항목이 없으므로(2) 처음부터' : '그 오프셋 이하의 마지막 인덱스 항목을 찾아(2) 거기서부터'} 스캔합니다(3).`,
  }),
  killed: (brokerId, isDirty) => ({
    headline: koreanText`브로커 ${String(brokerId)}(이)가 강제 종료되었습니다. 파일은 아무것도 잃지 않았습니다.`,
    detail: `페이지 캐시는 운영체제의 것이고, 운영체제는 ${isDirty ? '계속 디스크에 기록합니다' : '계속 실행됩니다'}.`,
  }),
  lost: (brokerId, offsets) => ({
    headline: koreanText`정전으로 브로커 ${String(brokerId)}에서 ${offsetsKo(offsets)}(이)가 사라졌습니다.`,
    detail: '페이지 캐시에만 있던 데이터입니다. 다른 복제본에 있어야만 되찾을 수 있습니다.',
  }),
  off: (brokerId, wasLucky) => ({
    headline: `브로커 ${brokerId}의 전원이 꺼져 페이지 캐시가 비었습니다.`,
    detail: wasLucky
      ? '이번에는 이 로그의 더티 페이지가 모두 정전 직전에 기록되었습니다. 그렇지 않을 때도 많습니다.'
      : '디스크에 있는 것만 남습니다.',
  }),
  recovered: (brokerId, fromOffset, discardedBytes, checkpointed) => ({
    headline: koreanText`브로커 ${String(brokerId)}(이)가 시작하면서 로그를 오프셋 ${String(fromOffset)}부터 검사했습니다.`,
    detail: [
      discardedBytes === 0
        ? '배치는 모두 온전했습니다.'
        : `첫 번째 잘못된 배치부터 ${discardedBytes}바이트를 잘라 냈습니다.`,
      ...(checkpointed === null
        ? []
        : [koreanText`이어서 체크포인트에서 하이워터마크 ${String(checkpointed)}(을)를 읽었습니다.`]),
    ].join(' '),
  }),
  restored: (brokerId, checkpointed, highWatermark) => ({
    headline: koreanText`브로커 ${String(brokerId)}(이)가 체크포인트에서 하이워터마크 ${String(checkpointed)}(을)를 읽었습니다.`,
    detail:
      highWatermark < checkpointed
        ? `지금 로그는 ${highWatermark}에서 끝나므로 그 값으로 시작합니다.`
        : 'replication-offset-checkpoint는 몇 초에 한 번만 저장되므로 이 값은 뒤처져 있을 수 있습니다.',
  }),
  truncated: (brokerId, offset) => ({
    headline: koreanText`브로커 ${String(brokerId)}(이)가 로그를 오프셋 ${String(offset)}에서 잘랐습니다.`,
    detail: '팔로워는 파일의 끝을 잘라 낸 다음, 리더가 그 자리에 가진 것을 가져옵니다.',
  }),
  logReset: (brokerId, startOffset) => ({
    headline: koreanText`브로커 ${String(brokerId)}(이)가 로그 전체를 버렸습니다.`,
    detail: `그다음 레코드를 리더가 이미 삭제했기 때문입니다. 로그는 이제 오프셋 ${startOffset}부터 시작합니다.`,
  }),
  deleted: (cause, count, startOffset) => ({
    headline: `보존 정책이 가장 오래된 ${count === 1 ? '세그먼트를' : `세그먼트 ${count}개를`} 통째로 삭제했습니다.`,
    detail: `${DELETION_REASONS[cause]} 로그는 이제 오프셋 ${startOffset}부터 시작하고, 오프셋은 바뀌지 않습니다.`,
  }),
  cleaning: {
    headline: '클리너는 키마다 가장 최근 레코드만 남깁니다.',
    detail: '닫힌 세그먼트만 읽으므로, 액티브 세그먼트의 새 레코드는 아직 아무것도 지우지 않습니다.',
  },
  cleaned: {
    headline: '클리너가 닫힌 세그먼트를 더 작은 세그먼트로 바꿨습니다.',
    detail: '남은 레코드의 오프셋과 순서는 그대로입니다.',
  },
  corrupt: {
    headline: '디스크에 있는 이 로그의 데이터에서 비트 하나가 뒤집혔습니다.',
    detail: '그 배치를 읽어 검증하기 전에는 아무도 손상을 알아채지 못합니다.',
  },
};
