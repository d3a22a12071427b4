import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { BUILT_IN_LESSONS } from '../lessons/course/course.ts';
import { builtInScenarios } from '../scenario/built-in/built-in-scenarios.ts';
import { firstLook } from '../scenario/built-in/first-look.ts';
import { oneConsumerTooMany } from '../scenario/built-in/one-consumer-too-many.ts';
import { parseDuration } from './arguments.ts';
import { runCli } from './cli.ts';
import { OWN_LESSON_FILE, solvedResult } from '../lessons/own-lesson.test-support.ts';
import { encodeResultLink } from '../lessons/results/result-link.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'highwater-cli-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the CLI in-process and returns its output and exit status. */
async function run(...args: readonly string[]): Promise<{ status: number; out: string[]; err: string[] }> {
  const out: string[] = [];
  const err: string[] = [];
  const status = await runCli(args, { out: (line) => out.push(line), err: (line) => err.push(line) });
  return { status, out, err };
}

function file(name: string, content: unknown): string {
  const path = join(folder, name);
  writeFileSync(path, typeof content === 'string' || content instanceof Uint8Array ? content : JSON.stringify(content));
  return path;
}

/** A short scenario in which three machines start, enough to exercise the CLI. */
const short: Scenario = { ...firstLook, untilMs: 3000, claims: [{ type: 'zooKeeperQuorum', atMs: 3000, holds: true }] };

describe('a share link', () => {
  test('is played with its seed and commands, up to its time', async () => {
    const { status, out } = await run(
      'run',
      'https://example.org/?paused#/1/first-look?seed=7&do=26s:killProcess(b1)&t=28s',
    );
    expect(status).toBe(0);
    expect(out.join('\n')).toMatch(/seed 7, .* until 38 s[^]*26\.000 s {2}Broker 1 was killed/);
  });

  test('to a lesson is imported as a scenario', async () => {
    const { status, out } = await run('import', '#/1/lesson/high-watermark?seed=3');
    expect([status, JSON.parse(out.join('\n'))]).toMatchObject([0, { seed: 3 }]);
  });

  test('is rejected with the position of its error', async () => {
    expect(await run('run', '#/1/first-look?seed=x')).toMatchObject({
      status: 2,
      err: [expect.stringMatching(/invalid at character \d+: /)],
    });
  });
});

describe('run', () => {
  test('--mode plays a built-in scenario with its claims for that control plane', async () => {
    const { status, out, err } = await run('run', 'first-look', '--mode', 'kraft');
    expect([status, err]).toEqual([0, []]);
    expect(out.join('\n')).toMatch(/Controller 101[^]*\n[1-9]\d* claims hold/);
  });

  test('--mode warns that the claims of a file for the other control plane are not checked', async () => {
    const path = file('mode.json', short);
    expect((await run('run', path, '--mode', 'kraft')).err).toEqual([expect.stringContaining('not checked')]);
    expect((await run('run', path, '--mode', 'zookeeper')).err).toEqual([]);
  });

  test('gives the same hash for a seed in the file and on the command line', async () => {
    const kraft = { ...short, cluster: { ...short.cluster, mode: 'kraft' }, claims: [], untilMs: 15_000 };
    const chosen = await run('run', file('seed.json', kraft), '--seed', '33');
    const stored = await run('run', file('seed.json', { ...kraft, seed: 33 }));
    expect(chosen.out).toContain(stored.out.find((line) => line.startsWith('trace hash')));
  });

  test("rounds a claim's time to milliseconds", async () => {
    const claims = [{ ...short.claims[0], atMs: 2999.57 }];
    expect((await run('run', file('time.json', { ...short, claims }))).out.join('\n')).toContain('At 3 s');
  });

  test('warns about a misspelt config, and still runs', async () => {
    const cluster = { ...short.cluster, brokerConfigs: { 'num.partition': '3' } };
    expect(await run('run', file('typo.json', { ...short, cluster }))).toMatchObject({
      status: 0,
      err: [expect.stringContaining('Did you mean num.partitions?')],
    });
  });

  test("describes a KRaft cluster's group in the layout of Kafka 4.4", async () => {
    const { cluster } = oneConsumerTooMany;
    const scenario = {
      ...oneConsumerTooMany,
      cluster: { ...cluster, mode: 'kraft' },
      commands: [],
      claims: [],
      untilMs: 30_000,
    };
    const group = cluster.consumers[0]?.config.group ?? '';
    const { status, out } = await run('run', file('kraft.json', scenario), '--describe-group', group);
    expect(status).toBe(0);
    expect(out.join('\n')).toMatch(/CURRENT-ASSIGNMENT[^]* b\d:9092 {2}\(\d\) +range +Stable/);
  });

  test('prints the narration, claims and hash, and exits with 0 if the claims hold', async () => {
    const { status, out, err } = await run('run', file('short.json', short));
    expect({ status, err }).toEqual({ status: 0, err: [] });
    expect(out).toContain(`${short.title.en} (first-look)`);
    expect(out).toContainEqual(expect.stringMatching(/^ +\d\.\d{3} s {2}zk3 became the ZooKeeper leader in epoch 1/));
    expect(out).toContain('  holds  At 3 s, ZooKeeper has a quorum.');
    expect(out.at(-2)).toMatch(/^trace hash [0-9a-f]{16} \(engine version \d+, \d+ steps\)$/);
    expect(out.at(-1)).toBe('1 claims hold, 0 fail');
  });

  test('prints in Korean with --lang ko', async () => {
    const { status, out } = await run('run', file('short.json', short), '--lang', 'ko');
    expect(status).toBe(0);
    expect(out).toContain('  통과  3초에 주키퍼에 쿼럼이 있습니다.');
    expect(out.at(-1)).toBe('검증 항목 1개 통과, 0개 실패');
  });

  test('prints the actual state for a false claim and exits with 1', async () => {
    const { status, out } = await run(
      'run',
      file('false.json', { ...short, claims: [{ type: 'zooKeeperQuorum', atMs: 3000, holds: true, leader: 1 }] }),
    );
    expect(status).toBe(1);
    expect(out).toContain('  FAILS  At 3 s, ZooKeeper has a quorum with zk1 as its leader.');
    expect(out).toContain('         found: a quorum with zk3 as its leader');
    expect(out.at(-1)).toBe('0 claims hold, 1 fail');
  });

  test('exits with 1 if a command is rejected unexpectedly', async () => {
    const { status, out } = await run(
      'run',
      file('refused.json', { ...short, commands: [{ atMs: 1000, command: { type: 'resumeProcess', machine: 'b1' } }] }),
    );
    expect(status).toBe(1);
    expect(out.at(-1)).toBe('1 claims hold, 0 fail; 1 command was rejected unexpectedly');
  });

  test('reports claims after --until as not evaluated and exits with 1', async () => {
    const { status, out } = await run('run', 'first-look', '--until=1500ms');
    expect(status).toBe(1);
    expect(out.at(-1)).toMatch(/^0 claims hold, 0 fail, \d+ not evaluated because the run ended first/);
  });

  test('--seed changes the run and --trace prints every event as JSON', async () => {
    const plain = await run('run', file('short.json', short));
    const traced = await run('run', '--trace', '--seed', '1', file('short.json', short));
    expect(traced.out.at(-2)).toBe(plain.out.at(-2));
    expect(traced.out.filter((line) => / zk1 \{"type":"ZooKeeperVoted"/.test(line)).length).toBeGreaterThan(0);
    expect((await run('run', '--seed=2', file('short.json', short))).out.at(-2)).not.toBe(plain.out.at(-2));
  });

  test('removes control characters from scenario text', async () => {
    const { out } = await run(
      'run',
      file('escape.json', {
        ...short,
        untilMs: 1,
        claims: [],
        title: { en: 'a\u001b[2Jb', ko: '' },
        text: { en: 'bell \u0007', ko: '' },
      }),
    );
    expect(out.join('\n')).not.toMatch(/[^\P{Cc}\n]/u);
    expect(out[0]).toContain('[2Jb');
  });

  test.each([
    ['no JSON', '{"format": 1,\n oops}', /line 2, column 2: invalid JSON: unexpected text/],
    ['an empty file', '', /line 1, column 1: invalid JSON: expected a value, got the end/],
    ['an unknown field', { ...short, speed: 3 }, /bad\.json: speed is not a valid field/],
    ['a newer format', { ...short, format: 2 }, /bad\.json: format is 2, which needs a newer version of Highwater/],
    [
      'a wrong command',
      { ...short, commands: [{ atMs: 1, command: { type: 'killProcess', machine: 7 } }] },
      /commands\[0\]\.command\.machine expected text, got a number/,
    ],
    [
      'an event that is none',
      { ...short, claims: [{ type: 'traceCount', atMs: 1, event: 'Boom', atLeast: 1 }] },
      /claims\[0\]\.event there is no event named "Boom"/,
    ],
    ['no text at all', new Uint8Array([0xff, 0xfe, 0]), /not valid UTF-8 text/],
  ])('rejects a file with %s, giving the location and reason, and exits with 2', async (_, content, sentence) => {
    const { status, out, err } = await run('run', file('bad.json', content));
    expect({ status, out }).toEqual({ status: 2, out: [] });
    expect(err.join('\n')).toMatch(sentence);
  });
});

describe('invalid usage', () => {
  test.each([
    [['play'], /unknown command 'play'/],
    [['run'], /missing required argument 'scenario'/],
    [['run', 'first-look', 'min-isr-refusal'], /too many arguments/],
    [['run', 'last-look'], /no file or built-in scenario named "last-look"; built-in scenarios: .*first-look, /],
    [['run', 'first-look', '--fast'], /unknown option '--fast'/],
    [['run', 'first-look', '--until'], /'--until <time>' argument missing/],
    [['run', 'first-look', '--until', 'later'], /'later' is invalid. Expected a time such as 60s/],
    [['run', 'first-look', '--until', '60'], /'60' is invalid/],
    [['run', 'first-look', '--until', '25h'], /at most one day/],
    [['run', 'first-look', '--seed', '1.5'], /an integer from 0/],
    [['run', 'first-look', '--seed', '4294967296'], /an integer from 0/],
    [['run', 'first-look', '--seed', '1', '--seed', '2'], /--seed was specified more than once/],
    [['run', 'first-look', '--lang', 'de'], /choices are en, ko/],
    [['run', 'first-look', '--trace=yes'], /unknown option '--trace=\[hidden\]'/],
    [['conformance'], /missing required argument 'folder'/],
    [['conformance', 'a', 'b'], /too many arguments/],
    [['seed'], /missing required argument 'seeds'/],
    [['seed', 'x'], /an integer/],
    [['seed', '1..x'], /'1..x' is invalid/],
    [['seed', '3..2'], /must not be less than its start/],
  ])('exits with 2 and an empty stdout for %j', async (args, sentence) => {
    const { status, out, err } = await run(...args);
    expect({ status, out }).toEqual({ status: 2, out: [] });
    expect(err).toEqual([expect.stringMatching(sentence)]);
  });

  test.each([
    ['60s', 60_000],
    ['1500ms', 1500],
    ['2m', 120_000],
    ['1.5s', 1500],
    ['0.001ms', 0.001],
    ['0s', 0],
  ])('parses the duration %s', (text, ms) => {
    expect(parseDuration(text)).toBe(ms);
  });
});

describe('other commands', () => {
  test('rejects a port that is not a number', async () => {
    expect(await run('--port', 'http')).toMatchObject({
      status: 2,
      out: [],
      err: [expect.stringContaining('Expected a port')],
    });
  });

  test('the help of run names every built-in scenario', async () => {
    for (const { name } of builtInScenarios) expect((await run('run', '--help')).out.join('\n')).toContain(name);
  });

  test.each(['en', 'ko'] as const)('lessons --claims --lang %s prints each lesson and its claims', async (language) => {
    const { status, out } = await run('lessons', '--claims', '--lang', language);
    expect(status).toBe(0);
    const printed = out.join('\n').split('\n');
    for (const { id, title, situation, task } of BUILT_IN_LESSONS) {
      expect(printed).toContain(`${id}: ${title[language]}`);
      const claims = [...situation.flatMap(({ holds }) => holds ?? []), ...task.goals.map(({ when }) => when)];
      expect(
        claims.filter((claim) => !printed.includes(`    ${claim}`)),
        id,
      ).toEqual([]);
    }
  });

  test('conformance fails on a folder with nothing to check', async () => {
    expect((await run('conformance', folder)).status).toBe(1);
    expect((await run('conformance', folder)).out.at(-1)).toBe('0 passed, 1 failed');
  });
});

describe('--describe-group', () => {
  test('reports an unknown group like Kafka’s tool', async () => {
    const { out } = await run('run', 'first-look', '--until', '1s', '--describe-group', 'nobody');
    expect(out).toContain("Error: Consumer group 'nobody' does not exist.");
  });

  test("prints an active group's committed offsets and lag in the columns of Kafka’s tool", async () => {
    const scenario = file('group.json', {
      ...oneConsumerTooMany,
      untilMs: (oneConsumerTooMany.commands[0]?.atMs ?? 0) + 15_000,
      commands: oneConsumerTooMany.commands.slice(0, 1),
      claims: [],
    });
    const traced = join(folder, 'group.jsonl');
    const { status, out } = await run('run', scenario, '--describe-group', 'billing', '--trace-out', traced);
    expect(status).toBe(0);
    const tablesOf = (lines: readonly string[]): string[][] =>
      lines.filter((line) => /^(GROUP|billing) /.test(line)).map((line) => line.trim().split(/ +/));
    const headsOf = (rows: readonly string[][]): string[][] => rows.filter(([first]) => first === 'GROUP').slice(0, 3);
    const recorded = readFileSync(new URL('../testing/goldens/cli/groups.txt', import.meta.url), 'utf8').split('\n');
    const rows = tablesOf(out);
    expect(headsOf(rows)).toEqual(headsOf(tablesOf(recorded)));

    const events = readFileSync(traced, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as TraceRecord).event);
    const offsets = [0, 1, 2].map((partition) => {
      const committed =
        events
          .flatMap((event) => (event.type === 'OffsetsCommitted' ? event.offsets : []))
          .findLast((one) => one.partition === partition)?.offset ?? 0;
      const end = Math.max(
        ...events.map((event) =>
          event.type === 'HighWatermarkAdvanced' && event.topic === 'orders' && event.partition === partition
            ? event.highWatermark
            : 0,
        ),
      );
      return { partition, committed, end, client: `consumer-${partition + 1}` };
    });
    expect(offsets.some(({ committed, end }) => committed > 0 && committed < end)).toBe(true);
    expect(rows.slice(1, 4)).toEqual(
      offsets.map(({ partition, committed, end, client }): unknown[] => [
        ...['billing', 'orders', partition, committed, end, end - committed].map(String),
        expect.stringMatching(`^${client}-[0-9a-f-]{36}$`),
        `/${client}`,
        client,
      ]),
    );
    expect(rows.slice(5, 9).map((row) => row.slice(3).join(' '))).toEqual([
      'consumer-1 1 (0)',
      'consumer-2 1 (1)',
      'consumer-3 1 (2)',
      'consumer-4 0 -',
    ]);
    expect(rows.at(-1)?.slice(-3)).toEqual(['range', 'Stable', '4']);
  });
});

describe('--disk-out', () => {
  test('writes every machine’s files at full size, readable by dump-log, and overwrites nothing', async () => {
    const target = join(folder, 'disks');
    const scenario = file('disks.json', { ...firstLook, claims: [] });
    const { status, out } = await run('run', scenario, '--disk-out', target);
    expect(status).toBe(0);
    expect(out).toContainEqual(expect.stringMatching(/disks\/b1: \d+ files, \d+ bytes$/));
    expect(readdirSync(target).sort()).toEqual(['b1', 'b2', 'b3', 'zk1', 'zk2', 'zk3']);
    expect(readFileSync(join(target, 'b1/meta.properties'), 'utf8')).toMatch(/broker\.id=1\n/);
    const logs = readdirSync(join(target, 'b1'), { recursive: true, encoding: 'utf8' }).filter((path) =>
      path.endsWith('.log'),
    );
    expect(logs.length).toBeGreaterThan(0);
    for (const log of logs)
      expect((await run('dump-log', join(target, 'b1', log), '--print-data-log')).out.join('\n')).not.toMatch(
        /invalid|isvalid: false/,
      );
    expect(statSync(join(target, 'b1', (logs[0] ?? '').replace('.log', '.index'))).size).toBe(10 * 1024 * 1024);
    const writtenMs = statSync(join(target, 'b1', logs[0] ?? '')).mtimeMs - firstLook.cluster.epochMs;
    expect(writtenMs).toBeGreaterThan(0);
    expect(writtenMs).toBeLessThanOrEqual(firstLook.untilMs);
    const again = await run('run', scenario, '--disk-out', target);
    expect(again).toMatchObject({
      status: 2,
      out: [],
      err: [expect.stringMatching(/the folder must be new or empty/)],
    });
    expect(await run('run', scenario, '--disk-out', scenario)).toMatchObject({
      status: 2,
      out: [],
      err: [expect.stringMatching(/not a folder/)],
    });
  });
});

describe('--trace-out', () => {
  test('writes each event as a line of JSON, and overwrites nothing', async () => {
    const target = join(folder, 'trace.jsonl');
    expect((await run('run', 'first-look', '--until', '5s', '--trace-out', target)).out).not.toEqual([]);
    const lines = readFileSync(target, 'utf8').trimEnd().split('\n');
    expect(lines.length).toBeGreaterThan(50);
    expect(JSON.parse(lines[0] ?? '')).toEqual({
      atUs: expect.any(Number),
      host: expect.any(String),
      step: expect.any(Number),
      event: expect.objectContaining({ type: expect.any(String) }),
    });
    expect(await run('run', 'first-look', '--until', '5s', '--trace-out', target)).toMatchObject({
      status: 2,
      err: [expect.stringMatching(/EEXIST/)],
    });
  });
});

test('--disk-out keeps a log directory named ../../up inside the target folder', async () => {
  const scenario = new URL('../testing/cases/export/zip-dotdot-1.json', import.meta.url);
  const target = join(folder, 'contained');
  const { status } = await run(
    'run',
    file('dots.json', readFileSync(scenario)),
    '--until',
    '20s',
    '--disk-out',
    target,
  );
  expect(status).toBe(0);
  expect(readdirSync(join(target, 'b1/%2E%2E/%2E%2E/up'))).toContain('meta.properties');
});

test('results prints the verified table, and rejects a file without links', async () => {
  const lesson = file('own.json', OWN_LESSON_FILE);
  const link = encodeResultLink({ ...solvedResult, firstAnswers: [0] });
  const { status, out } = await run('results', lesson, file('chat.txt', link));
  expect(out).toContain('  A. 사라진다: 0 of 1 (first answer: 1 of 1)');
  expect([status, out[1]?.split(/ {2,}/)]).toEqual([0, ['1', 'learner 1', 'reached', 'B (correct)', '2', '1']]);
  expect(out.at(-1)).toContain('does not prove who did the work');
  expect(await run('results', lesson, lesson)).toMatchObject({
    status: 2,
    err: [expect.stringContaining('no result link')],
  });
});

test('results marks a course from several files on the shared version, and reports lines without a link', async () => {
  const changed = { ...OWN_LESSON_FILE, script: OWN_LESSON_FILE.script.slice(0, 1) };
  const course = file('term.json', { format: 1, title: 'Term', lessons: [changed, 'acks'] });
  const files = [file('s1001.txt', encodeResultLink(solvedResult)), file('late.txt', 'Mine comes tomorrow')];
  const { out, err } = await run(
    'results',
    course,
    ...files,
    '--csv',
    '--shared',
    file('old.json', OWN_LESSON_FILE),
    course,
  );
  expect(out.slice(1)).toEqual([
    expect.stringContaining('"1","learner 1","s1001","2","2","","1","2","","s1001","Lesson 1: Marked on'),
  ]);
  expect(err).toEqual(['Lines without a link: 1', '  2: Mine comes tomorrow']);
});

test('lessons takes the lessons of a course file', async () => {
  const { status, out } = await run(
    'lessons',
    file('term.json', { format: 1, title: 'Term', lessons: [OWN_LESSON_FILE, 'acks'] }),
  );
  expect([status, out.flatMap((line) => /^[\w-]+/.exec(line) ?? [])]).toEqual([0, ['own-failover', 'acks']]);
});
