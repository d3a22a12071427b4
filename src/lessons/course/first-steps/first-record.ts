import { manualProducer, oneBroker } from '../../../scenario/format/building-blocks.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { send } from '../../format/moves.ts';

export const firstRecord: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'first-record',
  title: {
    en: 'Your first message',
    ko: '첫 메시지 보내기',
  },
  question: {
    en: 'What is Kafka for, and where does a message go?',
    ko: '카프카는 왜 필요하고, 메시지는 어디로 갈까요?',
  },
  run: {
    seed: 1,
    cluster: oneBroker({
      mode: 'kraft',
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [],
    }),
    commands: [],
    open: { event: 'BecameLeader', afterMs: 4000 },
  },
  look: { stage: 'partitions' },
  reveals: [],
  assumes: [],
  situation: [
    {
      en: 'A shop’s checkout calls billing and shipping for every order. When either is down, nobody can order. Kafka solves this: checkout writes each order to a log, a list that grows at its end, and the others read it when they can.',
      ko: '쇼핑몰의 주문 서비스는 주문마다 청구 서비스와 배송 서비스를 호출합니다. 둘 중 하나만 멈춰도 주문을 받을 수 없습니다. 카프카를 쓰면 주문을 로그에 적어 두고, 다른 서비스는 여유가 될 때 읽어 갑니다. 로그는 끝에만 덧붙이는 목록입니다.',
      general: true,
      at: 'orders-0',
      teaches: ['log'],
    },
    {
      en: 'A program that sends messages to Kafka is a producer. Kafka stores each message as a record, and numbers it. That number is the record’s offset.',
      ko: '카프카에 메시지를 보내는 프로그램을 프로듀서라고 합니다. 카프카는 메시지 하나를 레코드 하나로 저장하고 번호를 붙입니다. 이 번호가 오프셋입니다.',
      general: true,
      at: 'producer-1',
      reveals: ['producers'],
      teaches: ['producer', 'record', 'offset'],
    },
  ],
  task: {
    en: 'You are the checkout. Send two orders of your own, and watch where each one goes.',
    ko: '주문 서비스가 되어 주문 두 건을 보내고, 각각 어디에 놓이는지 보세요.',
    goals: [
      {
        en: 'The log has your first record',
        ko: '로그에 첫 레코드가 있다',
        when: 'logEndOffset("orders-0") >= 1',
      },
      {
        en: 'The log has a second record',
        ko: '로그에 두 번째 레코드가 있다',
        when: 'logEndOffset("orders-0") >= 2 && waiting("producer-1") == 0',
      },
    ],
    hints: [
      {
        en: 'Any text will do. Kafka does not care what a message says.',
        ko: '아무 글이나 좋습니다. 카프카는 메시지의 내용을 따지지 않습니다.',
      },
      {
        en: 'Type a message in the producer’s box, and press “Send”. Then do it again.',
        ko: '프로듀서의 입력란에 메시지를 쓰고 ‘보내기’를 누르세요. 그다음 한 번 더 보내세요.',
      },
    ],
  },
  solution: [send('one coffee'), { ...send('two teas'), when: 'logEndOffset("orders-0") >= 1' }],
  explanation: [
    {
      en: 'The log was empty, so your first message became the record at offset 0. Offsets count from 0.',
      ko: '로그가 비어 있었으므로 첫 메시지는 오프셋 0의 레코드가 되었습니다. 오프셋은 0부터 셉니다.',
      holds: 'logEndOffset("orders-0") >= 1',
      at: 'record:orders-0#0',
      replay: {
        from: 'firstAt("RecordsAppended topic=orders") - 0.5',
        until: 'firstAt("RecordsAppended topic=orders")',
        shows: 'logEndOffset("orders-0") == 1',
      },
    },
    {
      en: 'The next one went behind it, to offset 1. A new record always goes to the end, and never replaces an earlier one. Both now wait to be read.',
      ko: '다음 메시지는 그 뒤의 오프셋 1에 놓였습니다. 새 레코드는 언제나 맨 뒤에 붙고, 앞의 레코드를 덮어쓰지 않습니다. 이제 두 레코드 모두 누군가 읽어 가기를 기다립니다.',
      holds: 'logEndOffset("orders-0") >= 2',
      at: 'record:orders-0#1',
      replay: {
        from: 'firstAt("RecordsAppended topic=orders baseOffset=1") - 0.5',
        until: 'firstAt("RecordsAppended topic=orders baseOffset=1")',
        shows: 'logEndOffset("orders-0") == 2',
      },
    },
  ],
  remember: {
    en: 'A producer appends records to a log. It does not need to know who will read them, or when.',
    ko: '프로듀서는 로그에 레코드를 덧붙입니다. 누가 언제 읽을지는 몰라도 됩니다.',
  },
  production: {
    en: 'Use Kafka when several services need the same events, and none of them should hold up the sender. In Java, this line sends a message to the log named orders.',
    ko: '여러 서비스에 같은 이벤트가 필요하고, 어느 서비스도 보내는 쪽을 붙잡아서는 안 될 때 카프카를 쓰세요. 자바에서는 다음 코드로 orders라는 로그에 메시지를 보냅니다.',
    code: ['producer.send(new ProducerRecord<>(', '    "orders", "one coffee"));'],
    link: '41/getting-started/introduction/',
  },
  simplified: {
    en: 'The network is slowed down so that you can watch. In production, a message arrives within milliseconds.',
    ko: '눈으로 볼 수 있도록 네트워크를 느리게 했습니다. 운영 환경에서는 메시지가 몇 밀리초 만에 도착합니다.',
  },
  documentation: ['Introduction', 'Quick Start'],
};
