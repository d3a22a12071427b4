import type { SystemEffect, SystemInput } from '../kernel/system.ts';
import type { StepContext } from '../kernel/machine-contract.ts';
import type { LinkSettings, MachineCommand, MachineProfile, TraceRecord } from './contract.ts';
import { acceptEvent, acceptPacket, newOutput, newRunner, nextEventUs, runEvent, type Runner } from './runner.ts';
import { topologyOf, TEST_PROFILE } from './topology.test-support.ts';

/**
 * An effect of a test program. The test scripts its reactions, and its state is the list of inputs that it received.
 */
export type Effect = SystemEffect<never, never>;
type Input = SystemInput<{ kind: string; text: string; sizeBytes: number }, { text: string }>;
interface ReceivedInput {
  readonly atUs: number;
  readonly what: string;
}
export type Program = (input: Input | { type: 'init' }, context: StepContext) => Effect[];
export const programs = new Map<string, Program>();

function runProgram(
  host: string,
  before: readonly ReceivedInput[],
  input: Input | { type: 'init' },
  context: StepContext,
): object {
  const state = { host, receivedInputs: [...before, { atUs: context.nowUs, what: describeInput(input) }] };
  return { state, effects: programs.get(host)?.(input, context) ?? [] };
}

/** Runs `programs` in place of Kafka. */
const TEST_PROGRAMS = {
  initProcess: (_spec: unknown, start: { host: string }, context: StepContext) =>
    runProgram(start.host, [], { type: 'init' }, context),
  stepProcess: (state: { host: string; receivedInputs: ReceivedInput[] }, input: Input, context: StepContext) =>
    runProgram(state.host, state.receivedInputs, input, context),
} as never;

function describeInput(input: Input | { type: 'init' }): string {
  switch (input.type) {
    case 'received':
      return `received ${input.message.text}`;
    case 'closed':
      return `closed ${input.reason}`;
    case 'timer':
      return `timer ${input.name}`;
    case 'diskDone':
      return `diskDone ${input.operation}`;
    default:
      return input.type;
  }
}

const PROFILE: MachineProfile = {
  ...TEST_PROFILE,
  tcpMaxRetransmitUs: 800_000,
  tcpUserTimeoutUs: 10_000_000,
  deviceFlushUs: 500,
  deviceBytesPerSecond: 1_000_000_000,
};
export const LINK: LinkSettings = { latencyUs: 1000, jitterUs: 300, lossPerMillion: 0, bytesPerSecond: 1_000_000_000 };
const HOSTS = ['a', 'b', 'c'];

export interface Net {
  runners: Runner[];
  traces: TraceRecord[];
}

export function newNet(link: LinkSettings = LINK): Net {
  const topology = topologyOf(HOSTS, () => 'broker', link);
  const runners = HOSTS.map((host, rank) =>
    newRunner({
      spec: { rank, host, process: { kind: 'zooKeeper' } as never, profile: PROFILE },
      programs: TEST_PROGRAMS,
      seed: 5,
      epochMs: 0,
      topology,
    }),
  );
  const net = { runners, traces: [] };
  HOSTS.forEach((_, rank) => command(net, rank, { type: 'start' }, 0));
  return net;
}

let commandCount = 0;
export function command(net: Net, rank: number, what: MachineCommand, atUs: number): void {
  acceptEvent(net.runners[rank] as Runner, {
    atUs,
    class: 0,
    source: -1,
    sequence: commandCount++,
    input: { type: 'command', command: what },
  });
}

/** Runs events one at a time, ordered by time and rank. */
export function run(net: Net, untilUs: number): void {
  for (;;) {
    const runner = net.runners.reduce((first, other) => (nextEventUs(other) < nextEventUs(first) ? other : first));
    if (nextEventUs(runner) >= untilUs) return;
    const output = newOutput();
    runEvent(runner, output);
    for (const packet of output.packets) acceptPacket(net.runners[packet.to] as Runner, packet);
    net.traces.push(...output.traces);
  }
}

export function receivedInputs(net: Net, rank: number): string[] {
  return receivedWithTimes(net, rank).map((entry) => entry.what);
}
export function receivedWithTimes(net: Net, rank: number): ReceivedInput[] {
  return (
    (net.runners[rank]?.state.process.state as unknown as { receivedInputs: ReceivedInput[] } | null)?.receivedInputs ??
    []
  );
}
export const data = (text: string): never => ({ kind: 'test', text, sizeBytes: 100 }) as never;
export const connect = (host: string): Effect => ({ type: 'connect', owner: 'me', connection: 100, host, port: 9 });
export const listen: Effect = { type: 'listen', port: 9 };

/**
 * Resets the programs. Each file must call it in `beforeEach`, because a hook in this shared module would apply only to
 * the first file.
 */
export function resetPrograms(): void {
  programs.clear();
  commandCount = 0;
}

/** Scripts `a` to connect to `b` and send a greeting, and `b` to listen and reply. */
export function helloPrograms(): void {
  programs.set('a', (input) =>
    input.type === 'init'
      ? [{ type: 'setTimer', owner: 'me', name: 'go', atUs: 5000 }]
      : input.type === 'timer' && input.name === 'go'
        ? [connect('b')]
        : input.type === 'connected'
          ? [{ type: 'send', connection: 100, message: data('hello') }]
          : [],
  );
  programs.set('b', (input) =>
    input.type === 'init'
      ? [listen]
      : input.type === 'received'
        ? [{ type: 'send', connection: input.connection, message: data('welcome') }]
        : [],
  );
}
