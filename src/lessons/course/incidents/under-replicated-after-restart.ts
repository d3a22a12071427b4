import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS } from '../../format/stage-look.ts';
import { WRITING } from '../../format/openings.ts';

/** Broker 3 still cannot fetch from the leader of orders-0. */
const STILL_APART = 'isCut("b1", "b3") && leader("orders-0") == 1';

export const underReplicated: Lesson = {
  format: 1,
  id: 'under-replicated-after-restart',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Under-replicated partitions after a restart', ko: '재시작한 뒤 복제 부족 파티션이 남는다' },
  question: {
    en: 'Why does UnderReplicatedPartitions stay above 0?',
    ko: 'UnderReplicatedPartitions가 왜 0이 되지 않을까요?',
  },
  run: {
    seed: 32,
    cluster: threeBrokers({
      brokers: controllerFirst(2, 1, 3),
      topics: [ordersTopic(2)],
      producers: [{ name: 'producer-1', config: orderProducer(4) }],
      consumers: [],
    }),
    commands: [
      { at: WRITING, command: { type: 'stopProcess', machine: 'b3' } },
      { at: { event: 'ProcessExited' }, command: { type: 'cutLink', from: 'b1', to: 'b3' } },
      { at: { afterMs: 1000 }, command: { type: 'start', machine: 'b3' } },
    ],
    open: { event: 'IsrExpanded partition=1 added=3', when: 'size(isr("orders-1")) == 3', afterMs: 4000 },
  },
  senses: ['brokerHeartbeat', 'brokerFencing'],
  reveals: ['controlPlane'],
  situation: [
    {
      en: 'Broker 3 was restarted and is running. ZooKeeper lists brokers {brokers()} as registered.',
      ko: '브로커 3을 재시작했고 지금 실행 중입니다. 주키퍼에도 브로커 {brokers()}(이)가 등록되어 있습니다.',
      holds: 'process("b3") == "running" && has(brokers(), 3)',
      at: 'session:b3',
      mode: 'zookeeper',
    },
    {
      en: 'Broker 3 was restarted and is running. The controller lists brokers {brokers()} as registered.',
      ko: '브로커 3을 재시작했고 지금 실행 중입니다. 컨트롤러에도 브로커 {brokers()}(이)가 등록되어 있습니다.',
      holds: 'process("b3") == "running" && has(brokers(), 3)',
      at: 'session:b3',
      mode: 'kraft',
    },
    {
      en: 'However, orders-0 stays under-replicated: its ISR contains only brokers {isr("orders-0")}.',
      ko: '그런데 orders-0의 ISR에는 {isr("orders-0")}뿐이고, 복제 부족 상태가 계속됩니다.',
      holds: 'size(isr("orders-0")) == 2 && !has(isr("orders-0"), 3)',
      at: 'isr:orders-0',
    },
    {
      en: 'orders-1 is fully replicated, with brokers {isr("orders-1")} in sync.',
      ko: 'orders-1은 모두 동기화되어 있습니다: {isr("orders-1")}.',
      holds: 'size(isr("orders-1")) == 3',
      at: 'isr:orders-1',
    },
  ],
  prediction: {
    question: { en: 'What is wrong with orders-0 on broker 3?', ko: '브로커 3의 orders-0은 무엇이 문제일까요?' },
    answers: [
      {
        en: 'It did not load, and needs another restart',
        ko: '제대로 열리지 않아 다시 시작해야 한다',
        holds: `${STILL_APART} && count("ProcessStarting host=b3") > 0`,
        reply: {
          en: 'Broker 3 was healthy and kept replicating orders-1. Another restart would have changed nothing.',
          ko: '브로커 3은 orders-1을 내내 잘 따라갈 만큼 멀쩡했습니다. 다시 시작해도 달라지지 않았을 것입니다.',
          holds: 'has(opening(isr("orders-1")), 3)',
          at: 'orders-1@b3',
        },
      },
      {
        en: 'It cannot reach its leader to fetch',
        ko: '리더에 닿지 못해 복제할 수 없다',
        holds: `!(${STILL_APART})`,
        reply: {
          en: 'Correct. The two partitions have different leaders, and broker 3 could reach only one of them.',
          ko: '맞습니다. 두 파티션의 리더는 서로 다른 브로커에 있고, 브로커 3은 그중 하나에만 연결할 수 있었습니다.',
          holds: 'opening(leader("orders-0")) != opening(leader("orders-1"))',
          at: 'leader:orders-0',
        },
      },
      {
        en: 'It is too far behind, and must be recreated',
        ko: '너무 뒤처져서 지우고 새로 만들어야 한다',
        holds: `${STILL_APART} && count("ProcessStarting host=b3") == 0`,
        reply: {
          en: 'A replica can catch up however far behind it is. Broker 3 kept its log and fetched the rest as soon as it could.',
          ko: '너무 오래되어 못 따라잡는 복제본은 없습니다. 브로커 3은 로그를 그대로 두고, 연결할 수 있게 되자 나머지를 가져왔습니다.',
          holds: 'count("ReplicaStopped topic=orders partition=0 brokerId=3 deleted=true") == 0',
          at: 'orders-0@b3',
        },
      },
    ],
  },
  task: {
    en: 'Find out what is blocking broker 3, and get all replicas in sync.',
    ko: '무엇이 브로커 3을 막고 있는지 찾아, 모든 복제본을 동기화하세요.',
    goals: [
      {
        en: 'Both partitions have three in-sync replicas',
        ko: '두 파티션 모두 복제본 셋이 동기화되었다',
        when: 'size(isr("orders-0")) == 3 && size(isr("orders-1")) == 3',
      },
    ],
    hints: [
      {
        en: 'Compare the leaders. Which broker is the leader of the under-replicated partition?',
        ko: '리더를 비교해 보세요. 브로커 3이 빠진 파티션의 리더는 어느 브로커인가요?',
      },
      {
        en: 'Click broker 3 and open “Network”. The link to broker 1 is cut, so choose “Restore” beside it.',
        ko: '브로커 3을 누르고 ‘네트워크’를 여세요. 브로커 1과의 연결이 끊겨 있으니 그 옆의 ‘복구’를 누르세요.',
      },
    ],
  },
  solution: [{ command: { type: 'healLink', from: 'b1', to: 'b3' } }],
  explanation: [
    {
      en: 'A follower fetches from each partition’s leader. Broker 3 could reach broker {opening(leader("orders-1"))} but not broker {opening(leader("orders-0"))}.',
      ko: '팔로워는 파티션마다 그 리더에게서 가져갑니다. 브로커 3은 브로커 {opening(leader("orders-1"))}에는 연결했지만 브로커 {opening(leader("orders-0"))}에는 연결하지 못했습니다.',
      holds: 'opening(isCut("b1", "b3")) && opening(leader("orders-0")) == 1',
      at: 'link:b1~b3',
      look: { stage: 'cluster' },
      replay: { until: '0', shows: '!has(isr("orders-0"), 3) && has(isr("orders-1"), 3)' },
    },
    {
      en: 'ZooKeeper showed no problem, because broker 3’s session was still active.',
      ko: '주키퍼에서는 아무 이상이 없었습니다. 브로커 3의 세션이 살아 있었기 때문입니다.',
      holds: 'has(opening(brokers()), 3)',
      at: 'session:b3',
      look: CONTROLLERS,
      mode: 'zookeeper',
    },
    {
      en: 'The controller did not fence broker 3, because its heartbeats were still arriving.',
      ko: '컨트롤러는 브로커 3을 펜싱하지 않았습니다. 하트비트가 계속 오고 있었기 때문입니다.',
      holds: 'has(opening(brokers()), 3)',
      at: 'observer:b3',
      look: CONTROLLERS,
      mode: 'kraft',
    },
    {
      en: 'Each broker reports UnderReplicatedPartitions for the partitions where it is the leader. It was {opening(metric("b1", "UnderReplicatedPartitions"))} on broker 1 and {opening(metric("b2", "UnderReplicatedPartitions"))} on broker 2, which points to broker 1 and its network links.',
      ko: '복제본이 모자란 파티션은 그 리더가 셉니다. UnderReplicatedPartitions가 브로커 1에서는 {opening(metric("b1", "UnderReplicatedPartitions"))}, 브로커 2에서는 {opening(metric("b2", "UnderReplicatedPartitions"))}이었습니다. 그러니 브로커 1과 그 연결을 살펴보아야 합니다.',
      holds:
        'opening(metric("b1", "UnderReplicatedPartitions")) > 0 && opening(metric("b2", "UnderReplicatedPartitions")) == 0',
      at: 'b1',
      look: { stage: 'cluster' },
    },
  ],
  remember: {
    en: 'When a replica stays out of the ISR, group the affected partitions by leader. What they have in common points to the cause.',
    ko: '복제본이 ISR에 돌아오지 않으면 파티션을 리더별로 나누어 보세요. 공통점을 찾으면 원인이 보입니다.',
  },
  simplified: {
    en: 'The logs are small here, so a follower catches up in seconds. With large logs, it can take hours.',
    ko: '여기서는 로그가 짧아 팔로워가 몇 초 만에 따라잡습니다. 로그가 크면 몇 시간이 걸리기도 합니다.',
  },
  documentation: ['Monitoring: UnderReplicatedPartitions', 'kafka-topics.sh --describe --under-replicated-partitions'],
};
