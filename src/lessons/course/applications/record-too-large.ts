import { cityOrders } from '../../format/city-orders.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { ordersCluster } from '../clusters/orders.ts';

const RAISE_LIMIT =
  'kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders --add-config max.message.bytes=4000';

export const recordTooLarge: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'record-too-large',
  title: { en: 'A record that is too large', ko: '너무 큰 레코드' },
  question: { en: 'How do I fix a RecordTooLargeException?', ko: 'RecordTooLargeException은 어떻게 해결할까요?' },
  run: {
    seed: 82,
    cluster: ordersCluster(1, cityOrders(0.3, { configs: { 'max.request.size': '2000' } }), [], {
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: { 'max.message.bytes': '2000' } }],
    }),
    commands: [],
    open: { event: 'RecordsAcknowledged', afterMs: 4000 },
  },
  reveals: ['producers'],
  showsCode: ['producer-1'],
  script: [
    {
      kind: 'caption',
      at: {},
      pauses: true,
      text: {
        en: 'Today’s release attaches a receipt to each order, which makes the record 3,000 bytes long. It worked on the developer’s laptop, and now it goes live.',
        ko: '오늘 배포부터 주문마다 영수증을 첨부해 레코드가 3,000바이트가 됩니다. 개발자 노트북에서는 잘 됐고, 이제 운영에 나갑니다.',
      },
      target: 'producer-1',
    },
    {
      kind: 'action',
      at: { afterMs: 100 },
      commands: [{ type: 'alterProducer', client: 'producer-1', workload: { valueBytes: 3000 } }],
    },
    {
      kind: 'caption',
      at: { event: 'RecordsFailed', when: 'count("RequestRefused") == 0' },
      pauses: true,
      text: {
        en: 'The order never left the producer, because it exceeds max.request.size, here 2,000 bytes. The error MESSAGE_TOO_LARGE reaches your Java code as a RecordTooLargeException.',
        ko: '주문이 max.request.size인 2,000바이트를 넘어 전송조차 되지 않았습니다. 화면의 MESSAGE_TOO_LARGE 오류는 자바 코드에 RecordTooLargeException으로 전달됩니다.',
      },
      target: 'producer-1',
    },
    {
      kind: 'question',
      at: { afterMs: 100 },
      text: {
        en: 'You raise max.request.size to 4,000. The topic’s max.message.bytes stays at 2,000. What happens to the next order?',
        ko: 'max.request.size를 4,000으로 올립니다. 토픽의 max.message.bytes는 2,000 그대로입니다. 다음 주문은 어떻게 될까요?',
      },
      answers: [
        { en: 'It fails after one attempt', ko: '한 번 보내고 실패한다' },
        { en: 'It is stored in two smaller pieces', ko: '두 조각으로 나뉘어 저장된다' },
        { en: 'It is retried until it times out', ko: '타임아웃까지 재시도된다' },
      ],
      correct: 0,
      target: 'producer-1',
    },
    {
      kind: 'action',
      at: { afterMs: 100 },
      commands: [{ type: 'alterProducer', client: 'producer-1', configs: { 'max.request.size': '4000' } }],
    },
    {
      kind: 'caption',
      at: {
        event: 'RecordsFailed',
        when: 'count("RequestRefused error=MESSAGE_TOO_LARGE") == 1 && count("ProduceRetried") == 0',
      },
      pauses: true,
      text: {
        en: 'This time the broker rejected it. Kafka never splits a record, and a retry would be just as large, so the producer gave up at once.',
        ko: '이번에는 브로커가 거부했습니다. 카프카는 레코드를 쪼개지 않고 다시 보내도 크기는 같으므로, 프로듀서는 곧바로 포기했습니다.',
      },
      target: 'producer-1',
    },
  ],
  task: {
    en: 'Every order is failing. Get them stored with their receipts, without changing the producer again.',
    ko: '주문이 모두 실패하고 있습니다. 프로듀서는 더 바꾸지 말고, 영수증이 붙은 주문이 저장되게 하세요.',
    allowed: ['admin'],
    showsActions: true,
    goals: [
      {
        en: 'A large order is acknowledged',
        ko: '큰 주문이 ack를 받는다',
        when: 'count("RecordsAcknowledged client=producer-1") > 0',
      },
    ],
    hints: [
      {
        en: 'The topic’s limit applies to a whole batch with its header, so 3,000 is not quite enough.',
        ko: '토픽의 한도는 헤더까지 포함한 배치 전체에 적용되므로 3,000으로는 조금 모자랍니다.',
      },
      { en: `Raise the topic’s limit: \`${RAISE_LIMIT}\``, ko: `토픽의 한도를 올리세요. \`${RAISE_LIMIT}\`` },
    ],
  },
  solution: [{ afterMs: 100, command: { type: 'alterConfig', topic: 'orders', set: { 'max.message.bytes': '4000' } } }],
  remember: {
    en: 'A record must pass two limits: the producer’s before compression, and the topic’s after it.',
    ko: '레코드는 두 한도를 통과해야 합니다. 프로듀서의 한도는 압축 전 크기에, 토픽의 한도는 압축 후 크기에 적용됩니다.',
  },
  production: {
    en: 'Put large files in object storage, and send their address instead. If you must raise the limits, raise the topic’s first and then the producer’s. Send the failed records again yourself, because the producer has dropped them.',
    ko: '큰 파일은 오브젝트 스토리지에 두고 주소만 보내세요. 한도를 꼭 올려야 한다면 토픽, 프로듀서 순으로 올리세요. 이미 실패한 레코드는 프로듀서가 버렸으므로 직접 다시 보내야 합니다.',
    configs: [
      { of: 'producer', name: 'max.request.size', default: '1048576' },
      { of: 'topic', name: 'max.message.bytes', default: '1048588' },
    ],
    logs: ['larger than the max message size the server will accept'],
    link: '41/configuration/topic-configs/#topicconfigs_max.message.bytes',
  },
  simplified: {
    en: 'Both limits start at 2,000 bytes here. By default, each is about 1 MiB.',
    ko: '여기서는 두 한도가 2,000바이트로 시작합니다. 기본값은 둘 다 약 1MiB입니다.',
  },
  documentation: ['max.request.size', 'max.message.bytes', 'message.max.bytes'],
};
