import type { Lesson } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { member } from '../clusters/orders.ts';
import { HOLDERS, packer, packingRun, SHARE_LESSON } from '../clusters/share-group.ts';

const PROCESSING_MS = 4000;
const BILLING = member({ 'max.poll.records': '1' }, { processingMs: PROCESSING_MS });
const NEW_MEMBER_WORKS = 'count("ShareRecordsChanged cause=accept clientId=consumer-4") > 0';
const ITS_FIRST = 'first("ShareRecordsChanged cause=fetch clientId=consumer-4", "firstOffset")';

export const shareGroup: Lesson = {
  ...SHARE_LESSON,
  id: 'share-group',
  title: {
    en: 'Several consumers share one partition',
    ko: '여러 컨슈머가 파티션 하나를 공유하기',
  },
  question: {
    en: 'Can several consumers share one partition?',
    ko: '여러 컨슈머가 파티션 하나를 나눠 읽을 수 있을까요?',
  },
  run: {
    seed: 71,
    ...packingRun(cityOrders(0.35), [packer(PROCESSING_MS)], [BILLING, BILLING]),
    open: {
      when: 'idle("billing") == 1 && shareLag("packing", "orders-0") >= 3 && shareStartOffset("packing", "orders-0") > 0 && unprocessed("consumer-3") > 0',
    },
  },
  situation: [
    {
      en: 'Orders arrive faster than one consumer can process them. The consumer group billing has two members, but only one can own the partition.',
      ko: '주문이 컨슈머 하나가 처리할 수 있는 것보다 빨리 들어옵니다. 컨슈머 그룹 billing에는 멤버가 둘 있지만 파티션은 하나만 맡을 수 있습니다.',
      holds: 'members("billing") == 2 && idle("billing") == 1',
      at: 'group:billing',
    },
    {
      en: 'packing reads the same orders as a share group, which is new in Kafka 4. The leader tracks a state for each of its records.',
      ko: 'packing은 같은 주문을 Kafka 4에 새로 생긴 공유 그룹으로 읽습니다. 리더는 이 그룹의 레코드마다 상태를 관리합니다.',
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
        en: 'None, because the partition is taken',
        ko: '파티션에 주인이 있으므로 아무것도 받지 못한다',
        holds: `!(${NEW_MEMBER_WORKS})`,
        reply: {
          en: 'That is the rule of a consumer group. The share group assigned the partition to both members.',
          ko: '그것은 컨슈머 그룹의 규칙입니다. 공유 그룹은 파티션을 두 멤버 모두에게 할당했습니다.',
          holds: NEW_MEMBER_WORKS,
          at: 'consumer-4',
        },
      },
      {
        en: 'Available records that no other member holds',
        ko: '다른 멤버가 잡고 있지 않은 전달 가능한 레코드',
        holds: `${NEW_MEMBER_WORKS} && ${ITS_FIRST} > 0`,
        reply: {
          en: 'Correct. The leader locked the next available record for whichever member fetched.',
          ko: '맞습니다. 리더는 요청한 멤버에게 다음 전달 가능한 레코드를 잠가서 주었습니다.',
          holds: NEW_MEMBER_WORKS,
          at: 'orders-0',
        },
      },
      {
        en: 'All records, from offset 0',
        ko: '오프셋 0부터 모든 레코드',
        holds: `${ITS_FIRST} == 0`,
        reply: {
          en: 'The members divide the work. A record that one has acknowledged is not delivered to the others.',
          ko: '멤버들은 일을 나눕니다. 한 멤버가 처리를 확인한 레코드는 다른 멤버에게 전달되지 않습니다.',
          holds: `${ITS_FIRST} > 0`,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Add consumer-4 to the share group, and watch the states under the records.',
    ko: '공유 그룹에 consumer-4를 추가하고 레코드 아래의 상태를 지켜보세요.',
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
      en: 'A fetch acquires records: the leader locks them for that member. The member acknowledges each one, instead of committing an offset.',
      ko: '멤버가 레코드를 가져가면 리더가 그 멤버 몫으로 잠급니다. 멤버는 오프셋을 커밋하는 대신 레코드마다 확인 응답을 보냅니다.',
      general: true,
      at: 'group:packing',
    },
    {
      en: 'The start offset moves past the records that are finished. They stay in the log, so other groups can still read them.',
      ko: '시작 오프셋은 처리가 끝난 레코드를 지나 이동합니다. 레코드는 로그에 남으므로 다른 그룹도 읽을 수 있습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A share group can use more consumers than partitions. Choose it for jobs that do not depend on each other.',
    ko: '공유 그룹은 파티션보다 많은 컨슈머를 쓸 수 있습니다. 서로 독립적인 작업에 사용하세요.',
  },
  simplified: {
    en: 'These consumers take one record at a time. By default, a fetch acquires whole batches.',
    ko: '이 컨슈머들은 레코드를 하나씩 가져갑니다. 기본 설정에서는 배치 단위로 획득합니다.',
  },
  documentation: ['KIP-932', 'KafkaShareConsumer', 'share.acquire.mode'],
};
