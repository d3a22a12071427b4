import { emptyMap, mapSet } from '../kernel/persistent-map.ts';
import type { HostName } from '../kernel/units.ts';
import type { LinkSettings, MachineRole, MachineProfile, Topology } from './contract.ts';

/** The default test profile, with a fast start and Linux-like page cache settings. */
export const TEST_PROFILE: MachineProfile = {
  processStartUs: 1000,
  loopbackUs: 10,
  restartDelayUs: 5_000_000,
  tcpRetransmitUs: 200_000,
  tcpMaxRetransmitUs: 2_000_000,
  tcpUserTimeoutUs: 60_000_000,
  deviceFlushUs: 2000,
  deviceBytesPerSecond: 100_000_000,
  deviceSeekUs: 4000,
  dirtyWritebackCentisecs: 100,
  dirtyExpireCentisecs: 300,
  dirtyBackgroundBytes: 0,
  dirtyBackgroundRatio: 10,
  dirtyBytes: 0,
  dirtyRatio: 20,
  memoryBytes: 8_000_000_000,
  readAheadKb: 128,
  hardware: null,
};

/** Builds a topology in which ranks follow the list order and all links are the same. */
export function topologyOf(
  hosts: readonly HostName[],
  kindOf: (host: HostName, rank: number) => MachineRole,
  link: LinkSettings,
): Topology {
  let ranks = emptyMap<number>();
  hosts.forEach((host, rank) => (ranks = mapSet(ranks, host, rank)));
  const links = { zookeeperToZookeeper: link, brokerToZookeeper: link, brokerToBroker: link, clientToBroker: link };
  return { ranks, hosts, roles: hosts.map((host, rank) => [kindOf(host, rank)]), links };
}
