import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move } from '../../format/lesson.ts';

/** The log end offset when the broker first became the leader again, after the kill. */
const AFTER_KILL = 'first("BecameLeader topic=orders", "logEndOffset")';
/** If the power was cut first, records missing after the kill were already missing before it. */
const POWER_WENT_FIRST = 'seconds("PoweredOff host=b1", "ProcessKilled host=b1") > 0';
const KILL_TOOK_NONE = `(${AFTER_KILL} >= opening(acknowledged("producer-1")) || ${POWER_WENT_FIRST})`;
const BACK_FROM_KILL =
  'since("BecameLeader topic=orders") < since("ProcessKilled host=b1") && since("ProcessKilled host=b1") <= quiet("PoweredOff host=b1")';

export const pageCache: Lesson = {
  format: 1,
  id: 'page-cache',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'kill -9 versus a power failure', ko: 'kill -9와 정전의 차이' },
  question: { en: 'Is an acknowledged record on disk?', ko: 'ack를 받은 레코드는 디스크에 있을까요?' },
  run: {
    seed: 25,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }],
      brokerConfigs: { 'zookeeper.session.timeout.ms': '3000' },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: { acks: 'all', 'linger.ms': '0' },
            topic: 'orders',
            recordsPerSecond: 2,
            keyCount: 0,
            valueBytes: 8000,
            valueLabel: 'order',
          },
        },
      ],
      consumers: [],
    }),
    commands: [],
    open: { when: 'acknowledged("producer-1") >= 20' },
  },
  reveals: ['producers'],
  situation: [
    {
      en: 'There is one broker with one replica, and the producer uses acks=all. Broker 1 has acknowledged {acknowledged("producer-1")} records.',
      ko: '브로커 하나, 복제본 하나, acks=all입니다. 브로커 1은 레코드 {acknowledged("producer-1")}개에 ack를 보냈습니다.',
      holds: 'acknowledged("producer-1") > 0 && replicas("orders-0") == [1]',
      at: 'orders-0@b1',
    },
    {
      en: 'Only the first {flushedOffset("orders-0", 1)} are on disk. The rest are in the page cache, memory that the operating system flushes to disk later.',
      ko: '그 가운데 디스크에 있는 것은 처음 {flushedOffset("orders-0", 1)}개뿐입니다. 나머지는 페이지 캐시, 곧 운영체제의 메모리에 있고 나중에 디스크로 플러시됩니다.',
      holds: 'flushedOffset("orders-0", 1) < acknowledged("producer-1")',
      at: 'b1',
      reveals: ['disk'],
    },
  ],
  prediction: {
    question: {
      en: 'The broker is killed with kill -9 and restarted. Later, it loses power. When are acknowledged records lost?',
      ko: '먼저 브로커를 kill -9로 강제 종료하고 다시 시작합니다. 나중에는 전원이 나갑니다. ack를 받은 레코드는 언제 사라질까요?',
    },
    answers: [
      {
        en: 'Both times: anything that is not on disk is lost',
        ko: '두 번 모두. 디스크에 없는 것은 사라지니까',
        holds: `lost() > 0 && !${KILL_TOOK_NONE}`,
        reply: {
          en: 'kill -9 ends the process, not the operating system. The page cache survived, so the broker still had its records.',
          ko: 'kill -9는 프로세스를 끝낼 뿐 운영체제를 끝내지 않습니다. 페이지 캐시가 그대로 남아 브로커는 거기 있던 레코드를 되찾았습니다.',
          holds: `count("ProcessKilled host=b1") > 0 && ${KILL_TOOK_NONE}`,
          at: 'b1',
        },
      },
      {
        en: 'Only when it loses power',
        ko: '전원이 나갔을 때만',
        holds: `lost() > 0 && ${KILL_TOOK_NONE}`,
        reply: {
          en: 'Correct. The page cache survives a process crash but not a power failure.',
          ko: '맞습니다. 페이지 캐시는 프로세스가 강제 종료되어도 남지만, 머신의 전원이 나가면 사라집니다.',
          holds: `lost() > 0 && ${KILL_TOOK_NONE}`,
          at: 'b1',
        },
      },
      {
        en: 'Never: acknowledged records are on disk',
        ko: '사라지지 않는다. ack를 받은 레코드는 디스크에 있으니까',
        holds: 'lost() == 0',
        reply: {
          en: 'Kafka does not wait for a flush before it acknowledges a record. {lost()} acknowledged records were only in memory.',
          ko: '카프카는 ack를 보내기 전에 플러시를 기다리지 않습니다. ack를 받은 레코드 {lost()}개는 메모리에만 있었습니다.',
          holds: 'lost() > 0',
          at: 'b1',
        },
      },
    ],
  },
  task: {
    en: 'Kill broker 1 and restart it. Once it has accepted new records, power it off and restart it again.',
    ko: '브로커 1을 강제 종료하고 다시 시작하세요. 새 레코드를 받기 시작하면 전원을 끄고 다시 시작하세요.',
    showsActions: true,
    goals: [
      {
        en: 'The broker has restarted after a kill, which lost no records',
        ko: '강제 종료로는 레코드를 잃지 않고 돌아온다',
        when: `${BACK_FROM_KILL} && (missing("producer-1") == 0 || ${POWER_WENT_FIRST})`,
      },
      {
        en: 'The broker has restarted after a power failure, which lost acknowledged records',
        ko: '전원이 나갔다 돌아오니 ack를 받은 레코드가 없다',
        when: 'count("PoweredOff host=b1") > 0 && process("b1") == "running" && lost() > 0',
      },
    ],
    hints: [
      {
        en: 'The page cache must contain unflushed records when the power fails. It is flushed every few seconds, so try again if nothing was lost.',
        ko: '전원이 나갈 때 페이지 캐시에 새 레코드가 있어야 합니다. 운영체제가 몇 초마다 디스크로 플러시하므로, 잃은 것이 없으면 한 번 더 해 보세요.',
      },
      {
        en: 'Click broker 1 and choose “Kill”, then “Restart”. After a few new records, choose “Power off”, then “Restart”.',
        ko: '브로커 1을 누르고 ‘강제 종료’, 이어서 ‘재시작’을 고르세요. 새 레코드가 몇 개 들어오면 ‘전원 끄기’, 이어서 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    { afterMs: 1000, command: { type: 'start', machine: 'b1' } },
    // Write-back may by chance have saved everything, and then the power has to fail again.
    ...[1, 2].flatMap((restarts): Move[] => [
      {
        when: `count("ProcessStarted host=b1") >= ${restarts} && since("RecordsAcknowledged") < 1 && waiting("producer-1") == 0 && dirtyBytes("b1") > 80000`,
        command: { type: 'powerOff', machine: 'b1' },
      },
      { afterMs: 1000, command: { type: 'start', machine: 'b1' } },
    ]),
  ],
  explanation: [
    {
      en: 'A broker writes records to the page cache and acknowledges them. The operating system decides when to flush them to disk.',
      ko: '브로커는 레코드를 페이지 캐시에 쓰고 ack를 보냅니다. 언제 디스크로 플러시할지는 운영체제가 정합니다.',
      general: true,
      at: 'b1',
    },
    {
      en: 'kill -9 lost no records. The power failure lost {lost()} acknowledged records that were only in the page cache.',
      ko: 'kill -9로는 프로세스만 죽고 레코드는 그대로였습니다. 전원이 나가자 ack를 받은 레코드 {lost()}개가 페이지 캐시와 함께 사라졌습니다.',
      holds: 'count("ProcessKilled host=b1") > 0 && lost() > 0',
      at: 'orders-0@b1',
    },
    {
      en: 'Kafka relies on replication for durability, not on flushing. With three in-sync replicas, the other two would still have the records.',
      ko: '카프카는 이런 때 디스크가 아니라 다른 복제본에 의지합니다. 동기화된 복제본이 셋이면 나머지 둘에 레코드가 남아 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'The page cache survives a process crash but not a power failure. Replication is what protects records from that.',
    ko: '페이지 캐시는 프로세스가 강제 종료되어도 남지만 전원이 나가면 사라집니다. 그때 레코드를 지켜 주는 것은 복제입니다.',
  },
  simplified: {
    en: 'Records stay unflushed for about 6 seconds here. The Linux default is 30.',
    ko: '여기서는 레코드가 페이지 캐시에 6초쯤 머뭅니다. 리눅스의 기본값은 30초입니다.',
  },
  documentation: [
    'Design: Persistence',
    'Operations: Understanding Linux OS Flush Behavior',
    'log.flush.interval.messages',
  ],
};
