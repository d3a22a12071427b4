import type { Lesson } from '../../format/lesson.ts';
import { CARD_KB, inKb, OFFERED, SMALL_ON_PURPOSE, THROUGHPUT, UNDER_LOAD } from './measurements.ts';
import { ADD_AUDIT, HISTORY_MS, REPLAY_CLUSTER } from './replay-cluster.ts';

const WATCH_S = 10;
const START = { en: 'Start audit from the beginning', ko: 'audit을 처음부터 읽게 시작' };
const CACHE_KB = 'hardware("pageCacheBytes") / 1000';
const LOG_KB = 'round((bytes("orders-0", 1) + bytes("orders-1", 1) + bytes("orders-2", 1)) / 1000)';
const IS_DISK = '(bottleneck() == "disk")';
const IS_SLOWER = `(${THROUGHPUT} < 0.95 * ${OFFERED})`;
const diskPart = (kind: string): string => `gaugePart("b1", "disk", "${kind}")`;
const SENT_KB = inKb('gauge("b1", "networkOut")');
const SENDFILE_KB = 'round(readBytes("b1", "sendfile") / 1000)';

export const loadPageCache: Lesson = {
  ...UNDER_LOAD,
  id: 'load-page-cache',
  title: { en: 'The page cache and zero-copy', ko: '페이지 캐시와 제로 카피' },
  question: {
    en: 'Can a consumer that replays slow down producers?',
    ko: '과거 레코드를 다시 읽는 컨슈머가 프로듀서를 느리게 할까요?',
  },
  run: {
    seed: 1,
    cluster: REPLAY_CLUSTER,
    commands: [],
    open: { event: 'RecordsConsumed', afterMs: HISTORY_MS },
  },
  situation: [
    {
      en: `The cluster carries all {offered(1)} records per second. billing and the followers read only the newest records, which are still in the page cache, so the disks only write.`,
      ko: `클러스터가 초당 레코드 {offered(1)}개를 모두 감당합니다. billing과 팔로워는 아직 페이지 캐시에 있는 최신 레코드만 읽으므로 디스크는 쓰기만 합니다.`,
      holds: `bottleneck() == "none" && !readsFromDisk("billing") && ${diskPart('reading')} == 0`,
      at: 'gauge:disk',
    },
    {
      en: `Broker 1 stores {${LOG_KB}} kB of orders, and its page cache holds {${CACHE_KB}} kB. Now a new group, audit, wants to read the topic from its beginning.`,
      ko: `브로커 1에는 orders가 {${LOG_KB}} kB 저장되어 있고, 페이지 캐시의 크기는 {${CACHE_KB}} kB입니다. 이제 새 그룹 audit이 토픽을 처음부터 읽으려 합니다.`,
      holds: `${LOG_KB} > 2 * ${CACHE_KB}`,
      at: 'gauge:disk@b1',
    },
  ],
  prediction: {
    question: {
      en: 'audit starts to read. What is the bottleneck, and whom does it slow down?',
      ko: 'audit이 읽기 시작합니다. 무엇이 병목이 되고, 누가 느려질까요?',
    },
    answers: [
      {
        en: 'The disks slow down the producer too',
        ko: '디스크 때문에 프로듀서도 느려진다',
        holds: `${IS_DISK} && ${IS_SLOWER}`,
        reply: {
          en: `Correct. Only about {${THROUGHPUT}} of {${OFFERED}} records per second are acknowledged now.`,
          ko: `맞습니다. 이제 초당 레코드 {${OFFERED}}개 중 약 {${THROUGHPUT}}개만 ack를 받습니다.`,
          holds: IS_SLOWER,
          at: 'gauge:disk',
        },
      },
      {
        en: 'The disks slow down audit alone',
        ko: '디스크 때문에 audit 혼자 느려진다',
        holds: `${IS_DISK} && !${IS_SLOWER}`,
        reply: {
          en: `Reads and writes share each disk. Only about {${THROUGHPUT}} of the producer’s {${OFFERED}} records per second are acknowledged now.`,
          ko: `읽기와 쓰기는 같은 디스크를 나누어 씁니다. 이제 프로듀서의 초당 레코드 {${OFFERED}}개 중 약 {${THROUGHPUT}}개만 ack를 받습니다.`,
          holds: IS_SLOWER,
          at: 'gauge:disk',
        },
      },
      {
        en: 'The networks slow down both groups',
        ko: '네트워크 때문에 두 그룹이 느려진다',
        holds: `!${IS_DISK}`,
        reply: {
          en: `Broker 1 sends {${SENT_KB}} of a possible {${CARD_KB}} kB/s, while its disk is {gauge("b1", "disk")}% busy. The old records must be read before they can be sent.`,
          ko: `브로커 1의 네트워크 송신은 {${CARD_KB}} kB/s 중 {${SENT_KB}} kB/s이고, 디스크 사용률은 {gauge("b1", "disk")}%입니다. 과거 레코드는 보내기 전에 먼저 디스크에서 읽어야 합니다.`,
          holds: 'gauge("b1", "disk") > gauge("b1", "networkOut")',
          at: 'gauge:disk',
        },
      },
    ],
  },
  task: {
    en: 'Start the group audit with the button below. Watch the gauges and the producer’s throughput.',
    ko: '아래 버튼으로 audit 그룹을 시작하세요. 게이지와 프로듀서의 처리량을 지켜보세요.',
    showsActions: true,
    goals: [
      { en: 'audit reads old records', ko: 'audit이 과거 레코드를 읽는다', when: 'readsFromDisk("audit")' },
      {
        en: `It has kept reading for ${WATCH_S} seconds`,
        ko: `${WATCH_S}초 동안 계속 읽는다`,
        when: `readsFromDisk("audit") && now() - firstAt("RecordsConsumed client=audit") >= ${WATCH_S} && ${IS_DISK}`,
      },
    ],
    hints: [
      {
        en: 'A group without committed offsets starts at the beginning if auto.offset.reset is earliest.',
        ko: '커밋된 오프셋이 없는 그룹은 auto.offset.reset이 earliest이면 처음부터 읽습니다.',
      },
      { en: `Click “${START.en}”, and wait.`, ko: `‘${START.ko}’을 누르고 기다리세요.` },
    ],
  },
  solution: [{ button: START, when: 'count("ProcessStarting host=audit") == 0', command: ADD_AUDIT }],
  explanation: [
    {
      en: `Before, broker 1’s disk was {opening(gauge("b1", "disk"))}% busy, and no read touched it. A consumer that keeps up costs network, but no disk time.`,
      ko: `그전에 브로커 1의 디스크 사용률은 {opening(gauge("b1", "disk"))}%였고 읽기는 전혀 없었습니다. 뒤처지지 않는 컨슈머는 네트워크만 쓰고 디스크 시간은 쓰지 않습니다.`,
      holds: `opening(${diskPart('reading')}) == 0`,
      at: 'gauge:disk@b1',
      replay: { until: '0.1', shows: `${diskPart('reading')} == 0` },
    },
    {
      en: `audit’s records had left the page cache. Broker 1’s disk now spends {${diskPart('reading')}}% of its time reading them. Dirty pages are written back too slowly, so new appends have to wait.`,
      ko: `audit이 읽을 레코드는 페이지 캐시에서 밀려난 뒤였습니다. 이제 브로커 1의 디스크는 시간의 {${diskPart('reading')}}%를 그 읽기에 씁니다. 더티 페이지가 제때 기록되지 못해 새 레코드의 쓰기가 기다립니다.`,
      holds: `${diskPart('reading')} > ${diskPart('writing')} && ${IS_SLOWER}`,
      at: 'gauge:disk@b1',
    },
    {
      en: `Broker 1 has sent {${SENDFILE_KB}} kB with sendfile, which passes bytes from the page cache to the socket without copying them through the JVM. This zero-copy saves CPU, but not a disk read.`,
      ko: `브로커 1은 {${SENDFILE_KB}} kB를 sendfile로 보냈습니다. 바이트를 JVM에 복사하지 않고 페이지 캐시에서 소켓으로 바로 넘기는 방식입니다. 이 제로 카피는 CPU를 아낄 뿐 디스크 읽기를 없애지는 못합니다.`,
      holds: `${SENDFILE_KB} > 0`,
      at: 'gauge:networkOut@b1',
    },
    {
      en: 'With TLS there is no zero-copy, because the broker must encrypt the bytes in the JVM. Highwater counts the bytes of sendfile, but simulates no CPU time for copying or for TLS.',
      ko: 'TLS를 쓰면 브로커가 JVM에서 바이트를 암호화해야 하므로 제로 카피를 쓸 수 없습니다. Highwater는 sendfile의 바이트 수는 세지만, 복사나 TLS에 드는 CPU 시간은 시뮬레이션하지 않습니다.',
      general: true,
      at: 'gauge:networkOut@b1',
    },
  ],
  remember: {
    en: 'Kafka is fast while readers stay within the page cache, from which zero-copy sends their records. A replay reads from the disk, and competes with the writes.',
    ko: '카프카는 읽기가 페이지 캐시 안에 머물 때 빠르며, 그 레코드는 제로 카피로 전송됩니다. 과거 레코드를 다시 읽으면 디스크에서 쓰기와 경쟁합니다.',
  },
  production: {
    en: 'A healthy broker hardly reads from its disks, so watch their reads with iostat. A replay shows as a high records-lag-max and a rising ResponseSendTimeMs for FetchConsumer. It hurts producers once LocalTimeMs for Produce rises too.',
    ko: '정상적인 브로커는 디스크에서 거의 읽지 않으니 iostat으로 읽기 양을 지켜보세요. 과거 레코드 읽기는 높은 records-lag-max와, FetchConsumer의 ResponseSendTimeMs 증가로 드러납니다. Produce의 LocalTimeMs까지 늘면 프로듀서도 피해를 보고 있는 것입니다.',
    metrics: ['ResponseSendTimeMs', 'LocalTimeMs', 'records-lag-max'],
    link: '41/design/design/#efficiency',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} The page cache holds seconds of records, and every read pays a long seek, as on a busy hard disk. An SSD suffers much less. In Kafka, a read from disk also blocks a network thread that other clients share.`,
    ko: `${SMALL_ON_PURPOSE.ko} 페이지 캐시에는 몇 초 분량만 담기고, 바쁜 하드 디스크처럼 읽을 때마다 긴 탐색 시간이 듭니다. SSD는 영향이 훨씬 작습니다. 카프카에서는 디스크 읽기가 다른 클라이언트와 함께 쓰는 네트워크 스레드도 멈춰 세웁니다.`,
  },
  documentation: ['Design: Efficiency', 'Design: Persistence', 'sendfile'],
};
