import { smallProducer } from '../../../scenario/format/small-machines.ts';
import type { Lesson } from '../../format/lesson.ts';
import {
  carries,
  hasConfig,
  inKb,
  NETWORK,
  OFFERED,
  setConfig,
  SMALL_ON_PURPOSE,
  smallCluster,
  THREE_PARTITIONS,
  UNDER_LOAD,
  wasBottleneck,
} from './measurements.ts';

const LOAD = 140;
const CPU = wasBottleneck('producerCpu');
const GZIP = hasConfig('compression.type', 'gzip');
const CODEC = 'setting("producer-1", "compression.type")';
const FULL_AT = 'bottleneckAt("producerCpu")';
const CPU_THEN = `gauge("producer-1", "producerCpu", ${FULL_AT})`;
const RATE_THEN = `throughput(1, ${FULL_AT})`;
const BYTES_THEN = `bytesPerRecord("producer-1", ${FULL_AT})`;
const gaugeThen = (name: string): string => `gauge("b1", "${name}", ${FULL_AT})`;
const BYTES = 'bytesPerRecord("producer-1")';
const AT_THE_LIMIT = { until: FULL_AT, shows: `bottleneck() == "producerCpu" && ${GZIP}` };

export const loadCompression: Lesson = {
  ...UNDER_LOAD,
  id: 'load-compression',
  title: { en: 'Compression trades CPU for network', ko: '압축은 CPU로 네트워크를 아낀다' },
  question: { en: 'Does compression make Kafka faster?', ko: '압축하면 카프카가 빨라질까요?' },
  run: {
    seed: 1,
    cluster: smallCluster({ assignment: THREE_PARTITIONS, producer: smallProducer(LOAD) }),
    commands: [],
    open: { when: `has(${NETWORK}, bottleneck())`, afterMs: 3000 },
  },
  situation: [
    {
      en: 'The load has grown to {offered(1)} records per second, and only about {throughput(1)} are acknowledged. The leaders are spread evenly, but the brokers’ networks are full.',
      ko: '부하가 초당 레코드 {offered(1)}개로 늘었는데 약 {throughput(1)}개만 ack를 받습니다. 리더는 고르게 분산되어 있지만 브로커의 네트워크가 가득 찼습니다.',
      holds: `has(${NETWORK}, bottleneck()) && leaders("orders") == [1, 2, 3]`,
      at: 'gauge:{bottleneck()}',
    },
    {
      en: `Each record is {${BYTES}} bytes of mostly JSON. The producer can compress each batch, and gzip makes such text especially small.`,
      ko: `레코드 하나는 {${BYTES}}바이트이고 대부분 JSON입니다. 프로듀서는 배치를 압축할 수 있으며, gzip은 이런 텍스트를 특히 작게 줄입니다.`,
      holds: hasConfig('compression.type', 'none'),
      at: 'producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You set compression.type to gzip. Where is the bottleneck then?',
      ko: 'compression.type을 gzip으로 바꿉니다. 그러면 병목은 어디일까요?',
    },
    replay: AT_THE_LIMIT,
    answers: [
      {
        en: 'Still in the brokers’ networks',
        ko: '여전히 브로커의 네트워크',
        holds: `!${CPU} && !${wasBottleneck('requestThreads')}`,
        reply: {
          en: `With gzip, broker 1’s network in fell to {${inKb(gaugeThen('networkIn'))}} kB/s. The bottleneck moved to the producer’s CPU.`,
          ko: `gzip을 쓰자 브로커 1의 네트워크 수신은 {${inKb(gaugeThen('networkIn'))}} kB/s로 내려갔습니다. 병목은 프로듀서의 CPU로 옮겨 갔습니다.`,
          holds: `${gaugeThen('networkIn')} < 60`,
          at: 'gauge:producerCpu@producer-1',
        },
      },
      {
        en: 'In the brokers’ request threads',
        ko: '브로커의 요청 처리 스레드',
        holds: `!${CPU} && ${wasBottleneck('requestThreads')}`,
        reply: {
          en: `Broker 1’s threads were only {${gaugeThen('requestThreads')}}% busy. It is the producer that compresses, and its CPU was at {${CPU_THEN}}%.`,
          ko: `브로커 1의 스레드 사용률은 {${gaugeThen('requestThreads')}}%에 그쳤습니다. 압축은 프로듀서가 하며, 그 CPU 사용률은 {${CPU_THEN}}%였습니다.`,
          holds: `${gaugeThen('requestThreads')} < 60`,
          at: 'gauge:producerCpu@producer-1',
        },
      },
      {
        en: 'In the producer’s own processor',
        ko: '프로듀서 자신의 프로세서',
        holds: CPU,
        reply: {
          en: `Correct. Its CPU was {${CPU_THEN}}% busy compressing about {${RATE_THEN}} records per second.`,
          ko: `맞습니다. 초당 레코드 약 {${RATE_THEN}}개를 압축하느라 CPU 사용률이 {${CPU_THEN}}%였습니다.`,
          holds: CPU,
          at: 'gauge:producerCpu@producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Choose gzip on the producer’s card, and wait for the new bottleneck. Then find a codec with which the whole load is acknowledged.',
    ko: '프로듀서 카드에서 gzip을 고르고 새 병목이 나타날 때까지 기다리세요. 그다음 부하 전체가 ack를 받는 코덱을 찾으세요.',
    inOrder: true,
    goals: [
      {
        en: 'With gzip, the bottleneck has moved',
        ko: 'gzip을 쓰자 병목이 옮겨 간다',
        when: `${GZIP} && bottleneck() == "producerCpu"`,
      },
      {
        en: `${LOAD} records per second are acknowledged`,
        ko: `초당 레코드 ${LOAD}개가 ack를 받는다`,
        when: `${carries(LOAD)} && !${GZIP}`,
      },
    ],
    hints: [
      {
        en: 'The smallest batches are not the goal. A codec only has to shrink them enough for the network, in the time that the producer has.',
        ko: '가장 작은 배치가 목표는 아닙니다. 프로듀서에게 주어진 시간 안에 네트워크가 감당할 만큼만 줄이면 됩니다.',
      },
      {
        en: 'Click compression.type, choose gzip and apply it. Once the producer’s CPU is the bottleneck, do the same with lz4.',
        ko: 'compression.type을 누르고 gzip을 골라 적용하세요. 프로듀서의 CPU가 병목이 되면 같은 방법으로 lz4를 적용하세요.',
      },
    ],
  },
  solution: [setConfig('compression.type', 'gzip'), setConfig('compression.type', 'lz4', CPU)],
  explanation: [
    {
      en: `gzip shrank a record from {opening(${BYTES})} to {${BYTES_THEN}} bytes. But it runs inside send(), so the application could send only about {${RATE_THEN}} records per second.`,
      ko: `gzip은 레코드를 {opening(${BYTES})}바이트에서 {${BYTES_THEN}}바이트로 줄였습니다. 하지만 압축이 send() 안에서 실행되므로 애플리케이션은 초당 레코드 약 {${RATE_THEN}}개밖에 보내지 못했습니다.`,
      holds: `${RATE_THEN} < offered(1, ${FULL_AT})`,
      at: 'gauge:producerCpu@producer-1',
      replay: AT_THE_LIMIT,
    },
    {
      en: `With {${CODEC}}, a record has {${BYTES}} bytes, and the CPU is only {gauge("producer-1", "producerCpu")}% busy. The cluster keeps up with {${OFFERED}} records per second.`,
      ko: `{${CODEC}} 코덱으로는 레코드가 {${BYTES}}바이트이고 CPU 사용률은 {gauge("producer-1", "producerCpu")}%에 그칩니다. 클러스터가 초당 레코드 {${OFFERED}}개를 감당합니다.`,
      holds: 'gauge("producer-1", "producerCpu") < 80',
      at: 'gauge:producerCpu@producer-1',
    },
    {
      en: 'Brokers store and forward a batch as it was compressed. The producer pays once, and every disk, follower and consumer gets the smaller bytes.',
      ko: '브로커는 배치를 압축된 그대로 저장하고 전달합니다. 프로듀서가 한 번 압축하면 모든 디스크와 팔로워, 컨슈머가 줄어든 바이트를 받습니다.',
      general: true,
      at: 'gauge:networkOut',
    },
  ],
  remember: {
    en: 'Compression moves work from the network and the disks to the producer’s CPU. It raises the throughput only until that CPU is the bottleneck.',
    ko: '압축은 네트워크와 디스크의 일을 프로듀서의 CPU로 옮깁니다. 처리량은 그 CPU가 병목이 될 때까지만 늘어납니다.',
  },
  production: {
    en: 'A producer that waits for the brokers has a bufferpool-wait-ratio above 0. One that is slow while that stays at 0 is limited by its own thread, so check its CPU. compression-rate-avg is the compressed size as a fraction of the original, and larger batches lower it.',
    ko: '브로커를 기다리는 프로듀서는 bufferpool-wait-ratio가 0보다 큽니다. 이 값이 0인데도 느리다면 프로듀서 자신의 스레드가 한계이니 CPU를 확인하세요. compression-rate-avg는 원본 대비 압축된 크기의 비율이며, 배치가 클수록 낮아집니다.',
    configs: [{ of: 'producer', name: 'compression.type', value: 'lz4', default: 'none' }],
    metrics: ['bufferpool-wait-ratio', 'compression-rate-avg', 'BytesInPerSec'],
    link: '41/configuration/producer-configs/#producerconfigs_compression.type',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} The sizes come from real compression, but each codec has a fixed cost for each byte. Real brokers also spend CPU on decompressing a batch to validate it, as consumers do to read it.`,
    ko: `${SMALL_ON_PURPOSE.ko} 크기는 실제로 압축한 결과이지만 코덱의 비용은 바이트당 고정값입니다. 실제로는 브로커도 배치를 검증하려고, 컨슈머도 배치를 읽으려고 압축을 푸는 데 CPU를 씁니다.`,
  },
  documentation: ['compression.type', 'Design: End-to-end Batch Compression'],
};
