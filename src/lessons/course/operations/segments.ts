import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { oneBroker, manualProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { Cued } from '../../../scenario/format/cue.ts';

const SEGMENT_BYTES = '400';
const NEW_FILE = 'latest("SegmentRolled topic=orders", "baseOffset")';

const sent: readonly Cued<TimedCommand>[] = [
  ['mina', 'coffee'],
  ['jisu', 'tea'],
  ['mina', 'cake'],
  ['noah', 'coffee'],
  ['jisu', 'juice'],
].map(([key = '', value = ''], i) => ({
  at: i === 0 ? { event: 'BecameLeader', afterMs: 3000 } : { event: 'RecordsAcknowledged' },
  command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key, value },
}));

export const segments: Lesson = {
  format: 1,
  id: 'segments',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Log segments', ko: '로그 세그먼트' },
  question: { en: 'How are records stored on disk?', ko: '레코드는 디스크에 어떻게 저장될까요?' },
  run: {
    seed: 4,
    cluster: oneBroker({
      topics: [
        { topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: { 'segment.bytes': SEGMENT_BYTES } },
      ],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [],
    }),
    commands: sent,
    open: { when: 'acknowledged("producer-1") == 5', afterMs: 1000 },
  },
  reveals: [],
  situation: [
    {
      en: 'orders-0 contains {logEndOffset("orders-0")} records, each with an offset, a size, a timestamp, a key and a value. The record at offset {logEndOffset("orders-0") - 1} has the key {key("orders-0", logEndOffset("orders-0") - 1)} and the value {value("orders-0", logEndOffset("orders-0") - 1)}.',
      ko: 'orders-0에는 레코드가 {logEndOffset("orders-0")}개 있습니다. 레코드마다 오프셋, 크기, 타임스탬프, 키, 값이 담깁니다. 오프셋 {logEndOffset("orders-0") - 1}의 키는 {key("orders-0", logEndOffset("orders-0") - 1)}, 값은 {value("orders-0", logEndOffset("orders-0") - 1)}입니다.',
      holds: 'logEndOffset("orders-0") > 0',
      at: 'orders-0',
    },
    {
      en: 'On disk, a log is split into files called segments. This log has one segment of {bytes("orders-0", 1)} bytes. The limit is {config("orders", "segment.bytes")} bytes (segment.bytes), so the next record will not fit.',
      ko: '디스크에서 로그는 세그먼트라는 파일로 나뉩니다. 이 로그에는 {bytes("orders-0", 1)}바이트짜리 세그먼트가 하나 있습니다. 한도(segment.bytes)가 {config("orders", "segment.bytes")}바이트라 다음 레코드는 들어가지 못합니다.',
      holds: `segments("orders-0", 1) == 1 && bytes("orders-0", 1) > ${SEGMENT_BYTES} - 68 && bytes("orders-0", 1) <= ${SEGMENT_BYTES}`,
      at: 'b1',
      mode: 'zookeeper',
      reveals: ['disk'],
    },
    {
      en: 'On disk, a log is split into files called segments. This log has one segment of {bytes("orders-0", 1)} bytes. The limit is {config("orders", "internal.segment.bytes")} bytes (internal.segment.bytes, because Kafka 4 requires a segment.bytes of at least 1 MiB). The next record will not fit.',
      ko: '디스크에서 로그는 세그먼트라는 파일로 나뉩니다. 이 로그에는 {bytes("orders-0", 1)}바이트짜리 세그먼트가 하나 있습니다. Kafka 4의 segment.bytes는 1 MiB 이상이어야 해서 internal.segment.bytes를 썼습니다. 한도가 {config("orders", "internal.segment.bytes")}바이트라 다음 레코드는 들어가지 못합니다.',
      holds: `segments("orders-0", 1) == 1 && bytes("orders-0", 1) > ${SEGMENT_BYTES} - 68 && bytes("orders-0", 1) <= ${SEGMENT_BYTES}`,
      at: 'b1',
      mode: 'kraft',
      reveals: ['disk'],
    },
  ],
  prediction: {
    question: { en: 'You send one more record. Where does it go?', ko: '레코드를 하나 더 보냅니다. 어디로 갈까요?' },
    answers: [
      {
        en: 'It overwrites the oldest record',
        ko: '가장 오래된 레코드를 덮어쓴다',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'Kafka only appends to the end of a log. Offset 0 is still there, with the value {value("orders-0", 0)}.',
          ko: '카프카는 언제나 끝에만 씁니다. 오프셋 0은 값 {value("orders-0", 0)}(과)와 함께 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Into a new segment, where offsets start again at 0',
        ko: '새 세그먼트로. 오프셋은 다시 0부터 시작한다',
        holds: `${NEW_FILE} == 0`,
        reply: {
          en: `There is a new segment, but offsets continue across the whole partition. The first offset in the new file is {${NEW_FILE}}.`,
          ko: `새 세그먼트는 맞지만, 오프셋은 파티션의 것이라 계속 이어집니다. 새 파일의 첫 오프셋은 {${NEW_FILE}}입니다.`,
          holds: `${NEW_FILE} > 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'Into a new segment, with the next offset',
        ko: '새 세그먼트로. 오프셋은 이어진다',
        holds: `${NEW_FILE} > 0 && logStartOffset("orders-0") == 0`,
        reply: {
          en: `Correct. The new file is named after its first offset, {${NEW_FILE}}.`,
          ko: `맞습니다. 새 파일의 이름은 첫 오프셋인 {${NEW_FILE}}에서 따옵니다.`,
          holds: `${NEW_FILE} > 0`,
          at: 'b1',
        },
      },
    ],
  },
  task: {
    en: 'Send a record and see what happens to the full segment.',
    ko: '레코드를 하나 보내고, 가득 찬 세그먼트가 어떻게 되는지 보세요.',
    goals: [
      {
        en: 'orders-0 has a new segment',
        ko: 'orders-0의 세그먼트가 하나 늘었다',
        when: 'segments("orders-0", 1) > opening(segments("orders-0", 1))',
      },
    ],
    hints: [
      {
        en: 'The broker starts a new segment when a record does not fit in the current one.',
        ko: '레코드가 현재 세그먼트에 들어가지 않으면 브로커가 새 세그먼트를 만듭니다.',
      },
      {
        en: 'Type a message in the send box on producer-1 and click “Send”. To see the disk, click broker 1 and choose “Files”.',
        ko: 'producer-1의 입력란에 메시지를 입력하고 ‘보내기’를 누르세요. 디스크를 보려면 브로커 1을 눌러 ‘파일’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: 'noah', value: 'cake' } },
  ],
  explanation: [
    {
      en: 'The broker closed the full segment and started a new one, which is called rolling. orders-0 now has {segments("orders-0", 1)} segments, each a .log file with two index files. To see them, click broker 1 and choose “Files”.',
      ko: '브로커는 가득 찬 세그먼트를 닫고 새 세그먼트를 시작했습니다(롤링). 이제 orders-0의 세그먼트는 {segments("orders-0", 1)}개입니다. 세그먼트마다 .log 파일이 있고, 그 옆에 인덱스 파일이 두 개 있습니다. 브로커 1을 누르고 ‘파일’을 고르면 보입니다.',
      holds: 'segments("orders-0", 1) > 1',
      at: 'b1',
    },
    {
      en: 'Nothing is appended to a closed segment. When records expire, Kafka deletes whole segments, not individual records.',
      ko: '닫힌 세그먼트에는 더 쓰지 않습니다. 레코드가 너무 오래되면 카프카는 레코드 하나가 아니라 세그먼트를 통째로 지웁니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A partition is stored as a sequence of segments. Only the last one is written to, and offsets continue from one to the next.',
    ko: '파티션은 세그먼트로 나뉘어 저장됩니다. 마지막 세그먼트에만 쓰고, 오프셋은 세그먼트가 바뀌어도 이어집니다.',
  },
  simplified: {
    en: 'Segments are tiny here. By default, a segment rolls at 1 GiB or when its first record is 7 days old.',
    ko: '여기서는 세그먼트가 아주 작습니다. 기본값으로는 1GiB가 되거나 첫 레코드가 7일 지날 때 새 세그먼트로 넘어갑니다.',
  },
  documentation: ['segment.bytes', 'segment.ms', 'Implementation: Log'],
};
