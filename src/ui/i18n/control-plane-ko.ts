import type { Dictionary } from './en.ts';

/** The Korean translation of the English strings of the same name. */
export const controlPlaneKo: Dictionary['controlPlane'] = {
  names: { zookeeper: 'ZooKeeper', kraft: 'KRaft' },
  versions: { zookeeper: 'Kafka 3.9, ZooKeeper 모드', kraft: 'Kafka 4.4, KRaft 모드' },
  label: '버전',
  switchTo: (version) => `전환: ${version}`,
  switchHint: '처음부터 다시',
  quorum: '컨트롤러 쿼럼',
  controllers: '컨트롤러',
  controller: (id) => `컨트롤러 ${id}`,
  quorumSize: (controllers, failures) =>
    failures === 0
      ? '컨트롤러 한 대가 메타데이터를 저장합니다. 장애가 나면 리더를 선출할 수 없습니다.'
      : `컨트롤러 ${controllers}대가 메타데이터를 저장하고 ${failures}대 장애를 허용합니다.`,
  showLevel: '컨트롤러 보기',
  observer: '옵저버',
  electing: '선출 중',
  epoch: '에포크',
  logEndOffset: '로그 끝 오프셋',
  registration: '등록 상태',
  registrations: { unregistered: '미등록', fenced: '펜싱됨', unfenced: '펜싱 해제됨' },
  metadataOffset: '메타데이터 오프셋',
  stale: (offset) => `${offset} · 오래됨`,
  inElr: 'ELR에 포함',
};
