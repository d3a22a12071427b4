import { assignFields } from '../kernel/mutable.ts';
import { emptyArray, arrayPush, arrayToList } from '../kernel/persistent-array.ts';
import { mapValues } from '../kernel/persistent-map.ts';
import type { SystemEffect, SystemInput } from '../kernel/system.ts';
import { assert } from '../kernel/assert.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { closeConnection, openConnection, sendOnConnection } from './connections.ts';
import { EVENT_CLASS, type ProcessSlot, type ProcessStatus } from './contract.ts';
import { performDiskEffect } from './disk.ts';
import { networkOf, processContext, schedule, trace, type Draft } from './draft.ts';
import { isFailure } from './exit-code.ts';
import { foldEffect, foldSystemInput } from './fold-trace.ts';
import { cancelTimer, setTimer, takeHeldTimer } from './timers.ts';
import { awaitFlush, closeSocket, discardUnsent } from './send-buffer.ts';
import {
  type ProcessState,
  startErrorOf,
  type ProcessCommandInput,
  type ProcessStep,
  type ProcessTrace,
} from './process-kinds.ts';
import { memberOf, type Member } from '../networks/network.ts';
import { clientInNetwork, connectionProgress, newConnectionSteps } from './connection-progress.ts';
import { stopThreads } from './request-threads.ts';

type ProcessInput = SystemInput<WireMessage, ProcessCommandInput>;
type ProcessEffect = SystemEffect<WireMessage, ProcessTrace>;

/** Creates a slot with no running process. */
export function stoppedSlot(status: ProcessStatus, incarnation: number): ProcessSlot {
  return {
    status,
    state: null,
    incarnation,
    nextConnection: 1,
    listening: [],
    timers: [],
    backlog: emptyArray(),
    exitCode: null,
    exitReason: null,
    statusSinceUs: 0,
    restartsLeft: 0,
    startsAgain: false,
  };
}

function setSlot(draft: Draft, slot: ProcessSlot): void {
  draft.state.process = slot;
}

function setStatus(draft: Draft, status: ProcessStatus): void {
  draft.state.process.status = status;
  draft.state.process.statusSinceUs = draft.nowUs;
}

/** The number of supervisor restarts after a manual start. */
export const MAX_RESTARTS = 5;

export function startProcess(draft: Draft, restartsLeft: number): void {
  const { status, incarnation } = draft.state.process;
  if (status === 'starting' || status === 'running' || status === 'paused') return;
  const next = incarnation + 1;
  setSlot(draft, assignFields(stoppedSlot('starting', next), { statusSinceUs: draft.nowUs, restartsLeft }));
  trace(draft, { type: 'ProcessStarting', incarnation: next });
  const atUs = draft.nowUs + draft.environment.spec.profile.processStartUs;
  schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'processReady', incarnation: next } });
}

export function onProcessReady(draft: Draft, incarnation: number): void {
  const { process } = draft.state;
  if (process.status !== 'starting' || process.incarnation !== incarnation) return;
  const { spec, programs } = draft.environment;
  const program = draft.state.program ?? spec.process;
  const startError = startErrorOf(program);
  if (startError !== null) {
    // The same configs would fail again, so the supervisor does not restart the client.
    process.restartsLeft = 0;
    trace(draft, { type: 'ClientStartFailed', client: spec.host, ...startError });
    return exitProcess(draft, { code: 1, reason: startError.error });
  }
  const member = memberOf(networkOf(draft), spec.host);
  if (
    member !== undefined &&
    member.startError !== null &&
    (member.brokerId !== null || 'isInNetwork' in program.config)
  )
    return failInNetwork(draft, member, member.startError);
  setStatus(draft, 'running');
  trace(draft, { type: 'ProcessStarted', incarnation });
  const start = { files: draft.state.disk.cache, incarnation, host: spec.host };
  const step = programs.initProcess(program, start, processContext(draft));
  finishStep(draft, step);
}

/** Ends a broker that cannot bind its listeners, or a client without a bootstrap server. A restart would fail again. */
function failInNetwork(draft: Draft, { machine: client, brokerId }: Member, message: string): void {
  draft.state.process.restartsLeft = 0;
  if (brokerId === null) trace(draft, { type: 'ClientStartFailed', client, error: 'ConfigException', message });
  exitProcess(draft, { code: 1, reason: brokerId === null ? 'ConfigException' : message });
}

/** Delivers an input to a running process, queues it for a paused one and otherwise drops it. */
export function deliver(draft: Draft, input: ProcessInput): void {
  const { process } = draft.state;
  if (process.status === 'paused') process.backlog = arrayPush(process.backlog, input);
  else if (process.status === 'running') runProcess(draft, input);
}

function runProcess(draft: Draft, input: ProcessInput): void {
  const { state } = draft.state.process;
  assert(state !== null, 'a running process to have state');
  finishStep(draft, draft.environment.programs.stepProcess(state, input, processContext(draft)));
  if (draft.flushedUs > 0) awaitFlush(draft, input, state);
  if (draft.environment.spec.network !== undefined) traceConnectionSteps(draft, state);
}

function traceConnectionSteps(draft: Draft, previous: ProcessState): void {
  const [before, after, network] = [
    clientInNetwork(previous),
    clientInNetwork(draft.state.process.state),
    networkOf(draft),
  ];
  const member = memberOf(network, draft.environment.spec.host);
  if (before === null || after === null || network === null || member === undefined) return;
  const steps = newConnectionSteps(
    connectionProgress(network, member, before),
    connectionProgress(network, member, after),
  );
  for (const step of steps) trace(draft, step);
}

function finishStep(draft: Draft, step: ProcessStep): void {
  draft.state.process.state = step.state;
  for (const effect of step.effects) {
    foldEffect(draft, effect);
    perform(draft, effect);
    if (effect.type === 'exit') return;
  }
  if (draft.state.crashLine !== null) crashAtMark(draft, step.effects.at(-1));
}

/** Kills an application that has just reached the line of its crash mark with work to do. Its supervisor restarts it. */
function crashAtMark(draft: Draft, last: ProcessEffect | undefined): void {
  const event = last?.type === 'trace' ? last.event : null;
  if (event?.type !== 'LineReached' || event.line !== draft.state.crashLine || event.isIdle) return;
  draft.state.crashLine = null;
  draft.state.process.restartsLeft = MAX_RESTARTS;
  trace(draft, { type: 'CrashedAtLine', line: event.line });
  exitProcess(draft, { code: 137, reason: 'SIGKILL' });
}

function perform(draft: Draft, effect: ProcessEffect): void {
  switch (effect.type) {
    case 'connect':
      return openConnection(draft, effect);
    case 'listen':
      draft.state.process.listening = [...draft.state.process.listening, effect.port];
      return;
    case 'send':
      return sendOnConnection(draft, effect);
    case 'close':
      return closeConnection(draft, effect.connection);
    case 'output':
      draft.effects.push(effect);
      return;
    case 'setTimer':
      return setTimer(draft, effect);
    case 'cancelTimer':
      return cancelTimer(draft, effect);
    case 'trace':
      return trace(draft, effect.event);
    case 'exit':
      return exitProcess(draft, effect);
    case 'append':
    case 'write':
    case 'replace':
    case 'resize':
    case 'rename':
    case 'delete':
    case 'utimes':
    case 'flush':
    case 'read':
      return performDiskEffect(draft, effect);
  }
}

export function pauseProcess(draft: Draft): void {
  if (draft.state.process.status !== 'running') return;
  setStatus(draft, 'paused');
  trace(draft, { type: 'ProcessPaused' });
}

/** Handles SIGCONT by delivering the backlog in order, skipping timers that earlier inputs cancel. */
export function resumeProcess(draft: Draft): void {
  const { process } = draft.state;
  if (process.status !== 'paused') return;
  const waiting = arrayToList(process.backlog);
  setStatus(draft, 'running');
  process.backlog = emptyArray();
  trace(draft, { type: 'ProcessResumed', waitingInputs: waiting.length });
  for (const input of waiting) {
    if (input.type === 'timer' && !takeHeldTimer(draft, input)) continue;
    foldSystemInput(draft, input);
    deliver(draft, input);
  }
}

/** Sends SIGTERM and cancels any pending restart. */
export function terminateProcess(draft: Draft): void {
  draft.state.process.startsAgain = false;
  signalEnd(draft);
}

/** Sends SIGTERM. A process that is still starting has nothing to clean up and exits immediately. */
function signalEnd(draft: Draft): void {
  const { status } = draft.state.process;
  if (status === 'starting') return exitProcess(draft, { code: 143, reason: 'SIGTERM' });
  if (status !== 'running' && status !== 'paused') return;
  trace(draft, { type: 'ProcessStopping' });
  deliver(draft, { type: 'signal', signal: 'SIGTERM' });
}

/** Restarts the process gracefully. One that is still starting has not read its config yet and is left alone. */
export function restartGracefully(draft: Draft): void {
  const { process } = draft.state;
  if (process.status !== 'running' && process.status !== 'paused') return;
  process.startsAgain = true;
  signalEnd(draft);
}

/** Handles SIGKILL. The kernel closes the sockets, and the page cache survives. */
export function killProcess(draft: Draft): void {
  const { status } = draft.state.process;
  if (status !== 'running' && status !== 'paused' && status !== 'starting') return;
  for (const socket of mapValues(draft.state.sockets)) discardUnsent(draft, socket);
  closeAllSockets(draft);
  setSlot(draft, assignFields(stoppedSlot('killed', draft.state.process.incarnation), { statusSinceUs: draft.nowUs }));
  trace(draft, { type: 'ProcessKilled' });
}

function exitProcess(draft: Draft, exit: { code: number; reason: string }): void {
  closeAllSockets(draft);
  const { incarnation, restartsLeft, startsAgain } = draft.state.process;
  setSlot(
    draft,
    assignFields(stoppedSlot('exited', incarnation), {
      exitCode: exit.code,
      exitReason: exit.reason,
      statusSinceUs: draft.nowUs,
      restartsLeft,
    }),
  );
  trace(draft, { type: 'ProcessExited', code: exit.code, reason: exit.reason });
  if (startsAgain) return startProcess(draft, MAX_RESTARTS);
  if (!isFailure(exit.code) || restartsLeft === 0) return;
  const atUs = draft.nowUs + draft.environment.spec.profile.restartDelayUs;
  schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'processRestart', incarnation } });
}

/** Restarts a failed process, unless its state has changed in the meantime. */
export function restartProcess(draft: Draft, incarnation: number): void {
  const { process, power } = draft.state;
  if (power === 'on' && process.status === 'exited' && process.incarnation === incarnation)
    startProcess(draft, process.restartsLeft - 1);
}

function closeAllSockets(draft: Draft): void {
  for (const socket of mapValues(draft.state.sockets)) closeSocket(draft, socket);
  stopThreads(draft);
}
