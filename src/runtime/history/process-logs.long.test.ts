import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { ALL_LOGS, formatLogLine, MAX_LOG_LINES, type LogQuery } from '../../projection/logs/log-view.ts';
import { ProcessLogs } from '../../projection/logs/process-logs.ts';
import { groupMemberOf, ordersTopic, steadyProducer, threeBrokers } from '../../scenario/format/building-blocks.ts';
import { newPlayer } from '../in-process/player.ts';
import { BranchHistory } from './branch-history.ts';
import { BranchView } from './branch-view.ts';
import { RecordedRun } from './recorded-run.ts';
import { explain } from '../../projection/why/explain.ts';

const FAULT_US = 40_000_000;
const SMALL_LIMIT = 300;

describe.each(['kraft', 'zookeeper'] as const)('the logs in %s mode', (mode) => {
  function play(commands: readonly Command[], seconds = 40) {
    const config = { ...steadyProducer(2), configs: { 'ssl.key.password': 'hunter2', 'my.token': 'hunter2' } };
    const cluster = threeBrokers({
      mode,
      topics: [ordersTopic(1)],
      producers: [{ name: 'p', config }],
      consumers: [{ name: 'c', config: groupMemberOf('orders', 'g') }],
    });
    const { world } = newPlayer({
      format: 1,
      name: 'logs',
      title: { en: '', ko: '' },
      seed: 1,
      cluster,
      commands: [],
      claims: [],
      untilMs: 0,
    });
    const line = new BranchHistory(world);
    const recorded = new RecordedRun(line, null);
    const small = new ProcessLogs(SMALL_LIMIT);
    const runTo = (atUs: number) =>
      line.run(atUs, { trace: (record) => [recorded, small].forEach((one) => one.traced(record, world)) });
    runTo(FAULT_US);
    for (const command of commands) {
      expect(issueCommand(world, command).ok).toBe(true);
      runTo(world.nowUs + 1);
    }
    runTo(FAULT_US + seconds * 1_000_000);
    const shown = new BranchView(line, recorded);
    const read = (query: Partial<LogQuery>, logs = recorded.logs) =>
      logs.read({ ...ALL_LOGS, maxRows: MAX_LOG_LINES, ...query }, shown.world());
    return { shown, read, small };
  }

  test('have nothing from a process after it is killed or paused, and nothing at the time of a silent fault', () => {
    const { read } = play([
      { type: 'powerOff', machine: 'b3' },
      { type: 'killProcess', machine: 'c' },
      { type: 'pauseProcess', machine: 'b2' },
      { type: 'cutLink', from: 'p', to: 'b1' },
      { type: 'slowDisk', machine: 'b1', factor: 5 },
    ]);
    const { rows } = read({ fromUs: FAULT_US, level: 'DEBUG', foldsRepeats: false });
    expect(rows.filter(({ host, atUs }) => ['b2', 'b3', 'c'].includes(host) || atUs < FAULT_US + 1000)).toEqual([]);
    expect(rows.map(({ text }) => text)).toContain('[clientId=p] Disconnecting from node 1 due to request timeout.');
  });

  test('show a follower’s failed fetch, whose Why? ends at the cut link', () => {
    const { read, shown } = play([{ type: 'cutLink', from: 'b1', to: 'b3' }], 70);
    const row = read({ hosts: ['b3'], level: 'WARN', find: 'FETCH request' }).rows.at(-1);
    expect(row).toMatchObject({ logger: 'kafka.server.ReplicaFetcherThread', count: 3 });
    expect(
      explain(shown.explanationContext(), { kind: 'logLine', id: row?.id ?? -1 })?.steps.at(-1)?.fact,
    ).toMatchObject({
      event: { type: 'LinkCut' },
    });
  });

  test('have an answer to Why? and no missing value in any line', () => {
    const { read, shown } = play(
      [
        { type: 'failDisk', machine: 'b1' },
        { type: 'stopProcess', machine: 'b2' },
      ],
      60,
    );
    const { rows } = read({ level: 'DEBUG' });
    const text = rows.flatMap((row) => formatLogLine(row, 0)).join('\n');
    expect(text).toMatch(/ssl.key.password = \[hidden\][^]*Input\/output error[^]*NotEnoughReplicasException/);
    expect(text).not.toMatch(/undefined|NaN|\[object|hunter2/);
    const kinds = new Map(rows.map((row) => [row.text.replaceAll(/[\d,]+/g, ''), row]));
    for (const [kind, { id }] of kinds)
      expect(explain(shown.explanationContext(), { kind: 'logLine', id })?.steps.length, kind).toBeGreaterThan(0);
  });

  test('end at the displayed time, and a branch has none of the later lines', () => {
    const { read, shown } = play([{ type: 'stopProcess', machine: 'b1' }]);
    const [row] = read({ find: 'SIGTERM' }).rows;
    const branch = new RecordedRun(shown.line.fork(FAULT_US), shown.recorded);
    const inBranch = read({}, branch.logs).rows;
    shown.lookAt(FAULT_US);
    expect([
      row?.host,
      read({ find: 'SIGTERM' }).rows,
      explain(shown.explanationContext(), { kind: 'logLine', id: row?.id ?? 0 }),
    ]).toEqual(['b1', [], null]);
    expect(inBranch).toEqual(read({}).rows);
  });

  test('stay within their limit, and keep rare lines through a flood', () => {
    const { read, small } = play(
      ['b1', 'b2', 'b3'].map((machine) => ({ type: 'killProcess', machine })),
      900,
    );
    const all = { level: 'DEBUG', foldsRepeats: false } as const;
    expect(read(all).rows.length).toBeGreaterThan(3 * SMALL_LIMIT);
    expect(read(all, small).rows.length).toBeLessThanOrEqual(SMALL_LIMIT);
    expect(read(all, small).rows.at(-1)).toEqual(read(all).rows.at(-1));
    expect(read({ find: 'ProducerConfig values' }, small)).toMatchObject({ rows: [{ host: 'p' }], isIncomplete: true });
  });
});
