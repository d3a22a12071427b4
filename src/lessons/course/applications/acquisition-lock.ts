import type { Lesson } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { HOLDERS, packer, packingRun, SHARE_LESSON } from '../clusters/share-group.ts';

const EXPIRY = '"ShareRecordsChanged cause=lockExpired"';
const HAS_EXPIRED = `count(${EXPIRY}) > 0`;
const IS_PROCESSED = `${HAS_EXPIRED} && seconds(${EXPIRY}, "ShareRecordsChanged cause=accept deliveryCount=2") > 0`;
const IS_WORKING = 'unprocessed("consumer-1") > 0';

export const acquisitionLock: Lesson = {
  ...SHARE_LESSON,
  id: 'acquisition-lock',
  title: {
    en: 'A packing station loses power',
    ko: '포장 작업대의 전원이 나가면',
  },
  question: {
    en: 'What happens to a record whose consumer disappears?',
    ko: '컨슈머가 사라지면 처리하던 레코드는 어떻게 될까요?',
  },
  run: {
    seed: 72,
    ...packingRun(cityOrders(0.3), [packer(6000), packer(6000)]),
    open: { when: `size(${HOLDERS}) == 2 && ${IS_WORKING} && processed("consumer-1") > 0` },
  },
  senses: ['idempotentProcessing'],
  showsCode: ['consumer-1'],
  situation: [
    {
      en: 'The warehouse has had power cuts, and you must know what they do to half-packed orders. Both members of packing have acquired one, with a lock of 15 seconds.',
      ko: '창고에 정전이 잦아, 포장하던 주문이 어떻게 되는지 알아야 합니다. packing의 두 멤버가 주문을 하나씩 획득했고 잠금 시간은 15초입니다.',
      holds: `size(${HOLDERS}) == 2`,
      at: 'orders-0',
    },
    {
      en: 'consumer-1 needs 6 seconds for an order, and acknowledges it only afterwards.',
      ko: 'consumer-1은 주문 하나에 6초가 걸리고 처리를 마친 뒤에야 확인 응답을 보냅니다.',
      holds: 'work("consumer-1") == 6000',
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'The machine of consumer-1 loses power. What happens to its record?',
      ko: 'consumer-1의 머신 전원이 꺼집니다. 처리하던 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It goes to consumer-2 right away',
        ko: 'consumer-2가 곧바로 받는다',
        holds: `!(${HAS_EXPIRED})`,
        reply: {
          en: 'A machine without power does not close its connections. The leader could not tell it from a slow one, and kept the lock.',
          ko: '전원이 꺼진 머신은 연결을 닫지 못합니다. 리더는 느린 컨슈머와 구별할 수 없어 잠금을 유지했습니다.',
          holds: HAS_EXPIRED,
          at: 'consumer-1',
        },
      },
      {
        en: 'It counts as delivered and stays unpacked',
        ko: '이미 전달된 것으로 간주되어 포장되지 않고 남는다',
        holds: `!(${IS_PROCESSED})`,
        reply: {
          en: 'A delivery does not finish a record. No acknowledgment came, so it became available again.',
          ko: '전달만으로는 처리가 끝나지 않습니다. 확인 응답이 오지 않아 다시 전달 가능해졌습니다.',
          holds: HAS_EXPIRED,
          at: 'orders-0',
        },
      },
      {
        en: 'It goes to consumer-2 after a delay',
        ko: 'consumer-2가 얼마 뒤에 받는다',
        holds: IS_PROCESSED,
        reply: {
          en: 'Correct. The leader took it back when the lock expired, and its second delivery succeeded.',
          ko: '맞습니다. 잠금이 만료되자 리더가 회수했고 두 번째 전달에서 처리되었습니다.',
          holds: IS_PROCESSED,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Make consumer-1 disappear in the middle of an order, without closing its connection. Find out whether that order gets packed.',
    ko: '주문을 처리하던 consumer-1이 연결도 닫지 못하고 사라지게 하세요. 그 주문이 포장되는지 확인하세요.',
    showsActions: true,
    goals: [
      {
        en: 'The lock expires',
        ko: '잠금이 만료된다',
        when: HAS_EXPIRED,
      },
      {
        en: 'The second delivery is acknowledged',
        ko: '두 번째 전달에서 처리가 확인된다',
        when: IS_PROCESSED,
      },
    ],
    deadEnds: [
      {
        en: 'consumer-1 holds no lock that could expire. A process that ends gives its records back, so cut its power while it works.',
        ko: 'consumer-1에는 만료될 잠금이 없습니다. 프로세스가 종료되면 레코드가 반환되므로 처리하는 동안 전원을 끄세요.',
        when: `process("consumer-1") != "running" && !has(${HOLDERS}, "consumer-1") && !(${HAS_EXPIRED})`,
      },
    ],
    hints: [
      {
        en: 'The ring under an acquired record shows how long its lock lasts.',
        ko: '획득된 레코드 아래의 고리가 남은 잠금 시간을 보여 줍니다.',
      },
      {
        en: 'Press “Power off consumer-1”, and wait for the countdown.',
        ko: '‘consumer-1 전원 끄기’를 누르고 잠금이 끝나기를 기다리세요.',
      },
    ],
  },
  solution: [
    {
      button: {
        en: 'Power off consumer-1',
        ko: 'consumer-1 전원 끄기',
      },
      when: IS_WORKING,
      command: { type: 'powerOff', machine: 'consumer-1' },
    },
  ],
  explanation: [
    {
      en: 'The leader heard nothing from consumer-1, so its record stayed locked. Only that record had to wait. Had just the process been killed, its connection would have closed and released the record at once.',
      ko: '리더는 consumer-1에게서 아무 소식도 받지 못해 그 레코드를 계속 잠가 두었습니다. 기다린 것은 그 레코드뿐입니다. 프로세스만 강제 종료됐다면 연결이 닫히면서 레코드가 곧바로 반환됐을 것입니다.',
      holds: `${HAS_EXPIRED} && process("consumer-1") != "running"`,
      at: `record:orders-0#{first(${EXPIRY}, "firstOffset")}`,
      replay: { until: `firstAt(${EXPIRY}) - 1`, shows: `has(${HOLDERS}, "consumer-1")` },
    },
    {
      en: 'When the lock expired, the record became available again. The next fetch acquired it for a second delivery, without any rebalance.',
      ko: '잠금이 만료되자 레코드는 다시 전달 가능해졌습니다. 리밸런싱 없이 다음 Fetch 요청이 이를 획득해 두 번째로 전달됐습니다.',
      holds: IS_PROCESSED,
      at: `record:orders-0#{first(${EXPIRY}, "firstOffset")}`,
      replay: {
        from: `firstAt(${EXPIRY}) - 1`,
        until: `firstAt("ShareRecordsChanged cause=fetch deliveryCount=2", firstAt(${EXPIRY})) + 1`,
        shows: `deliveryCount("packing", "orders-0", first(${EXPIRY}, "firstOffset")) == 2`,
      },
    },
    {
      en: 'A lock also expires on a consumer that is merely slow, unless it renews the lock. Two members can then process the same record.',
      ko: '느리기만 한 컨슈머도 잠금을 연장하지 않으면 잠금을 잃습니다. 그러면 두 멤버가 같은 레코드를 처리할 수 있습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A share group can deliver a record more than once. Make processing idempotent, and shorter than the lock.',
    ko: '공유 그룹은 레코드를 여러 번 전달할 수 있습니다. 처리는 멱등하게 만들고 잠금 시간 안에 끝내세요.',
  },
  production: {
    en: 'Make the lock longer than the work on all the records of one poll(). A longer lock also delays the recovery from a power cut. Store the id of each finished order, so that a second delivery packs no second parcel.',
    ko: '잠금 시간은 poll() 한 번으로 받은 레코드를 모두 처리하는 시간보다 길게 잡으세요. 다만 길수록 정전 뒤의 복구도 늦어집니다. 끝낸 주문의 ID를 저장해 두어 다시 전달돼도 두 번 포장하지 않게 하세요.',
    configs: [{ of: 'group', name: 'share.record.lock.duration.ms', default: '30000' }],
    commands: [
      'kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type groups --entity-name packing --add-config share.record.lock.duration.ms=45000',
    ],
    link: '42/configuration/group-configs/#groupconfigs_share.record.lock.duration.ms',
  },
  simplified: {
    en: 'The lock lasts 15 seconds here. Kafka’s default is 30 seconds.',
    ko: '여기서는 잠금이 15초입니다. 카프카의 기본값은 30초입니다.',
  },
  documentation: ['KIP-932', 'share.record.lock.duration.ms', 'AcknowledgeType.RENEW'],
};
