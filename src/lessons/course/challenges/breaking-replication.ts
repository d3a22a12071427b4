import type { Lesson } from '../../format/lesson.ts';
import { goalOf } from '../../script/goal-conditions.ts';
import { challenge, partition } from './challenge.ts';
import { CONCEPTS, conceptsBefore } from '../../format/concepts.ts';

/** With this, the ISR can shrink to the leader alone, and writes go on. */
const TWO_REPLICAS = { replicationFactor: 2, assignment: { 0: [1, 2] }, configs: { 'min.insync.replicas': '1' } };

export const breakingReplication: readonly Lesson[] = [
  challenge({
    id: 'stop-writes',
    assumes: CONCEPTS,
    title: { en: 'Stop writes without killing a broker', ko: '브로커를 종료하지 않고 쓰기 막기' },
    question: { en: 'Can a running leader refuse writes?', ko: '실행 중인 리더가 쓰기를 거부할 수 있을까요?' },
    task: {
      en: 'The topic has min.insync.replicas=2. Make its leader refuse writes while it can still be read.',
      ko: '토픽의 min.insync.replicas는 2입니다. 읽기는 되지만 쓰기는 거부되게 만드세요.',
      goals: [goalOf({ kind: 'unwritable', partition }, { kind: 'available', partition })],
      allowed: ['network'],
      par: 2,
      hints: [
        {
          en: 'A follower that cannot fetch is removed from the ISR.',
          ko: 'Fetch 요청을 보내지 못하는 팔로워는 ISR에서 빠집니다.',
        },
        {
          en: 'Cut the links from broker 1 to both followers, and wait.',
          ko: '브로커 1과 두 팔로워 사이의 연결을 끊고 기다리세요.',
        },
      ],
    },
    solution: [
      { afterMs: 100, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
      { afterMs: 100, command: { type: 'cutLink', from: 'b1', to: 'b3' } },
    ],
    remember: {
      en: 'Below min.insync.replicas, a leader refuses writes with acks=all, and committed records stay readable.',
      ko: 'ISR이 min.insync.replicas보다 작으면 리더는 acks=all 쓰기를 거부하고, 커밋된 레코드는 계속 읽을 수 있습니다.',
    },
  }),
  challenge({
    id: 'choose-the-leader',
    assumes: conceptsBefore('highWatermark'),
    title: { en: 'Make broker 3 the leader', ko: '브로커 3을 리더로 만들기' },
    question: { en: 'Which replica does the controller elect?', ko: '컨트롤러는 어느 복제본을 선출할까요?' },
    task: {
      en: 'Use only shutdowns, kills and restarts. Broker 3 must end up as a leader that accepts writes, for which this topic needs two in-sync replicas.',
      ko: '종료와 재시작만으로 브로커 3을 쓰기를 받는 리더로 만드세요. 이 토픽은 ISR에 복제본이 둘 이상이어야 쓰기를 받습니다.',
      goals: [
        {
          ...goalOf({ kind: 'leader', partition, broker: 3 }, { kind: 'writable', partition }, { kind: 'noneLost' }),
          en: 'Broker 3 is the leader and accepts writes, and no record is lost',
          ko: '브로커 3이 리더로서 쓰기를 받고, 잃은 레코드가 없다',
        },
      ],
      allowed: ['kill', 'stop', 'start'],
      par: 3,
      hints: [
        {
          en: 'The controller elects the first in-sync replica in the order 1, 2, 3.',
          ko: '컨트롤러는 1, 2, 3 순서에서 ISR에 있는 첫 복제본을 선출합니다.',
        },
        {
          en: 'Stop broker 2, then broker 1. Restart one of them, because writes need two in-sync replicas.',
          ko: '브로커 2, 브로커 1 순서로 종료하세요. 쓰기에는 ISR에 복제본 두 개가 필요하므로 하나를 재시작하세요.',
        },
      ],
    },
    solution: [
      { afterMs: 100, command: { type: 'stopProcess', machine: 'b2' } },
      { afterMs: 8000, command: { type: 'stopProcess', machine: 'b1' } },
      { afterMs: 8000, command: { type: 'start', machine: 'b2' } },
    ],
    remember: {
      en: 'The controller elects the first replica in the partition’s list that is in sync. In production, you change that list instead of stopping brokers.',
      ko: '컨트롤러는 파티션의 복제본 목록에서 동기화된 첫 복제본을 선출합니다. 운영 환경에서는 브로커를 내리지 않고 이 목록을 바꿉니다.',
    },
  }),
  challenge(
    {
      id: 'lose-a-record',
      title: { en: 'Lose an acknowledged record', ko: 'ack를 받은 레코드 잃기' },
      question: { en: 'What does acks=1 promise?', ko: 'acks=1은 무엇을 보장할까요?' },
      task: {
        en: 'The producer uses acks=1. Make Kafka lose a record that it has acknowledged.',
        ko: '프로듀서는 acks=1을 씁니다. 카프카가 ack를 보낸 레코드를 잃게 만드세요.',
        goals: [goalOf({ kind: 'lost' })],
        allowed: ['kill', 'start', 'network'],
        par: 2,
        hints: [
          {
            en: 'The leader acknowledges a record before its follower has it.',
            ko: '리더는 팔로워가 레코드를 받기 전에 ack를 보냅니다.',
          },
          {
            en: 'Cut the link between brokers 1 and 2. Kill broker 1 a few records later, while broker 2 is still in the ISR.',
            ko: '브로커 1과 2의 연결을 끊으세요. 레코드가 몇 개 더 쓰인 뒤, 브로커 2가 아직 ISR에 있을 때 브로커 1을 강제 종료하세요.',
          },
        ],
      },
      solution: [
        { afterMs: 100, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
        { afterMs: 3000, command: { type: 'killProcess', machine: 'b1' } },
      ],
      remember: {
        en: 'With acks=1, an acknowledged record may exist only on the leader, and a failover then loses it.',
        ko: 'acks=1에서는 ack를 받은 레코드가 리더에만 있을 수 있고, 그때 리더가 바뀌면 유실됩니다.',
      },
    },
    { topic: TWO_REPLICAS, producerConfigs: { acks: '1' } },
  ),
  challenge(
    {
      id: 'no-leader',
      title: { en: 'Leave a partition without a leader', ko: '리더 없는 파티션 만들기' },
      question: { en: 'Is a running replica always enough?', ko: '실행 중인 복제본만 있으면 충분할까요?' },
      task: {
        en: 'Brokers 1 and 2 have the replicas. Leave the partition without a leader, although broker 2 is up.',
        ko: '복제본은 브로커 1과 2에 있습니다. 브로커 2가 살아 있는데도 파티션에 리더가 없게 만드세요.',
        goals: [
          goalOf(
            { kind: 'noLeader', partition },
            { kind: 'registered', broker: 2 },
            { kind: 'running', machine: 'b2' },
          ),
        ],
        allowed: ['kill', 'stop', 'start', 'network'],
        par: 2,
        hints: [
          {
            en: 'A replica that may lack committed records is not elected.',
            ko: '커밋된 레코드가 빠졌을 수 있는 복제본은 선출되지 않습니다.',
          },
          {
            en: 'Cut the link between brokers 1 and 2. Once broker 2 has left the ISR, kill broker 1.',
            ko: '브로커 1과 2의 연결을 끊으세요. 브로커 2가 ISR에서 빠지면 브로커 1을 강제 종료하세요.',
          },
        ],
      },
      solution: [
        { afterMs: 100, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
        { afterMs: 18000, command: { type: 'killProcess', machine: 'b1' } },
      ],
      remember: {
        en: 'By default, Kafka leaves a partition unavailable rather than elect a replica that has fallen behind.',
        ko: '기본 설정의 카프카는 뒤처진 복제본을 선출하느니 파티션을 사용 불가 상태로 둡니다.',
      },
    },
    { topic: TWO_REPLICAS },
  ),
  challenge(
    {
      id: 'lose-with-acks-all',
      title: { en: 'Lose a record despite acks=all', ko: 'acks=all인데도 레코드 잃기' },
      question: { en: 'Is acks=all enough by itself?', ko: 'acks=all만으로 충분할까요?' },
      task: {
        en: 'The producer uses acks=all, and the topic has min.insync.replicas=1. Lose an acknowledged record.',
        ko: '프로듀서는 acks=all이고 토픽의 min.insync.replicas는 1입니다. ack를 받은 레코드를 잃게 만드세요.',
        goals: [goalOf({ kind: 'lost' })],
        allowed: ['kill', 'start', 'network', 'admin'],
        par: 3,
        hints: [
          {
            en: 'With acks=all, the leader waits only for the ISR, which can be the leader alone.',
            ko: 'acks=all에서 리더는 ISR만 기다리며, ISR에는 리더만 남을 수도 있습니다.',
          },
          {
            en: 'Set unclean.leader.election.enable=true, and cut the link between brokers 1 and 2. When broker 1 commits alone, kill it.',
            ko: 'unclean.leader.election.enable=true로 바꾸고 브로커 1과 2의 연결을 끊으세요. 브로커 1이 혼자 커밋하면 강제 종료하세요.',
          },
        ],
      },
      solution: [
        {
          afterMs: 100,
          command: { type: 'alterConfig', topic: 'orders', set: { 'unclean.leader.election.enable': 'true' } },
        },
        { afterMs: 100, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
        { afterMs: 20000, command: { type: 'killProcess', machine: 'b1' } },
      ],
      remember: {
        en: 'Combine acks=all with min.insync.replicas of at least 2, and leave unclean leader election disabled.',
        ko: 'acks=all은 min.insync.replicas 2 이상과 함께 쓰고, 언클린 리더 선출은 꺼 두세요.',
      },
    },
    { topic: TWO_REPLICAS },
  ),
];
