import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move, Replay } from '../../format/lesson.ts';

/** The log end offset when the broker first became the leader again, after the kill. */
const AFTER_KILL = 'first("BecameLeader topic=orders", "logEndOffset")';
/** If the power was cut first, records missing after the kill were already missing before it. */
const POWER_WENT_FIRST = 'seconds("PoweredOff host=b1", "ProcessKilled host=b1") > 0';
const KILL_TOOK_NONE = `(${AFTER_KILL} >= opening(acknowledged("producer-1")) || ${POWER_WENT_FIRST})`;
const BACK_FROM_KILL =
  'since("BecameLeader topic=orders") < since("ProcessKilled host=b1") && since("ProcessKilled host=b1") <= quiet("PoweredOff host=b1")';
const CACHE = 'page-cache:orders-0@b1';
const DISK = 'disk:orders-0@b1';
const POWER_CUT = 'latestAt("PoweredOff host=b1")';
/** The lost batches are drawn only while the machine is off. */
const WHILE_OFF: Replay = {
  until: `min(${POWER_CUT} + 0.3, latestAt("ProcessStarting host=b1") - 0.001)`,
  shows: 'process("b1") == "off"',
};

export const pageCache: Lesson = {
  format: 1,
  id: 'page-cache',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'The page cache', ko: '페이지 캐시' },
  question: {
    en: 'Why is Kafka fast, and is an acknowledged record on disk?',
    ko: '카프카는 왜 빠르고, ack를 받은 레코드는 디스크에 있을까요?',
  },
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
  look: { stage: 'disk' },
  reveals: ['producers'],
  situation: [
    {
      en: 'A small shop runs one broker, and trusts acks=all to keep its orders safe. Broker 1 has acknowledged {acknowledged("producer-1")} of them, and those customers have their confirmations.',
      ko: '작은 쇼핑몰이 브로커 한 대를 운영하면서 acks=all이니 주문은 안전하다고 믿습니다. 브로커 1은 주문 {acknowledged("producer-1")}개에 ack를 보냈고, 고객들은 주문 확인까지 받았습니다.',
      holds: 'acknowledged("producer-1") > 0 && replicas("orders-0") == [1]',
      at: 'high-watermark:orders-0@b1',
    },
    {
      en: 'Whatever a program writes to a file goes first to the page cache, which is in memory. The outlined orders are only there so far, in dirty pages. Copying them to the disk is called write-back, or flushing.',
      ko: '프로그램이 파일에 쓴 내용은 먼저 메모리에 있는 페이지 캐시로 들어갑니다. 테두리로 표시한 주문은 아직 그곳에만 있습니다(더티 페이지). 이것을 디스크에 기록하는 일을 플러시라고 합니다.',
      holds: 'flushedOffset("orders-0", 1) < acknowledged("producer-1")',
      at: 'unflushed:orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'The broker is killed with kill -9 and restarted. Later, it loses power. When are acknowledged records lost?',
      ko: '먼저 브로커를 kill -9로 강제 종료하고 다시 시작합니다. 나중에는 전원이 나갑니다. ack를 받은 레코드는 언제 사라질까요?',
    },
    replay: WHILE_OFF,
    answers: [
      {
        en: 'After both of the failures',
        ko: '두 장애에서 모두 사라진다',
        holds: `lost() > 0 && !${KILL_TOOK_NONE}`,
        reply: {
          en: 'kill -9 ends the process, not the operating system. The page cache kept its records then, and only the power failure emptied it.',
          ko: 'kill -9는 프로세스를 끝낼 뿐 운영체제를 끝내지 않습니다. 그때는 페이지 캐시의 레코드가 그대로 남았고, 전원이 나갔을 때에만 사라졌습니다.',
          holds: `count("ProcessKilled host=b1") > 0 && ${KILL_TOOK_NONE}`,
          at: CACHE,
        },
      },
      {
        en: 'After the power failure alone',
        ko: '전원이 나갔을 때만 사라진다',
        holds: `lost() > 0 && ${KILL_TOOK_NONE}`,
        reply: {
          en: 'Correct. The page cache survives a process crash but not a power failure.',
          ko: '맞습니다. 페이지 캐시는 프로세스가 강제 종료되어도 남지만, 머신의 전원이 나가면 사라집니다.',
          holds: `lost() > 0 && ${KILL_TOOK_NONE}`,
          at: CACHE,
        },
      },
      {
        en: 'After neither failure',
        ko: '어느 때도 안 사라진다',
        holds: 'lost() == 0',
        reply: {
          en: 'Kafka does not wait for a flush before it acknowledges a record. {lost()} acknowledged records were only in memory.',
          ko: '카프카는 ack를 보내기 전에 플러시를 기다리지 않습니다. ack를 받은 레코드 {lost()}개는 메모리에만 있었습니다.',
          holds: 'lost() > 0',
          at: DISK,
        },
      },
    ],
  },
  task: {
    en: 'Put broker 1 through a crash and a power failure, and find out which orders it still has after each.',
    ko: '브로커 1에 강제 종료와 정전을 차례로 일으키고, 그때마다 어떤 주문이 남는지 알아보세요.',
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
        en: 'The page cache must have dirty pages when the power fails. They are written back every few seconds, so try again if nothing was lost.',
        ko: '전원이 나갈 때 페이지 캐시에 더티 페이지가 있어야 합니다. 운영체제가 몇 초마다 디스크로 플러시하므로, 잃은 것이 없으면 한 번 더 해 보세요.',
      },
      {
        en: 'In the bar of broker 1, press “Kill”, then “Restart”. When several new orders are only in the page cache, press “Power off”, then “Restart”.',
        ko: '브로커 1 옆의 ‘강제 종료’, 이어서 ‘재시작’을 누르세요. 페이지 캐시에만 있는 새 주문이 몇 개 쌓이면 ‘전원 끄기’, 이어서 ‘재시작’을 누르세요.',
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
      en: 'kill -9 ended only the broker’s process. The page cache belongs to the operating system, so the records in it were still there for the restart.',
      ko: 'kill -9로 끝난 것은 브로커 프로세스뿐입니다. 페이지 캐시는 운영체제의 것이므로 그 안의 레코드는 재시작할 때까지 그대로 남았습니다.',
      holds: 'count("ProcessKilled host=b1") > 0',
      at: CACHE,
      replay: { until: 'firstAt("ProcessKilled host=b1") + 0.3', shows: 'process("b1") == "killed" && lost() == 0' },
    },
    {
      en: 'The power failure emptied the page cache, and the struck-out orders had not reached the disk. The broker came back without {lost()} records that it had acknowledged.',
      ko: '정전으로 페이지 캐시가 비었고, 줄이 그어진 주문은 디스크에 기록되지 못했습니다. 돌아온 브로커에는 이미 ack를 보낸 레코드 {lost()}개가 없었습니다.',
      holds: 'count("ProcessKilled host=b1") > 0 && lost() > 0',
      at: DISK,
      replay: WHILE_OFF,
    },
    {
      en: 'Why take that risk? Writing to memory is fast, and the operating system later flushes many appends in one sequential write. Consumers that keep up are served from the same memory, without reading the disk.',
      ko: '왜 이런 위험을 감수할까요? 메모리에 쓰면 빠르고, 운영체제가 나중에 여러 레코드를 모아 디스크에 순차적으로 쓰기 때문입니다. 잘 따라오는 컨슈머에게도 디스크를 읽지 않고 같은 메모리에서 바로 보냅니다.',
      general: true,
      at: CACHE,
      replay: { until: `${POWER_CUT} - 0.01`, shows: 'dirtyBytes("b1") > 0' },
    },
    {
      en: 'Kafka relies on replication for durability, not on flushing. With three in-sync replicas, the other two would still have the records.',
      ko: '카프카는 이런 때 디스크가 아니라 다른 복제본에 의지합니다. 동기화된 복제본이 셋이면 나머지 둘에 레코드가 남아 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'The page cache makes Kafka fast, and survives a crash but not a power failure. Replication protects records from that.',
    ko: '페이지 캐시는 카프카를 빠르게 하고 프로세스가 죽어도 남지만 정전에는 사라집니다. 그때 레코드를 지켜 주는 것은 복제입니다.',
  },
  production: {
    en: 'Give the broker a heap of a few gigabytes, and leave the rest of the memory to the page cache. Do not force flushes with flush.messages. Put three replicas on machines that do not share a power supply. The lesson “The page cache and zero-copy” shows what the cache does for throughput.',
    ko: '브로커의 힙은 몇 GB만 잡고 나머지 메모리는 페이지 캐시 몫으로 남기세요. flush.messages로 플러시를 강제하지 마세요. 대신 전원을 공유하지 않는 머신에 복제본 세 개를 두세요. 캐시가 처리량에 미치는 영향은 레슨 ‘페이지 캐시와 제로 카피’에서 봅니다.',
    configs: [{ of: 'topic', name: 'flush.messages', default: '9223372036854775807' }],
    link: '41/configuration/topic-configs/#topicconfigs_flush.messages',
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
