import { assignFields } from '../kernel/mutable.ts';
import { emptyTree, type FileTree } from '../kernel/files.ts';
import { INITIAL_HASH_STATE } from '../kernel/hash.ts';
import { arrayFrom, arrayToList, emptyArray } from '../kernel/persistent-array.ts';
import { emptyMap, mapValues } from '../kernel/persistent-map.ts';
import { unreachable } from '../kernel/assert.ts';
import type { InstantUs } from '../kernel/units.ts';
import type { MachineCommand, MachineEffect, MachineInput, MachineState } from './contract.ts';
import { abandonFlush, completeFlush } from './device.ts';
import { isFailed } from './disk-failures.ts';
import { replaceDisk, onDiskCommand } from './disk-faults.ts';
import { bootOf, emptyDisk } from './disk-state.ts';
import { losePower, type PowerCut } from './power-loss.ts';
import { finishWriteBack, writeBack } from './write-back.ts';
import { beginDraft, copyState, draw, endDraft, trace, type Draft, type MachineEnvironment } from './draft.ts';
import { foldInput } from './fold-trace.ts';
import {
  copyLink,
  changeLink,
  retimeLinks,
  expireHeld,
  hostOf,
  removeSocket,
  sendReset,
  traceClosed,
} from './network.ts';
import {
  deliver,
  killProcess,
  onProcessReady,
  pauseProcess,
  MAX_RESTARTS,
  restartGracefully,
  restartProcess,
  resumeProcess,
  startProcess,
  stoppedSlot,
  terminateProcess,
} from './process-slot.ts';
import { onConnectionDropped, onDelayedPacket, onPacket, onPacketRead } from './sockets.ts';
import { holdTimer, isDue, rearm, takeTimer, type TimerInput } from './timers.ts';
import { injectFault } from './intercept.ts';
import { advanceSockets, dropBlockedSockets, onCardDue, onSocketDue } from './advance-sockets.ts';
import { NO_LOAD } from './load-state.ts';
import { stopThreads } from './request-threads.ts';

/** Creates a powered-off machine with these files on its disk. */
export function newMachine(files: FileTree = emptyTree()): MachineState {
  return {
    power: 'off',
    isRetired: false,
    program: null,
    process: stoppedSlot('off', 0),
    sockets: emptyMap(),
    connections: emptyMap(),
    nextSocket: 1,
    links: emptyArray(),
    requestFaults: null,
    network: null,
    crashLine: null,
    isRealTime: false,
    clockSteps: null,
    disk: emptyDisk(files),
    load: NO_LOAD,
    draws: emptyMap(),
    unanswered: [],
    sequence: 0,
    stepCount: 0,
    lanes: INITIAL_HASH_STATE,
  };
}

const NO_EFFECTS: readonly MachineEffect[] = [];

export interface MachineStep {
  readonly state: MachineState;
  readonly effects: readonly MachineEffect[];
}

/** Handles one operating system input: a packet, command, timer or disk completion. */
export function stepMachine(
  environment: MachineEnvironment,
  state: MachineState,
  input: MachineInput,
  nowUs: InstantUs,
): MachineStep {
  if (input.type === 'processTimer' && !isDue(state, input)) return skipStaleTimer(environment, state, input);
  const draft = beginDraft(environment, state, nowUs);
  foldInput(draft, input);
  onInput(draft, input);
  if (draft.changedBuffers !== null || draft.state.load !== NO_LOAD) advanceSockets(draft);
  if (draft.state.isRetired && draft.state.power === 'on') switchOffWhenDone(draft);
  return { state: endDraft(draft), effects: draft.effects };
}

/** Skips the event of a reset or cancelled timer without counting or hashing it. */
function skipStaleTimer(environment: MachineEnvironment, state: MachineState, input: TimerInput): MachineStep {
  const next = rearm(state, input, environment.spec.rank);
  if (next === null) return { state, effects: NO_EFFECTS };
  const passed = copyState(state);
  passed.process.timers = next.timers;
  return { state: passed, effects: next.event === null ? NO_EFFECTS : [{ type: 'schedule', event: next.event }] };
}

function onInput(draft: Draft, input: MachineInput): void {
  switch (input.type) {
    case 'cardDue':
      return onCardDue(draft, input.side);
    case 'socketDue':
      return onSocketDue(draft, input.socket);
    case 'packet':
      if (input.isRead === true) return onPacketRead(draft, input.packet);
      return draft.state.power === 'off' ? keepUnanswered(draft, input) : onPacket(draft, input.packet);
    case 'command':
      return onCommand(draft, input.command);
    case 'processTimer':
      if (draft.state.process.status === 'paused') holdTimer(draft, input);
      else takeTimer(draft, input);
      return deliver(draft, { type: 'timer', owner: input.owner, name: input.name });
    case 'flushDone':
      return onFlushDone(draft, input);
    case 'writeBack':
      if (draft.state.power === 'on' && input.boot === bootOf(draft)) writeBack(draft);
      return;
    case 'writtenBack':
      if (draft.state.power === 'on' && input.boot === bootOf(draft)) finishWriteBack(draft);
      return;
    case 'processReady':
      return onProcessReady(draft, input.incarnation);
    case 'processRestart':
      return restartProcess(draft, input.incarnation);
    case 'delayedPacket':
      return onDelayedPacket(draft, input.packet);
    case 'connectionDropped':
      return onConnectionDropped(draft, input.socket, input.incarnation);
    case 'tcpTimeout':
      return onTcpTimeout(draft, input.peer);
    default:
      return unreachable(input);
  }
}

/** Remembers a packet sent to a powered-off machine. The peer's retransmission gets a reset after power returns. */
function keepUnanswered(draft: Draft, input: Extract<MachineInput, { type: 'packet' }>): void {
  const { packet } = input;
  if (
    packet.kind === 'rst' ||
    packet.kind === 'window' ||
    draft.state.unanswered.some((other) => other.from === packet.from && other.fromSocket === packet.fromSocket)
  )
    return;
  draft.state.unanswered = [...draft.state.unanswered, packet];
}

function onFlushDone(draft: Draft, input: Extract<MachineInput, { type: 'flushDone' }>): void {
  if (draft.state.power === 'off' || input.boot !== bootOf(draft)) return;
  draft.flushing = true;
  const failed = isFailed(draft.state.disk.faults, input.path);
  if (failed) abandonFlush(draft, input.path);
  else completeFlush(draft, input.path, input.image);
  if (failed) dropBlockedSockets(draft);
  if (input.incarnation !== draft.state.process.incarnation) return;
  deliver(draft, {
    type: 'diskDone',
    owner: input.owner,
    operation: input.operation,
    path: input.path,
    error: failed ? 'EIO' : null,
  });
}

function onTcpTimeout(draft: Draft, peer: number): void {
  for (const socket of expireHeld(draft, peer)) {
    if (socket.status === 'closing') continue;
    traceClosed(draft, peer, 'timeout');
    deliver(draft, { type: 'closed', owner: socket.owner, connection: socket.connection, reason: 'timeout' });
  }
}

function onCommand(draft: Draft, command: MachineCommand): void {
  switch (command.type) {
    case 'start':
      return start(draft);
    case 'terminate':
      return terminateProcess(draft);
    case 'kill':
      return killProcess(draft);
    case 'pause':
      return pauseProcess(draft);
    case 'resume':
      return resumeProcess(draft);
    case 'powerOff':
      return powerOff(draft, command);
    case 'setLink':
      return setLink(draft, command);
    case 'retime':
      draft.state.isRealTime = command.isRealTime;
      return retimeLinks(draft, command);
    case 'fillDisk':
    case 'failDisk':
    case 'slowDisk':
    case 'corruptPage':
      return onDiskCommand(draft, command);
    case 'replaceDisk':
      killProcess(draft);
      return replaceDisk(draft);
    case 'injectFault':
      return injectFault(draft, command.fault);
    case 'setNetwork':
      draft.state.network = command.network;
      return;
    case 'stepClock':
      draft.state.clockSteps = [...(draft.state.clockSteps ?? []), { atUs: draft.nowUs, offsetMs: command.offsetMs }];
      return;
    case 'crashAtLine':
      draft.state.crashLine = command.line;
      return;
    case 'restart':
      return restartGracefully(draft);
    case 'install':
      draft.state.program = command.program;
      draft.state.isRetired = false;
      return;
    case 'retire':
      return retire(draft);
    case 'client':
      return deliver(draft, { type: 'command', command: command.command });
    default:
      return unreachable(command);
  }
}

function start(draft: Draft): void {
  if (draft.state.power === 'off') {
    const { unanswered } = draft.state;
    draft.state.power = 'on';
    draft.state.unanswered = [];
    trace(draft, { type: 'PoweredOn' });
    for (const packet of unanswered) sendReset(draft, packet);
  }
  startProcess(draft, MAX_RESTARTS);
}

/** Retires the machine. A paused process cannot handle SIGTERM, so it is killed. */
function retire(draft: Draft): void {
  draft.state.isRetired = true;
  draft.state.crashLine = null;
  if (draft.state.requestFaults !== null) draft.state.requestFaults = { ...draft.state.requestFaults, pending: [] };
  if (draft.state.process.status === 'paused') killProcess(draft);
  else terminateProcess(draft);
  if (draft.state.power === 'off') trace(draft, { type: 'MachineRetired' });
}

function switchOffWhenDone(draft: Draft): void {
  const { status } = draft.state.process;
  if (status === 'running' || status === 'paused' || status === 'starting' || draft.state.sockets.size > 0) return;
  switchOff(draft, { exactDevice: null, torn: false });
  trace(draft, { type: 'MachineRetired' });
}

function powerOff(draft: Draft, cut: PowerCut): void {
  if (draft.state.power === 'off') return;
  trace(draft, { type: 'PoweredOff', ...switchOff(draft, cut) });
}

function switchOff(draft: Draft, cut: PowerCut): ReturnType<typeof losePower> {
  const loss = losePower(draft, cut);
  draw(draft, 'boot');
  for (const socket of mapValues(draft.state.sockets)) removeSocket(draft, socket);
  stopThreads(draft);
  const incarnation = draft.state.process.incarnation;
  Object.assign(draft.state, {
    power: 'off',
    process: assignFields(stoppedSlot('off', incarnation), { statusSinceUs: draft.nowUs }),
    links: emptyLinks(draft),
  } satisfies Partial<MachineState>);
  return loss;
}

/** Drops the packets awaiting retransmission. Link cuts are physical, so they remain. */
function emptyLinks(draft: Draft): MachineState['links'] {
  const { links } = draft.state;
  return arrayFrom(
    arrayToList(links).map((link) => (link === null ? null : assignFields(copyLink(link), { held: [] }))),
  );
}

function setLink(draft: Draft, command: Extract<MachineCommand, { type: 'setLink' }>): void {
  changeLink(draft, command.to, command);
  const to = hostOf(draft, command.to);
  if (command.cut === null) trace(draft, { type: 'LinkChanged', to });
  else trace(draft, command.cut ? { type: 'LinkCut', to } : { type: 'LinkHealed', to });
}
