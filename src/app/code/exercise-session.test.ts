import { expect, test, vi } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { CaseResult } from '../../lessons/code/check-result.ts';
import { startingCode } from '../../lessons/code/exercise-code.ts';
import { openedExercise } from '../../testing/exercise-run.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { Searcher } from '../break-it/search-pool.ts';
import { startPlayground, type Playground } from '../playground.ts';
import { ExerciseSession } from './exercise-session.ts';

const PASSED: CaseResult = {
  fault: { kind: 'none', atUs: 0 },
  outcome: 'passed',
  violation: null,
  steps: [],
  commands: [],
  endUs: 50_000_000,
};
const CRASH = { type: 'crashAtLine', client: 'consumer-1', line: 6 } as const;
const CASE_COUNT = 5;

/** Opens an exercise on a session that only records its replays. `playCase` stands in for the Workers. */
function open(playCase: (index: number) => Promise<CaseResult> = () => Promise.resolve(PASSED)) {
  const { lesson, exercise, resolved: run } = openedExercise('code-bill-once');
  const replays: Scenario[] = [];
  const fixture = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...fixture, replaceScript: (scenario) => void replays.push(scenario) },
    { language: 'en', theme: 'dark' },
  );
  const [terminate, onPassed, onEdited] = [vi.fn<() => void>(), vi.fn<() => void>(), vi.fn<() => void>()];
  const call = (method: string, index: number) =>
    method === 'prepareCheck' ? Promise.resolve(CASE_COUNT) : playCase(index);
  const searcher = { call, terminate } as Searcher;
  const work = { code: startingCode(exercise), hints: 0 };
  const spawnSearchers = () => [searcher, searcher];
  const session = new ExerciseSession(playground, {
    lesson,
    exercise,
    run,
    work,
    spawnSearchers,
    onEdited,
    onHint: () => undefined,
    onPassed,
    onClosed: () => undefined,
  });
  return { session, playground, exercise, replays, terminate, onPassed, onEdited };
}

test('replays only the last of several quick edits', async () => {
  const { session, exercise, replays, onEdited } = open();
  session.edit({ ...exercise.solution, configs: { 'max.poll.records': '1' } });
  session.edit(exercise.solution);
  await vi.waitFor(() => expect(session.state.isRestarting).toBe(false));
  expect(replays).toHaveLength(1);
  expect(replays[0]?.commands.map(({ command }) => command)).toContainEqual(
    expect.objectContaining({ config: expect.objectContaining({ program: exercise.solution.program }) }),
  );
  expect(onEdited).toHaveBeenLastCalledWith(exercise.solution);
});

test('follows the work of another tab without saving it again, and Undo brings back the replaced code', () => {
  const { session, exercise, onEdited } = open();
  session.follow({ code: exercise.solution, hints: 1 });
  session.showHint();
  expect(session.state).toMatchObject({ code: exercise.solution, hints: 2 });
  expect(onEdited).not.toHaveBeenCalled();
  session.undoEdit();
  expect(onEdited).toHaveBeenLastCalledWith(startingCode(exercise));
});

test('plays every case once, and reports a pass', async () => {
  const played: number[] = [];
  const { session, onPassed } = open((index) => Promise.resolve(PASSED).finally(() => played.push(index)));
  await session.check();
  expect(played).toEqual([0, 1, 2, 3, 4]);
  expect(onPassed).toHaveBeenCalledOnce();
});

test('clears the report after an edit, and undoes that edit', async () => {
  const { session, exercise } = open();
  await session.check();
  session.edit(exercise.solution);
  expect(session.hasPassed).toBe(false);
  session.undoEdit();
  expect(session.state).toMatchObject({ code: startingCode(exercise), earlier: [] });
});

test.each(['edit', 'leave'] as const)('terminates the Workers of a running check on %s', (action) => {
  const { session, exercise, terminate } = open(() => new Promise(() => undefined));
  void session.check();
  session[action](exercise.solution);
  expect(terminate).toHaveBeenCalledTimes(2);
});

test('shows the error of a Worker, and does not pass', async () => {
  const { session, onPassed } = open((index) =>
    index === 1 ? Promise.reject(new Error('out of memory')) : Promise.resolve(PASSED),
  );
  await session.check();
  await new Promise((resolve) => setTimeout(resolve));
  expect(session.state.check).toEqual({ phase: 'error', message: 'out of memory' });
  expect(onPassed).not.toHaveBeenCalled();
});

test('plays a case up to its end, and restarts without it', async () => {
  const { session, playground, replays } = open();
  await session.playCase({ ...PASSED, commands: [{ atUs: 20_000_000, command: CRASH }] });
  expect(replays[0]?.commands).toContainEqual({ atMs: 20_000, command: CRASH });
  expect(replays[0]?.captions).toMatchObject([{ atMs: 50_000, pauses: true }]);
  expect(playground.restartInPlace()).toBe(true);
  await vi.waitFor(() => expect(replays).toHaveLength(2));
  expect(replays[1]?.commands).not.toContainEqual({ atMs: 20_000, command: CRASH });
});

function startMachines({ store }: Playground): void {
  store.setState(({ status }) => ({ status: status && { ...status, host: 'workers' } }));
}

test('warms the Workers up once the run has its machines, and shows no result of that', async () => {
  const played: number[] = [];
  const { session, playground, onPassed } = open((index) => Promise.resolve(PASSED).finally(() => played.push(index)));
  await new Promise((resolve) => setTimeout(resolve));
  expect(played).toEqual([]);
  startMachines(playground);
  startMachines(playground);
  await new Promise((resolve) => setTimeout(resolve));
  expect(played).toEqual([0, 0, 1, 1, 2, 2, 3, 3, 4, 4]);
  expect(session.state.check.phase).toBe('none');
  expect(onPassed).not.toHaveBeenCalled();
});

test('a check ends the warm-up, and keeps its Workers', async () => {
  const played: number[] = [];
  const { session, playground, terminate } = open((index) => Promise.resolve(PASSED).finally(() => played.push(index)));
  startMachines(playground);
  await session.check();
  expect(played).toEqual([0, 1, 2, 3, 4]);
  expect(terminate).not.toHaveBeenCalled();
});
