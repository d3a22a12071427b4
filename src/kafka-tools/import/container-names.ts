import type { MemberSpec } from '../../engine/networks/network.ts';
import { isIpAddress, isLoopback, isWildcard } from '../../engine/networks/route.ts';
import type { Networking } from './compose-networking.ts';
import type { Service } from './compose-services.ts';
import { UNSET } from './variables.ts';

const SERVER_NAME = /kafka|broker|controller|zookeeper|^z(?:k|oo)[-_\d]*$/;
const VALID_NAME = /^[\w.:-]{1,253}$/;
/** In a member's hosts file, these addresses make the engine treat a name as an outside host, or as unknown. */
const ADDRESSES = { outside: 'outside.invalid', unknown: 'no-such-host' };

/** Returns what a name means in a service's container. `outside` is anything that the file does not decide. */
export function resolveService(
  services: readonly Service[],
  from: Service,
  host: string,
): Service | 'loopback' | 'gateway' | 'outside' | 'unknown' {
  const { knowsOtherNames } = from.networking;
  const name = nameBehind(from, host);
  if (name === 'host-gateway') return 'gateway';
  if (isLoopback(name) || isWildcard(name)) return 'loopback';
  const [found] = servicesNamed([from, ...services], from, host);
  if (found !== undefined) return found.networking.mode === '' && !name.includes(UNSET) ? found : 'outside';
  // Compose also names a container after its project, which is usually the folder of the file.
  const stem = /^(.*)[-_]\d+$/.exec(name)?.[1]?.replaceAll('_', '-') ?? '';
  const mayBeNamed = (one: Service): boolean =>
    stem.endsWith(`-${one.name.toLowerCase().replaceAll('_', '-')}`) ||
    visibleNames(one, from.networking).some((own) => own.includes(UNSET)) ||
    (one.names.includes(name) &&
      (one.missingFiles.length > 0 || one.networking.networks.some((own) => own.name.includes(UNSET))));
  // Docker asks the host's DNS for any other name, so only one that was clearly meant for a container is unknown.
  const isForContainer =
    SERVER_NAME.test(name) || services.flatMap(namesOf).some((one) => lettersOf(one) === lettersOf(name));
  const isOpen = !isForContainer || knowsOtherNames || isIpAddress(name) || name.includes('.') || name.includes(UNSET);
  return isOpen || services.some(mayBeNamed) ? 'outside' : 'unknown';
}

/** Returns whether a name leads from a service's container to the Docker host, or to a network that it shares. */
export function isDockerHost(services: readonly Service[], from: Service, host: string): boolean {
  const target = resolveService(services, from, host);
  return target === 'loopback' ? from.sharesNetwork : target === 'gateway' || host === 'host.docker.internal';
}

/** Returns the services that have a name on a network of one service. Docker's DNS returns the address of each. */
export function servicesNamed(services: readonly Service[], from: Service, host: string): readonly Service[] {
  const name = nameBehind(from, host);
  return services.filter((one) => visibleNames(one, from.networking).includes(name));
}

/** Returns a host name in lower case, or what a service's `links` or `extra_hosts` replace it with. */
function nameBehind({ networking: { hosts } }: Service, host: string): string {
  return (hosts.findLast(([alias]) => alias === host.toLowerCase())?.[1] ?? host).toLowerCase();
}

function visibleNames({ names, networking }: Service, { networks }: Networking): readonly string[] {
  return networking.networks
    .filter((one) => networks.some((own) => own.name === one.name))
    .flatMap(({ aliases }) => [...names, ...aliases].map((one) => one.toLowerCase()));
}

function lettersOf(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z]/g, '');
}

export interface NameScope {
  readonly services: readonly Service[];
  readonly brokers: readonly Service[];
  /** The host names that the container may have to resolve. */
  readonly hosts: readonly string[];
}

/** Returns a service's networks, and a hosts file for the names that the brokers' own names do not explain. */
export function placementOf(
  from: Service,
  { services, brokers, hosts }: NameScope,
): Pick<MemberSpec, 'networks' | 'extraHosts'> {
  const addressOf = (host: string): string | null => {
    const target = resolveService(services, from, host);
    const isNamed = (one: Service): boolean => namesOf(one).some((name) => name.toLowerCase() === host.toLowerCase());
    if (target === 'gateway') return 'host-gateway';
    if (target === 'loopback') return isLoopback(host) || isWildcard(host) ? null : '127.0.0.1';
    if (target === 'unknown') return brokers.some(isNamed) ? ADDRESSES.unknown : null;
    if (target === 'outside') return host.includes('.') && !brokers.some(isNamed) ? null : ADDRESSES.outside;
    // Another service may be a proxy in front of the brokers.
    if (!brokers.includes(target)) return ADDRESSES.outside;
    return isNamed(target) ? null : target.name;
  };
  const entries = [...new Set(hosts)].flatMap((host) =>
    [addressOf(host) ?? []].flat().map((to) => [host, to] as const),
  );
  return {
    networks: from.networking.networks.map(({ name }) => name.replaceAll(UNSET, '…')),
    ...(entries.length === 0 ? {} : { extraHosts: Object.fromEntries(entries) }),
  };
}

/** Returns a service's names and fixed IP addresses in all its networks. */
export function namesOf({ names, networking }: Service): readonly string[] {
  const all = new Set([...names, ...networking.networks.flatMap(({ aliases }) => aliases)]);
  return [...all].filter((name) => VALID_NAME.test(name));
}
