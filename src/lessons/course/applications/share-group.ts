import type { Lesson } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { member } from '../clusters/orders.ts';
import { HOLDERS, packer, packingRun, SHARE_LESSON } from '../clusters/share-group.ts';

const PROCESSING_MS = 4000;
const BILLING = member({ 'max.poll.records': '1' }, { processingMs: PROCESSING_MS });
const NEW_MEMBER_WORKS = 'count("ShareRecordsChanged cause=accept clientId=consumer-4") > 0';
const ITS_FIRST = 'first("ShareRecordsChanged cause=fetch clientId=consumer-4", "firstOffset")';
const FIRST_LOCK = {
  until: 'firstAt("ShareRecordsChanged cause=fetch clientId=consumer-4") + 1',
  shows: `has(${HOLDERS}, "consumer-4")`,
} as const;

export const shareGroup: Lesson = {
  ...SHARE_LESSON,
  id: 'share-group',
  title: {
    en: 'A second kind of group',
    ko: '또 다른 종류의 그룹',
  },
  question: {
    en: 'How does a share group differ from a consumer group?',
    ko: '공유 그룹은 컨슈머 그룹과 무엇이 다를까요?',
  },
  run: {
    seed: 71,
    ...packingRun(cityOrders(0.35), [packer(PROCESSING_MS)], [BILLING, BILLING]),
    open: {
      when: 'idle("billing") == 1 && shareLag("packing", "orders-0") >= 3 && shareStartOffset("packing", "orders-0") > 0 && unprocessed("consumer-3") > 0',
    },
  },
  showsCode: ['consumer-3', 'consumer-1'],
  situation: [
    {
      en: 'The shop takes orders faster than it can bill or pack them. A second member did not help the consumer group billing, because only one member can own this partition.',
      ko: '주문이 청구하고 포장하는 속도보다 빨리 들어옵니다. 컨슈머 그룹 billing에 멤버를 하나 더 넣어 봤지만 소용없었습니다. 이 파티션은 한 멤버만 맡을 수 있습니다.',
      holds: 'members("billing") == 2 && idle("billing") == 1',
      at: 'group:billing',
    },
    {
      en: 'packing reads the same orders, but it is a share group, which is new in Kafka 4. The leader tracks a state for each of its records.',
      ko: 'packing도 같은 주문을 읽지만, Kafka 4에 새로 생긴 공유 그룹입니다. 리더는 이 그룹의 레코드마다 상태를 관리합니다.',
      holds: `size(${HOLDERS}) == 1`,
      at: 'group:packing',
    },
  ],
  prediction: {
    question: {
      en: 'consumer-4 joins the share group. Which records does it get?',
      ko: 'consumer-4가 공유 그룹에 참여합니다. 어떤 레코드를 받을까요?',
    },
    answers: [
      {
        en: 'None until the other member leaves',
        ko: '기존 멤버가 나가야 받는다',
        holds: `!(${NEW_MEMBER_WORKS})`,
        reply: {
          en: 'That is the rule of a consumer group. The share group assigned the partition to both members.',
          ko: '그것은 컨슈머 그룹의 규칙입니다. 공유 그룹은 파티션을 두 멤버 모두에게 할당했습니다.',
          holds: NEW_MEMBER_WORKS,
          at: 'consumer-4',
        },
      },
      {
        en: 'Waiting ones that no other member holds',
        ko: '다른 멤버가 잡지 않은 대기 레코드를 받는다',
        holds: `${NEW_MEMBER_WORKS} && ${ITS_FIRST} > 0`,
        reply: {
          en: 'Correct. The leader locked the next available record for whichever member fetched.',
          ko: '맞습니다. 리더는 요청한 멤버에게 다음 전달 가능한 레코드를 잠가서 주었습니다.',
          holds: NEW_MEMBER_WORKS,
          at: 'orders-0',
        },
      },
      {
        en: 'All of them, starting at offset 0',
        ko: '오프셋 0부터 레코드를 모두 받는다',
        holds: `${ITS_FIRST} == 0`,
        reply: {
          en: 'The members divide the work. A record that one has acknowledged is not delivered to the others.',
          ko: '멤버들은 일을 나눕니다. 한 멤버가 처리를 확인한 레코드는 다른 멤버에게 전달되지 않습니다.',
          holds: `${ITS_FIRST} > 0`,
          at: 'orders-0',
        },
      },
    ],
    replay: FIRST_LOCK,
  },
  task: {
    en: 'Get two orders of this one partition packed at the same time. Watch the states under the records.',
    ko: '이 파티션 하나에서 주문 두 건이 동시에 포장되게 하세요. 레코드 아래의 상태를 지켜보세요.',
    showsActions: true,
    goals: [
      {
        en: 'Two members hold records of one partition',
        ko: '두 멤버가 한 파티션의 레코드를 잡고 있다',
        when: `size(${HOLDERS}) >= 2`,
      },
      {
        en: 'consumer-4 acknowledges a record',
        ko: 'consumer-4가 레코드 처리를 확인한다',
        when: NEW_MEMBER_WORKS,
      },
    ],
    deadEnds: [
      {
        en: 'consumer-4 joined a consumer group. Add it to the share group packing instead.',
        ko: 'consumer-4가 컨슈머 그룹에 참여했습니다. 공유 그룹 packing에 추가하세요.',
        when: 'count("GroupJoining host=consumer-4") > 0',
      },
    ],
    hints: [
      {
        en: 'A new member needs a few seconds to join and get its assignment.',
        ko: '새 멤버가 참여해 할당을 받기까지 몇 초가 걸립니다.',
      },
      {
        en: 'Press “Add consumer-4”.',
        ko: '‘consumer-4 추가’를 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: {
        en: 'Add consumer-4',
        ko: 'consumer-4 추가',
      },
      when: 'count("ProcessStarting host=consumer-4") == 0',
      command: { type: 'addShareConsumer', name: 'consumer-4', config: packer(PROCESSING_MS) },
    },
  ],
  explanation: [
    {
      en: `consumer-4 fetched, and acquired offset {${ITS_FIRST}}: the leader locked that record for it. While the lock lasts, other members get other records.`,
      ko: `consumer-4는 Fetch 요청으로 오프셋 {${ITS_FIRST}}(을)를 획득했습니다. 리더가 그 레코드를 이 멤버 몫으로 잠갔다는 뜻입니다. 잠겨 있는 동안 다른 멤버는 다른 레코드를 받습니다.`,
      holds: NEW_MEMBER_WORKS,
      at: `record:orders-0#{${ITS_FIRST}}`,
      replay: FIRST_LOCK,
    },
    {
      en: 'A member acknowledges each finished record, instead of committing an offset. The group’s start offset marks the oldest unfinished one. Finished records stay in the log, so other groups can still read them.',
      ko: '멤버는 오프셋을 커밋하는 대신 끝낸 레코드마다 확인 응답을 보냅니다. 그룹의 시작 오프셋은 아직 끝나지 않은 가장 오래된 레코드를 가리킵니다. 끝난 레코드도 로그에 남으므로 다른 그룹이 읽을 수 있습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A share group can use more consumers than partitions. Choose it for jobs that do not depend on each other.',
    ko: '공유 그룹은 파티션보다 많은 컨슈머를 쓸 수 있습니다. 서로 독립적인 작업에 사용하세요.',
  },
  production: {
    en: 'Use KafkaShareConsumer with Kafka 4.2 or later. A new share group starts at the end of the log. If it must process older records, set the group config below before its first member joins.',
    ko: 'Kafka 4.2 이상에서 KafkaShareConsumer를 쓰세요. 새 공유 그룹은 로그 끝에서 시작합니다. 이전 레코드도 처리해야 한다면 첫 멤버가 들어오기 전에 아래 그룹 설정을 바꾸세요.',
    configs: [{ of: 'group', name: 'share.auto.offset.reset', value: 'earliest', default: 'latest' }],
    commands: ['kafka-share-groups.sh --bootstrap-server localhost:9092 --describe --group packing'],
    link: '42/configuration/group-configs/#groupconfigs_share.auto.offset.reset',
  },
  simplified: {
    en: 'These consumers take one record at a time. By default, a fetch acquires whole batches.',
    ko: '이 컨슈머들은 레코드를 하나씩 가져갑니다. 기본 설정에서는 배치 단위로 획득합니다.',
  },
  documentation: ['KIP-932', 'KafkaShareConsumer', 'share.acquire.mode'],
};
