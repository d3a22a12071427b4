import { MEASURED_SECONDS } from '../../../projection/load-view.ts';
import { smallProducer } from '../../../scenario/format/small-machines.ts';
import { usesAcksAll } from '../../format/conditions.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import {
  ONE_PARTITION,
  PRODUCER,
  SMALL_ON_PURPOSE,
  smallCluster,
  THREE_PARTITIONS,
  UNDER_LOAD,
} from './measurements.ts';

const LOAD = 90;
const LATENCY_MS = 1500;
const MAX_BROKERS = 5;
const BEFORE_S = 5;
const AFTER_S = 10;

const KILLED = 'latest("ProcessKilled", "host")';
const KILLED_AT = 'latestAt("ProcessKilled")';
/** The gauges vary from second to second, so any broker that was nearly the busiest counts. */
const KILLED_THE_BUSIEST = `shareOfBusiest(${KILLED}, ${KILLED_AT}) >= 0.75 && offered(1, ${KILLED_AT}) >= ${LOAD}`;
/** since() is rounded to a tenth of a second. */
const KILL_WAS_LAST = 'sinceAction() + 0.1 >= since("ProcessKilled")';
const KEEPS_THE_RULES = [
  `brokerCount() <= ${MAX_BROKERS}`,
  'replicationFactor("orders") >= 3',
  usesAcksAll(PRODUCER),
  `sendsSameRecords("${PRODUCER}")`,
  'producerCount() == 1',
].join(' && ');

function carriesFor(seconds: number): string {
  return `offered(${seconds}) >= ${LOAD} && throughput(${seconds}) >= ${0.95 * LOAD} && latency(${seconds}) <= ${LATENCY_MS} && positionLag("billing") < ${3 * LOAD}`;
}

/** The buffer holds three batches for each of twelve partitions. */
const cluster = smallCluster({
  assignment: ONE_PARTITION,
  producer: smallProducer(15, { 'batch.size': '8192', 'buffer.memory': '294912' }),
});

export const loadChallenge: Lesson = {
  ...UNDER_LOAD,
  ...EMPTY_PARTS,
  id: 'load-challenge',
  title: { en: 'Carry the peak with one broker down', ko: '브로커 하나 없이 피크 부하 감당하기' },
  question: {
    en: 'Can your cluster lose its busiest broker at the peak?',
    ko: '피크 때 가장 바쁜 브로커를 잃어도 버틸 수 있을까요?',
  },
  run: {
    seed: 1,
    cluster: { ...cluster, brokerConfigs: { ...cluster.brokerConfigs, 'broker.session.timeout.ms': '4500' } },
    commands: [],
    open: { event: 'RecordsConsumed', afterMs: 5000 },
  },
  task: {
    en: `Raise the load to ${LOAD} records per second, and carry it with a median latency of at most ${LATENCY_MS / 1000} s while billing keeps up. Use at most ${MAX_BROKERS} brokers, and keep acks=all, three replicas and this one producer’s records.`,
    ko: `부하를 초당 레코드 ${LOAD}개로 올리고, billing이 뒤처지지 않는 채로 지연 시간 중앙값 ${LATENCY_MS / 1000}초 이내로 처리하세요. 브로커는 ${MAX_BROKERS}대까지 쓸 수 있고, acks=all과 복제본 세 개, 하나뿐인 이 프로듀서의 레코드는 그대로 두어야 합니다.`,
    inOrder: true,
    goals: [
      {
        en: `The load is carried for ${BEFORE_S} seconds`,
        ko: `${BEFORE_S}초 동안 부하를 감당한다`,
        when: `${carriesFor(BEFORE_S)} && ${KEEPS_THE_RULES}`,
      },
      {
        en: 'You kill the broker with the fullest network out',
        ko: '네트워크 송신이 가장 많은 브로커를 강제 종료한다',
        when: KILLED_THE_BUSIEST,
      },
      {
        en: `With no further action, the load is carried for ${AFTER_S} seconds`,
        ko: `더 손대지 않고 ${AFTER_S}초 동안 부하를 감당한다`,
        when: `${carriesFor(AFTER_S)} && ${KEEPS_THE_RULES} && ${KILLED_THE_BUSIEST} && ${KILL_WAS_LAST} && sinceAction() > ${AFTER_S + MEASURED_SECONDS}`,
      },
    ],
    deadEnds: [
      {
        en: `The task allows at most ${MAX_BROKERS} brokers, acks=all, three replicas, and only producer-1 with its original records. Your cluster breaks one of these rules.`,
        ko: `이 과제의 규칙은 브로커 ${MAX_BROKERS}대 이하, acks=all, 복제본 세 개, 원래 레코드를 보내는 producer-1 하나입니다. 지금 클러스터는 그중 하나를 어기고 있습니다.`,
        when: `process("${PRODUCER}") == "running" && !(${KEEPS_THE_RULES})`,
      },
      {
        en: 'The broker that you killed was not the busiest one. Restart it, and compare the brokers’ network out.',
        ko: '강제 종료한 브로커는 가장 바쁜 브로커가 아니었습니다. 재시작하고 브로커들의 네트워크 송신을 비교해 보세요.',
        when: `process(${KILLED}) == "killed" && shareOfBusiest(${KILLED}, ${KILLED_AT}) < 0.75`,
      },
      {
        en: 'You acted after the kill, but the cluster must recover by itself. Restart the broker, and kill the busiest one again when you are ready.',
        ko: '강제 종료 뒤에 손을 댔지만, 클러스터는 스스로 회복해야 합니다. 브로커를 재시작하고, 준비되면 가장 바쁜 브로커를 다시 강제 종료하세요.',
        when: `process(${KILLED}) == "killed" && !(${KILL_WAS_LAST})`,
      },
    ],
    allowed: ['admin', 'clients', 'kill', 'start'],
    par: 4,
    hints: [
      {
        en: 'Either send fewer bytes, or spread them over more brokers. The survivors need room for the leaders that they take over.',
        ko: '바이트를 줄이거나 더 많은 브로커에 나누세요. 살아남은 브로커에는 리더를 넘겨받을 여유가 있어야 합니다.',
      },
      {
        en: 'Compress with lz4, and give each broker a partition to lead. Without compression, add two brokers and then grow the topic to eleven partitions.',
        ko: 'lz4로 압축하고 브로커마다 파티션 하나의 리더를 맡기세요. 압축하지 않으려면 브로커 두 대를 더한 뒤 파티션을 열한 개로 늘리세요.',
      },
    ],
  },
  solution: [
    { afterMs: 100, command: { type: 'alterProducer', client: PRODUCER, configs: { 'compression.type': 'lz4' } } },
    {
      afterMs: 1000,
      command: { type: 'createPartitions', topic: 'orders', totalCount: 3, newReplicas: THREE_PARTITIONS.slice(1) },
    },
    { afterMs: 1000, command: { type: 'alterProducer', client: PRODUCER, workload: { recordsPerSecond: LOAD } } },
    { when: carriesFor(BEFORE_S), afterMs: 1000, command: { type: 'killProcess', machine: '{busiestBroker()}' } },
  ],
  remember: {
    en: 'Size a cluster for its peak with one broker missing. Fewer bytes and more brokers both make that room.',
    ko: '클러스터는 브로커 하나가 빠진 상태의 피크에 맞춰 설계하세요. 바이트를 줄여도, 브로커를 늘려도 그 여유가 생깁니다.',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} A broker’s session expires after 4.5 seconds here, instead of 9.`,
    ko: `${SMALL_ON_PURPOSE.ko} 여기서는 브로커의 세션이 9초가 아니라 4.5초 만에 만료됩니다.`,
  },
};
