import { cityOrders } from '../../format/city-orders.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { ordersCluster } from '../clusters/orders.ts';

const FIRST_SEGMENT = 'segment:orders-0@b1#0';
const DELETED = '"SegmentsDeleted topic=orders reason=retention.ms"';

export const expiredRecordsRemain: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'expired-records-remain',
  title: { en: 'When a record expires', ko: '보존 기간이 지난 레코드' },
  question: { en: 'When exactly does Kafka delete an old record?', ko: '오래된 레코드는 정확히 언제 삭제될까요?' },
  run: {
    seed: 1,
    cluster: ordersCluster(1, cityOrders(0), [], {
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: { 'retention.ms': '10000' } }],
    }),
    commands: [
      {
        at: { event: 'BecameLeader', afterMs: 3000 },
        command: { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0.25 } },
      },
    ],
    open: { event: 'RecordsAcknowledged' },
    speed: 2,
  },
  look: { stage: 'disk' },
  reveals: ['producers', 'disk'],
  script: [
    {
      kind: 'caption',
      at: {},
      text: {
        en: 'Orders contain addresses, and the shop has promised to delete them on time. This topic has a retention of 10 seconds, and a new order arrives every 4.',
        ko: '주문에는 주소가 들어 있어서 제때 삭제하겠다고 고객에게 약속했습니다. 이 토픽의 보존 기간은 10초이고, 새 주문은 4초마다 들어옵니다.',
      },
      pauses: true,
      target: FIRST_SEGMENT,
    },
    {
      kind: 'question',
      at: {},
      text: {
        en: 'What will have happened to the order at offset 0 in 16 seconds?',
        ko: '16초 뒤에 오프셋 0의 주문은 어떻게 되어 있을까요?',
      },
      answers: [
        { en: 'It will be deleted from the disk', ko: '디스크에서 삭제되어 있다' },
        { en: 'It will be stored, and still readable', ko: '디스크에 있고 읽을 수도 있다' },
        { en: 'It will be stored, but hidden from consumers', ko: '디스크에 있지만 컨슈머에게는 안 보인다' },
      ],
      correct: 1,
      target: 'record:orders-0#0',
    },
    {
      kind: 'caption',
      at: { when: 'now() >= 16 && logStartOffset("orders-0") == 0 && segments("orders-0", 1) == 1' },
      text: {
        en: 'Offset 0 is still on the disk, and any consumer can read it. Kafka deletes only whole segments, once their newest record has expired. Each new order restarts the countdown below this segment’s name.',
        ko: '오프셋 0은 여전히 디스크에 있고 어느 컨슈머나 읽을 수 있습니다. 카프카는 가장 최근 레코드까지 만료된 세그먼트만 통째로 지웁니다. 새 주문이 들어올 때마다 세그먼트 이름 아래의 남은 시간이 처음으로 돌아갑니다.',
      },
      pauses: true,
      target: FIRST_SEGMENT,
    },
  ],
  task: {
    en: 'Make the old orders expire while new ones keep arriving. Leave the retention as it is.',
    ko: '새 주문을 계속 받으면서 오래된 주문이 만료되어 지워지게 하세요. 보존 기간은 그대로 두세요.',
    goals: [
      {
        en: 'Retention deletes the first segment, and newer orders remain',
        ko: '보존 정책이 첫 세그먼트를 지우고 새 주문은 남는다',
        when: 'count("SegmentsDeleted topic=orders reason=retention.ms") > 0 && size(values("orders-0")) > 0 && config("orders", "retention.ms") == "10000" && firstAt("SegmentsDeleted topic=orders") - firstAt("SegmentRolled topic=orders") > 1',
      },
    ],
    deadEnds: [
      {
        en: 'The retention is the shop’s promise, so leave it as it is.',
        ko: '보존 기간은 고객과의 약속이므로 그대로 두세요.',
        when: 'config("orders", "retention.ms") != "10000"',
      },
    ],
    allowed: ['admin'],
    hints: [
      {
        en: 'A closed segment gets no newer records. The topic’s segment.ms closes a segment by age, even if it is not full.',
        ko: '닫힌 세그먼트에는 새 레코드가 들어오지 않습니다. 토픽의 segment.ms는 세그먼트가 덜 찼어도 시간이 지나면 닫습니다.',
      },
      {
        en: 'Run this command, and wait for the closed segment to expire. `kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic orders --add-config segment.ms=5000`',
        ko: '다음 명령을 실행하고 닫힌 세그먼트가 만료되기를 기다리세요. `kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic orders --add-config segment.ms=5000`',
      },
    ],
  },
  solution: [{ command: { type: 'alterConfig', topic: 'orders', set: { 'segment.ms': '5000' } } }],
  explanation: [
    {
      en: 'New orders went to another segment, so the countdown of the closed one ran out. At its next check, the broker deleted that whole file, and the log start offset moved past it.',
      ko: '새 주문이 다른 세그먼트로 들어가면서 닫힌 세그먼트의 남은 시간이 다 지났습니다. 브로커는 다음 검사 때 그 파일을 통째로 삭제했고, 로그 시작 오프셋은 그 뒤로 옮겨졌습니다.',
      holds: `count(${DELETED}) > 0 && logStartOffset("orders-0") > 0`,
      at: 'segment:orders-0@b1',
      replay: {
        from: `latestAt(${DELETED}) - 6`,
        until: `latestAt(${DELETED}) + 0.1`,
        shows: 'logStartOffset("orders-0") > 0',
      },
    },
  ],
  remember: {
    en: 'retention.ms is not a deadline. A record stays until the newest record of its segment has expired too.',
    ko: 'retention.ms는 삭제 기한이 아닙니다. 레코드는 같은 세그먼트의 가장 최근 레코드까지 만료되어야 지워집니다.',
  },
  production: {
    en: 'On a quiet topic, expect a record to stay for up to segment.ms plus retention.ms, and a few minutes more. If you must delete by a deadline, keep that sum below it. Use segments of hours or a day, not seconds.',
    ko: '한산한 토픽의 레코드는 segment.ms와 retention.ms를 더한 시간보다 몇 분 더 남을 수 있습니다. 삭제 기한이 있다면 이 합을 기한보다 짧게 잡으세요. 세그먼트는 몇 초가 아니라 몇 시간이나 하루 단위로 닫으세요.',
    configs: [
      { of: 'topic', name: 'segment.ms', value: '86400000', default: '604800000' },
      { of: 'topic', name: 'retention.ms', default: '604800000' },
    ],
    logs: ['due to log retention time'],
    link: '41/configuration/topic-configs/#topicconfigs_segment.ms',
  },
  simplified: {
    en: 'The broker looks for expired segments every 5 seconds here. The default is 5 minutes.',
    ko: '여기서는 브로커가 만료된 세그먼트를 5초마다 찾습니다. 기본값은 5분입니다.',
  },
  documentation: ['retention.ms', 'segment.ms', 'log.retention.check.interval.ms'],
};
