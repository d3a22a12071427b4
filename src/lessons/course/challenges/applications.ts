import { cityOrders } from '../../format/city-orders.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { start, stop } from '../../format/moves.ts';
import { member, ordersCluster } from '../clusters/orders.ts';
import { packer, packingRun } from '../clusters/share-group.ts';
import { keptRunning } from '../../format/conditions.ts';

const READS_FROM_START = 'count("RecordsConsumed client=consumer-1 topic=orders partition=1 baseOffset=0") > 0';
const SET_OFFSET =
  'kafka-consumer-groups.sh --bootstrap-server localhost:9092 --group billing --topic orders:1 --reset-offsets --to-earliest --execute';
const LONGER_LOCK =
  'kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type groups --entity-name packing --add-config share.record.lock.duration.ms=30000';

const growWithoutSkipping: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'grow-without-skipping',
  title: { en: 'Grow a topic without missing an order', ko: '주문 누락 없이 토픽 키우기' },
  question: {
    en: 'Can you add partitions while orders keep coming?',
    ko: '주문이 들어오는 중에 파티션을 늘릴 수 있을까요?',
  },
  run: {
    seed: 1,
    // The producer finds new partitions long before the consumer does.
    cluster: ordersCluster(1, cityOrders(2, { configs: { 'metadata.max.age.ms': '1000' } }), [
      member({ 'auto.offset.reset': 'latest', 'metadata.max.age.ms': '30000' }),
    ]),
    commands: [],
    open: { event: 'RecordsConsumed', afterMs: 4000 },
    speed: 2,
  },
  look: { stage: 'partitions' },
  reveals: ['producers', 'consumers'],
  task: {
    en: 'Before the sale, orders needs a second partition. The shop stays open, and every new order must be billed exactly once. consumer-1 has auto.offset.reset=latest, and you cannot change its configs.',
    ko: '할인 행사 전에 orders에 두 번째 파티션이 필요합니다. 그동안에도 들어오는 새 주문은 모두 정확히 한 번 청구되어야 합니다. consumer-1은 auto.offset.reset=latest를 쓰며 설정은 바꿀 수 없습니다.',
    goals: [
      {
        en: 'The new partition is billed, with no order missed or repeated',
        ko: '누락도 중복도 없이 새 파티션의 주문이 청구된다',
        when: `${READS_FROM_START} && ${keptRunning('producer-1')} && committed("billing", "orders-1") > 0 && skipped("billing") == 0 && repeated("billing") == 0`,
      },
    ],
    deadEnds: [
      {
        en: 'The shop must stay open. Leave the producer running.',
        ko: '주문은 계속 받아야 합니다. 프로듀서는 멈추지 마세요.',
        when: `!(${keptRunning('producer-1')})`,
      },
      {
        en: 'The group has passed over some orders. Consider where it starts in a partition that it has never read.',
        ko: '그룹이 주문을 건너뛰었습니다. 읽은 적 없는 파티션에서 어디부터 시작하는지 생각해 보세요.',
        when: 'skipped("billing") > 0',
      },
      {
        en: 'Some orders were billed twice. The group must keep its place in partition 0.',
        ko: '두 번 청구된 주문이 있습니다. 파티션 0에서는 그룹의 위치가 그대로여야 합니다.',
        when: 'repeated("billing") > 0',
      },
    ],
    allowed: ['admin', 'stop', 'start'],
    par: 4,
    hints: [
      {
        en: 'auto.offset.reset applies only where the group has no valid committed offset. You can give it one in the terminal.',
        ko: 'auto.offset.reset은 유효한 커밋된 오프셋이 없는 파티션에만 적용됩니다. 터미널에서 오프셋을 정해 줄 수 있습니다.',
      },
      {
        en: `Stop consumer-1 and add the partition. Set its offset before you start consumer-1 again: \`${SET_OFFSET}\``,
        ko: `consumer-1을 정상 종료하고 파티션을 추가하세요. 다시 시작하기 전에 새 파티션의 오프셋을 정하세요. \`${SET_OFFSET}\``,
      },
    ],
  },
  solution: [
    stop('consumer-1'),
    { afterMs: 4000, command: { type: 'createPartitions', topic: 'orders', totalCount: 2 } },
    {
      afterMs: 6000,
      command: { type: 'resetOffsets', group: 'billing', topic: 'orders', partition: 1, to: 'earliest' },
    },
    start('consumer-1', 'committed("billing", "orders-1") == 0'),
  ],
  remember: {
    en: 'auto.offset.reset also applies to an old group in a new partition. With latest, it skips what was written there first.',
    ko: 'auto.offset.reset은 기존 그룹이 새 파티션을 만날 때도 적용됩니다. latest이면 그 전에 기록된 레코드를 건너뜁니다.',
  },
};

const packOnce: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'pack-once',
  title: { en: 'Stop packing the same order again', ko: '같은 주문을 또 포장하지 않게 하기' },
  question: {
    en: 'Why do healthy consumers keep getting the same record?',
    ko: '멀쩡한 컨슈머가 왜 같은 레코드를 계속 받을까요?',
  },
  run: {
    seed: 1,
    ...packingRun(cityOrders(0.04), [packer(20_000), packer(20_000)]),
    open: { event: 'ShareRecordsChanged cause=fetch deliveryCount=2', afterMs: 1000 },
    speed: 5,
  },
  look: { stage: 'partitions', group: 'packing' },
  reveals: ['consumers'],
  task: {
    en: 'Since the shop introduced gift wrapping, customers get several parcels for one order. No consumer has crashed, and you cannot change their code. Get orders packed just once.',
    ko: '선물 포장을 시작한 뒤로 주문 하나에 소포가 여러 개 나갑니다. 비정상 종료된 컨슈머는 없고 컨슈머 코드는 바꿀 수 없습니다. 주문이 한 번만 포장되게 하세요.',
    goals: [
      {
        en: 'Two orders are acknowledged on their first delivery',
        ko: '주문 두 건이 첫 전달에서 처리 확인된다',
        when: 'count("ShareRecordsChanged cause=accept deliveryCount=1") >= 2',
      },
    ],
    allowed: ['admin'],
    par: 1,
    hints: [
      {
        en: 'Compare the time that an order takes with the countdown under its record.',
        ko: '주문 하나에 걸리는 시간을 레코드 아래의 남은 시간과 비교하세요.',
      },
      {
        en: `Packing takes 20 seconds, and the lock lasts 15. Lengthen it: \`${LONGER_LOCK}\``,
        ko: `포장은 20초가 걸리는데 잠금은 15초입니다. 잠금을 늘리세요. \`${LONGER_LOCK}\``,
      },
    ],
  },
  solution: [
    {
      button: { en: 'Lock for 30 seconds', ko: '30초 동안 잠그기' },
      afterMs: 100,
      command: { type: 'alterConfig', group: 'packing', set: { 'share.record.lock.duration.ms': '30000' } },
    },
  ],
  remember: {
    en: 'Work that outlasts its lock is delivered again, even though it succeeds. Lengthen the lock, or renew it while you work.',
    ko: '잠금보다 오래 걸리는 작업은 성공하더라도 다시 전달됩니다. 잠금 시간을 늘리거나 작업 중에 잠금을 연장하세요.',
  },
};

export const applicationChallenges: readonly Lesson[] = [growWithoutSkipping, packOnce];
