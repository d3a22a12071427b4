import { spawn } from 'node:child_process';
import { basename } from 'node:path';
import type { Writable } from 'node:stream';
import type { CodecName } from '../../engine/kernel/codecs.ts';

/** A program and its arguments. */
export type CommandLine = readonly [string, ...string[]];

export interface Reading {
  readonly topic: string;
  /** The consumer exits after this many records. */
  readonly count: number;
  readonly group?: string;
  /** Uses the consumer group protocol of KIP-848. */
  readonly consumerProtocol?: boolean;
}

/** A real Kafka client, bound to one cluster. Optional methods are for features that some clients lack. */
export interface Client {
  readonly name: string;
  readonly hasConsumerProtocol: boolean;
  /** Returns output that contains every broker's `host:port`. */
  describeBrokers(): Promise<string>;
  /** Creates a topic with two partitions, adds a third and sets `retention.ms` to 123456789. */
  administer?(topic: string): Promise<void>;
  /** Writes the lines of standard input with idempotence, and exits with 0 only if all were acknowledged. */
  producer(topic: string, codec: CodecName): CommandLine;
  /** Prints committed records, one on each line. In a group, it starts at the committed offsets and commits its own. */
  consumer(reading: Reading): CommandLine;
  /** Copies records to another topic in transactions. */
  copy(reading: Reading & { readonly group: string }, target: string): Promise<void>;
}

export interface Started {
  readonly input: Writable;
  /** Resolves to the standard output, or rejects if the program fails or takes too long. */
  readonly output: Promise<string>;
}

const TIMEOUT_MS = 180_000;

/** Starts a program without blocking, because the cluster may run in this process. */
export function start([program, ...args]: CommandLine, cwd?: string): Started {
  const child = spawn(program, args, { cwd, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' });
  let [out, err] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
  child.stdin.on('error', (error) => (err += `standard input: ${error.message}\n`));
  const output = new Promise<string>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (status, signal) => {
      if (status === 0) resolve(out);
      else
        reject(
          new Error(`${basename(program)} ended with ${status ?? signal}:\n${out.slice(-1500)}${err.slice(-2400)}`),
        );
    });
  });
  return { input: child.stdin, output };
}

/** Runs a program to its end and returns its standard output. */
export function run(command: CommandLine, input = '', cwd?: string): Promise<string> {
  const started = start(command, cwd);
  started.input.end(input);
  return started.output;
}
