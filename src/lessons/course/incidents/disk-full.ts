import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

const STARTED = 'count("ProcessStarting host=b3") > 0';
const MISSED = 'opening(logEndOffset("orders-0")) - opening(logEndOffset("orders-0", 3))';

export const diskFull: Lesson = {
  format: 1,
  id: 'disk-full',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Disk full on one broker', ko: '브로커 한 대의 디스크가 가득 찼다' },
  question: {
    en: 'What do I do about “No space left on device”?',
    ko: 'No space left on device가 뜨면 어떻게 할까요?',
  },
  run: {
    seed: 31,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1, startMs: 400 }, { brokerId: 2, startMs: 800 }, { brokerId: 3 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [{ at: WRITING, command: { type: 'fillDisk', machine: 'b3' } }],
    // The supervisor has stopped restarting the broker by then.
    open: { when: 'process("b3") == "stopped" && size(isr("orders-0")) == 2 && quiet("ProcessStarting host=b3") > 25' },
    speed: 2,
  },
  reveals: [],
  situation: [
    {
      en: 'Broker 3’s disk is full. The broker halted, and it halted again each time it was restarted.',
      ko: '브로커 3의 디스크가 가득 찼습니다. 브로커가 멈췄고, 몇 번을 다시 띄워도 그때마다 멈췄습니다.',
      holds: 'isDiskFull("b3") && process("b3") == "stopped"',
      at: 'b3',
    },
    {
      en: 'orders-0 is under-replicated: {size(isr("orders-0"))} of {size(replicas("orders-0"))} replicas are in sync.',
      ko: 'orders-0은 복제 부족 상태입니다. 복제본 {size(replicas("orders-0"))}개 가운데 {size(isr("orders-0"))}개만 동기화되어 있습니다.',
      holds: 'size(isr("orders-0")) == 2',
      at: 'isr:orders-0',
    },
    {
      en: 'Clients still work, because this topic needs only two in-sync replicas. One more failure would stop writes.',
      ko: '클라이언트는 계속 일합니다. 이 토픽은 동기화된 복제본이 둘이면 됩니다. 하나만 더 빠지면 쓰기가 멈춥니다.',
      holds: 'config("orders", "min.insync.replicas") == "2"',
      at: 'producer-1',
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'What does broker 3 need to get back in sync?',
      ko: '브로커 3이 다시 동기화되려면 무엇이 필요할까요?',
    },
    answers: [
      {
        en: 'A restart, because it then deletes old segments',
        ko: '시작할 때 오래된 세그먼트를 지우므로 재시작',
        holds: 'isDiskFull("b3") && has(isr("orders-0"), 3)',
        reply: {
          en: 'Retention depends on a partition’s age and size, never on free disk space. Broker 3 started only after space was freed.',
          ko: '보존 정책은 기간과 파티션 크기만 보고, 디스크의 남은 공간은 보지 않습니다. 브로커 3은 여유 공간이 생긴 뒤에야 올라왔습니다.',
          holds: '!isDiskFull("b3")',
          at: 'b3',
        },
      },
      {
        en: 'Free space, because it is waiting to write again',
        ko: '다시 쓸 수 있기를 기다리고 있으므로 여유 공간',
        holds: `!isDiskFull("b3") && !(${STARTED})`,
        reply: {
          en: 'A broker does not wait for free space. It halted when its only log directory went offline, so it had to be restarted.',
          ko: '브로커는 여유 공간이 생기기를 기다리지 않습니다. 하나뿐인 로그 디렉터리를 잃고 멈췄으므로 프로세스를 다시 시작해야 했습니다.',
          holds: STARTED,
          at: 'b3',
        },
      },
      {
        en: 'Space and a restart, because it has exited',
        ko: '프로세스가 끝났으므로 공간과 재시작',
        holds: `!isDiskFull("b3") && ${STARTED}`,
        reply: {
          en: 'Correct. Once it had free space, broker 3 started, replicated the records it had missed and rejoined the ISR.',
          ko: '맞습니다. 여유 공간이 생기자 브로커 3은 시작해서 놓친 레코드를 복제하고 ISR에 들어왔습니다.',
          holds: 'has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
    ],
  },
  task: {
    en: 'Bring broker 3 back into the ISR.',
    ko: '브로커 3을 ISR로 되돌리세요.',
    goals: [{ en: 'Broker 3 is in sync again', ko: '브로커 3이 다시 동기화된다', when: 'has(isr("orders-0"), 3)' }],
    hints: [
      {
        en: 'A broker writes to disk during startup. What does it need first?',
        ko: '브로커는 시작하면서도 디스크에 씁니다. 쓰려면 무엇이 먼저 있어야 할까요?',
      },
      {
        en: 'Click broker 3, choose “Free the disk” and then “Restart”.',
        ko: '브로커 3을 누르고 ‘디스크 공간 확보’를 고른 다음 ‘재시작’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'freeDisk', machine: 'b3' } },
    { afterMs: 500, command: { type: 'start', machine: 'b3' } },
  ],
  explanation: [
    {
      en: 'Kafka treats a full disk as a failed disk. A log directory that cannot be written goes offline, and a broker with no other directory halts.',
      ko: '카프카에게 가득 찬 디스크는 고장 난 디스크와 같습니다. 쓸 수 없는 로그 디렉터리는 오프라인이 되고, 다른 디렉터리가 없는 브로커는 멈춥니다.',
      general: true,
      at: 'b3',
    },
    {
      en: `Broker 3’s log was intact. It was {${MISSED}} records behind when the lesson began, and it fetched them from broker {leader("orders-0")}.`,
      ko: `로그는 그대로 남아 있었습니다. 레슨을 시작할 때 브로커 3에는 레코드 {${MISSED}}개가 모자랐고, 브로커 {leader("orders-0")}에서 복제해 왔습니다.`,
      holds: `${MISSED} > 0 && has(isr("orders-0"), 3)`,
      at: 'orders-0@b3',
      replay: {
        from: 'latestAt("BecameFollower topic=orders brokerId=3")',
        until: 'now()',
        shows: 'has(isr("orders-0"), 3)',
      },
    },
    {
      en: 'In production, free up space by enlarging the volume or by reassigning partitions early. Never delete .log files by hand, because they contain the records.',
      ko: '실제 서버라면 볼륨을 늘리거나, 미리 파티션을 다른 브로커로 옮겨 공간을 확보하세요. .log 파일을 직접 지우면 안 됩니다. 레코드도 함께 사라집니다.',
      general: true,
    },
  ],
  remember: {
    en: 'A broker with a full disk halts and cannot start until space is freed. Monitor free disk space as well as lag.',
    ko: '디스크가 가득 찬 브로커는 멈추고, 여유 공간이 생길 때까지 올라오지 못합니다. 컨슈머 랙(lag)뿐 아니라 남은 공간도 지켜보세요.',
  },
  simplified: {
    en: 'All of a broker’s log directories share one disk here. A production broker can have several disks and keeps running on those that still work.',
    ko: '여기서는 브로커의 로그 디렉터리가 모두 디스크 하나를 씁니다. 실제 브로커는 디스크가 여러 개이면 멀쩡한 디스크로 계속 동작합니다.',
  },
  documentation: ['log.dirs', 'log.retention.bytes', 'UnderReplicatedPartitions', 'OfflineLogDirectoryCount'],
};
