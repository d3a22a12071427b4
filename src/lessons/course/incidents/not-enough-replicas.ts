import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { keptRunning } from '../../format/conditions.ts';

const REFUSED = 'ProduceRetried topic=orders error=NOT_ENOUGH_REPLICAS';
/** A learner who takes the leader down at once sees no rejection after the opening. */
const IS_RETRYING = `(count("${REFUSED}") > 0 || (${keptRunning('producer-1')} && count("RecordsAcknowledged") > 0))`;
const TIMEOUT_S = 'setting("producer-1", "delivery.timeout.ms") / 1000';
const NONE_FAILED = 'failed("producer-1") == opening(failed("producer-1"))';

export const notEnoughReplicas: Lesson = {
  format: 1,
  id: 'not-enough-replicas',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'NOT_ENOUGH_REPLICAS in production', ko: '운영 중에 NOT_ENOUGH_REPLICAS가 발생한다' },
  question: {
    en: 'My producer gets NOT_ENOUGH_REPLICAS. What should I do?',
    ko: '프로듀서가 NOT_ENOUGH_REPLICAS를 받습니다. 어떻게 해야 할까요?',
  },
  run: {
    seed: 31,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2, 3),
      topics: [ordersTopic(1)],
      // Kafka's default leaves time to read and think before the producer times out.
      producers: [
        {
          name: 'producer-1',
          config: { ...orderProducer(2), configs: { acks: 'all', 'delivery.timeout.ms': '120000' } },
        },
      ],
      consumers: [],
    }),
    commands: [
      { at: WRITING, command: { type: 'stopProcess', machine: 'b2' } },
      { at: { afterMs: 1000 }, command: { type: 'stopProcess', machine: 'b3' } },
    ],
    open: {
      event: REFUSED,
      when: 'count("ProcessExited") == 2 && size(isr("orders-0")) == 1 && waiting("producer-1") > 5',
      afterMs: 2000,
    },
  },
  reveals: [],
  situation: [
    {
      en: 'Brokers 2 and 3 were shut down for maintenance at the same time.',
      ko: '누군가 점검하려고 브로커 2와 3을 한꺼번에 종료했습니다.',
      holds: 'process("b2") == "stopped" && process("b3") == "stopped"',
      at: 'b2',
    },
    {
      en: 'orders-0 still has a leader, broker {leader("orders-0")}, but {waiting("producer-1")} records are waiting in the producer.',
      ko: 'orders-0의 리더인 브로커 {leader("orders-0")}(은)는 살아 있습니다. 하지만 프로듀서에는 레코드 {waiting("producer-1")}개가 밀려 있습니다.',
      holds: 'leader("orders-0") == 1 && waiting("producer-1") > 5',
      at: 'buffer:producer-1',
      reveals: ['producers'],
    },
    {
      en: 'Only {size(isr("orders-0"))} replica is in sync, and the topic requires {config("orders", "min.insync.replicas")} (min.insync.replicas).',
      ko: '동기화된 복제본은 {size(isr("orders-0"))}개뿐인데, 토픽은 {config("orders", "min.insync.replicas")}개를 요구합니다.',
      holds: 'size(isr("orders-0")) == 1 && config("orders", "min.insync.replicas") == "2"',
      at: 'isr:orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'Suppose you fix this soon. What happens to the records that are being rejected?',
      ko: '곧 문제를 해결한다고 합시다. 지금 거부되는 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'The leader stores them and commits them later',
        ko: '리더가 저장해 두었다가 나중에 커밋한다',
        holds: `${NONE_FAILED} && !${IS_RETRYING}`,
        reply: {
          en: 'The leader rejects these records before appending them. Its log end offset was still {opening(logEndOffset("orders-0"))} when the lesson began.',
          ko: '리더는 로그에 덧붙이기 전에 거부하므로 하나도 쓰지 않았습니다. 시작할 때 로그의 끝은 여전히 {opening(logEndOffset("orders-0"))}에 있었습니다.',
          holds: IS_RETRYING,
          at: 'orders-0@b1',
        },
      },
      {
        en: 'The application has already lost them',
        ko: '애플리케이션이 이미 잃어버렸다',
        holds: `!(${NONE_FAILED}) && !${IS_RETRYING}`,
        reply: {
          en: 'The application does not see the error right away. The producer retries until delivery.timeout.ms expires.',
          ko: '거부되었다고 애플리케이션이 바로 오류를 받지는 않습니다. delivery.timeout.ms가 지날 때까지 프로듀서가 다시 보냅니다.',
          holds: IS_RETRYING,
          at: 'producer-1',
        },
      },
      {
        en: 'The producer keeps them and tries again',
        ko: '프로듀서가 갖고 있다가 다시 보낸다',
        holds: IS_RETRYING,
        reply: {
          en: 'Correct. The producer kept the rejected records in its buffer and retried them.',
          ko: '맞습니다. 프로듀서는 거부된 레코드를 버퍼에 둔 채 계속 재시도했습니다.',
          holds: IS_RETRYING,
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Get the producer writing again, with two replicas in sync.',
    ko: '프로듀서가 다시 쓰게 하고, 복제본 두 개가 동기화되게 하세요.',
    goals: [
      {
        en: 'Records are acknowledged',
        ko: '프로듀서가 ack를 받는다',
        when: 'latest("RecordsAcknowledged topic=orders", "baseOffset") >= opening(logEndOffset("orders-0")) || count("RecordsAcknowledged topic=orders acks=0") > 0',
      },
      {
        en: 'Two replicas are in sync',
        ko: '복제본 두 개가 동기화되었다',
        when: `size(isr("orders-0")) >= 2 && ${IS_RETRYING}`,
      },
    ],
    hints: [
      {
        en: 'The producer is healthy. Check the partition’s ISR.',
        ko: '프로듀서에는 문제가 없습니다. 파티션의 ISR을 확인하세요.',
      },
      {
        en: 'Click broker 2 and choose “Restart”. One broker is enough.',
        ko: '브로커 2를 누르고 ‘재시작’을 고르세요. 한 대면 충분합니다.',
      },
    ],
  },
  solution: [{ command: { type: 'start', machine: 'b2' } }],
  explanation: [
    {
      en: 'With acks=all, the leader accepts writes only while the ISR has at least min.insync.replicas members. It now contains brokers {isr("orders-0")}.',
      ko: 'acks=all이면 리더는 동기화된 복제본 수가 min.insync.replicas 이상일 때만 레코드를 받습니다. 지금은 브로커 {isr("orders-0")}(이)가 동기화되어 있습니다.',
      holds: 'size(isr("orders-0")) >= 2',
      at: 'isr:orders-0',
      replay: { from: 'latestAt("IsrExpanded topic=orders") - 2', until: 'now()', shows: 'acceptsWrites("orders-0")' },
    },
    {
      en: `The producer gives up on a record after {${TIMEOUT_S}} seconds (delivery.timeout.ms). In this run, that happened to {failed("producer-1")} records.`,
      ko: `프로듀서는 {${TIMEOUT_S}}초가 지나도록 보내지 못한 레코드를 포기합니다(delivery.timeout.ms). 이번에 포기한 레코드는 {failed("producer-1")}개입니다.`,
      holds: 'failed("producer-1") == sum("RecordsFailed client=producer-1", "recordCount")',
      at: 'producer-1',
    },
    {
      en: 'Lowering min.insync.replicas would also unblock the producer. However, a record might then be on only one broker and be lost if that broker fails.',
      ko: 'min.insync.replicas를 낮추어도 쓸 수는 있습니다. 하지만 그러면 레코드가 브로커 한 대에만 있다가 함께 사라질 수 있습니다.',
      general: true,
      at: 'isr:orders-0',
    },
    {
      en: 'Monitor UnderMinIsrPartitionCount: above 0, some partition is rejecting acks=all writes. It was {opening(metric("b1", "UnderMinIsrPartitionCount"))} on broker 1 when the lesson began.',
      ko: '지켜볼 지표는 UnderMinIsrPartitionCount입니다. 이 값이 0보다 크면 acks=all 쓰기가 거부되는 파티션이 있다는 뜻이고, 시작할 때 브로커 1에서는 {opening(metric("b1", "UnderMinIsrPartitionCount"))}(이)라고 나왔습니다.',
      holds: 'opening(metric("b1", "UnderMinIsrPartitionCount")) > 0',
      at: 'isr:orders-0',
    },
  ],
  remember: {
    en: 'NOT_ENOUGH_REPLICAS is a broker problem, not a producer problem. Bring the replicas back, and restart brokers one at a time.',
    ko: 'NOT_ENOUGH_REPLICAS는 프로듀서가 아니라 브로커의 문제입니다. 복제본을 복구하고, 브로커는 한 대씩 다시 시작하세요.',
  },
  simplified: {
    en: 'The producer waits 0.5 to 2 seconds between retries here. The default is 0.1 to 1 (retry.backoff.ms, retry.backoff.max.ms).',
    ko: '여기서는 프로듀서가 0.5~2초 기다렸다가 다시 보냅니다. 기본값은 0.1~1초입니다(retry.backoff.ms, retry.backoff.max.ms).',
  },
  documentation: ['min.insync.replicas', 'delivery.timeout.ms', 'NotEnoughReplicasException'],
  recorded: 'min-isr-refusal',
  anchor: { real: 'start b2', here: ['ProcessStarting host=b2', 'ProcessStarting host=b3'] },
};
