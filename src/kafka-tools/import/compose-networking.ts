import { MAX_PORT } from '../../engine/kernel/address.ts';
import { listAt, mapAt, textAt, valueAt } from './read-yaml.ts';
import { UNSET } from './variables.ts';

const MAX_RANGE_PORTS = 200;

/** An item of a service's `ports`. A range gives one for each of its ports. */
export type ComposePort =
  | { readonly kind: 'fixed'; readonly published: number; readonly target: number; readonly isLoopbackOnly: boolean }
  | { readonly kind: 'random' | 'udp'; readonly target: number }
  /** The port depends on a variable, on an address of the host, or on which port of a range is free. */
  | { readonly kind: 'undecided'; readonly target: number | null; readonly text: string };

/** How a Compose service is attached to networks. `expose` has no effect on that. */
export interface Networking {
  /** Its `network_mode`, or an empty string. */
  readonly mode: string;
  /** Its networks, each with its aliases and fixed IP addresses there. */
  readonly networks: readonly { readonly name: string; readonly aliases: readonly string[] }[];
  readonly ports: readonly ComposePort[];
  /** The names from `links` and `extra_hosts` in lower case, each with the service or address that it stands for. */
  readonly hosts: readonly (readonly [string, string])[];
  /** Whether it may resolve plain names that the file does not define. */
  readonly knowsOtherNames: boolean;
  /** Whether all its networks are of a kind on which Docker may publish no ports. */
  readonly isInternal: boolean;
}

interface Definition {
  /** Returns the values of one of the service's keys in each file. */
  readonly each: (key: string) => readonly unknown[];
  readonly expand: (value: unknown) => string;
  /** The files' top-level `networks`. */
  readonly declared: readonly unknown[];
}

export function networkingOf({ each, expand, declared }: Definition): Networking {
  const attached = each('networks').flatMap((value) =>
    Array.isArray(value) ? value.map((name): [string, unknown] => [expand(name), {}]) : Object.entries(mapAt(value)),
  );
  const names = attached.length === 0 ? ['default'] : [...new Set(attached.map(([name]) => name))];
  const option = (network: string, key: string): unknown =>
    declared.map((all) => valueAt(all, network, key)).findLast((one) => one !== undefined);
  const isOn = (network: string, key: string): boolean => (option(network, key) ?? 'false') !== 'false';
  const aliasesIn = (network: string): readonly string[] =>
    attached
      .filter(([name]) => name === network)
      .flatMap(([, value]) => ['aliases', 'ipv4_address', 'ipv6_address'].flatMap((key) => listAt(value, key)))
      .map(expand);
  const links = each('links')
    .flat()
    .map((link) => expand(link).split(':').toReversed());
  const extraHosts = each('extra_hosts').flatMap((value) =>
    Array.isArray(value)
      ? value.map((item) => expand(item).split(/[:=](.*)/))
      : Object.entries(mapAt(value)).map(([name, address]) => [name, expand(address)]),
  );
  return {
    mode: expand([...each('net'), ...each('network_mode')].at(-1)),
    networks: names.map((name) => ({ name, aliases: aliasesIn(name) })),
    ports: each('ports')
      .flat()
      .filter((item) => item !== '')
      .flatMap((item) => portsOf(shortSyntax(item), expand)),
    hosts: [...links, ...extraHosts].flatMap(([name = '', target]) =>
      target === undefined ? [] : [[name.trim().toLowerCase(), target.trim()] as const],
    ),
    knowsOtherNames:
      names.some((name) => isOn(name, 'external') || name.includes(UNSET)) ||
      ['external_links', 'dns', 'dns_search'].some((key) => each(key).length > 0),
    isInternal: names.every((name) => isOn(name, 'internal') || expand(option(name, 'driver')).endsWith('vlan')),
  };
}

function shortSyntax(item: unknown): string {
  if (typeof item === 'string') return item;
  const address = ['host_ip', 'published', 'target'].map((key) => textAt(item, key)).join(':');
  return textAt(item, 'protocol') === 'udp' ? `${address}/udp` : address;
}

function portsOf(written: string, expand: Definition['expand']): readonly ComposePort[] {
  const [address = '', protocol = 'tcp'] = expand(written).trim().split('/');
  const parts = address.split(':');
  const [targets, hostPart = ''] = [rangeOf(parts.pop() ?? ''), parts.pop()];
  const ip = parts.join(':').replaceAll(/[[\]]/g, '');
  if (protocol.toLowerCase() !== 'tcp') return targets.map((target) => ({ kind: 'udp', target }));
  // A variable's default is not quoted, because it may be a secret.
  const text = written.replaceAll(/\$\{(\w+)[^}]*\}/g, '$${$1}').replace(/^:+(?=[^:]*:[^:]*$)/, '');
  if (targets.length === 0) return [{ kind: 'undecided', target: null, text }];
  const published = rangeOf(hostPart);
  const isFixed = published.length === targets.length && ['', '0.0.0.0', '127.0.0.1'].includes(ip);
  return targets.map((target, i) => {
    if (hostPart === '' || hostPart === '0') return { kind: 'random', target };
    return isFixed
      ? { kind: 'fixed', published: published[i] ?? target, target, isLoopbackOnly: ip === '127.0.0.1' }
      : { kind: 'undecided', target, text };
  });
}

/** Returns the ports of `9092` or `9092-9094`, and none for any other text. */
function rangeOf(text: string): readonly number[] {
  const [, from = '0', to = from] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  const isValid = first > 0 && last <= MAX_PORT && last - first < MAX_RANGE_PORTS;
  return isValid ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [];
}

/** Returns the fixed ports of the host that a service publishes. */
export function hostPortsOf({ networking }: { readonly networking: Networking }): readonly number[] {
  return networking.ports.flatMap((port) => (port.kind === 'fixed' ? port.published : []));
}
