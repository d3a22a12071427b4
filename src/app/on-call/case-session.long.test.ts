import { describe, expect, test, vi } from 'vitest';
import { lessonOf } from '../../lessons/course/course.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Command } from '../../engine/world/command.ts';
import type { CauseId } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT, SHIFT_MS, type Attempt } from '../../lessons/on-call/attempt.ts';
import { checkLesson } from '../../lessons/check-lesson.ts';
import { decodeResultLink, encodeResultLink, practiceResultOf } from '../../lessons/results/result-link.ts';
import { resultVerifier } from '../../lessons/results/verify-result.ts';
import { ALL_LOGS } from '../../projection/logs/log-view.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { runLine } from './case-host.ts';
import { CaseSession } from './case-session.ts';
import { caseWith, localCaseWorker } from './case.test-support.ts';

/** A debrief replays the case several times. */
const SLOW = { timeout: 600_000 };

async function open(cause: CauseId, attempt: Attempt = NEW_ATTEMPT): Promise<CaseSession> {
  const { alert, seed } = caseWith(cause);
  const [key, worker] = [{ alert, seed }, localCaseWorker()];
  const snapshot = await worker.call('openCase', { key, attempt });
  return new CaseSession({
    key,
    worker,
    snapshot,
    work: { seed, hints: 0, attempt },
    sleep: () => new Promise((resolve) => void setTimeout(resolve)),
  });
}

async function debriefOf(session: CaseSession) {
  await vi.waitUntil(
    () => session.state.evidence !== null && session.state.effects.length === session.state.outcome?.changes.length,
    SLOW,
  );
  return { ...required(session.state.outcome, 'an outcome'), effects: session.state.effects };
}

describe('a case', () => {
  test('judges each action by a replay without it', async () => {
    const session = await open('broker-link');
    await session.act({ type: 'rollBack', client: 'analytics' });
    await session.act({ type: 'restart', machine: 'b3' });
    await session.act({ type: 'checkLink', from: 'b2', to: 'b1' });
    await session.wait(60_000);
    expect(session.state.outcome).toBeNull();
    session.nameCause({ name: 'cutLink', place: ['b2', 'b1'] });
    const { effects, impact, scenario, countedMs } = await debriefOf(session);
    expect(effects.map(({ verdict }) => verdict)).toEqual(['none', 'worse', 'needed']);
    expect(session.isSolved).toBe(true);

    const { attempt } = session.work;
    const without = await open('broker-link', {
      ...attempt,
      isOver: false,
      diagnosis: null,
      steps: attempt.steps.toSpliced(1, 1),
    });
    await without.wait(countedMs - without.state.snapshot.nowMs);
    expect(effects[1]?.difference).toEqual({
      kind: 'delayed',
      count: impact.delayed - without.state.snapshot.impact.delayed,
    });

    // The stage replays the same run from its commands.
    const player = newPlayer(scenario);
    playUntil(player, scenario.untilMs);
    expect(player.rejections).toEqual([]);
    expect(player.world.commands.map(({ command }) => command.type)).toContain('healLink');
  });

  test('credits the first of two repairs, and counts no failed order against idempotence', async () => {
    const session = await open('retries');
    await session.act({ type: 'redeploy', client: 'checkout', configs: { 'enable.idempotence': 'true' } });
    await session.act({ type: 'checkLink', from: 'checkout', to: 'b2' });
    session.giveUp();
    expect((await session.act({ type: 'rollBack', client: 'billing' }))?.en).toContain('not done');
    const { effects, impact } = await debriefOf(session);
    expect([effects.map(({ verdict }) => verdict), impact.failed]).toEqual([['needed', 'none'], 0]);
  });

  test('counts the orders that the backlog delays after the recovery', async () => {
    const session = await open('slow-release');
    await session.wait(120_000);
    await session.act({ type: 'rollBack', client: 'billing' });
    session.giveUp();
    const { effects, impact } = await debriefOf(session);
    expect(impact.delayed).toBeGreaterThan(1.5 * session.state.snapshot.impact.delayed);
    expect(effects).toEqual([{ verdict: 'needed', difference: null, soonerMs: 0 }]);
  });

  test('goes on if the alert returns after a repair that does not last', async () => {
    const session = await open('size-limit');
    session.nameCause(session.plan.cause.diagnosis);
    await session.act({ type: 'restart', machine: 'b1' });
    session.close();
    await vi.waitUntil(() => session.state.returnedMs !== null, SLOW);
    expect([session.state.outcome, [...session.state.snapshot.firing.keys()]]).toEqual([null, ['failingSends']]);
  });

  test('counts the orders that a reset to the latest offset skips', async () => {
    const session = await open('poison-record');
    await session.act({ type: 'scale', client: 'billing', count: 0 });
    const described = await runLine(session.worker, 'kafka-consumer-groups.sh --describe --group billing');
    const lag = described
      .filter((line) => line.startsWith('billing '))
      .reduce((sum, line) => sum + Number(line.split(/ +/)[5]), 0);
    await runLine(
      session.worker,
      'kafka-consumer-groups.sh --group billing --reset-offsets --all-topics --to-latest --execute',
    );
    await session.act({ type: 'scale', client: 'billing', count: 1 });
    const { impact, changes } = session.state.snapshot;
    expect(changes.map(({ steps }) => steps.length)).toEqual([1, 3, 1]);
    // A few orders arrive between the two commands.
    expect(Math.abs(impact.lost - lag)).toBeLessThan(5);
    session.giveUp();
    const { verdict, intended, effects } = await debriefOf(session);
    expect(verdict).toEqual({ outcome: 'failed', failed: [{ kind: 'damage', damage: 'lost' }] });
    expect(intended?.impact.lost).toBe(0);
    // The right repair stops billing too, so that step is not charged with the loss.
    expect(effects[0]).toEqual({ verdict: 'needed', difference: null, soonerMs: 0 });
  });

  test('stays open after the alert clears, and blames the stopgap that the learner leaves in place', async () => {
    const session = await open('dead-broker');
    session.nameCause(session.plan.cause.diagnosis);
    const command = { type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '1' } } as const;
    await session.act({ type: 'terminal', line: 'kafka-configs', command });
    await session.act({ type: 'restart', machine: 'b1' });
    expect([session.state.snapshot.firing.size, session.state.isEnding]).toEqual([0, false]);
    session.close();
    const { verdict, effects } = await debriefOf(session);
    expect(verdict).toMatchObject({ failed: [{ name: 'min.insync.replicas', value: '1', intendedValue: '2' }] });
    expect([session.isSolved, ...effects.map((effect) => effect.verdict)]).toEqual([false, 'weakened', 'needed']);
  });

  test('gives the credit for the cleared alert to the repair, and not to undoing a stopgap', async () => {
    const session = await open('dead-broker');
    const issue = (command: Command) => session.act({ type: 'terminal', line: JSON.stringify(command), command });
    await issue({ type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '1' } });
    await issue({ type: 'start', machine: 'b1' });
    await session.wait(30_000);
    await issue({ type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '2' } });
    session.giveUp();
    const { verdict, effects } = await debriefOf(session);
    expect([verdict.outcome, ...effects.map((effect) => effect.verdict)]).toEqual([
      'passed',
      'none',
      'needed',
      'restored',
    ]);
  });

  test('resumes from a stored attempt with the same logs', async () => {
    const session = await open('shared-group');
    session.terminal.run('kafka-topics.sh --list');
    await vi.waitUntil(() => session.terminal.store.getState().sessions[0]?.lines.at(-1)?.text === 'orders', SLOW);
    await session.act({ type: 'rollBack', client: 'analytics' });
    const resumed = await open('shared-group', session.work.attempt);
    expect(resumed.work).toEqual(session.work);
    expect(await resumed.worker.call('readCaseLogs', ALL_LOGS)).toEqual(
      await session.worker.call('readCaseLogs', ALL_LOGS),
    );
  });

  test('ends unsolved with the shift, and then takes no answer or action', async () => {
    const session = await open('wrong-topic');
    await session.wait(2 * SHIFT_MS);
    expect((await debriefOf(session)).recoveryMs).toBeNull();
    session.nameCause(session.plan.cause.diagnosis);
    await session.act({ type: 'rollBack', client: 'checkout' });
    expect(session.work.attempt).toEqual({ ...NEW_ATTEMPT, elapsedMs: SHIFT_MS, isOver: true });
  });

  test('rejects invalid configs by name, and takes no time for that', async () => {
    const session = await open('wrong-topic');
    for (const [name, value] of [
      ['ack', '1'],
      ['acks', 'two'],
      ['group.id', 'x'],
      ['linger.ms', ''],
      ['transactional.id', 'x'],
    ] as const)
      expect((await session.act({ type: 'redeploy', client: 'checkout', configs: { [name]: value } }))?.en).toContain(
        name,
      );
    expect((await session.act({ type: 'redeploy', client: 'billing', configs: { 'group.id': '' } }))?.en).toContain(
      'group.id',
    );
    expect(session.work.attempt).toEqual(NEW_ATTEMPT);
  });

  test('restarts a client that is redeployed without changes', async () => {
    const session = await open('size-limit');
    const query = { ...ALL_LOGS, find: 'Config values', fromUs: session.state.snapshot.nowMs * 1000 };
    for (const client of ['checkout', 'billing'] as const) await session.act({ type: 'redeploy', client, configs: {} });
    expect([...new Set((await session.worker.call('readCaseLogs', query)).rows.map(({ host }) => host))]).toEqual([
      'checkout',
      'billing-1',
    ]);
  });
});

describe('an operator', () => {
  test('cannot use the simulator’s faults, or read the disk of a dead broker', async () => {
    const { worker } = await open('dead-broker');
    for (const line of [
      'heal-link b1',
      'cut-link b2',
      'delay-link 1ms b2',
      'zone start a',
      'pause b2',
      'kill -STOP b2',
      'docker pause b2',
    ])
      expect((await runLine(worker, line)).join(), line).toContain('not available on call');
    expect((await runLine(worker, 'help')).join()).not.toContain('heal-link');
    expect(await runLine(worker, 'ls b1:orders-0')).toEqual(['The container b1 is not running.']);
    expect((await runLine(worker, 'docker stop billing-2')).join()).toContain('no node matches billing-2');
    expect((await worker.call('advanceCase', 0)).changes).toEqual([]);
  });

  test('finds a failed disk with df, and a cut link with nc', async () => {
    const disk = await open('failed-disk');
    expect(await runLine(disk.worker, 'df -h | grep -c /dev/')).toEqual([
      'df: /var/lib/docker/volumes/b1: Input/output error',
      '5',
    ]);
    const { worker } = await open('producer-link');
    const probes = 'for b in b1 b2 b3; do docker exec checkout nc -z -w 1 $b 9092 || echo $b; done';
    expect(await runLine(worker, probes)).toEqual(['b2']);
    await worker.call('performAction', { type: 'scale', client: 'analytics', count: 0 });
    expect((await runLine(worker, 'docker exec analytics-1 df')).join()).toContain('No such container');
  });

  test('sees a gap in the metrics of a dead broker', async () => {
    const session = await open('dead-broker');
    await session.act({ type: 'restart', machine: 'b1' });
    for (const { lines } of await session.worker.call('readCharts', ['MessagesInPerSec', 'LeaderCount'])) {
      const shapes = lines.map(({ values }) =>
        values
          .map((value) => (Number.isNaN(value) ? ' ' : '-'))
          .join('')
          .replaceAll(/(.)\1+/g, '$1'),
      );
      expect(shapes).toEqual(['- -', '-', '-']);
    }
  });
});

describe('a teacher', () => {
  const lesson = required(lessonOf('on-call-failing-sends'), 'the lesson');
  const rollBack = { type: 'rollBack', client: 'checkout' } as const;
  const forged = {
    type: 'terminal',
    line: 'x',
    command: { type: 'alterProducer', client: 'checkout', workload: { topic: 'orders' } },
  } as const;

  test.each([
    ['a solved case', rollBack, 'checkout', { goals: [true, true], moves: 1, remarks: [] }],
    ['the wrong place', rollBack, 'billing', { goals: [false, true] }],
    ['a command that no operator has', forged, 'checkout', { goals: [true, false], remarks: ['rejected'] }],
  ] as const)('gets the right goals for %s, on any seed', (_, action, place, verdict) => {
    const attempt = {
      steps: [{ atMs: 0, action }],
      elapsedMs: 90_000,
      diagnosis: { name: 'wrongTopic', place: [place] },
      isOver: true,
    } as const;
    const result = decodeResultLink(
      encodeResultLink(practiceResultOf(lesson, { seed: caseWith('wrong-topic', 20).seed, hints: 0, attempt }, 'A')),
    );
    expect(result.ok && resultVerifier(lesson)(result.value)).toMatchObject(verdict);
  });

  test.each([
    [ENGINE_VERSION, false],
    [61, null],
  ])('gets for a silenced alert from engine version %i the goal %s', (engineVersion, goal) => {
    const silenced = required(lessonOf('on-call-wrong-orders'), 'the lesson');
    const attempt = {
      steps: [{ atMs: 0, action: { type: 'scale', client: 'analytics', count: 0 } }],
      elapsedMs: 120_000,
      diagnosis: { name: 'wrongGroup', place: ['analytics'] },
      isOver: true,
    } as const;
    const result = practiceResultOf(silenced, { seed: caseWith('shared-group').seed, hints: 0, attempt }, 'A');
    expect(resultVerifier(silenced)({ ...result, engineVersion })).toMatchObject({ goals: [true, goal] });
  });

  test('can check a case whose repair has a command', () => {
    expect(checkLesson(lesson, caseWith('size-limit').seed).problems).toEqual([]);
  });
});
