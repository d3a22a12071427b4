import { required } from '../../engine/kernel/assert.ts';
import { isFailure } from '../../engine/machine/exit-code.ts';
import type { ExitStatus } from '../output.ts';
import { logTime } from './admin-tools.ts';
import { SIGNALS, type FaultType } from './faults.ts';
import { displayNameOf, findByNumber } from './machine-names.ts';
import { changeNode, GRACE_SECONDS, nodesOf } from './nodes.ts';
import { ShellError, type Process } from './process.ts';
import { absenceOf, selectServers, type Service } from './services.ts';

const ACTIONS: ReadonlyMap<string, readonly FaultType[]> = new Map<string, readonly FaultType[]>([
  ['start', ['start']],
  ['stop', ['stopProcess']],
  ['restart', ['stopProcess', 'start']],
]);
/** These verbs only change what happens at boot, unless `--now` adds the action. */
const BOOT_VERBS: ReadonlyMap<string, string> = new Map([
  ['enable', 'start'],
  ['disable', 'stop'],
]);
export const SYSTEMCTL_VERBS: readonly string[] = [
  ...ACTIONS.keys(),
  'kill',
  'status',
  'is-active',
  ...BOOT_VERBS.keys(),
  'daemon-reload',
];

const OPTIONS = /^(-[lq]|--(now|quiet|full|no-pager|no-block|user|system|signal=.+))$/;
/** The unit names of tutorials and packages. They may end in a node's number, as `kafka@2` does. */
const UNITS: readonly (readonly [Service, RegExp])[] = [
  ['kafka', /^((apache-|confluent-)?kafka([-_](server|broker|kraft))?|confluent-server)$/],
  ['controller', /^(kafka[-_]|kraft[-_]|confluent-k)controller$/],
  ['zookeeper', /^((apache-|confluent-|kafka-)?zookeeper|zk)([-_]server)?$/],
];

interface Unit {
  readonly name: string;
  readonly service: Service;
  readonly nodes: readonly string[];
}

/** Implements `systemctl` for the servers of simulated nodes. It exits with 1 where systemd's exits with 3. */
export async function systemctl(process: Process): Promise<ExitStatus> {
  const { verb, names, options } = parseArguments(process.args);
  if (verb === 'daemon-reload' || (BOOT_VERBS.has(verb) && !options.includes('--now'))) {
    process.note(`systemctl ${verb}: skipped, because simulated nodes have no unit files.`);
    return 0;
  }
  if (names.length === 0) throw new ShellError(`systemctl ${verb} needs a unit, such as kafka or zookeeper.`);
  const action = BOOT_VERBS.get(verb) ?? verb;
  const units = names.map((name) => findUnit(process, name));
  for (const { name, service } of units.filter(({ nodes }) => nodes.length === 0)) {
    if (action !== 'start') throw new ShellError(`Unit ${name} could not be found. ${absenceOf(process, service)}`);
    process.note(`systemctl start ${name}: skipped. ${absenceOf(process, service)}`);
  }
  if (verb === 'status' || verb === 'is-active') return describe(process, units, { verb, options });
  const nodes = units.flatMap((unit) => unit.nodes);
  const faults = ACTIONS.get(action) ?? [signalOf(options)];
  if (units.some((unit) => unit.nodes.length > 1))
    process.note(
      `systemctl: this acts on ${nodes.map((node) => displayNameOf(process.host.view(), node)).join(', ')}. Use ssh to select one node.`,
    );
  for (const type of faults) for (const machine of nodes) await changeNode(process, { type, machine }, GRACE_SECONDS);
  return 0;
}

interface Arguments {
  readonly verb: string;
  readonly names: readonly string[];
  readonly options: readonly string[];
}

function parseArguments(args: readonly string[]): Arguments {
  const words = args
    .join(' ')
    .replaceAll(/(?<!\S)(-s ?|--signal )/g, '--signal=')
    .split(' ');
  const options = words.filter((word) => word.startsWith('-'));
  const [verb = '', ...names] = words.filter((word) => !word.startsWith('-'));
  const unknown = options.find((word) => !OPTIONS.test(word));
  if (unknown !== undefined) throw new ShellError(`systemctl: ${unknown} is not supported.`);
  if (!SYSTEMCTL_VERBS.includes(verb))
    throw new ShellError(`systemctl: expected one of ${SYSTEMCTL_VERBS.join(', ')}, not '${verb}'.`);
  return { verb, names, options };
}

function signalOf(options: readonly string[]): FaultType {
  const signal = options.findLast((word) => word.startsWith('--signal='))?.replace(/^--signal=(SIG)?/, '') ?? 'TERM';
  const type = Object.hasOwn(SIGNALS, signal) ? SIGNALS[signal] : undefined;
  if (type !== undefined) return type;
  throw new ShellError(`systemctl kill: ${signal} is not supported. Use KILL, TERM, STOP or CONT.`);
}

function findUnit(process: Process, typed: string): Unit {
  const [, stem = '', id] = /^(.*?)(?:[-_@]?(\d+))?(?:\.service)?$/s.exec(typed) ?? [];
  const name = typed.replace(/(\.service)?$/, '.service');
  const [service] = UNITS.find(([, pattern]) => pattern.test(stem)) ?? [];
  if (service === undefined)
    throw new ShellError(`Unit ${name} could not be found. The simulated nodes run only kafka and zookeeper.`);
  const nodes = selectServers(process, service, id);
  const view = process.host.view();
  const numbered = id === undefined ? null : findByNumber(view, service + id);
  if (numbered !== null && nodes.some((node) => node !== numbered))
    throw new ShellError(`Unit ${name} could not be found on this node. It runs on ${displayNameOf(view, numbered)}.`);
  return { name, service, nodes };
}

/** Implements `status` and `is-active`. */
function describe(process: Process, units: readonly Unit[], { verb, options }: Omit<Arguments, 'names'>): ExitStatus {
  const { host } = process;
  const rows = units.flatMap(({ name, service, nodes }) =>
    nodes.map((node) => ({ name, service, node, ...stateOf(process, node) })),
  );
  for (const { name, service, node, state, detail, sinceUs } of rows)
    if (verb === 'status') {
      const mark = state === 'inactive' ? '○' : state === 'failed' ? '×' : '●';
      const title = service === 'zookeeper' ? 'Apache ZooKeeper' : 'Apache Kafka';
      const since = logTime(host, sinceUs).replace(/,\d+$/, ' UTC');
      process.out(`${mark} ${name} - ${title} (simulated node ${displayNameOf(host.view(), node)})`);
      process.out(`     Loaded: loaded (/etc/systemd/system/${name})`);
      process.out(`     Active: ${state} (${detail}) since ${since}`);
    } else if (!options.includes('-q') && !options.includes('--quiet')) process.out(state);
  const activeCount = rows.filter(({ state }) => state === 'active').length;
  return activeCount >= (verb === 'status' ? rows.length : 1) ? 0 : 1;
}

/** Returns a server's state in systemd's words. A paused process is still active. */
function stateOf(
  { host }: Process,
  node: string,
): { readonly state: string; readonly detail: string; readonly sinceUs: number } {
  const view = host.view();
  const {
    status,
    statusSinceUs: sinceUs,
    exitCode,
    willRestart,
  } = required(
    view.machines.find((machine) => machine.host === node),
    "a node's machine",
  );
  if (nodesOf(view).get(node) === 'stopping') return { state: 'deactivating', detail: 'stop-sigterm', sinceUs };
  if (status === 'starting' || status === 'running' || status === 'paused')
    return { state: 'active', detail: 'running', sinceUs };
  if (willRestart) return { state: 'activating', detail: 'auto-restart', sinceUs };
  if (status === 'killed') return { state: 'failed', detail: 'Result: signal', sinceUs };
  return exitCode !== null && isFailure(exitCode)
    ? { state: 'failed', detail: 'Result: exit-code', sinceUs }
    : { state: 'inactive', detail: 'dead', sinceUs };
}
