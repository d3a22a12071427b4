import { appendFileSync } from 'node:fs';

/** The result of one swarm seed or test file. */
export interface Trial {
  readonly name: string;
  /** The check or test that failed, or null. */
  readonly failure: string | null;
  /** The trace hash of a seed. */
  readonly hash?: string;
  /** How often the condition of each guard was true. */
  readonly fired: Readonly<Record<string, number>>;
}

/**
 * Installs the function that the guards call when their condition is true. It disables the guard that `DISABLED_GUARD`
 * names. Returns a function that appends the result to the file that `TRIALS_FILE` names.
 */
export function beginTrial(): (result: Omit<Trial, 'fired'>) => void {
  const { DISABLED_GUARD, TRIALS_FILE = '' } = process.env;
  const fired: Record<string, number> = {};
  const guardFires = (id: string): boolean => {
    fired[id] = (fired[id] ?? 0) + 1;
    return id !== DISABLED_GUARD;
  };
  Object.assign(globalThis, { guardFires });
  return (result) => appendFileSync(TRIALS_FILE, `${JSON.stringify({ ...result, fired })}\n`);
}
