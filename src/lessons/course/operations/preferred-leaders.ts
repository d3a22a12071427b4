import { ordersTopic } from '../../../scenario/format/building-blocks.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { goalOf } from '../../script/goal-conditions.ts';
import { kraftCluster } from '../clusters/kraft.ts';

export const preferredLeaders: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'preferred-leaders',
  title: { en: 'Leaders after a restart', ko: '재시작한 뒤의 리더' },
  question: { en: 'Does a restarted broker lead its partitions again?', ko: '재시작한 브로커는 다시 리더가 될까요?' },
  run: {
    seed: 1,
    cluster: kraftCluster({ topics: [ordersTopic(3)], producers: [{ name: 'producer-1', config: cityOrders(1) }] }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  look: { stage: 'cluster' },
  reveals: ['producers', 'brokers'],
  script: [
    {
      kind: 'caption',
      at: { when: 'leader("orders-0") == 1' },
      text: {
        en: 'Broker 1 needs a restart just before the evening rush. Each broker is the leader of one of the three partitions, so they share the clients’ requests evenly. For broker 1, that is orders-0.',
        ko: '저녁 주문이 몰리기 직전에 브로커 1을 재시작해야 합니다. 지금은 브로커마다 파티션 하나씩 리더를 맡아 요청을 고르게 나눕니다. 브로커 1은 orders-0의 리더입니다.',
      },
      pauses: true,
      target: 'leader:orders-0',
    },
    { kind: 'action', at: { afterMs: 500 }, commands: [{ type: 'stopProcess', machine: 'b1' }] },
    {
      kind: 'question',
      at: { when: 'process("b1") == "stopped" && leader("orders-0") == 2' },
      text: {
        en: 'Broker 2 has taken over orders-0. Which is its leader just after broker 1 has restarted and rejoined the ISR?',
        ko: '브로커 2가 orders-0을 이어받았습니다. 브로커 1이 재시작해 ISR에 돌아온 직후에는 누가 리더일까요?',
      },
      answers: [
        { en: 'Broker 1, because it was the leader before', ko: '원래 리더였으므로 브로커 1' },
        { en: 'Broker 3, because the replicas take turns', ko: '돌아가며 맡으므로 브로커 3' },
        { en: 'Broker 2, because rejoining starts no election', ko: '선출을 새로 하지 않으므로 브로커 2' },
      ],
      correct: 2,
      target: 'leader:orders-0',
    },
    { kind: 'action', at: { afterMs: 500 }, commands: [{ type: 'start', machine: 'b1' }] },
    {
      kind: 'caption',
      at: { when: 'has(isr("orders-0"), 1) && leader("orders-0") == 2 && leader("orders-1") == 2', afterMs: 2000 },
      text: {
        en: 'Broker 1 is in sync but only a follower, while broker 2 is the leader of two partitions. Broker 1 is still first in the replica list of orders-0, which makes it the preferred leader.',
        ko: '브로커 1은 동기화되었지만 리더를 맡은 파티션이 없고, 브로커 2는 두 개를 맡고 있습니다. 그래도 orders-0의 복제본 목록에서는 브로커 1이 첫 번째이며, 이런 복제본을 선호 리더(preferred leader)라고 합니다.',
      },
      pauses: true,
      target: 'orders-0@b1',
    },
  ],
  task: {
    en: 'Spread the leaders evenly again, without stopping a broker.',
    ko: '브로커를 멈추지 않고 리더를 다시 고르게 나누세요.',
    goals: [goalOf({ kind: 'leader', partition: 'orders-0', broker: 1 }, { kind: 'writable', partition: 'orders-0' })],
    allowed: ['admin'],
    hints: [
      {
        en: 'You can ask the controller to elect the preferred leader. No records have to move.',
        ko: '컨트롤러에 선호 리더 선출을 요청할 수 있습니다. 레코드는 옮길 필요가 없습니다.',
      },
      {
        en: 'Run a preferred election. `kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic orders --partition 0`',
        ko: '선호 리더 선출을 실행하세요. `kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic orders --partition 0`',
      },
    ],
  },
  solution: [{ command: { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 } }],
  remember: {
    en: 'A restarted broker returns as a follower. A preferred election, automatic or requested, gives it its partitions back.',
    ko: '재시작한 브로커는 팔로워로 돌아옵니다. 자동으로든 요청해서든 선호 리더 선출을 거쳐야 다시 리더가 됩니다.',
  },
  production: {
    en: 'Leave the automatic preferred election on, which runs every few minutes. If the load cannot wait that long after a restart, run it yourself once the broker is in sync. Only the controllers’ values of these configs count.',
    ko: '몇 분마다 실행되는 자동 선호 리더 선출은 켜 두세요. 재시작 뒤 부하 때문에 그만큼 기다릴 수 없다면 브로커가 동기화된 다음 직접 실행하세요. 아래 설정은 컨트롤러에 지정한 값만 적용됩니다.',
    configs: [
      { of: 'controller', name: 'auto.leader.rebalance.enable', default: 'true' },
      { of: 'controller', name: 'leader.imbalance.check.interval.seconds', default: '300' },
    ],
    commands: [
      'kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions',
    ],
    link: '41/operations/basic-kafka-operations/#balancing-leadership',
  },
  simplified: {
    en: 'The automatic preferred election is disabled here, so that it does not do your task for you.',
    ko: '과제가 저절로 풀리지 않도록 여기서는 자동 선호 리더 선출을 꺼 두었습니다.',
  },
  documentation: ['Operations: Balancing leadership', 'PreferredReplicaImbalanceCount'],
};
