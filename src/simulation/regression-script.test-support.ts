import { isDeepStrictEqual } from 'node:util';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { Command, ProcessCommand } from '../engine/world/command.ts';
import { nextWorldEventUs } from '../engine/world/world.ts';
import type { TraceEvent } from '../projection/view.ts';
import { issueCommandNow, playUntil, type Player } from '../runtime/in-process/player.ts';
import { nowMs, type EventType } from './fault-schedule.ts';

type EventOf<Type extends EventType> = TraceEvent & { readonly type: Type; readonly host: string };

/** The fields that an event must have, or a predicate. */
type Filter<Type extends EventType> = Partial<EventOf<Type>> | ((event: EventOf<Type>) => boolean);

const MAX_WAIT_MS = 200_000;

/** Drives a run along the path of a repaired bug. Every wait throws if the run does not get there. */
export class RegressionScript {
  readonly player: Player;
  readonly #trace: readonly TraceRecord[];
  #position: number;

  /** The player must append its records to `trace`. */
  constructor(player: Player, trace: readonly TraceRecord[]) {
    this.player = player;
    this.#trace = trace;
    this.#position = trace.length;
  }

  issue(command: Command): void {
    const rejection = issueCommandNow(this.player, command);
    if (rejection !== null) throw new Error(`${JSON.stringify(command)} was rejected: ${rejection.reason}`);
    this.#position = this.#trace.length;
  }

  each(type: ProcessCommand['type'], ...machines: readonly string[]): void {
    for (const machine of machines) this.issue({ type, machine });
  }

  links(type: 'cutLink' | 'healLink', from: string, ...peers: readonly string[]): void {
    for (const to of peers) this.issue({ type, from, to });
  }

  /** Plays until a matching event follows the previous command or wait, and returns it. */
  next<Type extends EventType>(type: Type, filter: Filter<Type> = {}): EventOf<Type> {
    return this.#playUntil(`${type} ${typeof filter === 'function' ? String(filter) : JSON.stringify(filter)}`, () => {
      while (this.#position < this.#trace.length) {
        const [event] = matching(this.#trace.slice(this.#position, ++this.#position), type, filter);
        if (event !== undefined) return event;
      }
      return false;
    });
  }

  /** Plays until a condition holds. */
  until(condition: () => boolean): void {
    this.#playUntil(String(condition), condition);
    this.#position = this.#trace.length;
  }

  /** Returns the matching events up to the previous command or wait. */
  earlier<Type extends EventType>(type: Type, filter: Filter<Type> = {}): EventOf<Type>[] {
    return matching(this.#trace.slice(0, this.#position), type, filter);
  }

  #playUntil<Found>(description: string, find: () => Found | false): Found {
    const { world } = this.player;
    for (const deadlineMs = nowMs(world) + MAX_WAIT_MS; nowMs(world) < deadlineMs;) {
      const found = find();
      if (found !== false) return found;
      playUntil(this.player, Math.min(nowMs(world) + 1000, Math.floor(nextWorldEventUs(world) / 1000) + 1));
    }
    throw new Error(`the run no longer reaches ${description}`);
  }
}

function matching<Type extends EventType>(
  records: readonly TraceRecord[],
  type: Type,
  filter: Filter<Type>,
): EventOf<Type>[] {
  return records
    .filter(({ event }) => event.type === type)
    .map(({ event, host }) => ({ host, ...event }) as EventOf<Type>)
    .filter((event) =>
      typeof filter === 'function' ? filter(event) : isDeepStrictEqual(event, { ...event, ...filter }),
    );
}
