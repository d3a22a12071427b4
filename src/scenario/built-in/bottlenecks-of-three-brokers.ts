import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { smallMachines, smallProducer } from '../format/small-machines.ts';
import { bottleneckScenario } from './bottleneck-scenario.ts';

const ONE_PARTITION = [[1, 2, 3]];
const THREE_PARTITIONS = [...ONE_PARTITION, [2, 3, 1], [3, 1, 2]];
const UNBATCHED = { 'batch.size': '0', 'buffer.memory': '32768' };

const withConfigs = (configs: Readonly<Record<string, string>>): Command => ({
  type: 'alterProducer',
  client: 'producer-1',
  configs,
});

export const requestThreads: Scenario = bottleneckScenario({
  name: 'bottleneck-request-threads',
  title: { en: 'Under load: no batching', ko: '부하: 배치 없이 전송' },
  summary: {
    en: 'Without batching, a broker runs out of request threads long before it runs out of network.',
    ko: '배치를 쓰지 않으면 네트워크보다 요청 처리 스레드가 훨씬 먼저 한계에 이릅니다.',
  },
  cluster: smallMachines({ assignment: ONE_PARTITION, producer: smallProducer(3, UNBATCHED) }),
  start: {
    bottleneck: 'none',
    finding: {
      en: 'These machines are small on purpose. The producer sends 3 records per second, each in its own request.',
      ko: '일부러 저사양 서버를 씁니다. 프로듀서는 초당 레코드 3개를 각각 별도의 요청으로 보냅니다.',
    },
  },
  changes: [
    {
      commands: [{ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 60 } }],
      caption: { en: 'The load rises to 60 records per second.', ko: '부하가 초당 레코드 60개로 늘어납니다.' },
      throughput: 'higher',
      bottleneck: 'requestThreads',
      machines: ['b1'],
      finding: {
        en: 'Broker 1’s request thread is the bottleneck. Each record costs one Produce and three Fetch requests.',
        ko: '병목은 브로커 1의 요청 처리 스레드입니다. 레코드 하나마다 Produce 요청 1개와 Fetch 요청 3개가 필요합니다.',
      },
    },
  ],
});

export const networkOut: Scenario = bottleneckScenario({
  name: 'bottleneck-network',
  title: { en: 'Under load: batching', ko: '부하: 배치' },
  summary: {
    en: 'Batching raises the throughput until the leader’s network card is full.',
    ko: '배치를 쓰면 리더의 네트워크 카드가 가득 찰 때까지 처리량이 늘어납니다.',
  },
  cluster: smallMachines({ assignment: ONE_PARTITION, producer: smallProducer(60, UNBATCHED) }),
  start: {
    bottleneck: 'requestThreads',
    machines: ['b1'],
    finding: {
      en: 'The producer offers 60 records per second without batching, and broker 1’s request thread is full.',
      ko: '프로듀서가 배치 없이 초당 레코드 60개를 보내려 하고, 브로커 1의 요청 처리 스레드는 가득 차 있습니다.',
    },
  },
  changes: [
    {
      commands: [withConfigs({ 'batch.size': '16384', 'buffer.memory': '147456' })],
      caption: {
        en: 'With batch.size=16384, one request carries 16 records.',
        ko: 'batch.size=16384이면 요청 하나에 레코드 16개가 담깁니다.',
      },
      awaits: { event: 'RecordsAcknowledged recordCount=16' },
      throughput: 'higher',
      bottleneck: 'networkOut',
      machines: ['b1'],
      finding: {
        en: 'Now broker 1’s outgoing network is the bottleneck. It sends each record to two followers and one group.',
        ko: '이제 병목은 브로커 1의 송신 네트워크입니다. 레코드마다 팔로워 2개와 그룹 1개에 보내야 합니다.',
      },
    },
  ],
});

export const moreLeaders: Scenario = bottleneckScenario({
  name: 'bottleneck-more-leaders',
  title: { en: 'Under load: more partitions', ko: '부하: 파티션 추가' },
  summary: {
    en: 'Three leaders on three brokers carry a load that one leader cannot.',
    ko: '리더 하나로는 감당하지 못하는 부하를 브로커 3개의 리더 3개가 감당합니다.',
  },
  cluster: smallMachines({ assignment: ONE_PARTITION, producer: smallProducer(60) }),
  start: {
    bottleneck: 'networkOut',
    machines: ['b1'],
    finding: {
      en: 'The producer offers 60 records per second to one partition, and its leader’s outgoing network is full.',
      ko: '프로듀서가 파티션 하나에 초당 레코드 60개를 보내려 하고, 리더의 송신 네트워크는 가득 차 있습니다.',
    },
  },
  changes: [
    {
      commands: [{ type: 'createPartitions', topic: 'orders', totalCount: 3, newReplicas: THREE_PARTITIONS.slice(1) }],
      caption: { en: 'The topic grows to three partitions.', ko: '토픽의 파티션이 3개로 늘어납니다.' },
      awaits: { event: 'RecordsConsumed partition=2' },
      throughput: 'higher',
      bottleneck: 'none',
      finding: {
        en: 'There is no bottleneck. Each broker is the leader of one partition, and all 60 records per second are acknowledged.',
        ko: '병목이 없습니다. 브로커마다 파티션 하나의 리더를 맡아, 초당 레코드 60개가 모두 ack를 받습니다.',
      },
    },
  ],
});

export const compression: Scenario = bottleneckScenario({
  name: 'bottleneck-compression',
  title: { en: 'Under load: compression', ko: '부하: 압축' },
  summary: {
    en: 'Compression saves network at the cost of the producer’s CPU.',
    ko: '압축은 프로듀서의 CPU를 써서 네트워크를 아낍니다.',
  },
  cluster: smallMachines({ assignment: THREE_PARTITIONS, producer: smallProducer(240) }),
  start: {
    bottleneck: 'network',
    finding: {
      en: 'The producer offers 240 records per second. Every broker receives each record, so the networks are full.',
      ko: '프로듀서가 초당 레코드 240개를 보내려 합니다. 모든 브로커가 모든 레코드를 받으므로 네트워크가 가득 찹니다.',
    },
  },
  changes: [
    {
      commands: [withConfigs({ 'compression.type': 'lz4' })],
      caption: { en: 'The producer compresses its batches with lz4.', ko: '프로듀서가 배치를 lz4로 압축합니다.' },
      throughput: 'higher',
      bottleneck: 'network',
      finding: {
        en: 'The networks are still full, but they carry far more records, because lz4 about halves the bytes.',
        ko: '네트워크는 여전히 가득 차 있지만, lz4가 바이트 수를 절반쯤으로 줄여 훨씬 많은 레코드를 전달합니다.',
      },
    },
    {
      commands: [withConfigs({ 'compression.type': 'gzip' })],
      caption: {
        en: 'gzip shrinks the records further, but takes four times the CPU.',
        ko: 'gzip은 레코드를 더 작게 줄이지만 CPU를 4배 씁니다.',
      },
      throughput: 'lower',
      bottleneck: 'producerCpu',
      machines: ['producer-1'],
      finding: {
        en: 'The producer’s CPU is the bottleneck, and the throughput is lower than with lz4.',
        ko: '병목은 프로듀서의 CPU이고, 처리량은 lz4보다 낮습니다.',
      },
    },
  ],
});
