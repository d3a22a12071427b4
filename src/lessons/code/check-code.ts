import { required } from '../../engine/kernel/assert.ts';
import { msToUs } from '../../engine/kernel/units.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { checkpointWorld, issueCommand, restoreWorld, type WorldCheckpoint } from '../../engine/world/world.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import type { Code, CodeExercise } from '../format/code-exercise.ts';
import { CaseRun } from './case-run.ts';
import { OUTAGE_S, reportOf, type CaseResult, type CheckReport, type Fault } from './check-result.ts';
import { applicationWith, startCommand, type OpenedRun } from './exercise-code.ts';
import { failureSteps } from './failure-steps.ts';
import { planFaults } from './plan-faults.ts';

export interface CheckRequest {
  readonly exercise: CodeExercise;
  readonly code: Code;
  readonly run: OpenedRun;
}

/** A check whose cases can be played in any order, and by several Workers. */
export interface CodeCheck {
  /** The first case has no fault. It is the only one if the code does not pass it. */
  readonly faults: readonly Fault[];
  play(index: number): CaseResult;
}

/** The longest time that the second instance gets before the first one resumes. */
const MAX_PAUSE_US = msToUs(60_000);

/** The longest wait for a send's first request, and the time from that request to the crash. */
const MAX_LINGER_US = msToUs(10_000);
const STALLED_SEND_US = msToUs(2000);

/** Plays the code without a fault, and plans the other cases from that run. */
export function prepareCheck(request: CheckRequest): CodeCheck {
  const { exercise, code, run } = request;
  const scenario = { ...run.scenario, seed: run.seed };
  const spec = applicationWith(exercise, code);
  // The starting program decides what the input is, whichever lines the learner has removed.
  const configured = { ...exercise, application: { ...spec, program: exercise.application.program } };
  const baseline = new CaseRun(configured, scenario, startApplication(request), null);
  const finish = (caseRun: CaseRun, fault: Fault): CaseResult => {
    const judgement = caseRun.judge(fault);
    const { violation } = judgement;
    const steps = violation === null ? [] : failureSteps(spec, violation, caseRun, fault);
    return { fault, ...judgement, steps, commands: caseRun.commands, endUs: caseRun.world.nowUs };
  };
  const withoutFault = finish(baseline, { kind: 'none', atUs: run.openedUs });
  const faults = [
    withoutFault.fault,
    ...(withoutFault.outcome === 'passed' ? planFaults(exercise, spec, baseline) : []),
  ];
  return {
    faults,
    play: (index) => {
      const fault = required(faults[index], 'a planned case');
      if (fault.kind === 'none') return withoutFault;
      const checkpoint = baseline.checkpoints.findLast(({ atUs }) => atUs < fault.atUs);
      const caseRun = new CaseRun(configured, scenario, required(checkpoint, 'an earlier checkpoint'), baseline.trace);
      inject(caseRun, request, fault);
      return finish(caseRun, fault);
    },
  };
}

/** Plays all cases in this thread. */
export function checkCode(request: CheckRequest): CheckReport {
  const check = prepareCheck(request);
  return reportOf(
    request.exercise.faults,
    check.faults.map((_, index) => check.play(index)),
  );
}

function inject(run: CaseRun, { exercise, code }: CheckRequest, fault: Exclude<Fault, { kind: 'none' }>): void {
  const { client } = exercise;
  // A command precedes the events of its instant, and a line that is reached at one instant runs at a later one.
  run.runTo(fault.kind === 'pause' ? fault.atUs + 1 : fault.atUs);
  switch (fault.kind) {
    case 'crash':
      if (fault.isDuringSend === true) return blockSends(run, client, () => crashSoon(run, client));
      return run.issue({ type: 'crashAtLine', client, line: fault.line });
    case 'lostResponse':
      return run.issue({ type: 'injectFault', clientId: client, api: fault.api, action: 'dropResponse' });
    case 'leaderFailure':
      if (fault.isUnreachable === true)
        return blockSends(run, client, () => run.runTo(run.world.nowUs + msToUs(OUTAGE_S * 1000)));
      return run.issue({ type: 'killProcess', machine: brokerHost(fault.brokerId) });
    case 'pause':
      run.issue({ type: 'pauseProcess', machine: client });
      run.issue(startCommand(exercise, code, 2));
      run.runUntil(() => run.areInstancesAtRest(), MAX_PAUSE_US);
      return run.issue({ type: 'resumeProcess', machine: client });
  }
}

/** Breaks the connection at the next Produce request, and keeps that broker out of reach while `meanwhile` plays. */
function blockSends(run: CaseRun, client: string, meanwhile: () => void): void {
  const brokers = (): readonly string[] =>
    run.trace.flatMap(({ event }) => (event.type === 'FaultTriggered' ? event.peer : []));
  // A cut link alone would hold the request, and deliver it afterwards.
  run.issue({ type: 'injectFault', clientId: client, api: 'Produce', action: 'dropRequest' });
  run.runUntil(() => brokers().length > 0, MAX_LINGER_US);
  const [to] = brokers();
  if (to !== undefined) run.issue({ type: 'cutLink', from: client, to });
  meanwhile();
  if (to !== undefined) run.issue({ type: 'healLink', from: client, to });
}

function crashSoon(run: CaseRun, client: string): void {
  run.runTo(run.world.nowUs + STALLED_SEND_US);
  // The program may have ended by itself, or have failed because of the lost requests.
  if (runnerOf(run.world, client)?.state.process.status !== 'running') return;
  run.issue({ type: 'killProcess', machine: client });
  run.runTo(run.world.nowUs + run.world.profile.machine.restartDelayUs);
  run.issue({ type: 'start', machine: client });
}

/** The cluster at the opening of the last lesson that was checked. It does not depend on the code. */
let opening: { readonly key: string; readonly world: World } | null = null;

function startApplication({ exercise, code, run: { scenario, seed, openedUs } }: CheckRequest): WorldCheckpoint {
  const key = JSON.stringify([scenario, seed, openedUs]);
  if (opening?.key !== key) {
    const player = newPlayer(scenario, { seed, unchecked: true });
    playUntil(player, openedUs / 1000);
    opening = { key, world: player.world };
  }
  const world = restoreWorld(opening.world, checkpointWorld(opening.world));
  const outcome = issueCommand(world, startCommand(exercise, code));
  if (!outcome.ok) throw new Error(outcome.reason);
  return checkpointWorld(world);
}
