import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { ordersTopic, steadyProducer } from '../../scenario/format/building-blocks.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { narrate } from '../../projection/narration/narrate.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { View } from '../../projection/view.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { filterLog, NO_FILTER } from './log.ts';
import { NO_NARRATION, readingMs, nextNarration, sentenceOf, type NarrationState } from './narration-state.ts';
import { servers } from '../../testing/servers.ts';
import type { Language } from '../../engine/kernel/language.ts';

const FRAME_MS = 200;
const FROM_MS = 26_000;
const UNTIL_MS = 64_000;

/** Returns one view per frame, starting at the kill. */
function viewsOf(scenario: Scenario, untilMs = UNTIL_MS): readonly View[] {
  const run = createWhyRun({ ...scenario, untilMs });
  return Array.from(
    { length: (untilMs - FROM_MS) / FRAME_MS },
    (_, i) => (run.playTo(FROM_MS + (i + 1) * FRAME_MS), run.view()),
  );
}

/** Broker 1 leads orders-0. In the first scenario it is also the controller. */
const FIRST_LOOK = viewsOf({ ...firstLook, commands: killTheLeader.commands.slice(0, 2) });
const KILL_THE_LEADER = viewsOf(killTheLeader);
/** The last frame in which the old leader's removal is the latest election. */
const LEADERLESS_MS = (FIRST_LOOK.findLast(({ partitions }) => partitions[0]?.leader === -1)?.nowUs ?? NaN) / 1000;

function contextOf(
  view: View | undefined,
  focus: string,
  language: Language = 'en',
): Parameters<typeof nextNarration>[1] {
  if (view === undefined) throw new Error('expected a view');
  return {
    events: view.events,
    cluster: view,
    focus,
    lastEventBeforeCommand: null,
    oldestUs: 0,
    language,
    nowMs: 0,
    isPlaying: false,
  };
}

function textOf(reading: NarrationState, language: Language = 'en'): string {
  return plainText(sentenceOf(servers, language, reading));
}

function pausedAt(atMs: number, focus: string, language: Language = 'en'): string {
  return textOf(
    nextNarration(NO_NARRATION, contextOf(FIRST_LOOK[(atMs - FROM_MS) / FRAME_MS - 1], focus, language)),
    language,
  );
}

/** Returns all sentences narrated during and shortly after playback, and checks that none is replaced too early. */
function narrated(views: readonly View[], speed: number): readonly string[] {
  const read: string[] = [];
  let reading = NO_NARRATION;
  let dueMs = 0;
  for (let i = 0; i < views.length + 150 * speed; i++) {
    const nowMs = (i * FRAME_MS) / speed;
    const next = nextNarration(reading, { ...contextOf(views[i] ?? views.at(-1), 'orders-0'), nowMs, isPlaying: true });
    if (next === reading) continue;
    expect(nowMs).toBeGreaterThanOrEqual(dueMs);
    dueMs = nowMs + readingMs(servers, 'en', next);
    read.push(textOf(next));
    reading = next;
  }
  return read;
}

describe('failover narration', () => {
  test('narrates every step in the default scenario', () => {
    expect(narrated(FIRST_LOOK, 1)).toEqual([
      'Broker 1 was killed (SIGKILL): orders-0 lost its leader. producer-1 cannot reach it and is retrying.',
      'The ZooKeeper session of broker 1 expired; ephemeral znodes deleted: /brokers/ids/1, /controller.',
      'Broker 2 became the controller in controller epoch 2.',
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 2, from the ISR. The old leader was removed in leader epoch 1.',
      'Broker 1 is starting.',
      'The ISR for orders-0 expanded to [2, 3, 1]: broker 1 caught up.',
      'The ISR for orders-0 expanded to [2, 3, 1]: broker 1 caught up. It also joined the ISR for orders-1, orders-2.',
    ]);
  });

  test.each([1, 2, 4, 16])('skips no key event of the focused partition at %s times speed', (speed) => {
    for (const views of [FIRST_LOOK, KILL_THE_LEADER])
      expect(narrated(views, speed).join('\n')).toMatch(
        /orders-0 lost its leader.*session of broker 1 expired.*as the leader of orders-0.*ISR for orders-0 expanded/s,
      );
  });

  test('narrates the focused partition first when paused', () => {
    expect(pausedAt(LEADERLESS_MS, 'orders-0')).toMatch(/^orders-0 has no leader/);
    expect(pausedAt(LEADERLESS_MS, 'orders-1')).toBe(
      'The ISR for orders-1 shrank to [2, 3]: broker 1 was removed. It also left the ISR for orders-2.',
    );
    expect(pausedAt(62_000, 'orders-2')).toMatch(
      /ISR for orders-2 expanded to \[3, 2, 1\]: broker 1 caught up. It also joined the ISR for orders-0, orders-1.$/,
    );
    expect(pausedAt(62_000, 'orders-0', 'ko')).toMatch(
      /orders-0의 ISR에.* orders-1, orders-2의 ISR에도 들어왔습니다.$/,
    );
  });

  test("reports a lost leader only for the dead broker's partitions, and retries only for running producers", () => {
    expect(pausedAt(28_000, 'orders-0', 'ko')).toContain('orders-0이 리더를 잃었습니다. producer-1은');
    expect(pausedAt(28_000, 'orders-1')).not.toContain('leader');
    const now = contextOf(FIRST_LOOK[0], 'orders-0');
    const producers = now.cluster.producers.map((row) => ({ ...row, process: 'paused' }) as const);
    expect(textOf(nextNarration(NO_NARRATION, { ...now, cluster: { ...now.cluster, producers } }))).toMatch(
      /lost its leader\.$/,
    );
  });

  test.each([{ process: 'killed' }, { offlineLogDirs: ['/tmp/kafka-logs'] }] as const)(
    'reports during playback that no replica can lead (%o)',
    (fault) => {
      const now = contextOf(FIRST_LOOK[(LEADERLESS_MS - FROM_MS) / FRAME_MS - 1], 'orders-0');
      const brokers = now.cluster.brokers.map((row) => ({
        ...row,
        ...fault,
        replicas: row.replicas.map((one) => ({ ...one, role: 'failed' as const })),
      }));
      expect(
        textOf(nextNarration(NO_NARRATION, { ...now, cluster: { ...now.cluster, brokers }, isPlaying: true })),
      ).toMatch(/^orders-0 has no leader/);
    },
  );

  test('explains in the log why writes to other partitions time out', () => {
    const refusals = filterLog(
      servers,
      FIRST_LOOK.at(-1)?.events ?? [],
      { ...NO_FILTER, text: 'rejected a Produce' },
      'en',
    );
    expect(refusals.map((entry) => plainText(narrate(servers, 'en', entry))).at(-1)).toContain(
      'REQUEST_TIMED_OUT (acks=all timed out waiting for an in-sync replica)',
    );
  });
});

type TimedAction = readonly [seconds: number, command: Command];

function sceneOf(deeds: readonly TimedAction[], cluster: Partial<Scenario['cluster']> = {}): Scenario {
  return {
    ...firstLook,
    cluster: { ...firstLook.cluster, ...cluster },
    commands: deeds.map(([seconds, command]) => ({ atMs: seconds * 1000, command })),
  };
}

function kill(machine: string, seconds = 26): TimedAction {
  return [seconds, { type: 'killProcess', machine }];
}

function producersWith(
  ...configs: readonly { readonly recordsPerSecond?: number; readonly keyCount?: number }[]
): Partial<Scenario['cluster']> {
  const config = steadyProducer(4);
  return { producers: configs.map((own, i) => ({ name: `producer-${i + 1}`, config: { ...config, ...own } })) };
}

describe('narration accuracy', () => {
  test("narrates the next leader's failure even if it comes between an election and a start", () => {
    const start: TimedAction = [41, { type: 'start', machine: 'b2' }];
    expect(narrated(viewsOf(sceneOf([kill('b1'), kill('b2', 40), start])), 1).join('\n')).toMatch(
      /elected broker 2.*Broker 2 was killed .*lost its leader/s,
    );
  });

  test('reports a reconnect to another ZooKeeper server, but not a first session', () => {
    const views = viewsOf(sceneOf([kill('zk1')]), 30_000);
    expect(narrated(views, 1).at(-1)).toBe('Broker 3 reconnected to ZooKeeper in the same session.');
    expect(views.at(-1)?.events.filter(({ event }) => event.type === 'ZooKeeperSessionBack')).toHaveLength(1);
  });

  test('does not describe an expired session as valid when its broker resumes', () => {
    const views = viewsOf(
      sceneOf([
        [26, { type: 'pauseProcess', machine: 'b2' }],
        [40, { type: 'resumeProcess', machine: 'b2' }],
      ]),
      41_000,
    );
    const said = (language: Language): string =>
      textOf(nextNarration(NO_NARRATION, contextOf(views.at(-1), 'orders-1', language)), language);
    expect(said('en')).toBe('Broker 2 is disconnected from ZooKeeper and is trying to reconnect.');
    expect(said('ko')).toMatch(/다시 연결을 시도합니다.$/);
  });

  test('says that a producer retries only if it has records for the dead leader', () => {
    const idle: TimedAction = [22, { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0 } }];
    expect(narrated(viewsOf(sceneOf([idle, kill('b1')], producersWith({}, {})), 31_000), 1)).toEqual([
      expect.stringContaining('producer-2 cannot reach it'),
    ]);
    expect(narrated(viewsOf(sceneOf([kill('b1')], producersWith({ keyCount: 1 })), 31_000), 1)).toEqual([
      expect.stringMatching(/lost its leader\.$/),
    ]);
  });

  test('adds a producer that starts retrying later, after the sentence has been read', () => {
    const byHand: TimedAction = [
      27,
      { type: 'produce', client: 'producer-1', topic: 'orders', partition: 0, key: null, value: 'a' },
    ];
    const views = viewsOf(sceneOf([kill('b1'), byHand], producersWith({ keyCount: 1 })), 30_000);
    expect(narrated(views, 1)).toEqual([expect.stringMatching(/leader\.$/), expect.stringMatching(/is retrying\.$/)]);
  });

  test('names only the broker that left or joined for other partitions, since their ISRs may differ', () => {
    const topics = [{ ...ordersTopic(3), replicationFactor: 2, assignment: { 0: [1, 3], 1: [2, 3], 2: [1, 2] } }];
    expect(narrated(viewsOf(sceneOf([kill('b3')], { topics }), 36_000), 1)).toContain(
      'The ISR for orders-0 shrank to [1]: broker 3 was removed. It also left the ISR for orders-1.',
    );
  });

  test('gives the reason when a disk failure stops a broker, and narrates only a manual start', () => {
    const read = narrated(
      viewsOf(
        sceneOf([
          [26, { type: 'failDisk', machine: 'b2' }],
          [55, { type: 'start', machine: 'b2' }],
        ]),
        55_400,
      ),
      1,
    );
    expect(read[1]).toMatch(/^Broker 2 exited with code 1: Shutdown broker because all log dirs/);
    expect(read.indexOf('Broker 2 is starting.')).toBe(read.length - 1);
  });

  test('reports a lost leader once if it is killed and then powered off', () => {
    const read = narrated(viewsOf(sceneOf([kill('b1'), [29, { type: 'powerOff', machine: 'b1' }]]), 30_000), 1);
    expect(read).toEqual([
      expect.stringContaining('lost its leader'),
      expect.stringMatching(/^Broker 1 lost power(?!.*leader)/),
    ]);
  });

  test("narrates the focused partition's leader among brokers killed together", () => {
    const [view] = viewsOf(sceneOf(['b1', 'b2', 'b3'].map((host) => kill(host))), 27_000);
    for (const partition of [0, 1, 2]) {
      const reading = nextNarration(NO_NARRATION, contextOf(view, `orders-${partition}`));
      expect(textOf(reading)).toContain(
        `Broker ${partition + 1} was killed (SIGKILL): orders-${partition} lost its leader.`,
      );
    }
  });
});
