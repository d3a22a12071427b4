import { unboxed } from '../kernel/units.ts';
import {
  EVENT_CLASS,
  type MachineEvent,
  type MachineInput,
  type MachineState,
  type ProcessSlot,
  type TimerState,
} from './contract.ts';
import { nextSequence, type Draft } from './draft.ts';

export type TimerInput = Extract<MachineInput, { type: 'processTimer' }>;
type TimerName = Pick<TimerState, 'owner' | 'name'>;

/**
 * Returns a timer's index, or -1. Most timers are request deadlines that rarely fire, so each keeps at most one heap
 * event, which reschedules itself if it comes too early.
 */
function indexOfTimer(timers: readonly TimerState[], timer: TimerName): number {
  for (let i = 0; i < timers.length; i++) {
    const other = timers[i] as TimerState;
    if (other.name === timer.name && other.owner === timer.owner) return i;
  }
  return -1;
}

/** Avoids reading index -1, which V8 treats as a property name and which would deoptimize this access. */
function timerAt(timers: readonly TimerState[], at: number): TimerState | undefined {
  return at < 0 ? undefined : timers[at];
}

export function setTimer(draft: Draft, timer: TimerName & { readonly atUs: number }): void {
  const { process } = draft.state;
  const { owner, name } = timer;
  const atUs = Math.max(draft.nowUs, timer.atUs);
  const at = indexOfTimer(process.timers, timer);
  const known = timerAt(process.timers, at);
  if (known?.atUs === atUs) return;
  const generation = nextSequence(draft);
  if (known === undefined || known.armed.atUs > atUs) {
    const armed = { atUs, generation };
    draft.effects.push({
      type: 'schedule',
      event: timerEvent(draft.environment.spec.rank, process, { owner, name, generation, atUs, armed }),
    });
    putTimer(draft, at, { owner, name, generation, atUs, armed });
  } else putTimer(draft, at, { owner, name, generation, atUs, armed: known.armed });
}

function putTimer(draft: Draft, at: number, timer: TimerState): void {
  const timers = draft.state.process.timers.slice();
  timers[at < 0 ? timers.length : at] = timer;
  draft.state.process.timers = timers;
}

export function cancelTimer(draft: Draft, timer: TimerName): void {
  const { timers } = draft.state.process;
  const at = indexOfTimer(timers, timer);
  const known = timerAt(timers, at);
  if (known === undefined || known.atUs === Infinity) return;
  putTimer(draft, at, {
    owner: known.owner,
    name: known.name,
    generation: known.generation,
    atUs: Infinity,
    armed: known.armed,
  });
}

function timerEvent(rank: number, process: Pick<ProcessSlot, 'incarnation'>, timer: TimerState): MachineEvent {
  const { owner, name, generation, atUs } = timer;
  const input: TimerInput = { type: 'processTimer', owner, name, generation, incarnation: process.incarnation };
  return { atUs: unboxed(atUs), class: EVENT_CLASS.timer, source: rank, sequence: generation, input };
}

/** Returns the timer for an event, or null if its process is gone or another event has replaced it. */
function timerOf(state: MachineState, input: TimerInput): TimerState | null {
  if (state.power === 'off' || input.incarnation !== state.process.incarnation) return null;
  const known = timerAt(state.process.timers, indexOfTimer(state.process.timers, input));
  return known !== undefined && known.armed.generation === input.generation ? known : null;
}

/** Returns whether a timer event should fire, which it should not if the timer was reset or cancelled. */
export function isDue(state: MachineState, input: TimerInput): boolean {
  const known = timerOf(state, input);
  return known !== null && known.generation === input.generation && known.atUs !== Infinity;
}

/**
 * Handles an event that came before its timer is due. Returns the updated timers and the next event, or null if nothing
 * changes.
 */
export function rearm(
  state: MachineState,
  input: TimerInput,
  rank: number,
): { readonly timers: readonly TimerState[]; readonly event: MachineEvent | null } | null {
  const known = timerOf(state, input);
  if (known === null) return null;
  const timers = state.process.timers.slice();
  const at = timers.indexOf(known);
  if (known.atUs === Infinity) {
    timers.splice(at, 1);
    return { timers, event: null };
  }
  const { owner, name, generation, atUs } = known;
  const next: TimerState = { owner, name, generation, atUs, armed: { atUs, generation } };
  timers[at] = next;
  return { timers, event: timerEvent(rank, state.process, next) };
}

/** Removes an expired timer, so that it can be set again. */
export function takeTimer(draft: Draft, timer: TimerName): void {
  const timers = draft.state.process.timers.slice();
  timers.splice(indexOfTimer(timers, timer), 1);
  draft.state.process.timers = timers;
}

/** Marks a timer that has no event in the heap. */
const HELD: TimerState['armed'] = { atUs: Infinity, generation: -1 };

/**
 * Holds a paused process's expired timer until SIGCONT. It stays in the list, because earlier inputs may still cancel
 * or reset it.
 */
export function holdTimer(draft: Draft, input: TimerInput): void {
  const { timers } = draft.state.process;
  const at = indexOfTimer(timers, input);
  const { owner, name, generation, atUs } = timers[at] as TimerState;
  putTimer(draft, at, { owner, name, generation, atUs, armed: HELD });
}

/** Removes a held timer. Returns false if it was cancelled or reset in the meantime. */
export function takeHeldTimer(draft: Draft, timer: TimerName): boolean {
  const known = draft.state.process.timers[indexOfTimer(draft.state.process.timers, timer)];
  if (known === undefined || known.armed.generation !== HELD.generation) return false;
  takeTimer(draft, timer);
  return known.atUs !== Infinity;
}
