import type { Lesson } from '../../format/lesson.ts';
import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { isRunning } from '../../format/conditions.ts';
import { APPLICATION_LESSON, ordersCluster } from '../clusters/orders.ts';
import type { Command } from '../../../engine/world/command.ts';

const price = (key: string, value: string | null): Command => ({
  type: 'produce',
  client: 'producer-1',
  topic: 'prices',
  partition: null,
  key,
  value,
});

const hasValue = (value: string): string => `has(values("prices-0"), "${value}")`;
const IS_COMPACTED = `!${hasValue('$10')}`;
const HAS_TOMBSTONE = 'has(tombstones("prices-0"), "tokyo")';
const NEWEST_AT = 'offsetOf("prices-0", "$12")';

export const compaction: Lesson = {
  ...APPLICATION_LESSON,
  id: 'compaction',
  title: { en: 'Compaction and tombstones', ko: '컴팩션과 툼스톤' },
  question: {
    en: 'How do I keep only the latest value of each key?',
    ko: '키마다 최신 값만 남기려면 어떻게 할까요?',
  },
  run: {
    seed: 59,
    cluster: ordersCluster(1, manualProducer('prices', { acks: 'all' }), [], {
      topics: [
        {
          topic: 'prices',
          partitionCount: 1,
          replicationFactor: 1,
          configs: {
            'cleanup.policy': 'compact',
            'segment.ms': '500',
            'min.cleanable.dirty.ratio': '0.01',
            'delete.retention.ms': '86400000',
          },
        },
      ],
    }),
    cues: { ready: { when: 'count("BecameLeader topic=prices") > 0', afterMs: 3000 } },
    commands: [price('seoul', '$10'), price('tokyo', '$20'), price('seoul', '$12')].map((command) => ({
      at: 'ready',
      command,
    })),
    open: { when: 'acknowledged("producer-1") == 3', afterMs: 1000 },
  },
  reveals: ['producers'],
  situation: [
    {
      en: 'Checkout needs each city’s current delivery price, however old it is. So prices uses compaction, which removes a record only once its key has a newer one. The price for seoul went from $10 to $12.',
      ko: '결제 화면에는 아무리 오래전에 정했더라도 도시별 현재 배송비가 필요합니다. 그래서 prices는 같은 키의 새 레코드가 있을 때만 이전 것을 지우는 컴팩션을 씁니다. seoul의 배송비는 $10에서 $12로 바뀌었습니다.',
      holds: 'values("prices-0") == ["$10", "$20", "$12"]',
      at: 'prices-0',
    },
    {
      en: 'Both are still there, because compaction never touches the active segment, the one being written. Here, the next record will start a new segment.',
      ko: '컴팩션은 기록 중인 액티브 세그먼트를 건드리지 않으므로 아직 둘 다 남아 있습니다. 여기서는 다음 레코드가 새 세그먼트를 시작합니다.',
      holds: 'segments("prices-0", 1) == 1',
      at: 'prices-0',
    },
  ],
  prediction: {
    question: {
      en: `The $12 record is at offset {${NEWEST_AT}}. Where is it after compaction?`,
      ko: `$12 레코드는 오프셋 {${NEWEST_AT}}에 있습니다. 컴팩션 후에는 어디에 있을까요?`,
    },
    answers: [
      {
        en: 'At offset 0, because it overwrites the old price',
        ko: '예전 가격을 덮어쓰므로 오프셋 0',
        holds: `${NEWEST_AT} == 0`,
        reply: {
          en: 'Kafka never updates a record in place. It removed the old price and left offset 0 empty.',
          ko: '카프카는 레코드를 제자리에서 고치지 않습니다. 예전 가격을 지우고 오프셋 0은 비워 두었습니다.',
          holds: IS_COMPACTED,
          at: 'record:prices-0#0',
        },
      },
      {
        en: 'At offset 1, because the records close the gap',
        ko: '빈자리만큼 당겨지므로 오프셋 1',
        holds: `${NEWEST_AT} == 1`,
        reply: {
          en: 'Renumbering would make every committed offset wrong. The gaps remain, and consumers pass over them.',
          ko: '번호를 다시 매기면 커밋된 오프셋이 모두 어긋납니다. 빈자리는 그대로 남고 컨슈머는 그냥 지나갑니다.',
          holds: IS_COMPACTED,
          at: 'prices-0',
        },
      },
      {
        en: `At offset {${NEWEST_AT}}, because the gap stays`,
        ko: `빈자리가 남으므로 오프셋 {${NEWEST_AT}}`,
        holds: `${NEWEST_AT} == opening(${NEWEST_AT})`,
        reply: {
          en: 'Correct. Compaction removes records, but never changes the offsets or order of the others.',
          ko: '맞습니다. 컴팩션은 레코드를 지울 뿐 남은 레코드의 오프셋과 순서는 바꾸지 않습니다.',
          holds: `${NEWEST_AT} == opening(${NEWEST_AT})`,
          at: 'prices-0',
        },
      },
    ],
  },
  task: {
    en: 'The shop stops delivering to tokyo. Get its price, and the old one for seoul, out of the log. A record with a null value, called a tombstone, deletes its key.',
    ko: 'tokyo 배송을 중단합니다. tokyo의 가격과 seoul의 예전 가격을 로그에서 없애세요. 값이 null인 레코드, 곧 툼스톤을 보내면 그 키가 삭제됩니다.',
    showsActions: true,
    goals: [
      { en: 'The old price for seoul is removed', ko: 'seoul의 예전 가격이 지워진다', when: IS_COMPACTED },
      {
        en: 'The tombstone removes the price for tokyo',
        ko: '툼스톤이 tokyo의 가격을 지운다',
        when: `${HAS_TOMBSTONE} && !${hasValue('$20')} && ${hasValue('$12')}`,
      },
    ],
    deadEnds: [
      {
        en: 'A newer record for seoul has replaced the one that you made a prediction about. Use another key.',
        ko: 'seoul의 새 레코드 때문에 예측 대상인 레코드가 지워졌습니다. 다른 키를 쓰세요.',
        when: `${isRunning('b1')} && size(values("prices-0")) > 0 && !${hasValue('$12')}`,
      },
    ],
    hints: [
      {
        en: 'A tombstone removes nothing while it is in the active segment.',
        ko: '툼스톤은 액티브 세그먼트에 있는 동안에는 아무것도 지우지 않습니다.',
      },
      {
        en: 'Press “Send a tombstone for tokyo”. After the first compaction, press “Send a price for cairo”.',
        ko: '‘tokyo 툼스톤 보내기’를 누르세요. 첫 컴팩션이 끝나면 ‘cairo 가격 보내기’를 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Send a tombstone for tokyo', ko: 'tokyo 툼스톤 보내기' },
      when: `!${HAS_TOMBSTONE}`,
      command: price('tokyo', null),
    },
    {
      button: { en: 'Send a price for cairo', ko: 'cairo 가격 보내기' },
      when: `${HAS_TOMBSTONE} && ${IS_COMPACTED} && quiet("RecordsAppended topic=prices") > 1`,
      command: price('cairo', '$30'),
    },
  ],
  explanation: [
    {
      en: 'Your record closed the first segment, and compaction removed $10 from it. Offset 0 is now a gap, and $12 has not moved.',
      ko: '새 레코드가 들어와 첫 세그먼트가 닫히자 컴팩션이 $10을 지웠습니다. 오프셋 0은 빈자리가 되었고 $12는 제자리에 있습니다.',
      holds: IS_COMPACTED,
      at: 'record:prices-0#0',
      replay: { until: 'firstAt("LogCleaned topic=prices") + 0.1', shows: `${IS_COMPACTED} && ${NEWEST_AT} == 2` },
    },
    {
      en: 'Once the tombstone’s own segment was closed, compaction removed the price for tokyo. The tombstone stays for delete.retention.ms, so that consumers learn of the deletion. A later compaction removes it too.',
      ko: '툼스톤이 든 세그먼트까지 닫히자 컴팩션이 tokyo의 가격을 지웠습니다. 툼스톤은 컨슈머가 삭제 사실을 알 수 있도록 delete.retention.ms 동안 남았다가 그 뒤의 컴팩션에서 지워집니다.',
      holds: HAS_TOMBSTONE,
      at: 'prices-0',
      replay: { until: 'now()', shows: `${HAS_TOMBSTONE} && !${hasValue('$20')}` },
    },
    {
      en: 'A consumer that reads from the start still ends up with the latest price for each key. It may see older ones first, because compaction runs in the background.',
      ko: '처음부터 읽는 컨슈머는 결국 키마다 최신 가격을 얻습니다. 컴팩션은 백그라운드에서 돌기 때문에 그 전에 예전 가격을 볼 수도 있습니다.',
      general: true,
      at: 'prices-0',
    },
  ],
  remember: {
    en: 'A compacted topic keeps at least the latest value of each key. To delete a key, send it with a null value.',
    ko: '컴팩션 토픽은 키마다 적어도 최신 값을 보존합니다. 키를 삭제하려면 값을 null로 보내세요.',
  },
  production: {
    en: 'Compact topics that hold current state, such as prices or addresses, and give every record a key. A consumer that rebuilds that state must reach the end within delete.retention.ms, or it can miss a deletion.',
    ko: '가격이나 주소처럼 현재 상태를 담는 토픽에 컴팩션을 쓰고 모든 레코드에 키를 붙이세요. 상태를 처음부터 다시 만드는 컨슈머는 delete.retention.ms 안에 끝까지 읽어야 삭제를 놓치지 않습니다.',
    configs: [
      { of: 'topic', name: 'cleanup.policy', value: 'compact', default: 'delete' },
      { of: 'topic', name: 'delete.retention.ms', default: '86400000' },
    ],
    code: ['producer.send(new ProducerRecord<>("prices", "tokyo", null));'],
    link: '41/configuration/topic-configs/#topicconfigs_cleanup.policy',
  },
  simplified: {
    en: 'Segments close almost at once here. By default that takes 7 days or 1 GiB, and compaction waits until half of the log is uncompacted.',
    ko: '여기서는 세그먼트가 거의 바로 닫힙니다. 기본값으로는 7일이나 1 GiB가 되어야 닫히고, 정리하지 않은 부분이 로그의 절반을 넘어야 컴팩션을 합니다.',
  },
  documentation: ['Design: Log Compaction', 'cleanup.policy', 'delete.retention.ms', 'min.cleanable.dirty.ratio'],
};
