import type { ApplicationSpec } from '../../../engine/client/application/application-spec.ts';
import { statementOf, type Program } from '../../../engine/client/application/statements.ts';
import type { DatabaseSpec } from '../../../engine/client/database/database-state.ts';
import { assert, required } from '../../../engine/kernel/assert.ts';
import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../../engine/machine/contract.ts';
import type { ApiName } from '../../../engine/protocol/generated/apis.ts';
import type { Command } from '../../../engine/world/command.ts';
import { checkpointWorld, type WorldCheckpoint } from '../../../engine/world/world.ts';
import { prepareCheck, type CodeCheck } from '../../../lessons/code/check-code.ts';
import { reportOf, type CaseResult, type Fault } from '../../../lessons/code/check-result.ts';
import { applicationWith, startCommand, startingCode } from '../../../lessons/code/exercise-code.ts';
import { readResults, type Reading } from '../../../lessons/code/read-results.ts';
import type { Code, CodeExercise } from '../../../lessons/format/code-exercise.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { ResolvedLesson } from '../../../lessons/lesson-run.ts';
import { resolveLesson } from '../../../lessons/resolve-lesson.ts';
import {
  issueCommandNow,
  newPlayer,
  playerFrom,
  playUntil,
  type Player,
  type PlayerOptions,
} from '../../../runtime/in-process/player.ts';
import { EXTRA_CASES, OTHER_FAILURES, type FaultChoice } from './cases.ts';
import type { InFlight } from './lossy-proxy.ts';
import { Progress, type Point } from './progress.ts';

/** A fault of the check, in terms that a real run can follow. */
export type RealFault =
  | { readonly kind: 'none' }
  | { readonly kind: 'crash' | 'pause'; readonly at: Point }
  | { readonly kind: 'leaderFailure'; readonly at: Point; readonly topic: string }
  /** The leader is killed before it has replicated the requests that are in flight. */
  | ({ readonly kind: 'leaderFailure'; readonly topic: string } & InFlight)
  | ({ readonly kind: 'lostResponse' } & InFlight);

/** A case of the check as the simulation has played it. */
export interface SimulatedCase {
  /** The exercise, the code and the kind of fault. */
  readonly name: string;
  readonly exercise: CodeExercise;
  readonly spec: ApplicationSpec;
  readonly database: DatabaseSpec;
  /** The orders of the input topic, or those of the database. */
  readonly input: readonly string[];
  /** The number of orders that the input topic has at the start. */
  readonly backlogCount: number;
  /** The number of orders that the first instance has received after each of its polls. */
  readonly pollEnds: readonly number[];
  readonly fault: RealFault;
  readonly result: CaseResult;
  readonly reading: Reading;
  /** The classes of the exceptions that the instances have thrown. */
  readonly thrown: readonly string[];
}

interface Subject {
  readonly title: string;
  readonly exercise: CodeExercise;
  readonly run: Opening;
  readonly code: Code;
  readonly check: CodeCheck;
  /** The run without a fault, from which the check takes the times of its faults. */
  readonly baseline: Replay;
}

interface Replay {
  readonly trace: readonly TraceRecord[];
  /** The requests and responses of the first instance. */
  readonly packets: readonly Packet[];
  readonly points: ReadonlyMap<InstantUs, Point>;
  readonly pollEnds: readonly number[];
  readonly reading: Reading;
}

/** A lesson's run with a checkpoint at its opening, which saves booting the cluster for each case. */
export interface Opening extends ResolvedLesson {
  readonly checkpoint: WorldCheckpoint;
}

export function openLesson(lesson: Lesson): Opening {
  const resolved = resolveLesson(lesson, lesson.run.seed);
  if (!resolved.ok) throw new Error(`${lesson.id} does not open: ${resolved.reason}`);
  const { scenario, seed, openedUs } = resolved.value;
  const player = newPlayer(scenario, { seed, unchecked: true });
  playUntil(player, openedUs / 1000);
  return { ...resolved.value, checkpoint: checkpointWorld(player.world) };
}

/** Returns a player at a lesson's opening, after the command that starts an application. */
export function playerAt(
  { scenario, seed, openedUs, checkpoint }: Opening,
  start: Command,
  options: PlayerOptions,
): Player {
  const commands = scenario.commands.filter(({ atMs }) => Math.round(atMs * 1000) > openedUs);
  const player = playerFrom({ ...scenario, commands }, checkpoint, { ...options, seed });
  assert(issueCommandNow(player, start) === null, 'an application that starts');
  return player;
}

/** Returns the starting code's shortest failure, the solution's counterpart, and the extra cases. */
export function simulateCases(lesson: Lesson): readonly SimulatedCase[] {
  const exercise = required(lesson.code, 'an exercise');
  const run = openLesson(lesson);
  const subjectOf = (name: string, code: Code): Subject => {
    const check = prepareCheck({ exercise, code, run });
    const baseline = replay({ exercise, run, code }, check.play(0));
    return { title: `${lesson.id}, ${name}`, exercise, run, code, check, baseline };
  };
  const start = subjectOf('starting code', startingCode(exercise));
  const solution = subjectOf('solution', exercise.solution);
  const choice = OTHER_FAILURES[lesson.id];
  const isCandidate = (fault: Fault): boolean =>
    choice === undefined ? realFault(start, fault) !== null : isChosen(start, fault, choice);
  const results = start.check.faults.flatMap((fault, i) => (isCandidate(fault) ? [start.check.play(i)] : []));
  const failure = required(reportOf(exercise.faults, results).example, 'a failure of the starting code');
  const extras = EXTRA_CASES.filter(({ id }) => id === lesson.id).map(({ code, fault }) => {
    const subject =
      typeof code === 'object'
        ? subjectOf(code.name, { program: code.program, configs: {} })
        : { 'starting code': start, solution }[code];
    const index = subject.check.faults.findIndex((one) => isChosen(subject, one, fault));
    return caseOf(subject, subject.check.play(index));
  });
  return [
    caseOf(start, failure),
    caseOf(solution, solution.check.play(counterpart(start, failure.fault, solution))),
    ...extras,
  ];
}

function isChosen(subject: Subject, fault: Fault, choice: FaultChoice): boolean {
  const real = realFault(subject, fault);
  if (real?.kind !== choice.kind) return false;
  if ('api' in choice) return 'api' in real && real.api === choice.api;
  return 'at' in real && real.at.received > 0 && subject.code.program[real.at.line - 1] === choice.before;
}

/** Returns the index of the solution's fault that has the same kind, the most similar line and the nearest order. */
function counterpart(start: Subject, fault: Fault, solution: Subject): number {
  const original = required(realFault(start, fault), 'a fault that a real run can have');
  const distances = solution.check.faults.map((one) => {
    const real = realFault(solution, one);
    if (real?.kind !== original.kind) return Infinity;
    if ('api' in real && 'api' in original)
      return real.api === original.api ? Math.abs(real.first - original.first) : Infinity;
    if (!('at' in real) || !('at' in original)) return real.kind === 'none' ? 0 : Infinity;
    if (roleOf(solution.code.program, real.at) !== roleOf(start.code.program, original.at)) return Infinity;
    return 100 * Math.abs(real.at.received - original.at.received) + Math.abs(real.at.visit - original.at.visit);
  });
  const nearest = Math.min(...distances);
  assert(nearest < Infinity, `a fault of ${solution.title} that corresponds to ${JSON.stringify(original)}`);
  return distances.indexOf(nearest);
}

/** Returns what a line does. A solution may send or commit in another way than the starting code. */
function roleOf(program: Program, { line }: Point): string {
  const { call } = statementOf(program[line - 1] ?? 'end').effect;
  return call === 'commitTransaction' ? 'commitSync' : call;
}

/** Returns null for a crash during a send and for a long outage, which are sequences of faults that the harness does not reproduce. */
function realFault({ baseline: { packets, points } }: Subject, fault: Fault): RealFault | null {
  if (fault.kind === 'none') return { kind: 'none' };
  if (fault.kind === 'crash' && fault.isDuringSend === true) return null;
  if (fault.kind === 'leaderFailure' && fault.isUnreachable === true) return null;
  const messages = (kind: 'request' | 'response', api: string): readonly Packet[] =>
    packets.filter(({ message }) => message?.kind === kind && message.api === api);
  if (fault.kind === 'lostResponse') {
    const first = messages('response', fault.api).filter(({ arrivesUs }) => arrivesUs <= fault.atUs).length;
    const last = messages('request', fault.api).filter(({ sentUs }) => sentUs < fault.atUs).length;
    return { kind: fault.kind, api: fault.api as ApiName, first, last };
  }
  const at = points.get(fault.atUs);
  if (fault.kind !== 'leaderFailure') return { kind: fault.kind, at: required(at, 'a line at the time of the fault') };
  const topic = fault.partition.replace(/-0$/, '');
  if (at !== undefined) return { kind: fault.kind, at, topic };
  const requests = messages('request', 'Produce');
  const appended = required(
    requests.findLast(({ arrivesUs }) => arrivesUs < fault.atUs),
    'a request before the fault',
  );
  // The client keeps sending until the end of the connection has reached it.
  const noticedUs = fault.atUs + appended.arrivesUs - appended.sentUs;
  const last = requests.filter(({ sentUs }) => sentUs < noticedUs).length;
  return { kind: fault.kind, topic, api: 'Produce', first: requests.indexOf(appended) + 1, last };
}

function caseOf(subject: Subject, result: CaseResult): SimulatedCase {
  const { title, exercise, run, code, baseline } = subject;
  const { reading, trace } = result.fault.kind === 'none' ? baseline : replay(subject, result);
  const produced = run.scenario.commands.filter(({ command }) => command.type === 'produce');
  return {
    name: `${title}, ${result.fault.kind}`,
    exercise,
    spec: applicationWith(exercise, code),
    database: run.scenario.cluster.database ?? {},
    input: reading.input,
    backlogCount: produced.filter(({ atMs }) => atMs * 1000 <= run.openedUs).length,
    pollEnds: baseline.pollEnds,
    fault: required(realFault(subject, result.fault), 'a fault that a real run can have'),
    result,
    reading,
    thrown: trace.flatMap(({ event }) => (event.type === 'ExceptionThrown' ? [event.error] : [])),
  };
}

/** Plays a case again, because the check keeps neither its rows nor its trace. */
function replay({ exercise, run, code }: Pick<Subject, 'exercise' | 'run' | 'code'>, result: CaseResult): Replay {
  const trace: TraceRecord[] = [];
  const sent: Packet[] = [];
  const player = playerAt(run, startCommand(exercise, code), {
    onTrace: (record) => trace.push(record),
    sink: { packets: (packets) => sent.push(...packets) },
  });
  for (const { atUs, command } of result.commands) {
    playUntil(player, atUs / 1000);
    assert(issueCommandNow(player, command) === null, 'the commands of a case to apply again');
  }
  playUntil(player, result.endUs / 1000);
  const progress = new Progress(code.program);
  const points = new Map<InstantUs, Point>();
  const pollEnds: number[] = [];
  for (const { event, id } of trace.filter(({ host }) => host === exercise.client)) {
    if (event.type === 'LineReached') points.set(id.atUs, progress.reach(event.line));
    if (event.type !== 'RecordsConsumed') continue;
    progress.receive(event.values.length);
    pollEnds.push(progress.received);
  }
  const { hosts } = player.world.topology;
  const packets = sent.filter(({ from, to }) => hosts[from] === exercise.client || hosts[to] === exercise.client);
  return { trace, packets, points, pollEnds, reading: readResults(player.world, exercise) };
}
