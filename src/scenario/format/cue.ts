import type { Claim } from '../../engine/world/claim.ts';
import type { Caption, Scenario, TimedCommand } from '../../engine/world/scenario.ts';

/** A time in a run, described by what happens. A string is the name of one of the script's `cues`. */
export type Cue = string | Wait;

/** The fields of a cue, in the order in which they apply. */
export interface Wait {
  /** The named cue at which the wait begins. Commands and captions default to the one before them, others to time 0. */
  readonly after?: string;
  /** An event pattern to wait for, such as `LeaderElected topic=orders`. */
  readonly event?: string;
  /** A condition to wait for. Its events count from the beginning of the wait. */
  readonly when?: string;
  /** A delay after the event has happened and the condition has held. */
  readonly afterMs?: number;
  /** The earliest time of the run that the cue may have. */
  readonly notBeforeMs?: number;
}

/** A cue that has not happened after this long is an error. */
export const MAX_WAIT_S = 600;

/** The fields that hold a cue. Each stands in for the field of the same name with the suffix `Ms`. */
export const CUE_FIELDS = ['at', 'since', 'from', 'open', 'until'] as const;
type CueField = (typeof CUE_FIELDS)[number];

/** Lets a cue replace each time field of a type. */
export type Cued<T> = T extends unknown
  ? Omit<T, `${CueField}Ms`> &
      Partial<Pick<T, keyof T & `${CueField}Ms`>> & {
        readonly [Field in CueField as `${Field}Ms` extends keyof T ? Field : never]?: Cue;
      }
  : never;

/** A scenario as its author writes it. `resolveCues` turns it into a scenario that has only times. */
export type CuedScenario = Cued<Omit<Scenario, 'commands' | 'captions' | 'claims'>> & {
  /** Named cues. Each can refer to the ones before it. */
  readonly cues?: Readonly<Record<string, Wait>>;
  readonly commands: readonly Cued<TimedCommand>[];
  readonly captions?: readonly Cued<Caption>[];
  readonly claims: readonly Cued<Claim>[];
};

/** Returns a cue that follows a named cue after a delay. */
export function after(name: string, afterMs: number): Wait {
  return { after: name, afterMs };
}

/** Replaces each cue, in a fixed order, with the time that `timeOf` returns. A path looks like `captions[2].at`. */
export function replaceCues(source: CuedScenario, timeOf: (cue: Cue, path: string) => number): Scenario {
  const replaceIn = (entry: object, prefix: string): object =>
    Object.fromEntries(
      Object.entries(entry).map(([name, value]: [string, unknown]) =>
        CUE_FIELDS.some((field) => field === name) ? [`${name}Ms`, timeOf(value as Cue, prefix + name)] : [name, value],
      ),
    );
  const { cues: _, ...scenario } = source;
  const lists = (['commands', 'captions', 'claims'] as const).flatMap((name) =>
    source[name] === undefined ? [] : [[name, source[name].map((entry, i) => replaceIn(entry, `${name}[${i}].`))]],
  );
  return { ...replaceIn(scenario, ''), ...Object.fromEntries(lists) } as Scenario;
}

/** Returns the cues that stand in for times, by path, in the order of `replaceCues`. */
export function cuesOf(source: CuedScenario): ReadonlyMap<string, Cue> {
  const cues = new Map<string, Cue>();
  replaceCues(source, (cue, path) => cues.set(path, cue).size);
  return cues;
}
