import type { Dictionary } from './en.ts';

export const levelsKo: Dictionary['levels'] = {
  label: '보기 수준',
  names: {
    cluster: '클러스터',
    partitions: '파티션',
    replicas: '복제본',
    disk: '디스크',
    producer: '프로듀서',
    controllers: '컨트롤러',
  },
  closeUp: '내부 보기',
  producer: '표시할 프로듀서',
  replica: '표시할 복제본',
  network: '네트워크',
  topicFilter: '표시할 토픽',
  allTopics: '모든 토픽',
  withInternalTopics: '내부 토픽까지 모두',
  internalTopics: '내부 토픽',
  openInHighwater: 'Highwater에서 열기',
  details: '상세 정보',
  detailsHint: '복제본마다 자신의 하이워터마크, 로그 끝 오프셋, 리더 에포크를 표시합니다',
};
