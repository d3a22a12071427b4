import type { CauseId } from './alerts.ts';
import { BOOTSTRAP, type CauseAt, type ScheduledChange } from './cause.ts';
import { lowSizeLimit } from './send-causes.ts';
import { ORDERS_PER_SECOND } from './shop.ts';

const MEMBERS = `kafka-consumer-groups.sh ${BOOTSTRAP} --describe --group billing --members`;

function ordersPerSecond(recordsPerSecond: number, afterMs: number): ScheduledChange {
  return { afterMs, command: { type: 'alterProducer', client: 'checkout', workload: { recordsPerSecond } } };
}

export const ORDER_CAUSES: Readonly<Record<CauseId<'wrongOrders'>, CauseAt>> = {
  'poll-interval': (place) => ({
    diagnosis: { name: 'pollInterval', place: ['billing'] },
    configs: { billing: { 'max.poll.records': '100', 'max.poll.interval.ms': '10000' } },
    changes: [ordersPerSecond(100 + 10 * place, 0), ordersPerSecond(ORDERS_PER_SECOND, 2000)],
    trigger: { en: 'A burst of orders fills the batches', ko: '주문이 몰려 배치가 가득 참' },
    symptom: { source: 'logs', phrase: 'poll timeout has expired' },
    seen: () => ({
      en: 'billing kept leaving its group with “poll timeout has expired”.',
      ko: 'billing이 “poll timeout has expired”를 남기며 계속 그룹에서 빠졌습니다.',
    }),
    notSeen: () => ({
      en: 'No consumer logged an expired poll timeout.',
      ko: 'poll 타임아웃을 기록한 컨슈머가 없었습니다.',
    }),
    repair: [{ type: 'redeploy', client: 'billing', configs: { 'max.poll.records': '10' } }],
    hint: {
      en: 'Read the warnings of billing, and then search its log for “max.poll”.',
      ko: 'billing의 경고를 읽고, 그 로그에서 “max.poll”을 찾아보세요.',
    },
    title: {
      en: 'A full batch took billing longer than max.poll.interval.ms',
      ko: 'billing이 가득 찬 배치를 max.poll.interval.ms 안에 처리하지 못했습니다',
    },
    story: {
      en: 'After a short burst of orders, poll() returned full batches. The consumer left the group before it could commit, joined again, and billed the same orders again.',
      ko: '주문이 잠깐 몰린 뒤 poll()이 가득 찬 배치를 돌려주었습니다. 컨슈머는 커밋하기 전에 그룹에서 빠졌고, 다시 들어와 같은 주문을 또 청구했습니다.',
    },
    prevention: {
      en: 'Keep max.poll.records times the slowest processing time well below max.poll.interval.ms. Test with a backlog, and make billing ignore an order that it already has.',
      ko: 'max.poll.records와 가장 느린 처리 시간의 곱을 max.poll.interval.ms보다 훨씬 작게 유지하세요. 주문이 밀린 상태로도 테스트하고, 이미 청구한 주문은 무시하게 만드세요.',
    },
    example: 'max.poll.records=10',
  }),
  retries: (id) => ({
    diagnosis: { name: 'slowLink', place: ['checkout', `b${id}`] },
    configs: { checkout: { 'enable.idempotence': 'false', 'request.timeout.ms': '200' } },
    changes: [{ command: { type: 'slowLink', from: 'checkout', to: `b${id}`, latencyMs: 20, lossPercent: 15 } }],
    symptom: { source: 'logs', phrase: 'REQUEST_TIMED_OUT' },
    seen: ({ count }) => ({
      en: `checkout retried ${count} times after REQUEST_TIMED_OUT, for the partition that broker ${id} led.`,
      ko: `${id}번 브로커가 리더인 파티션에서 checkout이 REQUEST_TIMED_OUT 뒤에 ${count}번 재시도했습니다.`,
    }),
    notSeen: () => ({
      en: 'checkout retried no batch after a timeout.',
      ko: 'checkout이 타임아웃 뒤에 재시도한 배치가 없었습니다.',
    }),
    repair: [{ type: 'checkLink', from: 'checkout', to: `b${id}` }],
    hint: {
      en: 'Read the warnings of checkout. In All metrics, compare its request-latency-avg with the brokers’ TotalTimeMs.Produce.',
      ko: 'checkout의 경고를 읽어 보세요. 전체 메트릭에서 request-latency-avg를 브로커의 TotalTimeMs.Produce와 비교해 보세요.',
    },
    title: {
      en: `A slow link to broker ${id} made checkout send orders twice`,
      ko: `${id}번 브로커로 가는 연결이 느려서 checkout이 주문을 두 번 보냈습니다`,
    },
    story: {
      en: 'The link lost packets, which TCP sent again. The broker stored each batch, but some responses took longer than the short request.timeout.ms. Idempotence was off, so the broker stored the retries too.',
      ko: '연결에서 패킷이 유실되어 TCP가 재전송했습니다. 브로커는 배치를 저장했지만 일부 응답이 짧게 잡은 request.timeout.ms보다 늦었습니다. 멱등성이 꺼져 있어서 브로커는 재시도된 배치도 저장했습니다.',
    },
    prevention: {
      en: 'A timeout does not mean that the write failed. Keep idempotence on, so that the broker recognizes a retry. It also stops these repeats while the link is slow.',
      ko: '타임아웃이 쓰기 실패를 뜻하지는 않습니다. 브로커가 재시도를 알아보도록 멱등성을 켜 두세요. 연결이 느린 동안에도 이런 중복을 막아 줍니다.',
    },
    example: 'enable.idempotence=true',
  }),
  'shared-group': () => ({
    diagnosis: { name: 'wrongGroup', place: ['analytics'] },
    changes: [{ client: 'analytics', release: { configs: { 'group.id': 'billing' } } }],
    symptom: { source: 'terminal', line: MEMBERS, phrase: 'analytics-1' },
    seen: () => ({
      en: 'analytics-1 was a member of the group billing.',
      ko: 'analytics-1이 billing 그룹의 멤버였습니다.',
    }),
    notSeen: () => ({
      en: 'No other application was in the group billing.',
      ko: 'billing 그룹에 다른 애플리케이션은 없었습니다.',
    }),
    repair: [{ type: 'rollBack', client: 'analytics' }],
    hint: {
      en: 'Describe the group billing with kafka-consumer-groups.sh. Which client reads each partition?',
      ko: 'kafka-consumer-groups.sh로 billing 그룹을 조회하세요. 각 파티션을 어느 클라이언트가 읽고 있나요?',
    },
    title: {
      en: 'A release of analytics joined the group of billing',
      ko: 'analytics의 새 릴리스가 billing의 그룹에 들어갔습니다',
    },
    story: {
      en: 'The two applications shared the partitions, and analytics committed offsets for orders that billing never saw. Those orders are still in the topic. Moving the offsets back bills them, but also repeats the orders after them.',
      ko: '두 애플리케이션이 파티션을 나눠 가졌고, analytics는 billing이 본 적 없는 주문의 오프셋을 커밋했습니다. 그 주문들은 토픽에 그대로 있습니다. 오프셋을 되돌리면 청구할 수 있지만, 그 뒤의 주문도 다시 청구됩니다.',
    },
    prevention: {
      en: 'Give each application and environment its own group.id, and protect groups with ACLs. A low lag proves nothing here, so also check the members.',
      ko: '애플리케이션과 환경마다 group.id를 따로 쓰고, 그룹을 ACL로 보호하세요. 이런 경우에는 랙이 낮아도 안심할 수 없으니 멤버도 확인하세요.',
    },
    example: MEMBERS,
  }),
  'silent-rejection': (id) => ({
    ...lowSizeLimit(id),
    configs: { checkout: { acks: '0' } },
    symptom: { source: 'logs', phrase: 'with ack=0' },
    seen: ({ count }) => ({
      en: `Broker ${id} closed the connection of checkout ${count} times, after a RecordTooLargeException.`,
      ko: `${id}번 브로커가 RecordTooLargeException 뒤에 checkout의 연결을 ${count}번 닫았습니다.`,
    }),
    notSeen: () => ({
      en: 'No broker closed a connection because of a rejected batch.',
      ko: '배치를 거부하고 연결을 닫은 브로커가 없었습니다.',
    }),
    hint: {
      en: 'One node keeps disconnecting in the log of checkout. Read that broker’s log, and describe its configs.',
      ko: 'checkout의 로그를 보면 한 노드의 연결이 계속 끊깁니다. 그 브로커의 로그를 읽고 설정을 조회해 보세요.',
    },
    title: {
      en: `Broker ${id} rejected orders as too large, and acks=0 hid it`,
      ko: `${id}번 브로커가 주문이 너무 크다며 거부했지만 acks=0이라 드러나지 않았습니다`,
    },
    story: {
      en: 'message.max.bytes was lowered on one broker. With acks=0 there is no response that could carry the error, so checkout counted every order as sent.',
      ko: '한 브로커의 message.max.bytes가 낮아졌습니다. acks=0에서는 오류를 실어 올 응답이 없어서 checkout은 모든 주문을 보냈다고 여겼습니다.',
    },
    prevention: {
      en: 'Wait for acknowledgments of records that matter, and handle the errors of send(). Alert on the brokers’ BytesRejectedPerSec.',
      ko: '중요한 레코드는 ack를 기다리고, send()의 오류를 처리하세요. 브로커의 BytesRejectedPerSec에 알림을 거세요.',
    },
    example: 'acks=all',
  }),
};
