import type { LocalizedText } from '../../engine/kernel/language.ts';
import { SHOP_METRICS, type CauseId } from './alerts.ts';
import { BOOTSTRAP, type CauseAt, type Reading } from './cause.ts';
import { MALFORMED_ORDER } from './shop.ts';

function sendRate({ before, after }: Reading): LocalizedText {
  return {
    en: `On average, checkout sent ${before} orders a second before the lag grew, and ${after} afterwards.`,
    ko: `checkout은 랙이 늘기 전에 평균 초당 ${before}건, 그 뒤에 초당 ${after}건을 보냈습니다.`,
  };
}

export const LAG_CAUSES: Readonly<Record<CauseId<'growingLag'>, CauseAt>> = {
  traffic: (place) => ({
    diagnosis: { name: 'traffic', place: [] },
    changes: [
      { command: { type: 'alterProducer', client: 'checkout', workload: { recordsPerSecond: 6 + place / 4 } } },
    ],
    symptom: { source: 'chart', metric: 'record-send-rate', change: 'doubles' },
    seen: sendRate,
    notSeen: sendRate,
    repair: [{ type: 'scale', client: 'billing', count: 3 }],
    hint: {
      en: 'Compare record-send-rate with the orders billed per second, before and after the lag began to grow.',
      ko: '랙이 늘기 전과 후의 record-send-rate를 초당 청구 건수와 비교해 보세요.',
    },
    title: {
      en: 'Orders arrived faster than one consumer can bill them',
      ko: '컨슈머 하나가 청구할 수 있는 것보다 주문이 빨리 들어왔습니다',
    },
    story: {
      en: 'A sale began, and nothing was broken. More members share the work of a group, but only up to one for each partition.',
      ko: '할인 행사가 시작되었을 뿐, 고장 난 것은 없었습니다. 멤버를 늘리면 그룹의 일을 나눌 수 있지만 파티션 수까지만 가능합니다.',
    },
    prevention: {
      en: 'Measure what one consumer can process, and plan instances and partitions for the peak. This command shows how many partitions each member has.',
      ko: '컨슈머 하나의 처리량을 재고, 최대 트래픽에 맞춰 인스턴스와 파티션을 준비하세요. 이 명령은 멤버마다 맡은 파티션 수를 보여 줍니다.',
    },
    example: `kafka-consumer-groups.sh ${BOOTSTRAP} --describe --group billing --members`,
  }),
  'slow-release': (place) => ({
    diagnosis: { name: 'slowProcessing', place: ['billing'] },
    changes: [{ client: 'billing', release: { processingMs: 1500 + 250 * place } }],
    symptom: { source: 'chart', metric: SHOP_METRICS.billed, change: 'halves' },
    seen: ({ before, after }) => ({
      en: `On average, billing handled ${before} orders a second before it was deployed, and ${after} afterwards.`,
      ko: `billing은 배포 전에 평균 초당 ${before}건, 배포 뒤에 초당 ${after}건을 처리했습니다.`,
    }),
    notSeen: ({ after }) => ({
      en: `billing had not been deployed, and still handled ${after} orders a second on average.`,
      ko: `billing은 새로 배포되지 않았고, 여전히 평균 초당 ${after}건을 처리했습니다.`,
    }),
    repair: [{ type: 'rollBack', client: 'billing' }],
    hint: {
      en: 'Click the chart of billed orders where it changes. What did billing log at that time?',
      ko: '청구 건수 차트에서 값이 바뀌는 곳을 클릭하세요. 그 시각에 billing은 무엇을 기록했나요?',
    },
    title: {
      en: 'A release of billing took much longer for each order',
      ko: 'billing의 새 릴리스가 주문마다 훨씬 오래 걸렸습니다',
    },
    story: {
      en: 'The release added a slow call for each order, and logged no error. Even one instance for each partition would not have kept up.',
      ko: '새 릴리스에 주문마다 실행되는 느린 호출이 들어갔고, 오류는 기록되지 않았습니다. 파티션마다 인스턴스를 하나씩 두어도 따라잡지 못합니다.',
    },
    prevention: {
      en: 'Mark deployments on your charts. Release to one instance first, and compare this metric of the consumer before and after.',
      ko: '차트에 배포 시각을 표시하세요. 인스턴스 하나에 먼저 배포하고, 컨슈머의 이 메트릭을 배포 전후로 비교하세요.',
    },
    example: 'time-between-poll-avg',
  }),
  'poison-record': (place) => {
    const partition = place - 1;
    return {
      diagnosis: { name: 'poisonRecord', place: [`orders-${partition}`] },
      changes: [
        {
          command: {
            type: 'produce',
            client: 'checkout',
            topic: 'orders',
            partition,
            key: null,
            value: MALFORMED_ORDER,
          },
        },
      ],
      symptom: { source: 'logs', phrase: 'Failed to process' },
      seen: ({ count }) => ({
        en: `billing failed ${count} times on the same offset of orders-${partition}.`,
        ko: `billing이 orders-${partition}의 같은 오프셋에서 ${count}번 실패했습니다.`,
      }),
      notSeen: () => ({
        en: 'billing logged no record that failed.',
        ko: 'billing의 로그에 실패한 레코드가 없었습니다.',
      }),
      repair: [
        { type: 'scale', client: 'billing', count: 0 },
        {
          type: 'terminal',
          line: `kafka-consumer-groups.sh ${BOOTSTRAP} --group billing --reset-offsets --topic orders:${partition} --shift-by 1 --execute`,
          request: (committed) => ({
            type: 'resetOffsets',
            group: 'billing',
            topic: 'orders',
            partition,
            to: committed(partition) + 1,
          }),
        },
        { type: 'scale', client: 'billing', count: 1 },
      ],
      hint: {
        en: 'Look for errors in the log of billing, and compare them with the committed offset that does not move.',
        ko: 'billing의 로그에서 오류를 찾아, 움직이지 않는 커밋된 오프셋과 비교해 보세요.',
      },
      title: {
        en: `A malformed record blocked orders-${partition}`,
        ko: `잘못된 레코드 하나가 orders-${partition} 파티션을 막았습니다`,
      },
      story: {
        en: 'billing retried the record forever, and the later orders of that partition waited behind it. Any new instance starts at the committed offset, and meets the same record.',
        ko: 'billing은 그 레코드를 끝없이 재시도했고, 같은 파티션의 다음 주문들은 그 뒤에서 기다렸습니다. 새 인스턴스도 커밋된 오프셋에서 시작하므로 같은 레코드를 만납니다.',
      },
      prevention: {
        en: 'Limit the retries, and then send the record to a dead letter topic before you commit its offset. Alert on the lag of each partition.',
        ko: '재시도 횟수를 제한하고, 그래도 실패하면 오프셋을 커밋하기 전에 레코드를 데드 레터 토픽으로 보내세요. 알림은 파티션별 랙에 거세요.',
      },
      example: 'producer.send(new ProducerRecord<>("orders.dlq", record.key(), record.value())).get();',
    };
  },
};
