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
  title: { en: 'A consumer returns after a long outage', ko: '오래 멈췄던 컨슈머가 돌아오면' },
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
      en: 'Billing breaks on Friday, and is not repaired until Monday. The topic keeps orders for less time than that. Here, its retention is only 12 seconds.',
      ko: '금요일에 고장 난 청구 서비스를 월요일에야 고쳤습니다. 그런데 토픽의 보존 기간은 그보다 짧습니다. 여기서는 보존 기간을 12초로 줄여 두었습니다.',
      holds: 'config("orders", "retention.ms") == "12000"',
      at: 'orders-0',
    },
    {
      en: 'consumer-1, in the group billing, keeps up so far. Its auto.offset.reset, which applies when it has no valid offset, was left at the default.',
      ko: 'billing 그룹의 consumer-1은 아직 잘 따라가고 있습니다. 유효한 오프셋이 없을 때 적용되는 auto.offset.reset은 기본값 그대로입니다.',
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
        en: 'At the record where it stopped',
        ko: '멈췄던 자리의 레코드부터',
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
          en: `That would need auto.offset.reset=earliest. With the default, latest, it jumped to the end of the log, at offset {${RESUMED_AT}}.`,
          ko: `그러려면 auto.offset.reset=earliest여야 합니다. 기본값이 latest라서 로그의 끝인 오프셋 {${RESUMED_AT}}(으)로 건너뛰었습니다.`,
          holds: HAS_JUMPED,
          at: 'orders-0',
        },
      },
      {
        en: 'At the next record that will be written',
        ko: '앞으로 새로 들어오게 될 레코드부터',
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
    en: 'Keep consumer-1 down until an order that it has not read has expired, and find out where it continues.',
    ko: '읽지 않은 주문의 보존 기간이 지날 때까지 consumer-1을 멈춰 두었다가, 어디서부터 다시 읽는지 알아보세요.',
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
      en: 'The broker deleted orders that billing had not read. The start of the log moved past the group’s committed offset, because retention does not wait for consumers.',
      ko: '브로커는 billing이 아직 읽지 않은 주문을 삭제했습니다. 보존 정책은 컨슈머를 기다리지 않으므로 로그의 시작이 그룹의 커밋된 오프셋을 지나쳤습니다.',
      holds: 'count("SegmentsDeleted topic=orders") > 0',
      at: 'committed-offset:orders-0',
      replay: { until: `latestAt("SegmentsDeleted topic=orders", firstAt(${RESET}))`, shows: IS_OVERTAKEN },
    },
    {
      en: 'The broker rejected the old offset with OFFSET_OUT_OF_RANGE, so the consumer applied auto.offset.reset. The application got no exception.',
      ko: '브로커가 예전 오프셋을 OFFSET_OUT_OF_RANGE로 거부하자 컨슈머는 auto.offset.reset을 적용했습니다. 애플리케이션에는 예외가 전달되지 않았습니다.',
      holds: HAS_JUMPED,
      at: 'position:orders-0',
      replay: { until: `firstAt(${RESET}) + 0.1`, shows: 'skipped("billing") > 0' },
    },
    {
      en: 'With earliest, a consumer misses only the deleted records. With none, the application gets an exception from poll(), the call that returns its records, and you decide what to do.',
      ko: 'earliest라면 삭제된 레코드만 놓칩니다. none이라면 레코드를 받아 오는 호출인 poll()이 예외를 던지므로 어떻게 할지 직접 정할 수 있습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Retention does not wait for consumers. By default, one that it overtakes also skips the records that are left.',
    ko: '보존 정책은 컨슈머를 기다리지 않습니다. 기본 설정에서는 추월당한 컨슈머가 남아 있는 레코드까지 건너뜁니다.',
  },
  production: {
    en: 'Make both retention.ms and offsets.retention.minutes longer than your longest outage, because an empty group’s committed offsets expire too. Use earliest where every record matters, and alert on the lag.',
    ko: '멤버가 없는 그룹은 커밋된 오프셋도 만료되므로 retention.ms와 offsets.retention.minutes를 모두 가장 긴 장애보다 길게 잡으세요. 레코드를 놓치면 안 되는 곳에는 earliest를 쓰고 컨슈머 랙(lag)에 알림을 거세요.',
    configs: [
      { of: 'broker', name: 'offsets.retention.minutes', default: '10080' },
      { of: 'consumer', name: 'auto.offset.reset', value: 'earliest', default: 'latest' },
    ],
    logs: ['is out of range for partition'],
    link: '41/configuration/topic-configs/#topicconfigs_retention.ms',
  },
  simplified: {
    en: 'Records are retained for seconds here. By default they stay for at least 7 days, and the broker checks every 5 minutes.',
    ko: '여기서는 레코드를 몇 초만 보존합니다. 기본값으로는 7일 이상 보존하며 브로커가 5분마다 확인합니다.',
  },
  documentation: ['retention.ms', 'segment.ms', 'auto.offset.reset'],
};
