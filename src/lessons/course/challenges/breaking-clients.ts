import type { Lesson } from '../../format/lesson.ts';
import { goalOf } from '../../script/goal-conditions.ts';
import { challenge, group, partition } from './challenge.ts';

export const breakingClients: readonly Lesson[] = [
  challenge(
    {
      id: 'process-twice',
      title: { en: 'Get a record processed twice', ko: '레코드를 두 번 처리하게 만들기' },
      question: { en: 'Where does a restarted consumer continue?', ko: '재시작한 컨슈머는 어디서부터 읽을까요?' },
      look: { stage: 'partitions' },
      task: {
        en: 'The consumer commits automatically, once a minute. Make it process a record for the second time.',
        ko: '컨슈머는 1분마다 자동으로 커밋합니다. 같은 레코드를 다시 처리하게 만드세요.',
        goals: [goalOf({ kind: 'repeated', group })],
        allowed: ['kill', 'stop', 'start', 'network'],
        par: 2,
        hints: [
          {
            en: 'A graceful shutdown commits first, and a crash does not.',
            ko: '정상 종료는 먼저 커밋하지만 강제 종료는 그렇지 않습니다.',
          },
          {
            en: 'Kill consumer-1 while its position is ahead of the committed offset. Then start it.',
            ko: '읽은 위치가 커밋된 오프셋보다 앞서 있을 때 consumer-1을 강제 종료한 뒤 다시 시작하세요.',
          },
        ],
      },
      solution: [
        { afterMs: 100, command: { type: 'killProcess', machine: 'consumer-1' } },
        { afterMs: 1000, command: { type: 'start', machine: 'consumer-1' } },
      ],
      remember: {
        en: 'A group continues from its committed offset, so processing must be safe to repeat.',
        ko: '그룹은 커밋된 오프셋부터 이어 읽으므로, 처리는 반복해도 안전해야 합니다.',
      },
    },
    { consumer: { configs: { 'auto.offset.reset': 'earliest', 'auto.commit.interval.ms': '60000' } } },
  ),
  challenge(
    {
      id: 'skip-a-record',
      title: { en: 'Make a group skip a record', ko: '그룹이 레코드를 건너뛰게 만들기' },
      question: { en: 'Can a stored record go unprocessed?', ko: '저장된 레코드가 처리되지 않을 수도 있을까요?' },
      look: { stage: 'partitions' },
      task: {
        en: 'This slow consumer commits before it processes. Make its group pass over a record that Kafka still stores.',
        ko: '이 느린 컨슈머는 처리하기 전에 커밋합니다. 카프카에 남아 있는 레코드를 그룹이 건너뛰게 만드세요.',
        goals: [goalOf({ kind: 'skipped', group })],
        allowed: ['kill', 'start', 'network'],
        par: 2,
        hints: [
          {
            en: 'The committed offset can be ahead of the work that is done.',
            ko: '커밋된 오프셋이 실제로 처리한 위치보다 앞설 수 있습니다.',
          },
          {
            en: 'Kill consumer-1 while it is processing. Then start it.',
            ko: 'consumer-1이 처리하는 도중에 강제 종료한 뒤 다시 시작하세요.',
          },
        ],
      },
      solution: [
        { afterMs: 100, command: { type: 'killProcess', machine: 'consumer-1' } },
        { afterMs: 1000, command: { type: 'start', machine: 'consumer-1' } },
      ],
      remember: {
        en: 'Committing before processing is at-most-once: a crash skips the records in between.',
        ko: '처리 전에 커밋하면 최대 한 번 처리가 되어, 강제 종료 때 그 사이의 레코드를 건너뜁니다.',
      },
    },
    {
      consumer: {
        commit: 'beforeProcessing',
        processingMs: 2000,
        configs: { 'auto.offset.reset': 'earliest', 'enable.auto.commit': 'false' },
      },
    },
  ),
  challenge(
    {
      id: 'store-twice',
      title: { en: 'Get a record stored twice', ko: '레코드를 두 번 저장하게 만들기' },
      question: { en: 'What does a retry do without idempotence?', ko: '멱등성이 없으면 재시도는 어떤 결과를 낼까요?' },
      task: {
        en: 'The producer has enable.idempotence=false. Make the log store one of its records twice.',
        ko: '프로듀서의 설정은 enable.idempotence=false입니다. 레코드 하나가 로그에 두 번 저장되게 만드세요.',
        goals: [goalOf({ kind: 'storedTwice', partition })],
        allowed: ['kill', 'start', 'network'],
        par: 1,
        hints: [
          {
            en: 'A producer cannot tell a lost request from a lost response.',
            ko: '프로듀서는 요청이 유실됐는지 응답이 유실됐는지 구별하지 못합니다.',
          },
          {
            en: 'Open the producer’s menu, and lose its next acknowledgment.',
            ko: '프로듀서의 메뉴를 열고 다음 ack가 유실되게 하세요.',
          },
        ],
      },
      solution: [
        {
          afterMs: 100,
          command: { type: 'injectFault', api: 'Produce', action: 'dropResponse', clientId: 'producer-1' },
        },
      ],
      remember: {
        en: 'A retry can store a record twice. With enable.idempotence=true, the leader recognises the repeated batch. That is the default in Java, but not in librdkafka.',
        ko: '재시도는 레코드를 두 번 저장할 수 있습니다. enable.idempotence=true이면 리더가 중복 배치를 알아봅니다. 자바에서는 기본값이지만 librdkafka에서는 아닙니다.',
      },
    },
    { producerConfigs: { acks: 'all', 'enable.idempotence': 'false' } },
  ),
];
