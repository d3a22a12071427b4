import { koreanText } from '../../projection/narration/particles.ts';
import type { Widened } from './en.ts';
import type { loadEn } from './load-en.ts';

const ofBrokers = (ids: readonly number[], areAll: boolean): string =>
  areAll ? '모든 브로커의' : `브로커 ${ids.join(', ')}의`;

function describeParts(start: string, ...parts: readonly (readonly [of: string, rate: string | null])[]): string {
  const present = parts.flatMap(([of, rate]) => (rate === null ? [] : `${of} ${rate}`));
  return present.length === 0 ? '' : `${start} ${present.join(', ')}입니다.`;
}

export const loadKo: Widened<typeof loadEn> = {
  resources: {
    networkIn: '네트워크 수신',
    networkOut: '네트워크 송신',
    disk: '디스크',
    requestThreads: '요청 처리 스레드',
    producerCpu: 'CPU',
    consumerProcessing: '처리',
  },
  shortResources: { networkIn: '수신', networkOut: '송신', disk: '디스크', requestThreads: '스레드' },
  gauges: '브로커별 사용률',
  eachWay: (capacity) => `방향마다 ${capacity}`,
  noLimit: '제한 없음',
  timeBusy: '사용률',
  legend: { followers: '팔로워', consumers: '컨슈머', move: '이동', writing: '쓰기', reading: '읽기' },
  notMeasured: '측정 중…',
  load: '부하',
  perSecond: (rate) => `초당 ${rate}개`,
  shortPerSecond: (rate) => `${rate} /초`,
  records: (size, topic) => (topic === null ? `${size} 레코드` : `${topic}에 ${size} 레코드 전송`),
  bufferUsed: (share) => `버퍼 ${share} 사용`,
  bufferFull: '버퍼 가득 참',
  sendWaits: '버퍼 가득 참: send() 대기',
  throttled: '스로틀링 중',
  fromDisk: '디스크에서 읽음',
  fromPageCache: '페이지 캐시에서 읽음',
  lagTrends: { rising: '랙 증가 중', falling: '랙 감소 중' },
  more: (count) => `${count}개 더`,
  choosePartition: (topic) => `${topic}의 다른 파티션 선택`,
  allInSync: '모두 동기화됨',
  followerCount: (count) => `동기화된 팔로워 ${count}개`,
  partition: '파티션',
  addPartition: (topic) => `${topic}에 파티션 추가`,

  limits: {
    networkIn: (ids, areAll) => `${ofBrokers(ids, areAll)} 네트워크 수신`,
    networkOut: (ids, areAll) => `${ofBrokers(ids, areAll)} 네트워크 송신`,
    disk: (ids, areAll) => `${ofBrokers(ids, areAll)} 디스크 I/O`,
    requestThreads: (ids, areAll) => `${ofBrokers(ids, areAll)} 요청 처리 스레드`,
    requestHandling: (ids, areAll) => `${ofBrokers(ids, areAll)} 요청당 처리 시간`,
    diskWait: (ids, areAll) => `${ofBrokers(ids, areAll)} 디스크 대기`,
    followerRoundTrip: () => '팔로워와의 왕복 시간',
  },
  clientLimits: {
    producerCpu: (client) => `${client}의 CPU`,
    consumerProcessing: (client) => `${client}의 처리 속도`,
    buffer: (client) => `${client}의 버퍼`,
    clientRoundTrip: (client) => koreanText`${client}(과)와 리더 사이의 왕복 시간`,
  },
  bottleneckIs: (limit) => `병목은 ${limit}입니다`,
  noBottleneck: '병목 없음',
  arithmetic: {
    copies: (count, each, capacity, fill) =>
      koreanText`${count} × ${each}(이)가 ${capacity}(을)를 ${{ full: '모두', nearly: '거의', most: '대부분' }[fill]} 채웁니다.`,
    card: (used, capacity) => koreanText`${capacity} 중 ${used}(을)를 씁니다.`,
    move: (used, brokerId, capacity) =>
      koreanText`복제본 이동이 브로커 ${brokerId}의 ${capacity} 중 ${used}(을)를 차지합니다.`,
    requests: (count, ms, share, threadCount) =>
      `초당 요청 ${count}개 × ${ms} ms로 ${threadCount === 1 ? '' : `스레드 ${threadCount}개의 `}사용률이 약 ${share}입니다.`,
    disk: (writing, reading) => `사용률은 쓰기 ${writing}, 읽기 ${reading}입니다.`,
    perRecord: (count, ms, share) => `초당 레코드 ${count}개 × ${ms} ms로 사용률이 약 ${share}입니다.`,
    wait: (ms) => `요청마다 ${ms} ms를 기다립니다.`,
    longestWait: '요청이 여기서 가장 오래 기다립니다.',
    buffer: (batchCount, partitionCount) => `파티션은 ${partitionCount}개인데 배치가 ${batchCount}개만 들어갑니다.`,
    quota: (client, rate) =>
      rate === null
        ? koreanText`할당량(quota) 때문에 ${client}(이)가 스로틀링됩니다.`
        : koreanText`할당량(quota)이 ${client}(을)를 브로커마다 ${rate} 이하로 제한합니다.`,
    keepsUp: (rate) => `클러스터가 초당 레코드 ${rate}개를 감당합니다.`,
    idle: '전송 중인 프로듀서가 없습니다.',
  },
  bottleneck: '병목',
  isStalled: (client) => `${client} 멈춤`,
  stalled: '레코드가 전달되지 않고 있습니다.',
  stalledReader: '레코드를 받지 못하고 있습니다.',
  measuring: '부하를 측정하는 중…',
  measuringAgain: '수치가 안정되면 병목을 표시합니다.',
  causes: {
    copies: (followerCount, readerCount) =>
      `리더는 레코드마다 ${[...(followerCount === 0 ? [] : [`팔로워 ${followerCount}개`]), ...(readerCount === 0 ? [] : [`컨슈머 ${readerCount}개`])].join('와 ')}에 보냅니다.`,
    networkOut: (followers, consumers) =>
      describeParts('리더의 송신량은', ['팔로워', followers], ['컨슈머', consumers]),
    networkIn: (producers, followers) =>
      describeParts('브로커의 수신량은', ['프로듀서', producers], ['복제', followers]),
    moving: '재할당이 끝날 때까지는 그 트래픽도 더해집니다.',
    buffer: 'buffer.memory를 다 쓰면 배치가 차기 전에 전송됩니다.',
    move: '새 복제본은 새 레코드와 함께 로그 전체를 리더에게서 복제합니다.',
    unbatched: (fetchCount) =>
      `배치가 없으면 레코드마다 Produce 요청 ${fetchCount === 0 ? '' : `1개와 Fetch 요청 약 `}${Math.max(1, fetchCount)}개가 필요합니다.`,
    requests: 'Produce와 Fetch 요청은 담긴 양이 적어도 스레드를 차지합니다.',
    replay: (clients) =>
      koreanText`${clients.join(', ')}(이)가 읽는 과거 레코드는 페이지 캐시에 없어 디스크에서 읽습니다.`,
    diskReads: '페이지 캐시에 없는 레코드는 디스크에서 읽습니다.',
    diskWrites: '디스크에 기록되지 않은 더티 페이지가 너무 많으면 로그 기록이 기다립니다.',
    producerCpu: 'send()는 애플리케이션 스레드에서 레코드를 압축합니다.',
    consumerProcessing: '애플리케이션은 레코드를 한 번에 하나씩 처리합니다.',
    followerRoundTrip: 'acks=all이면 팔로워가 앞선 요청의 레코드를 받은 뒤에야 리더가 그 연결의 다음 요청을 읽습니다.',
    clientRoundTrip: '전송 중인 요청이 너무 적거나 요청 하나에 담긴 양이 너무 적습니다.',
    requestHandling: '브로커는 한 연결의 요청을 한 번에 하나씩 처리합니다.',
    diskWait: '브로커는 앞선 요청을 기록한 뒤에야 그 연결의 다음 요청을 읽습니다.',
    quota: '브로커는 오류를 반환하지 않고 요청을 지연시킵니다.',
  },
  shortfall: (done, offered, client) =>
    `${client === null ? '' : `${client}의 `}초당 레코드 ${offered}개 중 ${done}개만 ack를 받습니다.`,
  shortfallWithoutAcks: (done, offered, client) =>
    `${client === null ? '' : `${client}의 `}초당 레코드 ${offered}개 중 ${done}개만 전송됩니다.`,
  fallingBehind: (client, lag) => `${client}의 랙은 ${lag}이며 따라잡지 못하고 있습니다.`,
  backlog: (client) => `${client}에 보내지 못한 배치가 쌓여 있습니다.`,
  behind: (client, lag) => `${client}의 랙은 ${lag}입니다.`,
  busiest: (limit, share) => `사용률이 가장 높은 곳은 ${limit}(${share})입니다.`,
  stillMoving: '복제본이 아직 이동하고 있습니다.',
  raiseLoad: '부하를 올려 한계를 찾아보세요.',
  smallOnPurpose: '일부러 저사양 서버를 씁니다.',

  details: {
    why: '무엇이 처리량을 제한하나요?',
    whyClient: '이 클라이언트의 병목 보기',
    parts: {
      producers: '프로듀서에게서 수신',
      followersIn: '팔로워로서 리더에게서 수신',
      followersOut: (count) => `팔로워 ${count}개에 송신`,
      consumers: (names) => `${names.length > 2 ? `컨슈머 ${names.length}개` : names.join(', ')}에 송신`,
      move: '복제본 이동',
      other: '헤더와 기타 메시지',
      writing: '쓰기',
      reading: '읽기',
      diskWait: '디스크 대기',
    },
    requests: {
      produce: 'Produce',
      followerFetch: '팔로워의 Fetch',
      consumerFetch: '컨슈머의 Fetch',
      other: '기타 요청',
    },
    full: '요청과 요청 사이에는 자원이 쉬므로 사용률 80%부터 가득 찬 것으로 봅니다. 테두리는 70%를 넘는 동안 유지됩니다.',
    mean: '머리글은 테두리가 있는 브로커의 평균이고, 이 표는 그중 사용률이 가장 높은 브로커입니다.',
    notLimiting: '사용률은 높지만 클라이언트를 늦추는 주된 원인은 아닙니다.',
    blocked:
      '지연 시간은 send()가 레코드를 받아들인 때부터 잽니다. 버퍼가 가득 찬 동안 나머지 레코드는 애플리케이션에서 기다리며, 그 시간은 차트에 없습니다.',
    metrics: {
      networkIn: '카프카 메트릭으로는 BytesInPerSec와 ReplicationBytesInPerSec입니다.',
      networkOut: '카프카 메트릭으로는 ReplicationBytesOutPerSec와 BytesOutPerSec입니다.',
      disk: '레코드는 페이지 캐시에 기록되었다가 한꺼번에 디스크로 갑니다. 카프카에는 이 메트릭이 없으니 iostat을 쓰고, Produce의 LocalTimeMs가 오르는지 보세요.',
      requestThreads: '카프카는 스레드가 쉬는 시간의 비율을 RequestHandlerAvgIdlePercent로 보고합니다.',
      producerCpu:
        '운영 환경에서는 브로커에 여유가 있는데 프로듀서의 CPU가 가득 차고, bufferpool-wait-ratio는 0입니다.',
      consumerProcessing: '운영 환경에서는 records-lag-max가 오르고 poll-idle-ratio-avg는 0에 가깝습니다.',
      followerRoundTrip: '카프카 메트릭으로는 Produce의 RemoteTimeMs입니다.',
      clientRoundTrip: '운영 환경에서는 클라이언트의 요청 지연 시간이 브로커의 TotalTimeMs보다 훨씬 깁니다.',
      requestHandling: '카프카 메트릭으로는 Produce의 LocalTimeMs입니다.',
      diskWait: '카프카 메트릭으로는 Produce의 LocalTimeMs입니다.',
      buffer: '프로듀서 메트릭으로는 bufferpool-wait-ratio가 높고 batch-size-avg가 batch.size보다 훨씬 작습니다.',
      quota: '클라이언트 메트릭으로는 produce-throttle-time-avg 또는 fetch-throttle-time-avg입니다.',
      stalled: '흔한 원인은 카프카 메트릭 OfflinePartitionsCount와 UnderMinIsrPartitionCount에 나타납니다.',
    },
    try: '해 보기',
    nothingToTry: '프로듀서 하나로는 여기까지입니다. 프로듀서를 추가해 부하를 나누세요.',
  },
  remedies: {
    batch: (bytes) => `batch.size=${bytes} 사용`,
    partitions: (count) => `파티션 ${count}개 사용`,
    threads: (count) => `요청 처리 스레드 ${count}개 사용`,
    lz4: 'lz4로 압축',
    buffer: 'buffer.memory 늘리기',
    lowerLoad: (rate) => `이동이 끝날 때까지 부하를 초당 ${rate}개로 낮추기`,
    reassign: '복제본 고르게 재할당',
    elect: '선호 리더 선출',
    quota: (clientId, rate) => `${clientId}에 할당량(quota) ${rate} 설정`,
    removeQuota: (clientId) => `${clientId}의 할당량(quota) 제거`,
    restart: (brokerId) => `브로커 ${brokerId} 재시작`,
    addBroker: '브로커 추가',
    addConsumer: '컨슈머 추가',
  },
};
