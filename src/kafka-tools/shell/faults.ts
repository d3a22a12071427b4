import type { ExitStatus } from '../output.ts';
import { findImported, findMachines, machineNamesOf } from './machine-names.ts';
import { advance, issue, ShellError, type Process, type Program } from './process.ts';

export type FaultType = 'killProcess' | 'stopProcess' | 'start' | 'pauseProcess' | 'resumeProcess';

export const SIGNALS: Readonly<Record<string, FaultType>> = {
  '9': 'killProcess',
  KILL: 'killProcess',
  '15': 'stopProcess',
  TERM: 'stopProcess',
  STOP: 'pauseProcess',
  CONT: 'resumeProcess',
};
const SECONDS: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, h: 3600 };
const MAX_SLEEP_SECONDS = 3600;

/** Returns a program that applies a fault to the named machines. `kill` also takes a signal, such as `-STOP`. */
export function faultProgram(defaultType: FaultType): Program {
  return async (process): Promise<ExitStatus> => {
    const { name, args } = process;
    const signal = name === 'kill' ? /^-(?:SIG)?(\w+)$/.exec(args[0] ?? '')?.[1] : undefined;
    const type = signal === undefined ? defaultType : Object.hasOwn(SIGNALS, signal) ? SIGNALS[signal] : undefined;
    if (type === undefined)
      throw new ShellError(`kill: ${args[0]} is not supported. Use -KILL, -TERM, -STOP or -CONT.`);
    const machines = requireMachines(process, args.slice(signal === undefined ? 0 : 1));
    for (const machine of machines) await issue(process, { type, machine });
    // The next command must find the machines in their new state.
    await advance(process);
    return 0;
  };
}

/** Returns the machines that the words name. Throws `ShellError` if there is none, or if one is unknown. */
export function requireMachines({ name, host }: Process, words: readonly string[]): string[] {
  const view = host.view();
  // These words are the nouns of `kill broker 2`, unless a node was imported under that name and no id follows.
  const isNoun = (word: string, next = ''): boolean =>
    (word === 'broker' || word === 'controller') && (/^\d+$/.test(next) || findImported(view, word).length === 0);
  const targets = words.filter((word, i) => !isNoun(word, words[i + 1]));
  const known = `The machines are ${machineNamesOf(view).join(', ')}.`;
  if (targets.length === 0) throw new ShellError(`${name}: name a machine or a broker id. ${known}`);
  return targets.flatMap((word) => {
    const machines = findMachines(view, word);
    if (machines.length === 0) throw new ShellError(`${name}: there is no machine named ${word}. ${known}`);
    return machines;
  });
}

/** Waits for an amount of virtual time, such as `5`, `500ms` or `2m`. */
export async function sleep(process: Process): Promise<ExitStatus> {
  const seconds = parseSeconds(process.args.join(' '));
  if (!(seconds <= MAX_SLEEP_SECONDS))
    throw new ShellError(`sleep: expected a time of up to 1h, such as 5, 500ms or 2m, not '${process.args.join(' ')}'`);
  const untilUs = process.host.nowUs() + Math.round(seconds * 1_000_000);
  while (process.host.nowUs() < untilUs) await advance(process);
  return 0;
}

/** Returns the seconds in a time such as `5`, `500ms` or `2m`, or NaN if the text is not one. */
export function parseSeconds(text: string): number {
  const [, amount, unit = 's'] = /^(\d+\.?\d*|\.\d+)(ms|s|m|h)?$/.exec(text) ?? [];
  return Number(amount) * (SECONDS[unit] ?? 1);
}
