import { controllerFirst, steadyProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

/** The first offset that broker 2 lacks when the lesson opens. */
const MISSING = 'opening(logEndOffset("orders-0", 2))';
const SAME_THERE = `value("orders-0", ${MISSING}, 1) == value("orders-0", ${MISSING}, 2)`;

export const uncleanElection: Lesson = {
  format: 1,
  id: 'unclean-election',
  title: { en: 'Only members of the ISR may lead', ko: 'ISR에 있어야 리더가 된다' },
  question: { en: 'What does an unclean leader election cost?', ko: '언클린 리더 선출을 하면 무엇을 잃을까요?' },
  run: {
    seed: 14,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: steadyProducer(1) }],
      consumers: [],
    }),
    commands: [
      { atMs: 30_000, command: { type: 'stopProcess', machine: 'b2' } },
      { atMs: 40_000, command: { type: 'killProcess', machine: 'b1' } },
      { atMs: 41_000, command: { type: 'start', machine: 'b2' } },
    ],
    openMs: 54_000,
  },
  situation: [
    {
      en: 'Broker 2 was down for a while. Broker 1 took writes alone, and then it died, too.',
      ko: '브로커 2가 한동안 꺼져 있었습니다. 브로커 1이 혼자 쓰기를 받다가 브로커 1도 죽었습니다.',
      holds: 'process("b1") == "killed" && isr("orders-0") == [1]',
      at: 'orders-0@b1',
    },
    {
      en: 'Broker 2 runs again. Its log ends at {logEndOffset("orders-0", 2)}, that of broker 1 at {logEndOffset("orders-0", 1)}.',
      ko: '브로커 2는 다시 실행 중입니다. 브로커 2의 로그는 {logEndOffset("orders-0", 2)}에서, 브로커 1의 로그는 {logEndOffset("orders-0", 1)}에서 끝납니다.',
      holds: 'process("b2") == "running" && logEndOffset("orders-0", 2) < logEndOffset("orders-0", 1)',
      at: 'orders-0@b2',
    },
    {
      en: 'Nobody leads orders-0: only broker {isr("orders-0")} is in the ISR, and it is down.',
      ko: 'orders-0에는 리더가 없습니다. ISR에는 브로커 {isr("orders-0")}뿐인데 꺼져 있습니다.',
      holds: 'leader("orders-0") == -1 && isr("orders-0") == [1]',
      at: 'zookeeper',
    },
  ],
  prediction: {
    question: {
      en: 'You make broker 2 the leader by force, and broker 1 comes back later. What becomes of the records that only broker 1 has?',
      ko: '브로커 2를 억지로 리더로 만들고, 나중에 브로커 1이 돌아옵니다. 브로커 1에만 있는 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They are back as soon as broker 1 is back',
        ko: '브로커 1이 돌아오면 함께 돌아온다',
        holds: 'lost() == 0',
        reply: {
          en: 'Who comes back as a follower takes over the log of its leader. Records that only the follower has are cut off.',
          ko: '팔로워로 돌아온 브로커는 리더의 로그를 그대로 따릅니다. 팔로워에만 있는 레코드는 잘려 나갑니다.',
          holds: 'count("LogTruncated topic=orders brokerId=1") > 0',
          at: 'orders-0@b1',
        },
      },
      {
        en: 'They are lost',
        ko: '사라진다',
        holds: `lost() > 0 && ${SAME_THERE}`,
        reply: {
          en: 'They are lost. The producer had been told that those {lost()} records are kept.',
          ko: '사라졌습니다. 프로듀서가 이미 승인받은 레코드 {lost()}개입니다.',
          holds: 'lost() > 0',
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Broker 1 keeps them, and the two logs differ',
        ko: '브로커 1에는 남고, 두 로그가 서로 달라진다',
        holds: `lost() > 0 && !(${SAME_THERE})`,
        reply: {
          en: `Both logs have the same record at offset {${MISSING}} now. A follower that returns finds out where its last epoch ends in the leader’s log, and cuts its own log there.`,
          ko: `지금은 두 로그의 오프셋 {${MISSING}}에 같은 레코드가 있습니다. 돌아온 팔로워는 자기의 마지막 에포크가 리더의 로그에서 어디서 끝나는지 알아내고, 자기 로그를 거기서 자릅니다.`,
          holds: SAME_THERE,
          at: 'orders-0@b1',
        },
      },
    ],
  },
  task: {
    en: 'Elect broker 2 uncleanly. When it has taken new records, start broker 1.',
    ko: '브로커 2를 언클린 선출로 리더로 만드세요. 새 레코드를 받으면 브로커 1을 시작하세요.',
    inOrder: true,
    goals: [
      {
        en: 'Broker 2 leads and takes records',
        ko: '브로커 2가 리더이고 레코드를 받는다',
        when: `leader("orders-0") == 2 && logEndOffset("orders-0", 2) > ${MISSING}`,
      },
      {
        en: 'Broker 1 is in the ISR again',
        ko: '브로커 1이 ISR에 돌아왔다',
        when: 'leader("orders-0") == 2 && has(isr("orders-0"), 1)',
      },
    ],
    hints: [
      {
        en: 'By default Kafka does not elect broker 2 by itself (unclean.leader.election.enable=false). An operator can ask for it.',
        ko: '기본 설정에서는 카프카가 알아서 브로커 2를 선출하지 않습니다(unclean.leader.election.enable=false). 운영자가 요청할 수는 있습니다.',
      },
      {
        en: 'Open the menu of orders-0, then Elect its leader, and choose the unclean one. Later click broker 1 and press Start.',
        ko: 'orders-0 메뉴에서 ‘리더 선출’을 열고 ‘언클린 리더’를 고르세요. 나중에 브로커 1을 눌러 ‘시작’을 고르세요.',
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
      en: 'Only a replica in the ISR is sure to have every committed record. That is why Kafka waited for broker 1.',
      ko: '커밋된 레코드를 모두 가졌다고 믿을 수 있는 것은 ISR에 있는 복제본뿐입니다. 그래서 카프카는 브로커 1을 기다렸습니다.',
      holds: 'opening(isr("orders-0")) == [1]',
      at: 'zookeeper',
    },
    {
      en: 'Broker 2 wrote new records from offset {opening(logEndOffset("orders-0", 2))} on. Broker 1 had others there.',
      ko: '브로커 2는 오프셋 {opening(logEndOffset("orders-0", 2))}부터 새 레코드를 썼습니다. 브로커 1의 그 자리에는 다른 레코드가 있었습니다.',
      holds: 'count("LeaderElected topic=orders strategy=unclean") > 0',
      at: 'orders-0@b2',
    },
    {
      en: 'Broker 1 cut its log from {first("LogTruncated topic=orders brokerId=1", "from")} back to {first("LogTruncated topic=orders brokerId=1", "to")} and fetched the new ones. {lost()} acknowledged records are gone.',
      ko: '{first("LogTruncated topic=orders brokerId=1", "from")}에서 끝나던 브로커 1의 로그는 오프셋 {first("LogTruncated topic=orders brokerId=1", "to")}부터 잘려 나갔습니다. 브로커 1은 그 자리에 새 레코드를 받아 왔고, 승인된 레코드 {lost()}개가 사라졌습니다.',
      holds: 'count("LogTruncated topic=orders brokerId=1") > 0 && lost() > 0',
      at: 'orders-0@b1',
    },
    {
      en: 'Had you started broker 1 instead, it would have led at once, and nothing would be lost.',
      ko: '대신 브로커 1을 시작했다면 바로 리더가 되었을 것이고, 아무것도 잃지 않았을 것입니다.',
      holds: 'lost() > 0',
      at: 'b1',
    },
  ],
  remember: {
    en: 'An unclean election buys availability with acknowledged records; otherwise Kafka waits for a member of the ISR.',
    ko: '언클린 선출은 승인된 레코드를 내주고 가용성을 얻습니다. 그러지 않으면 카프카는 ISR의 복제본을 기다립니다.',
  },
  simplified: {
    en: 'A dead broker is noticed after 6 seconds here; Kafka waits for 18.',
    ko: '여기서는 죽은 브로커를 6초 뒤에 알아챕니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: ['Design: Unclean leader election', 'unclean.leader.election.enable', 'KIP-460'],
  recorded: 'unclean-election',
  anchor: { real: 'electLeaders UNCLEAN', here: ['LeaderElected strategy=unclean'] },
};
