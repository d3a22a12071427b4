import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { manualProducer, oneBroker } from '../../../scenario/format/building-blocks.ts';
import type { Cued } from '../../../scenario/format/cue.ts';
import type { Lesson } from '../../format/lesson.ts';

const RECORD_COUNT = 48;
const RECORDS_PER_BATCH = 4;
/** A batch has 193 bytes, so a segment takes five, and every second one gets an index entry. */
const TOPIC_CONFIGS = { 'segment.bytes': '1000', 'index.interval.bytes': '300' };
const CUSTOMERS = ['mina', 'jisu', 'noah'];

const FIRST_RETURNED = 'fetchedFrom("orders-0", 33)';
const HAS_SEGMENTS = 'segmentOffsets("orders-0", 1) == [0, 20, 40]';
const HAS_INDEX = 'indexOffsets("orders-0", 1) == [11, 19, 31, 39]';
const HAS_BATCHES = 'batchRange("orders-0", 1, 31) == [28, 31] && batchRange("orders-0", 1, 33) == [32, 35]';
const FOUND_BATCH = 'record:orders-0#32';
const FOUND_SEGMENT = 'segment:orders-0@b1#20';
const INDEX = 'index:orders-0@b1#20';

/** The records of a batch are sent within `linger.ms`, and the next batch waits for their acknowledgment. */
const sent: readonly Cued<TimedCommand>[] = Array.from({ length: RECORD_COUNT }, (_, i) => ({
  at:
    i === 0
      ? { event: 'BecameLeader topic=orders', afterMs: 3000 }
      : i % RECORDS_PER_BATCH === 0
        ? { event: 'RecordsAcknowledged' }
        : { afterMs: 15 },
  command: {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: 0,
    key: CUSTOMERS[i % CUSTOMERS.length] ?? null,
    value: `order #${1000 + i}`,
    headers: [{ key: 'source', value: i % 2 === 0 ? 'web' : 'app' }],
  },
}));

export const findingAnOffset: Lesson = {
  format: 1,
  id: 'finding-an-offset',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Finding a record by its offset', ko: '오프셋으로 레코드 찾기' },
  question: {
    en: 'What does a stored record hold, and how does a broker find it?',
    ko: '저장된 레코드에는 무엇이 들어 있고, 브로커는 그것을 어떻게 찾을까요?',
  },
  run: {
    seed: 1,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: TOPIC_CONFIGS }],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all', 'linger.ms': '100' }) }],
      consumers: [],
    }),
    commands: sent,
    open: { when: `flushedOffset("orders-0", 1) == ${RECORD_COUNT}`, afterMs: 3000 },
  },
  look: { stage: 'disk', batch: 4 },
  reveals: [],
  situation: [
    {
      en: 'A producer sends records in batches, and the broker stores each batch whole. This one has offsets 4 to 7. Each record has a key, a value, a timestamp and optional headers.',
      ko: '프로듀서는 레코드를 배치로 묶어 보내고, 브로커는 배치를 통째로 저장합니다. 이 배치에는 오프셋 4부터 7까지가 들어 있습니다. 레코드마다 키, 값, 타임스탬프가 있고 헤더도 붙일 수 있습니다.',
      holds: 'batchRange("orders-0", 1, 4) == [4, 7]',
      at: 'batch:orders-0@b1',
    },
    {
      en: 'The batch starts with a header of 61 bytes, which has its length, a checksum, and its first offset and timestamp. Each record stores only its difference from those two.',
      ko: '배치는 61바이트의 배치 헤더로 시작하고, 여기에 길이, 체크섬, 첫 오프셋과 첫 타임스탬프가 들어 있습니다. 각 레코드에는 이 두 값과의 차이만 저장됩니다.',
      general: true,
      at: 'batch:orders-0@b1',
    },
    {
      en: 'Batches can have any size, so an offset does not say where its record is. Each segment has an index of byte positions, but it is sparse: most batches have no entry.',
      ko: '배치의 크기는 제각각일 수 있어서 오프셋만으로는 레코드의 위치를 알 수 없습니다. 세그먼트마다 바이트 위치를 적은 인덱스가 있지만, 항목이 없는 배치가 더 많은 희소 인덱스입니다.',
      holds: HAS_INDEX,
      at: INDEX,
      look: { stage: 'disk' },
    },
  ],
  prediction: {
    question: {
      en: 'A consumer fetches from offset 33. Which record comes first in the broker’s response?',
      ko: '컨슈머가 오프셋 33부터 가져오려고 합니다. 브로커의 응답에서 맨 앞에 오는 레코드는 무엇일까요?',
    },
    answers: [
      {
        en: 'Offset 31, the nearest index entry',
        ko: '가장 가까운 인덱스 항목인 오프셋 31',
        holds: `${FIRST_RETURNED} < 32`,
        reply: {
          en: `The index entry only says where the scan begins. The broker skipped that batch, and the response started at offset {${FIRST_RETURNED}}.`,
          ko: `인덱스 항목은 스캔을 시작할 곳만 알려 줍니다. 브로커는 그 배치를 건너뛰었고, 응답은 오프셋 {${FIRST_RETURNED}}부터 시작했습니다.`,
          holds: `${FIRST_RETURNED} == 32 && ${HAS_INDEX}`,
          at: FOUND_BATCH,
        },
      },
      {
        en: 'Offset 32, the start of its batch',
        ko: '같은 배치의 첫 레코드인 오프셋 32',
        holds: `${FIRST_RETURNED} == 32`,
        reply: {
          en: 'Correct. The broker returns whole batches, and offset 33 is in the one that starts at 32.',
          ko: '맞습니다. 브로커는 배치를 통째로 보내고, 오프셋 33은 32에서 시작하는 배치에 들어 있습니다.',
          holds: `${FIRST_RETURNED} == 32 && ${HAS_BATCHES}`,
          at: FOUND_BATCH,
        },
      },
      {
        en: 'Offset 33, the one it asked for',
        ko: '컨슈머가 요청한 오프셋 33',
        holds: `${FIRST_RETURNED} == 33`,
        reply: {
          en: `That is the first record that the application gets. But the broker does not take a batch apart, so its response started at offset {${FIRST_RETURNED}}.`,
          ko: `애플리케이션이 처음 받는 레코드는 33이 맞습니다. 하지만 브로커는 배치를 쪼개지 않으므로 응답은 오프셋 {${FIRST_RETURNED}}부터 시작했습니다.`,
          holds: `${FIRST_RETURNED} == 32 && ${HAS_BATCHES}`,
          at: FOUND_BATCH,
        },
      },
    ],
  },
  task: {
    en: 'Fetch from offset 33, and watch how the broker finds it.',
    ko: '오프셋 33부터 Fetch하고, 브로커가 그 레코드를 어떻게 찾는지 지켜보세요.',
    showsActions: true,
    goals: [
      {
        en: 'Broker 1 has answered a Fetch from offset 33',
        ko: '브로커 1이 오프셋 33의 Fetch에 응답했다',
        when: `${FIRST_RETURNED} >= 0`,
      },
    ],
    hints: [
      {
        en: 'A consumer reads by sending a Fetch request with an offset. You can send one such request yourself.',
        ko: '컨슈머는 오프셋을 담은 Fetch 요청을 보내 레코드를 읽습니다. 이 요청을 직접 하나 보낼 수 있습니다.',
      },
      {
        en: 'Press “Fetch offset 33”, and follow the three numbered steps.',
        ko: '‘오프셋 33 Fetch’를 누르고, 번호가 붙은 세 단계를 따라가 보세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Fetch offset 33', ko: '오프셋 33 Fetch' },
      command: { type: 'fetchRecords', broker: 1, topic: 'orders', partition: 0, offset: 33 },
    },
  ],
  explanation: [
    {
      en: 'The broker first picked the segment by its name, which is its first offset. Of 0, 20 and 40, the last one that is not above 33 is 20.',
      ko: '브로커는 먼저 이름으로 세그먼트를 골랐습니다. 세그먼트의 이름은 첫 오프셋이고, 0, 20, 40 가운데 33을 넘지 않는 마지막 것은 20입니다.',
      holds: HAS_SEGMENTS,
      at: FOUND_SEGMENT,
      replay: { until: 'latestAt("CommandDone")', shows: `${FIRST_RETURNED} == 32` },
    },
    {
      en: 'It then searched that segment’s index for the last entry that is not above 33. The entry for 31 has the byte position of the batch that ends with that offset.',
      ko: '다음으로 그 세그먼트의 인덱스에서 33을 넘지 않는 마지막 항목을 찾았습니다. 31의 항목에는 그 오프셋으로 끝나는 배치의 바이트 위치가 적혀 있습니다.',
      holds: `${HAS_INDEX} && ${HAS_BATCHES}`,
      at: INDEX,
    },
    {
      en: 'From that byte on, it read batch headers until it reached the batch with offset 33. This scan stays short however long the log is.',
      ko: '그 바이트부터 배치 헤더를 읽어 나가 오프셋 33이 든 배치에 닿았습니다. 로그가 아무리 길어도 이 스캔은 짧게 끝납니다.',
      holds: HAS_BATCHES,
      at: FOUND_BATCH,
    },
    {
      en: 'The broker sent this batch and the next as they are stored, without decoding their records. A consumer skips offset 32 itself, so its application gets {value("orders-0", 33)} first.',
      ko: '브로커는 레코드를 풀어 보지 않고 이 배치와 다음 배치를 저장된 그대로 보냈습니다. 오프셋 32는 컨슈머가 스스로 건너뛰므로 애플리케이션은 {value("orders-0", 33)}부터 받습니다.',
      holds: `${FIRST_RETURNED} == 32 && ${HAS_SEGMENTS} && batchRange("orders-0", 1, 36) == [36, 39]`,
      at: 'batch:orders-0@b1',
      look: { stage: 'disk', batch: 32 },
    },
  ],
  remember: {
    en: 'Records are stored and fetched in batches. A broker finds an offset by the segment’s name, then the sparse index, then a short scan.',
    ko: '레코드는 배치 단위로 저장되고 전송됩니다. 브로커는 세그먼트 이름, 희소 인덱스, 짧은 스캔의 순서로 오프셋을 찾습니다.',
  },
  production: {
    en: 'Leave index.interval.bytes at its default. Kafka indexes offsets and timestamps, but not keys, so keep a record’s partition and offset if you will need it again. This command prints the record at offset 33.',
    ko: 'index.interval.bytes는 기본값으로 두세요. 카프카에는 오프셋과 타임스탬프의 인덱스만 있고 키의 인덱스는 없으므로, 다시 찾을 레코드는 파티션과 오프셋을 기록해 두세요. 아래 명령은 오프셋 33의 레코드를 출력합니다.',
    configs: [{ of: 'topic', name: 'index.interval.bytes', default: '4096' }],
    commands: [
      'kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --partition 0 --offset 33 --max-messages 1',
    ],
    link: '41/configuration/topic-configs/#topicconfigs_index.interval.bytes',
  },
  simplified: {
    en: 'A segment holds 1,000 bytes here, and the index gets an entry after every 300. The defaults are 1 GiB and 4,096 bytes.',
    ko: '여기서는 세그먼트가 1,000바이트이고 300바이트가 넘을 때마다 인덱스 항목을 추가합니다. 기본값은 각각 1 GiB와 4,096바이트입니다.',
  },
  documentation: ['index.interval.bytes', 'Implementation: Message Format', 'Implementation: Log'],
};
