import type { Dictionary } from './en.ts';

/** The Korean translation of the English strings of the same name. */
export const controlPlaneKo: Dictionary['controlPlane'] = {
  names: { zookeeper: 'ZooKeeper', kraft: 'KRaft' },
  versions: { zookeeper: 'Kafka 3.9, ZooKeeper 모드', kraft: 'Kafka 4.4, KRaft 모드' },
  label: '버전',
  shortQuorum: 'KRaft 쿼럼',
  switchTo: (version) => `전환: ${version}`,
  switchHint: '처음부터 다시',
  quorum: '컨트롤러 쿼럼',
  controllers: '컨트롤러',
  controller: (id) => `컨트롤러 ${id}`,
  quorumSize: (controllers, failures) =>
    failures === 0
      ? '컨트롤러 한 대가 메타데이터를 저장합니다. 장애가 나면 리더를 선출할 수 없습니다.'
      : `컨트롤러 ${controllers}대가 메타데이터를 저장하고 ${failures}대 장애를 허용합니다.`,
  roles: { leading: '액티브', following: '스탠바이', looking: '선출 중', none: '다운됨' },
  observer: '옵저버',
  electing: '선출 중',
  activeController: '액티브 컨트롤러',
  unfencedBrokers: '펜싱 해제된 브로커',
  controllerFact: (id, epoch) => `${id}, 에포크 ${epoch}`,
  epoch: '에포크',
  logEndOffset: '로그 끝 오프셋',
  registration: '등록 상태',
  registrations: { unregistered: '미등록', fenced: '펜싱됨', unfenced: '펜싱 해제됨' },
  metadataOffset: '메타데이터 오프셋',
  metadataAt: (offset) => `메타데이터 ${offset}`,
  stale: (offset) => `${offset} · 오래됨`,
  inElr: 'ELR에 포함',

  cutAndFenced: '연결 차단, 펜싱됨',
  noHeartbeats: '하트비트 없음',
  unavailable: '실행 중인 컨트롤러 없음',
  fencedIn: (state, seconds) => `${state}, ${seconds}초 뒤 펜싱`,
  untilFenced: '뒤에 펜싱',
  separateControllers: '컨트롤러별로',
  showLog: '메타데이터 로그 보기',
  electWithoutQuorum: '액티브 컨트롤러가 없습니다. 선출될 때까지 리더를 뽑을 수 없습니다.',
  composeHint:
    'docker compose용 파일입니다. 브로커, 토픽, 복제본, 클라이언트가 똑같은 KRaft 모드의 Apache Kafka 4.4입니다.',
  source: 'KRaft 모드의 Apache Kafka 4.4 모델',
};
