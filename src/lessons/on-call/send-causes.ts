import type { CauseId } from './alerts.ts';
import { BOOTSTRAP, type Cause, type CauseAt, type Place } from './cause.ts';

const WRONG_TOPICS = { 1: 'order', 2: 'staging.orders', 3: 'Orders' } as const;

/** Returns the parts of a cause in which one broker accepts no batch as large as an order. */
export function lowSizeLimit(broker: Place): Pick<Cause, 'diagnosis' | 'changes' | 'repair'> {
  return {
    diagnosis: { name: 'sizeLimit', place: [`b${broker}`] },
    changes: [{ command: { type: 'alterConfig', broker, set: { 'message.max.bytes': '1024' } } }],
    repair: [
      {
        type: 'terminal',
        line: `kafka-configs.sh ${BOOTSTRAP} --alter --entity-type brokers --entity-name ${broker} --delete-config message.max.bytes`,
        request: () => ({ type: 'alterConfig', broker, remove: ['message.max.bytes'] }),
      },
    ],
  };
}

export const SEND_CAUSES: Readonly<Record<CauseId<'failingSends'>, CauseAt>> = {
  'producer-link': (id) => ({
    diagnosis: { name: 'cutLink', place: ['checkout', `b${id}`] },
    changes: [{ command: { type: 'cutLink', from: 'checkout', to: `b${id}` } }],
    symptom: { source: 'logs', phrase: 'socket connection setup timeout' },
    seen: ({ count }) => ({
      en: `checkout timed out connecting to broker ${id}, ${count} times.`,
      ko: `checkout이 ${id}번 브로커에 연결하려다 ${count}번 타임아웃되었습니다.`,
    }),
    notSeen: () => ({ en: 'No attempt to connect timed out.', ko: '타임아웃된 연결 시도가 없었습니다.' }),
    repair: [{ type: 'checkLink', from: 'checkout', to: `b${id}` }],
    hint: {
      en: 'Search all logs for “Disconnecting”. Which node is named, and does any other process have trouble with it?',
      ko: '전체 로그에서 “Disconnecting”을 찾아보세요. 어느 노드가 나오고, 다른 프로세스도 그 노드와 문제가 있나요?',
    },
    title: {
      en: `The network link between checkout and broker ${id} was cut`,
      ko: `checkout과 ${id}번 브로커 사이의 네트워크 연결이 끊겼습니다`,
    },
    story: {
      en: 'The broker was healthy, so it stayed the leader of its partition. Orders for that partition waited in the producer until delivery.timeout.ms had passed, and only then did the alert fire.',
      ko: '브로커는 정상이어서 계속 파티션의 리더였습니다. 그 파티션으로 갈 주문은 delivery.timeout.ms가 지날 때까지 프로듀서에서 기다렸고, 알림은 그제야 울렸습니다.',
    },
    prevention: {
      en: 'A client must reach every broker, and not only the bootstrap server. After a change of firewall rules, run this command for each broker on the client’s machine.',
      ko: '클라이언트는 부트스트랩 서버뿐 아니라 모든 브로커에 닿아야 합니다. 방화벽 규칙을 바꾼 뒤에는 클라이언트 머신에서 브로커마다 이 명령을 실행하세요.',
    },
    example: `nc -zv -w 5 b${id} 9092`,
  }),
  'size-limit': (id) => ({
    ...lowSizeLimit(id),
    symptom: { source: 'logs', phrase: 'RecordTooLargeException' },
    seen: ({ count }) => ({
      en: `checkout logged RecordTooLargeException ${count} times, for the partition that broker ${id} led.`,
      ko: `${id}번 브로커가 리더인 파티션에 대해 checkout이 RecordTooLargeException을 ${count}번 기록했습니다.`,
    }),
    notSeen: () => ({
      en: 'No log had a RecordTooLargeException.',
      ko: '어느 로그에도 RecordTooLargeException이 없었습니다.',
    }),
    hint: {
      en: 'Find the leader of the failing partition. Compare its configs with those of the other brokers, with kafka-configs.sh.',
      ko: '실패하는 파티션의 리더를 찾으세요. kafka-configs.sh로 그 설정을 다른 브로커와 비교해 보세요.',
    },
    title: {
      en: `The size limit of broker ${id} was smaller than an order`,
      ko: `${id}번 브로커의 크기 제한이 주문 하나보다 작았습니다`,
    },
    story: {
      en: 'message.max.bytes was changed on one broker, as if it were in kilobytes. The cluster’s metadata stores such a dynamic config, so it survives a restart.',
      ko: '한 브로커의 message.max.bytes를 킬로바이트 단위인 줄 알고 바꿨습니다. 이런 동적 설정은 클러스터 메타데이터에 저장되므로 재시작해도 남습니다.',
    },
    prevention: {
      en: 'Set size limits on topics, and review config changes like code. This command lists the overrides of each broker.',
      ko: '크기 제한은 토픽에 설정하고, 설정 변경도 코드처럼 리뷰하세요. 이 명령은 브로커마다 덮어쓴 설정을 보여 줍니다.',
    },
    example: `kafka-configs.sh ${BOOTSTRAP} --describe --entity-type brokers`,
  }),
  'wrong-topic': (place) => ({
    diagnosis: { name: 'wrongTopic', place: ['checkout'] },
    changes: [{ client: 'checkout', release: { topic: WRONG_TOPICS[place], configs: { 'linger.ms': '10' } } }],
    symptom: { source: 'logs', phrase: 'not present in metadata' },
    seen: ({ count }) => ({
      en: `checkout logged ${count} times that ${WRONG_TOPICS[place]} was not present in the metadata.`,
      ko: `checkout이 ${WRONG_TOPICS[place]} 토픽이 메타데이터에 없다고 ${count}번 기록했습니다.`,
    }),
    notSeen: () => ({ en: 'No send failed for lack of a topic.', ko: '토픽이 없어서 실패한 전송은 없었습니다.' }),
    repair: [{ type: 'rollBack', client: 'checkout' }],
    hint: {
      en: 'Compare the exception with kafka-topics.sh --list. What did checkout log just before the first failure?',
      ko: '예외를 kafka-topics.sh --list의 결과와 비교해 보세요. 첫 실패 직전에 checkout은 무엇을 기록했나요?',
    },
    title: {
      en: 'A release of checkout named a topic that does not exist',
      ko: 'checkout의 새 릴리스가 없는 토픽에 전송했습니다',
    },
    story: {
      en: 'send() waits up to max.block.ms for the topic’s metadata, so the failure looks like a timeout. Creating that topic would only hide the orders from billing.',
      ko: 'send()는 토픽의 메타데이터를 max.block.ms까지 기다리므로 실패가 타임아웃처럼 보입니다. 그 토픽을 만들면 billing이 주문을 보지 못하게 될 뿐입니다.',
    },
    prevention: {
      en: 'Keep auto.create.topics.enable=false, so that a wrong name fails. Check the topic when the application starts, so that a bad release takes no orders.',
      ko: '틀린 이름이 실패하도록 auto.create.topics.enable=false를 유지하세요. 애플리케이션이 시작할 때 토픽을 확인하면 잘못된 릴리스는 주문을 받지 않습니다.',
    },
    example: 'producer.partitionsFor(topic);',
  }),
};
