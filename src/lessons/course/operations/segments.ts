import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { oneBroker, manualProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { Cued } from '../../../scenario/format/cue.ts';

const SEGMENT_BYTES = '400';
const NEW_FILE = 'latest("SegmentRolled topic=orders", "baseOffset")';
const OLD_SEGMENT = 'segment:orders-0@b1#0';
const NEW_SEGMENT = `segment:orders-0@b1#{${NEW_FILE}}`;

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
  look: { stage: 'disk' },
  reveals: [],
  situation: [
    {
      en: 'Orders arrive all year, and the broker’s disk will not hold them forever. Before you decide what to delete, see how they are stored. The broker wrote the {logEndOffset("orders-0")} orders of orders-0 to memory first, from where they are copied to the disk.',
      ko: '주문은 일 년 내내 들어오는데 브로커의 디스크에는 한계가 있습니다. 무엇을 지울지 정하기 전에 주문이 어떻게 저장되는지부터 살펴봅시다. 브로커는 orders-0의 주문 {logEndOffset("orders-0")}개를 먼저 메모리에 썼고, 주문은 거기서 디스크로 복사됩니다.',
      holds: 'logEndOffset("orders-0") > 0',
      at: 'page-cache:orders-0@b1',
    },
    {
      en: `The orders are in a .log file, which is called a segment. This one has {bytes("orders-0", 1)} bytes and may grow to ${SEGMENT_BYTES}, so the next record will not fit.`,
      ko: `주문은 세그먼트라고 부르는 .log 파일에 들어 있습니다. 이 세그먼트는 지금 {bytes("orders-0", 1)}바이트이고 한도가 ${SEGMENT_BYTES}바이트라서 다음 레코드가 들어갈 자리가 없습니다.`,
      holds: `segments("orders-0", 1) == 1 && bytes("orders-0", 1) > ${SEGMENT_BYTES} - 68 && bytes("orders-0", 1) <= ${SEGMENT_BYTES}`,
      at: OLD_SEGMENT,
    },
  ],
  prediction: {
    question: { en: 'You send one more record. Where does it go?', ko: '레코드를 하나 더 보냅니다. 어디로 갈까요?' },
    answers: [
      {
        en: 'Into the same segment, over the oldest record',
        ko: '같은 세그먼트의 가장 오래된 레코드를 덮어쓴다',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'Kafka only appends to the end of a log. The record at offset 0 is still there.',
          ko: '카프카는 언제나 끝에만 씁니다. 오프셋 0의 레코드는 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'record:orders-0#0',
        },
      },
      {
        en: 'Into a new segment, at offset 0',
        ko: '새 세그먼트에 오프셋 0으로 들어간다',
        holds: `${NEW_FILE} == 0`,
        reply: {
          en: `There is a new segment, but offsets continue across the whole partition. The first offset in the new file is {${NEW_FILE}}.`,
          ko: `새 세그먼트는 맞지만, 오프셋은 파티션의 것이라 계속 이어집니다. 새 파일의 첫 오프셋은 {${NEW_FILE}}입니다.`,
          holds: `${NEW_FILE} > 0`,
          at: NEW_SEGMENT,
        },
      },
      {
        en: 'Into a new segment, at the next offset',
        ko: '새 세그먼트에 그다음 오프셋으로 들어간다',
        holds: `${NEW_FILE} > 0 && logStartOffset("orders-0") == 0`,
        reply: {
          en: `Correct. The new file is named after its first offset, {${NEW_FILE}}.`,
          ko: `맞습니다. 새 파일의 이름은 첫 오프셋인 {${NEW_FILE}}에서 따옵니다.`,
          holds: `${NEW_FILE} > 0`,
          at: NEW_SEGMENT,
        },
      },
    ],
  },
  task: {
    en: 'Find out what the broker does with an order that does not fit.',
    ko: '세그먼트에 자리가 없을 때 브로커가 새 주문을 어떻게 하는지 알아보세요.',
    showsActions: true,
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
        en: 'Press “Send an order”, and watch the space to the right of the segment.',
        ko: '‘주문 보내기’를 누르고 세그먼트의 오른쪽을 지켜보세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Send an order', ko: '주문 보내기' },
      command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: 'noah', value: 'cake' },
    },
  ],
  explanation: [
    {
      en: 'The broker closed the full segment and started a new one, which is called rolling. Only this newest one, the active segment, is written to.',
      ko: '브로커는 가득 찬 세그먼트를 닫고 새 세그먼트를 열었습니다(롤링). 쓰기는 가장 최근 세그먼트, 곧 액티브 세그먼트에만 합니다.',
      holds: 'segments("orders-0", 1) > 1',
      at: NEW_SEGMENT,
      replay: { until: 'firstAt("SegmentRolled topic=orders") + 0.1', shows: 'segments("orders-0", 1) == 2' },
    },
    {
      en: 'Segments make old orders cheap to remove. A topic’s retention says how long to keep records. Once all records of a file are that old, the broker deletes it whole and rewrites nothing.',
      ko: '세그먼트 덕분에 오래된 주문을 쉽게 지울 수 있습니다. 토픽마다 레코드를 얼마나 둘지 정한 보존 기간이 있고, 파일의 레코드가 모두 그 기간을 넘기면 브로커는 파일을 고쳐 쓰지 않고 통째로 삭제합니다.',
      general: true,
      at: OLD_SEGMENT,
    },
  ],
  remember: {
    en: 'A partition is stored in files called segments. Only the last one is written to, and offsets continue from one to the next.',
    ko: '파티션은 세그먼트로 나뉘어 저장됩니다. 마지막 세그먼트에만 쓰고, 오프셋은 세그먼트가 바뀌어도 이어집니다.',
  },
  production: {
    en: 'Plan disk space as the bytes written per day, times the days of retention, times the replication factor, plus a reserve. Keep segments large, because each one is an open file. Never delete them by hand. kafka-dump-log.sh prints each stored record’s offset, timestamp, key, value, sizes and header names.',
    ko: '디스크 용량은 하루 유입량에 보존 일수와 리플리케이션 팩터를 곱하고 여유분을 더해 잡으세요. 세그먼트마다 파일을 열어 두므로 너무 잘게 나누지 마세요. 세그먼트 파일을 직접 지워서는 안 됩니다. kafka-dump-log.sh는 저장된 레코드마다 오프셋, 타임스탬프, 키, 값, 크기, 헤더 이름을 출력합니다.',
    configs: [{ of: 'topic', name: 'segment.bytes', default: '1073741824' }],
    commands: [
      'kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe --topic-list orders',
      'kafka-dump-log.sh --files /tmp/kafka-logs/orders-0/00000000000000000000.log --print-data-log',
    ],
    link: '41/configuration/topic-configs/#topicconfigs_segment.bytes',
  },
  simplified: {
    en: 'Segments are tiny here. Kafka 4 does not accept a segment.bytes below 1 MiB.',
    ko: '여기서는 세그먼트가 아주 작습니다. Kafka 4에서는 segment.bytes를 1 MiB보다 작게 설정할 수 없습니다.',
  },
  documentation: ['segment.bytes', 'segment.ms', 'Implementation: Log'],
};
