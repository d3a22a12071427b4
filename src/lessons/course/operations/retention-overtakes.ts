import type { Lesson } from '../../format/lesson.ts';
import { start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const LOG_START = 'logStartOffset("orders-0")';
const IS_OVERTAKEN = `${LOG_START} > committed("billing", "orders-0")`;
const RESET = '"PositionReset reason=auto.offset.reset=latest"';
const RESUMED_AT = 'latest("PositionReset topic=orders", "offset")';
const HAS_JUMPED = `count(${RESET}) > 0`;

export const retentionOvertakes: Lesson = {
  ...APPLICATION_LESSON,
  id: 'retention-overtakes',
  title: { en: 'Retention does not wait for consumers', ko: '보존 기간은 컨슈머를 기다리지 않는다' },
  question: {
    en: 'What if my consumer is down for longer than the retention?',
    ko: '컨슈머가 보존 기간보다 오래 멈춰 있으면 어떻게 될까요?',
  },
  run: {
    seed: 58,
    cluster: ordersCluster(1, cityOrders(0), [member({ 'auto.offset.reset': 'latest' })], {
      topics: [
        {
          topic: 'orders',
          partitionCount: 1,
          replicationFactor: 1,
          configs: { 'retention.ms': '12000', 'segment.ms': '6000' },
        },
      ],
    }),
    commands: [
      {
        at: { event: 'PositionReset' },
        command: { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0.25 } },
      },
    ],
    open: { when: 'committed("billing", "orders-0") >= 3' },
    speed: 2,
  },
  situation: [
    {
      en: 'orders has a retention of 12 seconds. The broker deletes a segment once its newest record is older than that.',
      ko: 'orders의 보존 기간은 12초입니다. 세그먼트의 가장 새로운 레코드가 이보다 오래되면 브로커가 그 세그먼트를 삭제합니다.',
      holds: 'config("orders", "retention.ms") == "12000"',
      at: 'orders-0',
    },
    {
      en: 'consumer-1 keeps up so far. It has the default auto.offset.reset, which is latest.',
      ko: 'consumer-1은 아직 잘 따라가고 있습니다. auto.offset.reset은 기본값인 latest입니다.',
      holds: 'positionLag("billing") <= 1 && setting("consumer-1", "auto.offset.reset") == "latest"',
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 is down for longer than the retention. Where does it continue?',
      ko: 'consumer-1이 보존 기간보다 오래 멈춰 있다가 돌아옵니다. 어디서부터 읽을까요?',
    },
    answers: [
      {
        en: 'Where it stopped: Kafka keeps records until they are read',
        ko: '멈춘 곳부터. 읽지 않은 레코드는 보존된다',
        holds: 'skipped("billing") == 0',
        reply: {
          en: `Retention ignores committed offsets. The log now starts at offset {${LOG_START}}, past the place where billing stopped.`,
          ko: `보존 정책은 커밋된 오프셋을 보지 않습니다. 로그는 이제 billing이 멈춘 곳을 지나 오프셋 {${LOG_START}}에서 시작합니다.`,
          holds: HAS_JUMPED,
          at: 'orders-0',
        },
      },
      {
        en: 'At the oldest record that is left',
        ko: '남아 있는 가장 오래된 레코드부터',
        holds: `skipped("billing") > 0 && !(${HAS_JUMPED})`,
        reply: {
          en: `That would need auto.offset.reset=earliest. With latest, it jumped to the end of the log, at offset {${RESUMED_AT}}.`,
          ko: `그러려면 auto.offset.reset=earliest여야 합니다. latest라서 로그의 끝인 오프셋 {${RESUMED_AT}}(으)로 건너뛰었습니다.`,
          holds: HAS_JUMPED,
          at: 'consumer-1',
        },
      },
      {
        en: 'At the end, skipping even the records that are left',
        ko: '남아 있는 레코드까지 건너뛰고 맨 끝부터',
        holds: `skipped("billing") > 0 && ${HAS_JUMPED}`,
        reply: {
          en: `Correct. It jumped to offset {${RESUMED_AT}}, and billing never processed {skipped("billing")} of the orders.`,
          ko: `맞습니다. 오프셋 {${RESUMED_AT}}(으)로 건너뛰어 billing은 주문 {skipped("billing")}개를 처리하지 못했습니다.`,
          holds: HAS_JUMPED,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Stop consumer-1. Start it again when the record at its committed offset has been deleted.',
    ko: 'consumer-1을 멈추세요. 커밋된 오프셋의 레코드가 삭제되면 다시 시작하세요.',
    showsActions: true,
    goals: [
      { en: 'Retention deletes an order before it is read', ko: '읽지 않은 주문이 삭제된다', when: IS_OVERTAKEN },
      {
        en: 'consumer-1 reads again',
        ko: 'consumer-1이 다시 읽는다',
        when: `since("RecordsConsumed") < since(${RESET}) && skipped("billing") > 0`,
      },
    ],
    inOrder: true,
    hints: [
      {
        en: 'Watch the start of the log approach the committed offset.',
        ko: '로그의 시작이 커밋된 오프셋에 다가가는 것을 보세요.',
      },
      {
        en: 'Press “Stop consumer-1”, wait for the first goal, and press “Start consumer-1”.',
        ko: '‘consumer-1 정상 종료’를 누르고, 첫 목표가 달성되면 ‘consumer-1 시작’을 누르세요.',
      },
    ],
  },
  solution: [stop('consumer-1'), start('consumer-1', IS_OVERTAKEN)],
  explanation: [
    {
      en: 'The broker rejected the old offset with OFFSET_OUT_OF_RANGE, so the consumer applied auto.offset.reset. The application got no exception.',
      ko: '브로커가 예전 오프셋을 OFFSET_OUT_OF_RANGE로 거부하자 컨슈머는 auto.offset.reset을 적용했습니다. 애플리케이션에는 예외가 전달되지 않았습니다.',
      holds: HAS_JUMPED,
      at: 'consumer-1',
    },
    {
      en: 'With earliest, a consumer misses only the deleted records. With none, poll() throws an exception and you decide.',
      ko: 'earliest라면 삭제된 레코드만 놓칩니다. none이라면 poll()이 예외를 던지므로 직접 결정할 수 있습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Make the retention longer than your longest outage, monitor the lag, and choose auto.offset.reset deliberately.',
    ko: '보존 기간은 가장 긴 장애보다 길게 잡고, 랙을 감시하고, auto.offset.reset은 따져 보고 정하세요.',
  },
  simplified: {
    en: 'Records are retained for seconds here. By default they stay for at least 7 days, and the broker checks every 5 minutes.',
    ko: '여기서는 레코드를 몇 초만 보존합니다. 기본값으로는 7일 이상 보존하며 브로커가 5분마다 확인합니다.',
  },
  documentation: ['retention.ms', 'segment.ms', 'auto.offset.reset'],
};
