import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import { speedUp } from '../../format/moves.ts';

const MEMBER: ConsumerSpec = {
  configs: { 'auto.offset.reset': 'earliest', 'max.poll.records': '10', 'max.poll.interval.ms': '8000' },
  topic: 'orders',
  group: 'billing',
  processingMs: 1000,
};
const POLL_S = 'setting("consumer-1", "max.poll.records") * work("consumer-1") / 1000';
const ALLOWED_S = 'setting("consumer-1", "max.poll.interval.ms") / 1000';
const HEARTBEAT_S = 'setting("consumer-1", "heartbeat.interval.ms") / 1000';
const SESSION_S = 'setting("consumer-1", "session.timeout.ms") / 1000';
const BOTH_ARE_READ = [0, 1]
  .map((partition) => `since("RecordProcessed topic=orders partition=${partition}") < 5`)
  .join(' && ');

export const rebalanceStorm: Lesson = {
  format: 1,
  id: 'rebalance-storm',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Rebalance storm', ko: '리밸런싱이 끝없이 반복된다' },
  question: {
    en: 'Why does my consumer group keep rebalancing?',
    ko: '컨슈머 그룹이 왜 쉴 새 없이 리밸런싱할까요?',
  },
  run: {
    seed: 32,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: { ...orderProducer(4), keyCount: 100 } }],
      consumers: [1, 2].map((i) => ({ name: `consumer-${i}`, config: MEMBER })),
    }),
    commands: [],
    open: { when: 'generation("billing") > 3', afterMs: 2000 },
    speed: 2,
  },
  look: { stage: 'partitions' },
  reveals: ['consumers'],
  situation: [
    {
      en: 'Each rebalance starts a new generation, and billing is already at generation {generation("billing")}. Its members keep leaving and rejoining, which stops the whole group each time.',
      ko: '리밸런싱할 때마다 세대(generation)가 올라가는데, billing은 벌써 {generation("billing")}세대입니다. 멤버가 나갔다 들어오기를 되풀이하고, 그때마다 모두 멈춥니다.',
      holds: 'generation("billing") > 3',
      at: 'group:billing',
    },
    {
      en: 'No process has crashed. Each call to poll() returns up to {setting("consumer-1", "max.poll.records")} records, and each record takes {work("consumer-1")} ms to process.',
      ko: '다운된 프로세스는 없습니다. 컨슈머는 poll 한 번에 레코드를 {setting("consumer-1", "max.poll.records")}개까지 받고, 하나를 {work("consumer-1")}ms 동안 처리합니다.',
      holds: 'process("consumer-1") == "running" && process("consumer-2") == "running" && process("b1") == "running"',
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: { en: 'Why do the members leave the group?', ko: '멤버들은 왜 그룹에서 나갈까요?' },
    answers: [
      {
        en: 'They are too busy to send heartbeats',
        ko: '너무 바빠서 하트비트를 못 보낸다',
        holds: `opening(${HEARTBEAT_S} >= ${SESSION_S})`,
        reply: {
          en: `A background thread sends a heartbeat every {${HEARTBEAT_S}} seconds, however busy the application is. No session expired.`,
          ko: `하트비트는 별도 스레드가 보냅니다. 애플리케이션이 아무리 바빠도 {${HEARTBEAT_S}}초마다 나가며, 만료된 세션은 없습니다.`,
          holds: 'count("GroupMemberRemoved groupId=billing reason=sessionExpired") == 0',
          at: 'consumer-1',
        },
      },
      {
        en: 'They outnumber the partitions',
        ko: '멤버가 파티션보다 많아 밀려난다',
        holds: 'opening(partitions("orders")) < 2',
        reply: {
          en: 'orders has {partitions("orders")} partitions, enough for both members. An extra member would stay in the group, idle, without displacing another.',
          ko: 'orders의 파티션은 {partitions("orders")}개로 둘에게 충분합니다. 남는 멤버도 밀려나지 않고 유휴 상태로 그룹에 남습니다.',
          holds: 'partitions("orders") >= 2',
          at: 'orders-0',
        },
      },
      {
        en: 'They take too long between calls to poll()',
        ko: 'poll() 호출 사이의 간격이 너무 길다',
        holds: `opening(${POLL_S} > ${ALLOWED_S})`,
        reply: {
          en: `Correct. Processing one poll takes {opening(${POLL_S})} seconds, but max.poll.interval.ms allows only {opening(${ALLOWED_S})}.`,
          ko: `맞습니다. poll 한 번에 받은 것을 처리하는 데 {opening(${POLL_S})}초가 걸리는데 {opening(${ALLOWED_S})}초까지만 허용됩니다(max.poll.interval.ms).`,
          holds: `opening(${POLL_S} > ${ALLOWED_S})`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Stop the repeated rebalances.',
    ko: '리밸런싱이 더 일어나지 않게 하세요.',
    goals: [
      {
        en: 'No rebalance for 20 seconds, and both partitions are being read',
        ko: '20초 동안 리밸런싱이 없고 두 파티션을 모두 읽는다',
        when: `quiet("GroupRebalanceStarted groupId=billing") > 20 && quiet("GroupLoaded groupId=billing") > 20 && groupState("billing") == "Stable" && ${BOTH_ARE_READ}`,
      },
    ],
    hints: [
      {
        en: 'A consumer must call poll() again in time. Give it less work between calls.',
        ko: '컨슈머는 제때 poll()을 다시 불러야 합니다. 그 사이에 할 일을 줄여 주세요.',
      },
      {
        en: 'Press “Speed up consumer-1” and “Speed up consumer-2”, so that a record takes 300 ms. A lower max.poll.records would also work.',
        ko: '‘consumer-1 빠르게 하기’와 ‘consumer-2 빠르게 하기’를 눌러 레코드당 처리 시간을 300 ms로 줄이세요. max.poll.records를 낮춰도 됩니다.',
      },
    ],
  },
  solution: [1, 2].map((i) => speedUp(`consumer-${i}`, 300)),
  explanation: [
    {
      en: `A consumer that does not poll for {opening(${ALLOWED_S})} seconds is assumed to be stuck and leaves its group. When it rejoins, the group rebalances again.`,
      ko: `{opening(${ALLOWED_S})}초 동안 poll하지 않는 컨슈머는 멈춘 것일 수 있으므로 그룹에서 나갑니다. 돌아오면 그룹은 또 리밸런싱합니다.`,
      holds: `opening(${POLL_S} > ${ALLOWED_S})`,
      at: 'group:billing',
    },
    {
      en: 'It can no longer commit offsets for the records it processed, so they are read again. The group stays busy but makes no progress.',
      ko: '그동안 처리한 것은 더는 커밋할 수 없어 같은 레코드를 다시 읽습니다. 그룹은 바쁘기만 하고 나아가지 못합니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: `A full poll now takes {${POLL_S}} seconds, and {${ALLOWED_S}} are allowed. Faster processing, a lower max.poll.records or a higher max.poll.interval.ms can each fix the problem.`,
      ko: `이제 poll 한 번 분량을 {${POLL_S}}초에 처리하고, 허용 시간은 {${ALLOWED_S}}초입니다. 처리를 빠르게 해도, max.poll.records를 줄여도, max.poll.interval.ms를 늘려도 됩니다.`,
      holds: `${POLL_S} < ${ALLOWED_S}`,
      at: 'consumer-1',
      replay: { from: 'now() - 6', until: 'now()', shows: 'groupState("billing") == "Stable"' },
    },
  ],
  remember: {
    en: 'max.poll.records multiplied by the processing time per record must stay below max.poll.interval.ms.',
    ko: 'max.poll.records에 레코드당 처리 시간을 곱한 값은 max.poll.interval.ms보다 작아야 합니다.',
  },
  simplified: {
    en: 'By default, a consumer has 5 minutes to process up to 500 records. The limits are lower here so that you do not have to wait.',
    ko: '기본값은 레코드 500개에 5분입니다. 오래 기다리지 않도록 여기서는 숫자를 줄였습니다.',
  },
  documentation: ['max.poll.interval.ms', 'max.poll.records', 'heartbeat.interval.ms', 'session.timeout.ms'],
};
