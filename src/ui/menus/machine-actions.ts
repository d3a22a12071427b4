import type { Command } from '../../engine/world/command.ts';
import type { BrokerView, View } from '../../projection/view.ts';
import { peersOf, isCut, processOnHost } from '../../projection/lookup.ts';
import { isDown } from '../../projection/leading-replica.ts';

export type MachineActionId =
  | 'stop'
  | 'kill'
  | 'pause'
  | 'resume'
  | 'powerOff'
  | 'start'
  | 'isolate'
  | 'rejoin'
  | 'loseAcknowledgment'
  | 'remove'
  | DiskActionId;
const DISK_FAULTS = ['tearPages', 'fillDisk', 'failDisk', 'slowDisk', 'replaceDisk'] as const;
type DiskActionId = (typeof DISK_FAULTS)[number] | 'freeDisk' | 'healDisk' | 'speedDisk';

export function isDiskFault({ id }: MachineAction): boolean {
  return DISK_FAULTS.some((one) => one === id);
}

/** The factor by which the action slows a disk. */
const SLOW_FACTOR = 20;

export interface MachineAction {
  readonly id: MachineActionId;
  /** The affected log dir, if the broker has several. */
  readonly dir?: string;
  readonly commands: readonly Command[];
}

/** Returns the actions that apply to a machine's current state, with their commands. */
export function machineActions(view: View, host: string): MachineAction[] {
  // A real client's process is not part of the simulation, but its network links are.
  const external = view.externals.find((row) => row.host === host);
  if (external !== undefined)
    return [...networkActions(view, host), ...(mayLoseAcknowledgment(view, host) ? [loseAcknowledgment(host)] : [])];
  const process = processOnHost(view, host);
  if (process === null) return [];
  const actions: MachineAction[] = [];
  const add = (
    id: MachineActionId,
    type: 'stopProcess' | 'killProcess' | 'pauseProcess' | 'resumeProcess' | 'powerOff' | 'start' | 'replaceDisk',
  ): void => {
    actions.push({ id, commands: [{ type, machine: host }] });
  };
  if (isDown({ process })) add('start', 'start');
  else {
    if (process !== 'paused' && process !== 'stopping') add('stop', 'stopProcess');
    add('kill', 'killProcess');
    add(process === 'paused' ? 'resume' : 'pause', process === 'paused' ? 'resumeProcess' : 'pauseProcess');
  }
  if (process !== 'off') add('powerOff', 'powerOff');
  actions.push(...networkActions(view, host));
  if (mayLoseAcknowledgment(view, host)) actions.push(loseAcknowledgment(host));
  if ([...view.producers, ...view.consumers].some((row) => row.host === host))
    actions.push({ id: 'remove', commands: [{ type: 'removeClient', client: host }] });
  actions.push(...diskActions(view, host));
  if (storesFiles(view, host)) add('replaceDisk', 'replaceDisk');
  return actions;
}

export function loseAcknowledgment(clientId: string): MachineAction {
  return {
    id: 'loseAcknowledgment',
    commands: [{ type: 'injectFault', api: 'Produce', action: 'dropResponse', clientId }],
  };
}

/** Returns whether a client waits for acknowledgments, as far as is known. */
export function mayLoseAcknowledgment({ producers, externals }: View, host: string): boolean {
  return (
    producers.some((row) => row.host === host && row.acks !== 0 && !isDown(row)) ||
    externals.some((row) => row.host === host && row.produced !== null)
  );
}

/** Returns the actions that cut or restore all of a machine's links. */
function networkActions(view: View, host: string): MachineAction[] {
  const peers = peersOf(view, host);
  const intact = peers.filter((peer) => !isCut(view.links, host, peer));
  const cut = peers.filter((peer) => isCut(view.links, host, peer));
  const actions: MachineAction[] = [
    { id: 'isolate', commands: intact.map((peer) => ({ type: 'cutLink', from: host, to: peer })) },
    { id: 'rejoin', commands: cut.map((peer) => ({ type: 'healLink', from: host, to: peer })) },
  ];
  return actions.filter(({ commands }) => commands.length > 0);
}

/** Returns the actions for a broker's disk. Page corruption is in the Files panel instead. */
function diskActions(view: View, host: string): MachineAction[] {
  const broker = view.brokers.find((row) => row.host === host);
  if (broker === undefined) return [];
  const { faults } = broker.disk;
  const one = (id: DiskActionId, command: Command): MachineAction => ({ id, commands: [command] });
  return [
    ...(broker.process === 'off' ? [] : [one('tearPages', { type: 'powerOff', machine: host, tornPages: true })]),
    (faults?.freeBytes ?? null) === null
      ? one('fillDisk', { type: 'fillDisk', machine: host })
      : one('freeDisk', { type: 'freeDisk', machine: host }),
    ...failures(broker),
    (faults?.slowFactor ?? 1) === 1
      ? one('slowDisk', { type: 'slowDisk', machine: host, factor: SLOW_FACTOR })
      : one('speedDisk', { type: 'slowDisk', machine: host, factor: 1 }),
  ];
}

/** Returns the fail or repair action for the disk, or for each log dir if there are several. */
function failures({ host, logDirs, disk }: BrokerView): MachineAction[] {
  const failedDirs = disk.faults?.failedDirs ?? [];
  if (logDirs.length < 2) {
    const type = failedDirs.includes('') ? 'healDisk' : 'failDisk';
    return [{ id: type, commands: [{ type, machine: host }] }];
  }
  return logDirs.map((dir) => {
    const type = failedDirs.includes(dir.replace(/^\/+/, '')) ? 'healDisk' : 'failDisk';
    return { id: type, commands: [{ type, machine: host, dir }], dir };
  });
}

/** Returns an action's label, including its log dir if it has one. */
export function actionText(
  strings: { readonly menu: Readonly<Record<MachineActionId, string>> },
  action: MachineAction,
): string {
  return action.dir === undefined ? strings.menu[action.id] : `${strings.menu[action.id]} ${action.dir}`;
}

/** Returns whether a machine stores files. Brokers and ZooKeeper servers do, and clients do not. */
export function storesFiles(view: Pick<View, 'brokers' | 'quorum'>, host: string): boolean {
  return view.brokers.some((row) => row.host === host) || view.quorum.servers.some((row) => row.host === host);
}
