import type { HostName } from '../kernel/units.ts';
import type { MachineCommand, Topology } from '../machine/contract.ts';
import { rolesOf, type Runner } from '../machine/runner.ts';
import { brokerHost } from '../metadata/hosts.ts';
import { clientsOf } from './client-kinds.ts';
import { isRemoved, type CommandFor as MachineInput } from './client-machines.ts';
import { ADMIN_HOST } from './cluster.ts';
import type { CommandFor } from './command.ts';
import { controllersOf, zooKeeperHostsOf } from './control-plane-spec.ts';
import type { ClusterSpec, TimingName } from './scenario.ts';
import { isCut, runnerOf, type World } from './world-state.ts';
import { compareStrings } from '../kernel/order.ts';

/** The zones of a cloud region are about a millisecond apart. */
const DEFAULT_LATENCY_MS: Readonly<Record<TimingName, number>> = { kafka: 1, classroom: 30, fast: 0 };

/** Returns the rack of each machine that a cluster starts with, if it has one. */
export function racksOf(cluster: ClusterSpec): ReadonlyMap<HostName, string> {
  const machines = [
    ...zooKeeperHostsOf(cluster).map((host, i) => ({ host, rack: cluster.zookeeperRacks?.[i] })),
    ...controllersOf(cluster),
    ...cluster.brokers.map(({ brokerId, rack }) => ({ host: brokerHost(brokerId), rack })),
    ...clientsOf(cluster).map(({ name, rack }) => ({ host: name, rack })),
  ];
  return new Map(machines.flatMap(({ host, rack }) => (rack === undefined ? [] : [[host, rack]])));
}

/** Returns the topology with a rack for the next machine. */
export function withRack({ topology, scenario: { cluster } }: World, rack: string | undefined): Topology {
  if (rack === undefined) return topology;
  const racks = [...topology.hosts.map((_, rank) => topology.zones?.racks[rank] ?? null), rack];
  const latencyUs = Math.floor(1000 * (cluster.crossZoneLatencyMs ?? DEFAULT_LATENCY_MS[cluster.timing]) + 0.5);
  return { ...topology, zones: { racks, latencyUs } };
}

/** Returns the machines of each zone, in the order of the zones' names. */
export function zonesOf({ topology, runners }: World): ReadonlyMap<string, readonly Runner[]> {
  const racks = topology.zones?.racks ?? [];
  const names = [...new Set(racks.filter((rack) => rack !== null))].sort(compareStrings);
  const zones = names.map(
    (name) => [name, runners.filter((one, rank) => racks[rank] === name && !isRemoved(one))] as const,
  );
  return new Map(zones.filter(([, machines]) => machines.length > 0));
}

/**
 * Returns whether a zone is cut off from the other servers and from the admin client. That client is in no zone, so it
 * tells which of two zones is the isolated one.
 */
export function isIsolated({ runners, topology }: World, zone: readonly Runner[], ignored?: Runner): boolean {
  const inside = zone.filter((one) => one !== ignored);
  const outside = runners.filter(
    (one, rank) =>
      one !== ignored &&
      !zone.includes(one) &&
      (topology.hosts[rank] === ADMIN_HOST || rolesOf(topology, rank)[0] !== 'client'),
  );
  return inside.length > 0 && inside.every((from) => outside.every((to) => isCut(from, to)));
}

const WITHOUT_EFFECT = {
  powerOff: 'is already powered off',
  start: 'has no machine that is down',
  isolate: 'is already isolated',
  reconnect: 'is not isolated',
} as const;

export function checkZoneCommand(world: World, command: CommandFor<'zone'>): string | null {
  const names = [...zonesOf(world).keys()];
  if (!names.includes(command.rack))
    return `There is no zone named ${command.rack}. ${names.length === 0 ? 'No machine has a rack.' : `The zones are ${names.join(', ')}.`}`;
  return zoneInputs(world, command).length > 0 ? null : `Zone ${command.rack} ${WITHOUT_EFFECT[command.action]}.`;
}

/** Returns the inputs for the machines that a command changes. */
export function zoneInputs(world: World, { rack, action }: CommandFor<'zone'>): readonly MachineInput[] {
  const zones = zonesOf(world);
  const zone = zones.get(rack) ?? [];
  const forEach = (isAffected: (runner: Runner) => boolean, command: MachineCommand): readonly MachineInput[] =>
    zone.filter(isAffected).map((runner) => ({ rank: rankOf(runner), command }));
  if (action === 'powerOff')
    return forEach(({ state }) => state.power === 'on', { type: 'powerOff', exactDevice: null, torn: false });
  if (action === 'start')
    return forEach(({ state }) => ['off', 'exited', 'killed'].includes(state.process.status), { type: 'start' });
  const cut = action === 'isolate';
  // Reconnecting one zone must not open another that is isolated too.
  const skipped = [...zones.values()].filter((one) => one === zone || (!cut && isIsolated(world, one))).flat();
  const outside = world.runners.filter((one) => !skipped.includes(one) && !isRemoved(one));
  return linksBetween(zone, outside).flatMap(([from, to]) => (isCut(from, to) === cut ? [] : [setLink(from, to, cut)]));
}

/** Returns the inputs that keep a new machine from reaching into an isolated zone, or out of one. */
export function isolationInputs(world: World, host: HostName): readonly MachineInput[] {
  const added = runnerOf(world, host);
  if (added === undefined) return [];
  const unreachable = [...zonesOf(world)].flatMap(([rack, zone]) => {
    if (!isIsolated(world, zone, added)) return [];
    const isInside = world.topology.zones?.racks[rankOf(added)] === rack;
    return isInside ? world.runners.filter((one) => one !== added && !zone.includes(one)) : zone;
  });
  return linksBetween([added], [...new Set(unreachable)]).map(([from, to]) => setLink(from, to, true));
}

function linksBetween(some: readonly Runner[], others: readonly Runner[]): readonly (readonly [Runner, Runner])[] {
  return some.flatMap((a) => others.flatMap((b) => [[a, b] as const, [b, a] as const]));
}

function setLink(from: Runner, to: Runner, cut: boolean): MachineInput {
  return { rank: rankOf(from), command: { type: 'setLink', to: rankOf(to), cut, settings: null } };
}

function rankOf({ environment }: Runner): number {
  return environment.spec.rank;
}
