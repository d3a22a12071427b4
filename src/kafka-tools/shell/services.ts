import type { View } from '../../projection/view.ts';
import type { ExitStatus } from '../output.ts';
import { skip } from './installation.ts';
import { displayNameOf, findByNumber, findContainer, hasImportedNames } from './machine-names.ts';
import { changeNode, GRACE_SECONDS, isAlive, requireNodes } from './nodes.ts';
import { ShellError, type Process, type Program } from './process.ts';

/** A kind of server. KRaft's controllers are Kafka servers too, but outside a node `kafka` means the brokers. */
export type Service = 'kafka' | 'controller' | 'zookeeper';

const TITLES = { kafka: 'Kafka', controller: 'a KRaft controller', zookeeper: 'ZooKeeper' } as const;

/** The scripts with which tutorials start and stop their servers. */
export const SERVER_SCRIPTS: Readonly<Record<string, Program>> = {
  'kafka-server-start': serverScript,
  'kafka-server-stop': serverScript,
  'zookeeper-server-start': serverScript,
  'zookeeper-server-stop': serverScript,
};

/** Starts or stops a server. The name of the properties file may end in the node's number. */
async function serverScript(process: Process): Promise<ExitStatus> {
  const { name, args } = process;
  const service = name.startsWith('kafka') ? 'kafka' : 'zookeeper';
  const id = args
    .map((word) => /\d+(?=\.properties$)|(?<=^--node-id=)\d+/.exec(word)?.[0])
    .find((one) => one !== undefined);
  const machines = selectServers(process, service, id);
  const type = name.endsWith('start') ? 'start' : 'stopProcess';
  if (machines.length === 0) {
    const reason = absenceOf(process, service);
    if (type !== 'start' && process.host.view().run.mode !== 'kraft') throw new ShellError(`${name}: ${reason}`);
    process.note(`${name}: skipped. ${reason}`);
    return 0;
  }
  if (type === 'start' && machines.every((machine) => isAlive(process, machine))) return skip(process, name);
  for (const machine of machines) await changeNode(process, { type, machine }, GRACE_SECONDS);
  return 0;
}

/**
 * Returns the node on which a command runs, or else the one with this number, or else all nodes of the service. The
 * result is empty if the command's node or the cluster does not run the service.
 */
export function selectServers(process: Process, service: Service, id: string | undefined): readonly string[] {
  const view = process.host.view();
  const container = process.state.container ?? '';
  const own = findContainer(view, container);
  const all = serversOf(view, service);
  if (own !== null || (container !== '' && hasImportedNames(view))) {
    const running = service === 'kafka' ? [...all, ...serversOf(view, 'controller')] : all;
    return requireNodes(process, container, [own ?? []].flat()).filter((node) => running.includes(node));
  }
  return id === undefined ? all : requireNodes(process, service + id, [findByNumber(view, service + id) ?? []].flat());
}

/** Explains why `selectServers` has found no server. */
export function absenceOf({ host }: Process, service: Service): string {
  const view = host.view();
  const names = serversOf(view, service).map((node) => displayNameOf(view, node));
  return names.length === 0
    ? `This cluster runs in ${view.run.mode === 'kraft' ? 'KRaft' : 'ZooKeeper'} mode, without ${TITLES[service]}.`
    : `This node does not run ${TITLES[service]}, which runs on ${names.join(', ')}.`;
}

function serversOf({ brokers, quorum, run }: View, service: Service): readonly string[] {
  const hasQuorum = (service === 'controller') === (run.mode === 'kraft');
  return (service === 'kafka' ? brokers : hasQuorum ? quorum.servers : []).map(({ host }) => host);
}
