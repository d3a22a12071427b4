import type { ExitStatus } from '../output.ts';
import { ShellError, type Process, type Program } from './process.ts';

/** The programs with which tutorials download, unpack and format Kafka. Any other use of them is rejected. */
export const INSTALLATION_STEPS: Readonly<Record<string, Program>> = {
  'kafka-storage': (process) => {
    const command = [process.name, ...process.args.slice(0, 1)].join(' ');
    if (/ (format|random-uuid)$/.test(command)) return skip(process, command);
    throw new ShellError(`${command} is not supported. The cluster's storage is already formatted.`);
  },
  tar: (process) => {
    const extracts = (word: string, i: number): boolean =>
      word === '--extract' || (i === 0 ? /^-?[a-z]*x[a-z]*$/i : /^-[a-z]*x[a-z]*$/i).test(word);
    if (process.args.some(extracts)) return skip(process, 'tar');
    throw new ShellError('tar: archives are not supported. Only unpacking Kafka with -x is accepted, and skipped.');
  },
  wget: (process) => {
    if (process.args.some((word) => /(kafka|zookeeper|confluent)[^/]*\.(tgz|tar\.gz)$/.test(word)))
      return skip(process, 'wget');
    throw new ShellError('wget: this terminal has no network. Only a download of Kafka is accepted, and skipped.');
  },
};

/** Notes that an installation step is not needed, and returns success. */
export function skip(process: Process, command: string): ExitStatus {
  process.note(`${command}: skipped, because the simulated cluster is already running.`);
  return 0;
}
