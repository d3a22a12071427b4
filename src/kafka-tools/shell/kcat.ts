import type { ExitStatus } from '../output.ts';
import { consumeWithKcat } from './kcat-consumer.ts';
import { listWithKcat } from './kcat-metadata.ts';
import { KCAT_USAGE, parseKcatOptions } from './kcat-options.ts';
import { produceWithKcat } from './kcat-producer.ts';
import type { Process } from './process.ts';
import { printAll } from './text-programs.ts';

/** Returns whether a program's name is kcat's, which was kafkacat before version 1.7. */
export function isKcat(name: string): boolean {
  return name === 'kcat' || name === 'kafkacat';
}

/** Implements kcat's -P, -C and -L. `Simplified:` they run on the simulated Java clients, with librdkafka's main defaults. */
export function kcat(process: Process): Promise<ExitStatus> | ExitStatus {
  if (process.args.length === 0 || process.args.includes('--help')) return printAll(process, KCAT_USAGE);
  const options = parseKcatOptions(process);
  const { flags } = options;
  if (flags.has('h')) return printAll(process, KCAT_USAGE);
  if (flags.has('L')) return listWithKcat(options, process);
  const isStated = flags.has('P') || flags.has('C');
  const isProducer = isStated ? flags.has('P') : !process.readsTerminal;
  if (!isStated && !flags.has('q'))
    process.err(`% Auto-selecting ${isProducer ? 'Producer' : 'Consumer'} mode (use -P or -C to override)`);
  return isProducer ? produceWithKcat(options, process) : consumeWithKcat(options, process);
}
