import type { CauseId } from './alerts.ts';
import { BOOTSTRAP, PLACES, type CauseAt } from './cause.ts';

const THROTTLE_RATE = 'leader.replication.throttled.rate';
const THROTTLED_REPLICAS = 'leader.replication.throttled.replicas';

export const REPLICATION_CAUSES: Readonly<Record<CauseId<'underReplicated'>, CauseAt>> = {
  'broker-link': (place) => {
    const [one = 1, other = 2] = PLACES.filter((id) => id !== place);
    const link = { from: `b${one}`, to: `b${other}` } as const;
    return {
      diagnosis: { name: 'cutLink', place: [link.from, link.to] },
      changes: [{ command: { type: 'cutLink', ...link } }],
      symptom: { source: 'logs', phrase: 'socket connection setup timeout' },
      seen: ({ hosts, count }) => ({
        en: `Two running brokers (${hosts}) timed out connecting to each other ${count} times.`,
        ko: `실행 중인 두 브로커(${hosts})가 서로 연결하려다 ${count}번 타임아웃되었습니다.`,
      }),
      notSeen: () => ({ en: 'No attempt to connect timed out.', ko: '타임아웃된 연결 시도가 없었습니다.' }),
      repair: [{ type: 'checkLink', ...link }],
      hint: {
        en: 'Search the logs for “fetcher”. Which follower fails to reach which leader?',
        ko: '로그에서 “fetcher”를 찾아보세요. 어느 팔로워가 어느 리더에 닿지 못하나요?',
      },
      title: {
        en: `The network link between brokers ${one} and ${other} was cut`,
        ko: `${one}번과 ${other}번 브로커 사이의 네트워크 연결이 끊겼습니다`,
      },
      story: {
        en: 'A firewall rule dropped their packets. Both still reached the controller, so neither was fenced, but each fell out of the ISRs that the other led.',
        ko: '방화벽 규칙이 둘 사이의 패킷을 버렸습니다. 둘 다 컨트롤러에는 닿아서 펜싱되지 않았지만, 상대가 리더인 파티션의 ISR에서 빠졌습니다.',
      },
      prevention: {
        en: 'Monitor the links between brokers: a heartbeat tests only the link to the active controller. Before a restart, check that the broker is in none of the ISRs that this command lists.',
        ko: '브로커 사이의 연결을 모니터링하세요. 하트비트는 액티브 컨트롤러와의 연결만 확인합니다. 재시작 전에는 그 브로커가 이 명령에 나오는 ISR에 없는지 확인하세요.',
      },
      example: `kafka-topics.sh ${BOOTSTRAP} --describe --at-min-isr-partitions`,
    };
  },
  'failed-disk': (id) => ({
    diagnosis: { name: 'failedDisk', place: [`b${id}`] },
    changes: [{ command: { type: 'failDisk', machine: `b${id}` } }],
    symptom: { source: 'logs', phrase: 'Input/output error' },
    seen: () => ({
      en: `Broker ${id} logged “Input/output error”, and then exited.`,
      ko: `${id}번 브로커가 “Input/output error”를 기록하고 종료했습니다.`,
    }),
    notSeen: () => ({ en: 'No broker logged an error of its disk.', ko: '디스크 오류를 기록한 브로커가 없었습니다.' }),
    repair: [{ type: 'replaceDisk', machine: `b${id}` }],
    hint: {
      en: 'Read the last lines in the log of the missing broker. Did it say why it stopped?',
      ko: '빠진 브로커의 로그에서 마지막 줄들을 읽어 보세요. 멈춘 이유를 남겼나요?',
    },
    title: { en: `The disk of broker ${id} failed`, ko: `${id}번 브로커의 디스크가 고장 났습니다` },
    story: {
      en: 'A broker exits when it cannot write to its only log directory, and every restart fails too. On an empty disk, it fetches its replicas again from the leaders.',
      ko: '하나뿐인 로그 디렉터리에 쓸 수 없으면 브로커는 종료하고, 재시작해도 다시 실패합니다. 빈 디스크를 받으면 리더에게서 복제본을 다시 가져옵니다.',
    },
    prevention: {
      en: 'Alert on disk errors and on repeated restarts. Replace one disk at a time, and wait until this command lists nothing.',
      ko: '디스크 오류와 반복되는 재시작에 알림을 거세요. 디스크는 한 번에 하나만 교체하고, 이 명령에 아무것도 나오지 않을 때까지 기다리세요.',
    },
    example: `kafka-topics.sh ${BOOTSTRAP} --describe --under-replicated-partitions`,
  }),
  'dead-broker': (id) => ({
    diagnosis: { name: 'deadBroker', place: [`b${id}`] },
    changes: [{ command: { type: 'killProcess', machine: `b${id}` } }],
    symptom: { source: 'terminal', line: 'docker ps -a', phrase: 'Exited (137)' },
    seen: () => ({
      en: `docker ps -a showed “Exited (137)” for broker ${id}, which is 128 plus 9, the number of SIGKILL.`,
      ko: `docker ps -a에 ${id}번 브로커가 “Exited (137)”로 나왔습니다. 137은 128에 SIGKILL의 번호 9를 더한 값입니다.`,
    }),
    notSeen: () => ({
      en: 'docker ps -a showed no exit code 137, which SIGKILL leaves.',
      ko: 'docker ps -a에 SIGKILL이 남기는 종료 코드 137이 없었습니다.',
    }),
    repair: [{ type: 'restart', machine: `b${id}` }],
    hint: {
      en: 'Read the last lines in the log of the missing broker, and compare them with docker ps -a.',
      ko: '빠진 브로커의 로그에서 마지막 줄들을 읽고, docker ps -a와 비교해 보세요.',
    },
    title: {
      en: `Broker ${id} was killed, and nothing restarted it`,
      ko: `${id}번 브로커가 강제 종료된 뒤 재시작되지 않았습니다`,
    },
    story: {
      en: 'The process received SIGKILL, as it does when the machine runs out of memory. It cannot log that signal, so its log ends without an error.',
      ko: '머신의 메모리가 바닥났을 때처럼 프로세스가 SIGKILL을 받았습니다. 이 시그널은 기록할 수 없어서 로그가 오류 없이 끝납니다.',
    },
    prevention: {
      en: 'Keep the heap well below the container’s memory limit, and alert on FencedBrokerCount. Let a supervisor restart the broker, as this line of a Compose file does.',
      ko: '힙을 컨테이너 메모리 한도보다 충분히 작게 잡고, FencedBrokerCount에 알림을 거세요. Compose 파일의 이 줄처럼 브로커가 자동으로 재시작되게 하세요.',
    },
    example: 'restart: unless-stopped',
  }),
  throttle: (id) => ({
    diagnosis: { name: 'throttle', place: [`b${id}`] },
    changes: [
      ...PLACES.map(
        (broker) =>
          ({ afterMs: -40_000, command: { type: 'alterConfig', broker, set: { [THROTTLE_RATE]: '10' } } }) as const,
      ),
      { afterMs: -40_000, command: { type: 'alterConfig', topic: 'orders', set: { [THROTTLED_REPLICAS]: '*' } } },
      { command: { type: 'stopProcess', machine: `b${id}` } },
      { afterMs: 35_000, command: { type: 'start', machine: `b${id}` } },
    ],
    trigger: { en: `Broker ${id} restarts under the throttle`, ko: `스로틀이 걸린 채 ${id}번 브로커가 재시작함` },
    symptom: {
      source: 'terminal',
      line: `kafka-configs.sh ${BOOTSTRAP} --describe --entity-type topics --entity-name orders`,
      phrase: THROTTLED_REPLICAS,
    },
    seen: () => ({
      en: `The topic had the config ${THROTTLED_REPLICAS}.`,
      ko: `토픽에 ${THROTTLED_REPLICAS} 설정이 있었습니다.`,
    }),
    notSeen: () => ({ en: 'The topic had no throttled replicas.', ko: '토픽에 스로틀이 걸린 복제본이 없었습니다.' }),
    repair: [
      {
        type: 'terminal',
        line: `kafka-configs.sh ${BOOTSTRAP} --alter --entity-type topics --entity-name orders --delete-config ${THROTTLED_REPLICAS}`,
        request: () => ({ type: 'alterConfig', topic: 'orders', remove: [THROTTLED_REPLICAS] }),
      },
    ],
    hint: {
      en: 'The missing broker runs, and its fetches do not fail. Describe the configs of the topic and of the brokers with kafka-configs.sh.',
      ko: '빠진 브로커는 실행 중이고 Fetch 요청도 실패하지 않습니다. kafka-configs.sh로 토픽과 브로커의 설정을 조회해 보세요.',
    },
    title: {
      en: `A forgotten throttle kept broker ${id} from catching up`,
      ko: `남아 있던 스로틀 때문에 ${id}번 브로커가 따라잡지 못했습니다`,
    },
    story: {
      en: 'A replication throttle holds back only replicas outside the ISR, so it did no harm until a routine restart. The in-sync followers then used up the whole quota.',
      ko: '복제 스로틀은 ISR 밖의 복제본만 늦추므로 평범한 재시작 전까지는 문제가 없었습니다. 그 뒤로는 동기화된 팔로워가 할당량을 모두 써 버렸습니다.',
    },
    prevention: {
      en: 'A throttle is in bytes per second, and must exceed the normal replication traffic. Finish every reassignment with --verify, which removes its throttle.',
      ko: '스로틀의 단위는 초당 바이트이고, 평소 복제 트래픽보다 커야 합니다. 재할당은 늘 --verify로 마무리해서 스로틀을 지우세요.',
    },
    example: `kafka-reassign-partitions.sh ${BOOTSTRAP} --reassignment-json-file plan.json --verify`,
  }),
};
