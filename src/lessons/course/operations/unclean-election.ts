import { controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

/** The first offset that broker 2 lacks when the lesson opens. */
const MISSING = 'opening(logEndOffset("orders-0", 2))';
const SAME_THERE = `value("orders-0", ${MISSING}, 1) == value("orders-0", ${MISSING}, 2)`;
/** The producer restarts its sequence numbers after broker 2 rejects a batch or, for a slower learner, after it expires. */
const EPOCH_BUMP = 'ProducerEpochBumped';
const TRUNCATION = {
  until: 'firstAt("LogTruncated topic=orders brokerId=1")',
  shows: `logEndOffset("orders-0", 1) == ${MISSING}`,
} as const;

export const uncleanElection: Lesson = {
  format: 1,
  id: 'unclean-election',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Unclean leader election', ko: '언클린 리더 선출' },
  question: {
    en: 'Should I force a replica that is behind to lead?',
    ko: '뒤처진 복제본을 강제로 리더로 세워도 될까요?',
  },
  run: {
    seed: 14,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(1) }],
      consumers: [],
    }),
    commands: [
      { at: WRITING, command: { type: 'stopProcess', machine: 'b2' } },
      { at: { when: 'size(isr("orders-0")) == 1', afterMs: 8000 }, command: { type: 'killProcess', machine: 'b1' } },
      { at: { afterMs: 1000 }, command: { type: 'start', machine: 'b2' } },
    ],
    open: {
      event: 'ProcessKilled',
      when: 'leader("orders-0") == -1 && process("b2") == "running" && has(brokers(), 2)',
      afterMs: 3000,
    },
  },
  reveals: [],
  situation: [
    {
      en: 'The shop cannot take orders, and you are asked to fix it now. Broker 2 was down for a while. Broker 1 accepted writes alone, and then it failed too.',
      ko: '주문이 들어가지 않으니 당장 해결해 달라는 연락이 왔습니다. 브로커 2가 한동안 꺼져 있었습니다. 브로커 1이 혼자 쓰기를 받다가 역시 다운되었습니다.',
      holds: 'process("b1") == "killed" && !has(isr("orders-0"), 2)',
      at: 'orders-0@b1',
    },
    {
      en: 'Broker 2 is running again, but it is behind. Its log end offset, the next offset to write, is {logEndOffset("orders-0", 2)}, while broker 1’s is {logEndOffset("orders-0", 1)}. HW is the high watermark that each last saved to disk.',
      ko: '브로커 2는 다시 실행 중이지만 뒤처져 있습니다. 다음에 쓸 오프셋인 로그 끝 오프셋이 브로커 2는 {logEndOffset("orders-0", 2)}, 브로커 1은 {logEndOffset("orders-0", 1)}입니다. HW는 각 브로커가 마지막으로 디스크에 저장한 하이워터마크입니다.',
      holds: 'process("b2") == "running" && logEndOffset("orders-0", 2) < logEndOffset("orders-0", 1)',
      at: 'log-end:orders-0@b2',
      reveals: ['offsets'],
    },
    {
      en: 'orders-0 has no leader, because the controller is waiting for broker 1. You can make it elect a replica that may lack committed records, which is called an unclean election.',
      ko: '컨트롤러가 브로커 1을 기다리고 있어서 orders-0에는 리더가 없습니다. 커밋된 레코드가 빠졌을 수 있는 복제본이라도 뽑게 할 수 있는데, 이것을 언클린 선출이라고 합니다.',
      holds: 'leader("orders-0") == -1 && (isr("orders-0") == [1] || elr("orders-0") == [1])',
      at: 'leader:orders-0',
      reveals: ['controlPlane'],
    },
  ],
  prediction: {
    question: {
      en: 'You force the election of broker 2, and broker 1 restarts later. What happens to the records that only broker 1 has?',
      ko: '브로커 2를 강제로 리더로 선출하고, 나중에 브로커 1이 돌아옵니다. 브로커 1에만 있는 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Broker 1 makes them available again',
        ko: '브로커 1이 다시 읽을 수 있게 해 준다',
        holds: 'lost() == 0',
        reply: {
          en: 'A returning follower must match its leader’s log. It truncates, or deletes, the records that the leader does not have.',
          ko: '팔로워로 돌아온 브로커는 리더의 로그를 그대로 따릅니다. 팔로워에만 있는 레코드는 잘라 냅니다(truncate).',
          holds: 'count("LogTruncated topic=orders brokerId=1") > 0',
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Broker 1 deletes them from its log',
        ko: '브로커 1이 자기 로그에서 지운다',
        holds: `lost() > 0 && ${SAME_THERE}`,
        reply: {
          en: 'Correct. Those {lost()} records had already been acknowledged to the producer.',
          ko: '맞습니다. 프로듀서가 이미 ack를 받은 레코드 {lost()}개가 사라졌습니다.',
          holds: 'lost() > 0',
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Broker 1 keeps them, and the logs differ',
        ko: '브로커 1에만 남아 두 로그가 달라진다',
        holds: `lost() > 0 && !(${SAME_THERE})`,
        reply: {
          en: `A returning follower finds where its log diverges from the leader’s, here at offset {${MISSING}}. It truncates its log there, and then fetches the leader’s records.`,
          ko: `돌아온 팔로워는 리더의 로그와 불일치가 시작되는 곳, 여기서는 오프셋 {${MISSING}}(을)를 찾습니다. 자기 로그를 거기서 잘라낸 뒤 리더의 레코드를 복제합니다.`,
          holds: SAME_THERE,
          at: 'orders-0@b1',
        },
      },
    ],
    replay: TRUNCATION,
  },
  task: {
    en: 'Get orders flowing without broker 1. Then bring it back, and find out what became of its records.',
    ko: '브로커 1 없이 주문을 다시 받게 하세요. 그다음 브로커 1을 되살려 그 레코드가 어떻게 되는지 알아보세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Broker 2 is the leader and accepts records',
        ko: '브로커 2가 리더이고 레코드를 받는다',
        when: `leader("orders-0") == 2 && logEndOffset("orders-0", 2) > ${MISSING}`,
      },
      {
        en: 'Broker 1 has rejoined the ISR',
        ko: '브로커 1이 ISR에 돌아왔다',
        when: 'leader("orders-0") == 2 && has(isr("orders-0"), 1)',
      },
    ],
    deadEnds: [
      {
        en: 'Broker 1 returned and became the leader, so there is no need to elect broker 2. Hold the election while broker 1 is down.',
        ko: '브로커 1이 돌아와 리더가 되었으므로 브로커 2를 선출할 일이 없습니다. 브로커 1이 다운된 동안 선출하세요.',
        when: 'leader("orders-0") == 1 && count("LeaderElected topic=orders leader=2") == 0',
      },
    ],
    hints: [
      {
        en: 'By default, Kafka does not elect broker 2, which has missed committed records. An operator can force the election.',
        ko: '기본 설정의 카프카는 커밋된 레코드를 놓친 브로커 2를 선출하지 않습니다. 운영자가 강제로 선출할 수는 있습니다.',
      },
      {
        en: 'Open the menu beside the partition’s name, choose “Elect a leader…” and pick the unclean election. Then click broker 1 and choose “Restart”.',
        ko: 'orders-0 메뉴에서 ‘리더 선출…’을 열고 언클린 선출을 고르세요. 나중에 브로커 1을 눌러 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 } },
    {
      when: `leader("orders-0") == 2 && logEndOffset("orders-0", 2) > ${MISSING}`,
      command: { type: 'start', machine: 'b1' },
    },
  ],
  explanation: [
    {
      en: 'Broker 1 had been alone in the ISR, so it was the only replica known to have every committed record. That is why the controller left orders-0 without a leader.',
      ko: '브로커 1이 ISR에 혼자 남아 있었으므로, 커밋된 레코드를 모두 가졌다고 볼 수 있는 복제본은 브로커 1뿐이었습니다. 그래서 컨트롤러는 orders-0을 리더 없이 두었습니다.',
      holds: '!has(opening(isr("orders-0")), 2)',
      at: 'leader:orders-0',
      replay: { until: '0', shows: 'leader("orders-0") == -1' },
    },
    {
      en: 'The producer numbers its records, and a leader rejects a gap in the numbers as out of order. This producer restarted its numbering and carried on. It never resends acknowledged records, although broker 2 lacks some.',
      ko: '프로듀서는 레코드에 시퀀스 번호를 붙이고, 리더는 번호가 건너뛰면 순서가 맞지 않는다며 거부합니다. 이 프로듀서는 번호를 새로 매기고 전송을 이어 갔습니다. 브로커 2에 없더라도 이미 ack를 받은 레코드는 다시 보내지 않습니다.',
      holds: `count("${EPOCH_BUMP}") > 0`,
      at: 'producer-1',
      replay: { until: `firstAt("${EPOCH_BUMP}")`, shows: `logEndOffset("orders-0", 2) == ${MISSING}` },
    },
    {
      en: 'Broker 2 wrote new records starting at offset {opening(logEndOffset("orders-0", 2))}. Broker 1 had different records from that offset on, which are drawn in red.',
      ko: '브로커 2는 오프셋 {opening(logEndOffset("orders-0", 2))}부터 새 레코드를 썼습니다. 브로커 1에는 그 자리부터 다른 레코드가 있었고, 빨간색으로 표시됩니다.',
      holds: 'count("LeaderElected topic=orders strategy=unclean") > 0',
      at: 'orders-0@b2',
      replay: {
        until: 'firstAt("RecordsAppended topic=orders brokerId=2 role=leader")',
        shows: `leader("orders-0") == 2 && !(${SAME_THERE})`,
      },
    },
    {
      en: 'Broker 1 truncated its log from offset {first("LogTruncated topic=orders brokerId=1", "from")} back to {first("LogTruncated topic=orders brokerId=1", "to")}, to match its new leader. {lost()} acknowledged records were lost.',
      ko: '{first("LogTruncated topic=orders brokerId=1", "from")}에서 끝나던 브로커 1의 로그는 오프셋 {first("LogTruncated topic=orders brokerId=1", "to")}부터 잘려 나갔습니다. 새 리더의 로그에 맞추느라 ack를 받은 레코드 {lost()}개가 사라졌습니다.',
      holds: 'count("LogTruncated topic=orders brokerId=1") > 0 && lost() > 0',
      at: 'orders-0@b1',
      replay: TRUNCATION,
    },
    {
      en: 'If you had restarted broker 1 instead, it would have become the leader and nothing would have been lost.',
      ko: '대신 브로커 1을 시작했다면 바로 리더가 되었을 것이고, 아무것도 잃지 않았을 것입니다.',
      holds: 'lost() > 0',
      at: 'orders-0@b1',
    },
  ],
  remember: {
    en: 'An unclean election restores availability but can lose acknowledged records. By default, Kafka waits for a replica that had every committed record.',
    ko: '언클린 선출은 가용성을 되찾는 대신 ack를 받은 레코드를 잃을 수 있습니다. 기본 설정의 카프카는 커밋된 레코드를 모두 갖고 있던 복제본을 기다립니다.',
  },
  production: {
    en: 'Leave unclean elections disabled, and try to bring the last leader back first. If you must force one, do it for a single partition, and save the old leader’s files before it restarts.',
    ko: '언클린 선출은 꺼 두고 마지막 리더부터 되살려 보세요. 꼭 해야 한다면 파티션 하나씩만 하고, 이전 리더를 재시작하기 전에 그 파일을 따로 복사해 두세요.',
    configs: [{ of: 'topic', name: 'unclean.leader.election.enable', value: 'false', default: 'false' }],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --describe --unavailable-partitions'],
    metrics: ['UncleanLeaderElectionsPerSec'],
    link: '41/configuration/topic-configs/#topicconfigs_unclean.leader.election.enable',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 with ZooKeeper (zookeeper.session.timeout.ms) and 9 with KRaft (broker.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 주키퍼 모드에서 18초(zookeeper.session.timeout.ms), KRaft 모드에서 9초(broker.session.timeout.ms)입니다.',
  },
  documentation: ['Design: Unclean leader election', 'unclean.leader.election.enable', 'KIP-460'],
  recorded: 'unclean-election',
  anchor: { real: 'electLeaders UNCLEAN', here: ['LeaderElected strategy=unclean'] },
};
