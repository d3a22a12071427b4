import type { OffsetRange } from '../../projection/view.ts';
import { exactSize, type diskEn } from './disk-en.ts';
import type { Widened } from './en.ts';

export function offsetsKo({ from, end }: OffsetRange): string {
  return end - from === 1 ? `오프셋 ${from}` : `오프셋 ${from}~${end - 1}`;
}

function duration(seconds: number): string {
  if (seconds < 120) return `${seconds}초`;
  return seconds < 86_400 ? `${Math.floor(seconds / 60)}분` : `${Math.floor(seconds / 86_400)}일`;
}

const DAMAGES = { torn: '찢어짐', corrupt: '손상' };

export const diskKo: Widened<typeof diskEn> = {
  label: '디스크',
  powerOff: '전원 끄기',
  duration,
  noFiles: (brokerId, key) => `브로커 ${brokerId}에는 ${key}의 파일이 없습니다.`,
  cache: {
    name: '페이지 캐시',
    plain: 'OS 메모리.',
    note: 'OS 메모리. 강제 종료에는 남고 정전에는 사라집니다.',
    limited: (size) => `모든 파티션이 함께 쓰는 OS 메모리 ${size}.`,
    full: (size) => `${size} 가득 참. 오래 안 쓴 것부터 내보냅니다.`,
    empty: '비어 있음',
    cold: '머신이 켜진 뒤로 읽은 적 없음',
    uncached: '페이지 캐시에 없음',
  },
  device: { name: '디스크', note: '둘 다 견딥니다.', keepsEvicted: '캐시에서 밀려나도 여기에 남습니다.' },
  segments: {
    name: '세그먼트',
    of: (key) => key,
    active: '액티브',
    closed: '닫힘',
    size: (bytes, limitBytes) =>
      limitBytes === undefined ? exactSize(bytes) : `${exactSize(bytes)} / ${exactSize(limitBytes)}`,
    expires: (seconds) => (seconds === 0 ? '만료됨' : `${duration(seconds)} 뒤 만료`),
    compacted: (fromBytes, toBytes) => `컴팩션됨 · ${exactSize(fromBytes)} → ${exactSize(toBytes)}`,
    removed: {
      'retention.ms': '삭제됨: retention.ms 경과',
      'retention.bytes': '삭제됨: retention.bytes 초과',
      logStartOffset: '삭제됨: 로그 시작 오프셋 이전',
      compaction: '클리너가 다시 씀',
      truncation: '로그를 자르면서 삭제됨',
      logReset: '리더의 로그보다 뒤처져 삭제됨',
      recovery: '복구하면서 삭제됨',
      powerCut: '페이지 캐시와 함께 사라짐',
    },
    hidden: (count) => `세그먼트 ${count}개 더`,
  },
  tile: {
    list: '배치',
    batches: (count, isNarrow) => (isNarrow ? `×${count}` : `배치 ${count}개`),
    batchOf: (count, isNarrow) => (isNarrow ? `${count}건` : `${count}건 배치`),
    ...DAMAGES,
    empty: '빈 배치',
    thinned: '일부 삭제',
    notCached: '캐시에 없음',
    partlyCached: '일부',
    describe: ({ offsets, batchCount, isOnDisk, cached, damage }) =>
      [
        `${offsets === null ? '' : `${offsetsKo(offsets)}의 `}배치${batchCount > 1 ? ` ${batchCount}개` : ''}`,
        ...(damage === null ? [] : [DAMAGES[damage]]),
        !isOnDisk ? '페이지 캐시에만 있음' : cached === 'all' ? '디스크와 페이지 캐시에 있음' : '디스크에 있음',
      ].join(', '),
  },
  dirty: (bytes) => `더티 페이지: ${exactSize(bytes)}`,
  transfers: {
    atLatest: (seconds) => `${seconds}초 안에 디스크에 기록`,
    countdown: (seconds) => `${seconds}초 뒤 디스크에 기록`,
    writing: '기록 중',
    stuck: '디스크 고장',
    writeBack: '디스크에 기록',
    flush: '플러시(fsync)',
    powerCut: '정전 직전에 기록됨',
    read: '디스크에서 읽음',
    checked: '복구하면서 검사함',
    readAndChecked: '복구하면서 읽고 검사함',
  },
  losses: { powerCut: '디스크에 기록되지 못함', truncation: '리더를 따르려고 자름', recovery: '복구하면서 잘림' },
  index: {
    name: '희소 인덱스',
    file: '(.index 파일)',
    none: '인덱스 항목이 없습니다. index.interval.bytes마다 하나씩만 추가합니다.',
    offset: (offset) => `오프셋 ${offset}`,
    position: (position) => `바이트 ${position.toLocaleString('en')}`,
    more: (count) => `이 배치들을 가리키는 인덱스 항목: ${count + 1}개`,
  },
  lookup: {
    segment: (offset) => `${offset} 이하인 가장 큰 이름`,
    entry: (entry, offset) => (entry === null ? `${offset} 이하 항목 없음` : `오프셋 ${entry} ≤ ${offset}`),
    scan: (offset) => `${offset}까지 스캔`,
  },
  marks: {
    highWatermark: (offset) => `하이워터마크 ${offset}`,
    ownHighWatermark: (offset) => `자신의 하이워터마크 ${offset}`,
    restored: (offset) => `시작할 때의 하이워터마크 ${offset}`,
    logStart: (offset) => `로그 시작 오프셋 ${offset}`,
    laterRecord: (key) => `${key}의 더 새로운 레코드`,
  },
  requests: {
    produce: 'Produce',
    replicated: '리더에게서 가져옴',
    coordinator: '코디네이터가 씀',
    fetch: (offset) => `Fetch 오프셋 ${offset}`,
  },
  checkpoints: {
    title: '체크포인트 파일',
    allFiles: '모든 파일',
    purposes: {
      highWatermark: '주기적으로 저장하므로 로그보다 늦습니다',
      recoveryPoint: '비정상 종료 뒤에 여기부터 검사합니다',
      leaderEpoch: '각 리더 에포크가 시작하는 곳',
    },
    read: (offset) => `브로커가 시작하면서 읽은 값: ${offset}`,
    readShort: (offset) => `${offset} 읽음`,
    noLine: '아직 항목 없음',
    count: (foldedCount) => (foldedCount === 0 ? '항목 수' : `항목 수, ${foldedCount}개 생략`),
    meaning: (line, file) => {
      if (line.kind === 'epoch') return `에포크 ${line.epoch}: 오프셋 ${line.offset}부터`;
      if (line.kind === 'offset') return file === 'highWatermark' ? '하이워터마크' : `${line.offset} 앞까지 플러시됨`;
      return line.kind === 'version' ? '버전' : '형식 오류';
    },
  },
  batch: {
    title: (offsets) => `${offsetsKo(offsets)}의 배치`,
    summary: ({ recordCount, sizeBytes, position, leaderEpoch, codec }) =>
      [
        `레코드 ${recordCount}개`,
        `61 B 헤더를 포함해 ${exactSize(sizeBytes)}`,
        `바이트 ${position.toLocaleString('en')}부터`,
        `리더 에포크 ${leaderEpoch}`,
        ...(codec === null || codec === 'none' ? [] : [`${codec} 압축(아래는 압축 전 크기)`]),
      ].join(' · '),
    badCrc: '체크섬이 맞지 않습니다.',
    bytes: '바이트 보기',
    previous: '이전 배치',
    next: '다음 배치',
    close: '배치 닫기',
    records: '레코드',
    offset: '오프셋',
    size: '크기',
    more: (count) => `나머지 ${count}개는 ‘바이트 보기’에서 볼 수 있습니다.`,
    unreadable: '레코드를 해석할 수 없습니다.',
  },
  tools: {
    tiny: '아주 작은 세그먼트 쓰기',
    tinyNote: 'Kafka 4의 최솟값은 1 MiB입니다',
    configs: (topic) => `${topic}의 로그 설정`,
  },
  fetch: {
    button: '오프셋 Fetch…',
    short: '가져오기…',
    offset: '오프셋',
    send: 'Fetch',
    range: (from, end) =>
      from >= end
        ? '이 복제본에는 읽을 수 있는 레코드가 없습니다.'
        : `이 복제본에서 읽을 수 있는 범위는 ${offsetsKo({ from, end })}입니다.`,
    follower: '컨슈머는 보통 리더에게 요청하지만 팔로워도 응답합니다.',
    down: (brokerId) => `브로커 ${brokerId}의 프로세스가 실행 중이 아니라서 응답할 수 없습니다.`,
    invalid: '오프셋은 33처럼 0 이상의 정수입니다.',
  },
};
