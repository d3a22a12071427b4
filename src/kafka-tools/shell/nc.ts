import { isLoopback } from '../../engine/networks/route.ts';
import type { MachineView } from '../../projection/machines-view.ts';
import type { View } from '../../projection/view.ts';
import type { ExitStatus } from '../output.ts';
import { findContainerOrClient } from './machine-names.ts';
import { ownContainer } from './own-container.ts';
import { advance, ShellError, type Process } from './process.ts';
import { parseCount, parseFlags } from './text-input.ts';

/** Linux gives up on a connection attempt after six retries. */
const SYN_TIMEOUT_S = 127;
const HINT_AFTER_US = 3_000_000;

interface Probe {
  /** The machine that connects, if it is a simulated one. */
  readonly from: string | undefined;
  readonly to: string;
  readonly port: number;
}

/** Implements `nc -z` as OpenBSD's netcat does. It tests whether a port accepts connections, and prints only with `-v`. */
export async function nc(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'zvw:');
  const [name, portText = '', ...rest] = operands;
  if (!flags.has('z') || name === undefined || !/^\d+$/.test(portText) || rest.length > 0)
    throw new ShellError('nc: only the test of one port is supported, as in nc -zv -w 5 b1 9092.');
  const port = parseCount(process, portText);
  if (port < 1 || port > 65_535) throw new ShellError(`nc: invalid port: ${portText}`);
  const limit = flags.get('w');
  const timeoutS = Math.min(limit === undefined ? Infinity : parseCount(process, limit), SYN_TIMEOUT_S);
  const view = process.host.view();
  if (view.network !== null)
    throw new ShellError('nc: not supported in a container network. The stage shows where each address leads.');
  const own = ownContainer(process);
  const target = isLoopback(name) ? (own ?? publisherOf(view, port)) : findContainerOrClient(process.host, name);
  if (target === undefined) {
    process.err(`nc: getaddrinfo for host "${name}" port ${port}: Name or service not known`);
    return 1;
  }
  const probe = { from: own?.host ?? view.admins[0]?.host, to: target.host, port };
  const result = await connect(process, probe, timeoutS);
  const failure = `nc: connect to ${name} port ${port} (tcp) failed: Connection ${result}`;
  if (flags.has('v'))
    process.err(result === 'open' ? `Connection to ${name} ${port} port [tcp/*] succeeded!` : failure);
  if (result === 'refused' && target.ports.length > 0)
    process.note(`nc: the simulated ${target.host} listens only on port ${target.ports.join(' and ')}.`);
  return result === 'open' ? 0 : 1;
}

/** Outside a container, `localhost` leads to a node that listens on the port, as a published port would. */
function publisherOf({ machines }: View, port: number): MachineView | undefined {
  return machines.find(({ ports }) => ports.includes(port)) ?? machines[0];
}

async function connect(process: Process, probe: Probe, timeoutS: number): Promise<'open' | 'refused' | 'timed out'> {
  const { host } = process;
  const startUs = host.nowUs();
  let needsHint = host.isInteractive && timeoutS === SYN_TIMEOUT_S;
  for (;;) {
    const target = host.view().machines.find((machine) => machine.host === probe.to);
    if (target?.isPoweredOn === true && !isCut(host.view(), probe))
      return target.ports.includes(probe.port) ? 'open' : 'refused';
    const waitedUs = host.nowUs() - startUs;
    if (waitedUs >= timeoutS * 1_000_000) return 'timed out';
    if (needsHint && waitedUs >= HINT_AFTER_US) {
      process.note('nc: there is no response yet. Press Ctrl-C, and set a time limit with -w 5.');
      needsHint = false;
    }
    await advance(process);
  }
}

/** A handshake needs both directions. */
function isCut({ links }: View, { from, to }: Probe): boolean {
  return links.some(({ a, b, cut }) => cut !== 'no' && ((a === from && b === to) || (a === to && b === from)));
}
