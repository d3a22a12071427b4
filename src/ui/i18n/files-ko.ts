import type { DiskFault } from '../../app/store/disk-fault.ts';
import type { CodecsStrings, FilesStrings } from './files-en.ts';

/** Korean strings for the Files panel. */
export const filesKo: FilesStrings = {
  label: '파일',
  title: '파일',
  droppedTitle: '가져온 파일',
  open: '파일',
  openHint: '로그 디렉터리를 바이트까지',
  close: '파일 닫기',
  machine: '머신',
  sum: (count: number, size: string) => `파일 ${count}개, ${size}`,
  onlyInCache: (size: string) => `${size}는 페이지 캐시에만 있음`,
  staysHere: '이 탭에서만 읽고 어디로도 보내지 않습니다.',
  downloadAll: '전체 받기(zip)',
  downloadFolder: (folder: string) => `${folder} 받기(zip)`,
  download: '내려받기',
  openFile: '내 파일 열기…',
  treeLabel: '로그 디렉터리',
  deviceFails: '있지만 접근할 때마다 EIO',
  diskNotes: {
    broken: (dir: string) =>
      `${dir === '' ? '' : `/${dir} 아래의 `}디스크가 고장 났습니다. 파일은 그대로 있지만 읽거나 쓰려고 하면 EIO를 받습니다.`,
    full: (freeBytes: number) =>
      `디스크가 ${freeBytes === 0 ? '' : `${freeBytes}바이트만 남기고 `}가득 찼습니다. 쓰려고 하면 ENOSPC를 받습니다.`,
    slow: (factor: number) => `디스크가 전보다 ${factor}배 느립니다.`,
  },
  bytesLabel: '바이트',
  byteAt: (at: number, hex: string) => `바이트 ${at}: ${hex}`,
  meaningLabel: '의미',
  sides: '바이트 또는 의미',
  bytes: '바이트',
  meaning: '의미',
  reading: '읽는 중…',
  noDisk: '이 머신은 더 이상 존재하지 않습니다.',
  chooseOne: '파일을 고르세요.',
  gone: (path: string) => `${path} 파일이 이제 없습니다.`,
  noBytes: '빈 파일입니다.',
  whyEmpty: {
    log: '배치가 없습니다. 아직 기록되지 않았거나, 로그 클리너가 모두 지웠습니다.',
    index:
      '아직 항목이 없습니다. 레코드가 index.interval.bytes(4 KiB)만큼 쌓일 때마다 하나씩 적습니다. 짧은 세그먼트는 없어도 찾습니다.',
    timeindex: '아직 항목이 없습니다. .index의 첫 항목과 함께, 또는 세그먼트를 닫을 때 처음 적습니다.',
  },
  hoverHint: '바이트나 필드를 가리키면 대응하는 쪽이 강조됩니다. 화살표 키로 이동하고, 누르면 고정됩니다.',
  placeOf: (from: number, last: number) => (from === last ? `바이트 ${from}` : `바이트 ${from}–${last}`),
  problemAt: (at: number, message: string) => `바이트 ${at}: ${message}`,
  preallocated: (zeros: string, size: string) =>
    `… 그 뒤는 0으로 채운 ${zeros}. 브로커가 이 인덱스에 ${size}를 미리 잡아 두고, 세그먼트를 닫을 때 항목까지만 남기고 자릅니다.`,
  corrupt: {
    title: (machine: string) => `${machine}의 페이지 손상시키기`,
    segment: '세그먼트',
    hint: '첫 레코드의 비트 하나가 뒤집힙니다. 다른 바이트는 파일 패널에서 고를 수 있습니다.',
    when: '시점',
    now: '지금 바로',
    clean: '디스크에 기록된 페이지입니다. 체크섬을 검증할 때까지 손상은 발견되지 않습니다.',
    dirty: '아직은 안 됩니다. 더티 페이지라서 디스크에 다시 기록되면 원래대로 돌아갑니다.',
    afterCut: '전원을 끈 뒤에',
    cut: '브로커의 전원이 꺼지고 페이지 캐시도 사라집니다. 다시 시작하면 복구 과정에서 손상을 찾아냅니다.',
    unwritten: '이 세그먼트의 레코드는 아직 디스크에 없습니다. 디스크에 기록될 때까지 클러스터를 실행하세요.',
    noSegment: '이 브로커에는 아직 로그가 없습니다.',
    submit: '페이지 손상시키기',
  },
  rot: (at: number) => `바이트 ${at}의 비트 뒤집기`,
  rotHint: '디스크에서 이 바이트의 비트 하나가 뒤집힙니다. 체크섬을 검증할 때까지 손상은 발견되지 않습니다',
  earlier: '앞부분',
  later: '뒷부분',
  newest: '맨 끝',
  partOf: (from: number, to: number, all: number) => `바이트 ${from}–${to} / ${all}`,
  refusals: {
    tooLarge: (name: string, size: string) =>
      `${name} 크기가 ${size}입니다. 파일 전체를 메모리에 올리므로 100 MB가 넘는 파일은 열 수 없습니다.`,
    unreadable: (name: string) => `${name}, 읽을 수 없습니다. 폴더라면 그 안의 파일 하나를 놓아 주세요.`,
    notKafka: (name: string) =>
      `${name}, 로그가 아닙니다. 첫 바이트에서 카프카의 레코드 배치가 시작되지 않고, 이름도 로그 디렉터리의 것이 아닙니다.`,
  },
  hints: {
    log: '로그 세그먼트입니다. 레코드 배치가 차례로 들어 있고, 파일 이름은 첫 오프셋입니다.',
    index: '오프셋을 .log 파일의 위치에 대응시킵니다. 몇 KiB마다 항목이 하나 있습니다.',
    timeindex: '타임스탬프를 오프셋에 대응시킵니다. 시각으로 찾을 때 씁니다.',
    txnindex: '이 세그먼트에 마커가 있는 중단된 트랜잭션.',
    snapshot: '이 오프셋에서의 프로듀서 상태입니다. 프로듀서 ID, 에포크, 마지막 시퀀스 번호가 들어 있습니다.',
    meta: '이 디렉터리가 속한 broker.id와 cluster.id입니다.',
    replication: '모든 파티션의 하이워터마크. 몇 초마다 적습니다.',
    recovery: '각 로그를 어디까지 플러시했는지. 비정상 종료 뒤 복구가 여기서 시작합니다.',
    logStart: 'DeleteRecords로 세그먼트 중간으로 옮겨진 로그 시작 오프셋입니다.',
    cleaner: '각 로그를 어디까지 컴팩션했는지 기록합니다.',
    epochs: '리더 에포크마다 시작 오프셋. 복제본이 잘라 내기 전에 비교합니다.',
    partition: '토픽의 id.',
    lock: '다른 프로세스가 이 디렉터리를 열지 못하도록 브로커가 잠그는 파일입니다.',
    cleanShutdown: '지난번에 정상 종료했다는 표시. 다음 시작은 복구를 건너뜁니다.',
    deleted: '이름만 바뀌었고 file.delete.delay.ms 뒤에 지워집니다.',
    cleaned: '클리너가 쓴 파일. 원래 세그먼트와 곧 자리를 바꿉니다.',
    tmp: '쓰는 중이고, 다 쓰면 옛 파일을 대신합니다.',
    other: '',
  },
};

/** The Korean translation of the English strings of the same name. */
export const codecsKo: CodecsStrings = {
  title: '코덱 비교',
  open: '모든 코덱 비교하기',
};

/** The Korean translation of the English strings of the same name. */
export const diskFaultKo = {
  word: ({ kind, dirs, slowFactor, freeBytes }: DiskFault) => {
    if (kind === 'slow') return `디스크 ${slowFactor}배 느림`;
    if (kind === 'full') return freeBytes === 0 ? '디스크 가득 참' : `${freeBytes}바이트 남음`;
    return `${dirs.length === 0 ? '디스크' : dirs.join(', ')} ${kind === 'broken' ? '고장' : '오프라인'}`;
  },
  meaning: ({ kind, downCount, replicaCount, isOnlyDir }: DiskFault) => {
    if (kind === 'slow') return '플러시가 오래 걸림';
    if (downCount === 0) return isOnlyDir ? '다음 쓰기에서 브로커가 멈춤' : '다음 쓰기에서 오프라인이 됨';
    return downCount === replicaCount
      ? `복제본 ${replicaCount}개 모두 멈춤`
      : `복제본 ${replicaCount}개 중 ${downCount}개 멈춤`;
  },
};
