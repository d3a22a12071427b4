import type { PanelStrings } from './panel-strings-en.ts';

const grouped = (count: number): string => count.toLocaleString('ko');

export const codecComparisonKo: PanelStrings['codecComparison'] = {
  label: '코덱 비교',
  sample: '압축할 데이터',
  samples: { json: 'JSON', logs: '로그', random: '무작위 바이트', own: '내 텍스트' },
  back: '프로듀서로 돌아가기',
  firstRecord: '첫 레코드',
  own: {
    label: '압축할 텍스트',
    placeholder: '몇 줄을 입력하거나 붙여넣으세요',
    rule: '한 줄이 레코드 하나입니다.',
    empty: '아직 압축할 내용이 없습니다.',
    hasRoom: '배치에 아직 여유가 있습니다.',
    overflows: (count) =>
      count === 1 ? '배치에는 첫 줄만 들어갑니다.' : `배치에는 처음 ${grouped(count)}줄이 들어갑니다.`,
    truncated: (length) => `처음 ${grouped(length)}자만 남깁니다.`,
  },
  codec: '코덱',
  single: '레코드 하나',
  singleNote: '단독 배치',
  full: '가득 찬 배치',
  partial: '입력한 줄 전체',
  recordCount: (count) => `레코드 ${grouped(count)}개`,
  run: '이번 실행',
  runNote: '헤더 제외',
  nothingYet: '아직 배치 없음',
  cpu: 'CPU 시간',
  cpuNote: '추정치',
  cpuCost: (micros) => `KiB당 ${micros} µs`,
  bytes: (count) => `${grouped(count)} B`,
  shareOf: (percent, bytes) => `${grouped(bytes)} B의 ${percent}`,
  perRecord: (bytes) => `레코드당 ${grouped(bytes)} B`,
  legend: {
    header: (bytes) => `배치 헤더 ${bytes} B`,
    records: '레코드',
    plain: '압축하지 않은 크기(100%)',
  },
  sources:
    '크기는 배치를 실제로 인코딩한 결과입니다. CPU 시간은 여기서 잰 값이 아니라, 각 코덱의 자체 벤치마크 속도로 계산한 압축 시간이며 데이터와 무관합니다.',
  hardwareSources:
    '크기는 배치를 실제로 인코딩한 결과입니다. CPU 시간은 이 클러스터의 서버 사양에 따른 값이며 데이터와 무관합니다. 사양에 없는 코덱은 추정치를 표시합니다.',
  reports: {
    headlines: {
      json: '이 JSON 레코드 하나는 줄지 않지만, 가득 찬 배치는 줄어듭니다.',
      logs: '이 로그 한 줄은 줄지 않지만, 가득 찬 배치는 줄어듭니다.',
      random: '무작위 바이트는 배치가 가득 차도 거의 줄지 않습니다.',
      own: '입력한 줄로 만든 같은 배치를 각 코덱으로 압축합니다.',
    },
    repetition: '코덱은 배치 하나 안에서 반복을 찾고, 한 배치의 레코드들은 헤더 하나를 함께 씁니다.',
    noRepetition: '암호화한 데이터처럼 반복이 없습니다. 카프카가 레코드마다 붙이는 몇 바이트만 줄어들 수 있습니다.',
    codecs: {
      none: '코덱이 없으면 배치는 크기가 그대로이고 압축 시간도 들지 않습니다.',
      gzip: 'gzip은 크기를 우선하며 CPU 시간을 가장 많이 씁니다.',
      snappy: 'snappy는 크기보다 속도를 우선합니다.',
      lz4: 'lz4는 속도를 우선하며 네 코덱 중 CPU 시간을 가장 적게 씁니다.',
      zstd: 'zstd는 크기를 우선하면서도 gzip보다 CPU 시간을 훨씬 적게 씁니다.',
    },
  },
};
