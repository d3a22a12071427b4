import { CommanderError } from 'commander';
import { InputError, type Io, UsageError, printable } from '../kafka-tools/output.ts';
import { createProgram } from './program.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';
import { hideArguments } from './hide-arguments.ts';

/** Runs the command line and returns its exit status. */
export async function runCli(args: readonly string[], io: Io): Promise<number> {
  let status = 0;
  const hide = (message: string): string => hideArguments(message, args);
  try {
    await createProgram(io, (result) => (status = result), hide).parseAsync(args, { from: 'user' });
    return status;
  } catch (error) {
    // Commander has already printed the help or the usage error.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    if (error instanceof UsageError) {
      io.err(
        `highwater: ${printable(hide(error.message))}${error instanceof InputError ? '' : '. See --help for usage.'}`,
      );
      return 2;
    }
    // An assertion in the engine failed.
    io.err(`highwater: internal error in the engine: ${printable(hide(errorMessage(error)))}`);
    return 1;
  }
}
