import { setTimeout } from 'node:timers/promises';
import { printable, type Io } from '../kafka-tools/output.ts';
import { Chaos } from '../serve/chaos/chaos.ts';
import { reportOf } from '../serve/chaos/report.ts';
import { exitStatusOf } from '../serve/chaos/verdict.ts';
import type { ServedCluster } from '../serve/cluster.ts';
import type { RunningCommand } from './run-command.ts';
import type { ServeArguments } from './serve-options.ts';

/** The gateway gets this time to read what a command wrote before it ended. */
const SOCKET_DRAIN_MS = 100;

/** Runs a command under chaos, starts it again whenever chaos has killed it, and prints the report. */
export function runUnderChaos(
  served: ServedCluster,
  start: () => RunningCommand,
  args: ServeArguments & { readonly chaos: number },
  io: Io & { readonly log: (line: string) => void },
): RunningCommand {
  let command: RunningCommand | null = null;
  const state = { wasKilled: false, isInterrupted: false };
  const restarts = args.chaosRestarts ?? 0;
  const killCommand = (): void => {
    state.wasKilled = true;
    command?.signal('SIGKILL');
  };
  const chaos = new Chaos(served, { seed: args.chaos, restarts, killCommand, log: io.log });

  async function runToEnd(): Promise<number> {
    command = start();
    const status = await command.status;
    command = null;
    chaos.stopFaults();
    await setTimeout(SOCKET_DRAIN_MS);
    if (!state.wasKilled || state.isInterrupted) return status;
    state.wasKilled = false;
    io.log('Chaos killed the command and is restarting it.');
    chaos.commandRestarted();
    return runToEnd();
  }

  function report(status: number): number {
    const result = chaos.finish(state.isInterrupted ? null : status);
    for (const line of reportOf(result)) io.err(printable(line));
    if (args.record !== undefined)
      io.err(`\nTo see what happened, start highwater and drop ${printable(args.record)} on its page.`);
    return status || exitStatusOf(result, args);
  }

  return {
    status: runToEnd().then(report),
    signal: (name) => {
      state.isInterrupted = true;
      chaos.stopFaults();
      command?.signal(name);
    },
  };
}
