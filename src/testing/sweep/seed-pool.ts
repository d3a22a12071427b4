import { fork, type ChildProcess } from 'node:child_process';

/** A worker's response to a seed. */
export interface SeedResult {
  /** The number of seeds with each label is reported, such as the mode or an exemption. */
  readonly labels: readonly string[];
  readonly failure: { readonly kind: string; readonly detail: string } | null;
}

export interface SeedPool {
  /** A program that responds to each seed that it is sent with a `SeedResult`. */
  readonly program: string;
  readonly programArguments?: readonly string[];
  readonly nodeOptions: readonly string[];
  readonly processCount: number;
  readonly seedTimeoutMs: number;
}

/** Plays seeds until `nextSeed` returns null. A process that exits or hangs fails its seed, and is replaced. */
export async function playSeeds(
  { program, programArguments = [], nodeOptions, processCount, seedTimeoutMs }: SeedPool,
  nextSeed: () => number | null,
  onResult: (seed: number, result: SeedResult) => void,
): Promise<void> {
  const work = async (): Promise<void> => {
    let child: ChildProcess | undefined;
    for (let seed = nextSeed(); seed !== null; seed = nextSeed()) {
      if (child === undefined || child.exitCode !== null || child.signalCode !== null)
        child = fork(program, programArguments, { execArgv: [...nodeOptions] });
      onResult(seed, await playSeed(child, seed, seedTimeoutMs));
    }
    child?.kill();
  };
  await Promise.all(Array.from({ length: processCount }, work));
}

function playSeed(child: ChildProcess, seed: number, timeoutMs: number): Promise<SeedResult> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => child.kill('SIGKILL'), timeoutMs);
    const finish = (result: SeedResult): void => {
      clearTimeout(timer);
      child.off('message', finish).off('exit', onExit);
      resolve(result);
    };
    const onExit = (code: number | null, signal: string | null): void => {
      const failure = child.killed
        ? { kind: 'the seed does not end', detail: `It was stopped after ${timeoutMs / 1000} s.` }
        : { kind: 'the process exits', detail: `It exited with ${code ?? signal}.` };
      finish({ labels: [], failure });
    };
    child.on('message', finish).on('exit', onExit);
    // Sending fails only if the process has ended, which `onExit` reports.
    child.send(seed, () => undefined);
  });
}
