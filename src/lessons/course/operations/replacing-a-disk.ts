import { orderProducer, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

export const replacingADisk: Lesson = {
  format: 1,
  id: 'replacing-a-disk',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Replacing a broker’s disk', ko: '브로커의 디스크 교체하기' },
  question: {
    en: 'Do I need a backup when a broker loses its disk?',
    ko: '브로커가 디스크를 잃으면 백업이 필요할까요?',
  },
  run: {
    seed: 1,
    cluster: threeBrokers({
      mode: 'kraft',
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: orderProducer(1) }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  reveals: ['producers', 'controlPlane'],
  situation: [
    {
      en: 'The disk of broker 2 is failing, and you have no backup of it. It holds an in-sync replica of orders-0, with {logEndOffset("orders-0", 2)} orders.',
      ko: '브로커 2의 디스크가 고장 나기 직전인데 백업이 없습니다. 이 디스크에는 주문 {logEndOffset("orders-0", 2)}개가 담긴 orders-0의 동기화된 복제본이 있습니다.',
      holds: 'has(isr("orders-0"), 2) && leader("orders-0") != 2',
      at: 'orders-0@b2',
    },
    {
      en: 'Which broker has which replica is stored in the cluster’s metadata, under the broker’s id.',
      ko: '어느 브로커에 어느 복제본이 있는지는 클러스터 메타데이터에 브로커 id로 저장됩니다.',
      general: true,
      at: 'quorum',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 2 restarts with the same id and an empty disk. What happens to its replica?',
      ko: '브로커 2가 같은 id와 빈 디스크로 재시작합니다. 복제본은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It stays empty until you restore it',
        ko: '운영자가 복원할 때까지 비어 있다',
        holds: 'logEndOffset("orders-0", 2) == 0',
        reply: {
          en: 'Nobody restored anything. The metadata still assigns the replica to broker 2, so it began to fetch.',
          ko: '아무도 복원하지 않았습니다. 메타데이터가 여전히 브로커 2에 복제본을 할당하고 있어서 복제를 시작했습니다.',
          holds: 'value("orders-0", 0, 2) == opening(value("orders-0", 0))',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'It fetches the old orders and the new ones',
        ko: '예전 주문과 새 주문을 함께 가져온다',
        holds: 'value("orders-0", 0, 2) == opening(value("orders-0", 0))',
        reply: {
          en: 'Correct. It started at offset 0, and joined the ISR once it had caught up.',
          ko: '맞습니다. 오프셋 0부터 가져왔고, 따라잡은 뒤 ISR에 들어왔습니다.',
          holds: 'value("orders-0", 0, 2) == opening(value("orders-0", 0))',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'It fetches the orders from now on',
        ko: '지금부터 오는 주문을 가져온다',
        holds: 'logStartOffset("orders-0", 2) > 0',
        reply: {
          en: 'Broker 2 has the record at offset 0 again. An in-sync replica must have every committed record that the leader retains.',
          ko: '브로커 2에는 오프셋 0의 레코드가 다시 있습니다. ISR의 복제본에는 리더가 보존하는 커밋된 레코드가 모두 있어야 합니다.',
          holds: 'value("orders-0", 0, 2) == opening(value("orders-0", 0))',
          at: 'orders-0@b2',
        },
      },
    ],
  },
  task: {
    en: 'Give broker 2 an empty disk, and let it drop out of the ISR. Then get it in sync again.',
    ko: '브로커 2의 디스크를 빈 것으로 바꾸고 ISR에서 빠지게 두세요. 그다음 다시 동기화시키세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Broker 2 has a new disk, and is out of the ISR',
        ko: '브로커 2의 디스크가 바뀌고 ISR에서 빠진다',
        when: 'count("DiskReplaced host=b2") > 0 && !has(isr("orders-0"), 2)',
      },
      {
        en: 'Broker 2 is in sync again',
        ko: '브로커 2가 다시 동기화된다',
        when: 'has(isr("orders-0"), 2) && process("b2") == "running"',
      },
    ],
    hints: [
      {
        en: 'Replacing the disk also kills the process.',
        ko: '디스크를 교체하면 프로세스도 강제 종료됩니다.',
      },
      {
        en: 'Click broker 2, open “Disk faults” and choose “Replace the disk”. After the first goal, press “Restart”.',
        ko: '브로커 2를 누르고 ‘디스크 장애’에서 ‘디스크 교체’를 고르세요. 첫 목표를 이루면 ‘재시작’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'replaceDisk', machine: 'b2' } },
    { when: '!has(isr("orders-0"), 2)', command: { type: 'start', machine: 'b2' } },
  ],
  explanation: [
    {
      en: 'Until a replaced broker has caught up, its partitions tolerate one failure less. A partition with only one replica would have lost everything.',
      ko: '교체한 브로커가 따라잡을 때까지 그 파티션이 견디는 장애는 하나 줄어듭니다. 복제본이 하나뿐인 파티션이었다면 전부 잃었을 것입니다.',
      general: true,
      replay: {
        until: 'latestAt("BecameFollower topic=orders brokerId=2")',
        shows: 'size(isr("orders-0")) == 2 && logEndOffset("orders-0", 2) == 0',
      },
      at: 'b2',
    },
    {
      en: 'Broker 2 fetched the log from the leader, starting at offset 0, and the controller added it to the ISR. No acknowledged record was lost.',
      ko: '브로커 2가 리더의 로그를 오프셋 0부터 가져오자, 컨트롤러가 브로커 2를 ISR에 추가했습니다. ack를 받은 레코드는 하나도 유실되지 않았습니다.',
      holds: 'value("orders-0", 0, 2) == opening(value("orders-0", 0)) && lost() == 0',
      at: 'orders-0@b2',
      replay: {
        from: 'latestAt("BecameFollower topic=orders brokerId=2")',
        until: 'now()',
        shows: 'has(isr("orders-0"), 2)',
      },
    },
    {
      en: 'Replicas protect against a lost disk, but they are not a backup. They also repeat a deletion or a bad write, within moments.',
      ko: '복제본은 디스크가 고장 나도 데이터를 지켜 주지만 백업은 아닙니다. 실수로 한 삭제나 잘못된 쓰기도 곧바로 똑같이 따라 하기 때문입니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Replace one disk at a time, keep the broker’s id, and wait until no partition is under-replicated.',
    ko: '디스크는 한 번에 하나씩 교체하고, 브로커 id를 유지하며, 복제 부족 파티션이 없어질 때까지 기다리세요.',
  },
  production: {
    en: 'Format the new disk with kafka-storage.sh and the existing cluster id, and keep the broker’s node.id. To recover from mistakes as well, copy important topics to storage outside the cluster.',
    ko: '새 디스크는 kafka-storage.sh에 기존 클러스터 id를 주어 포맷하고 브로커의 node.id는 그대로 두세요. 사람의 실수까지 복구하려면 중요한 토픽을 클러스터 밖의 저장소에 복사해 두세요.',
    commands: ['kafka-cluster.sh cluster-id --bootstrap-server localhost:9092'],
    metrics: ['UnderReplicatedPartitions'],
    link: '41/operations/kraft/#provisioning-nodes',
  },
  simplified: {
    en: 'This log is replicated in seconds, while a full disk can take hours. The new disk is formatted for you here.',
    ko: '이 로그는 몇 초 만에 복제되지만 가득 찬 디스크는 몇 시간이 걸릴 수 있습니다. 여기서는 새 디스크가 자동으로 포맷됩니다.',
  },
  documentation: ['Design: Replication', 'UnderReplicatedPartitions', 'KIP-858'],
};
