import { withAcceptedVersions } from '../../engine/protocol/advertised-apis.ts';
import type { Features } from '../../engine/protocol/features.ts';
import type { ResponseFrame } from '../../engine/protocol/wire.ts';
import { BROKER_RESOURCE } from '../../engine/broker/configs/alter-configs.ts';
import { CONFIG_SOURCES } from '../../engine/configs/describe-configs.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { DescribeConfigsResponseDescribeConfigsResult as DescribedResource } from '../../engine/protocol/generated/describe-configs-response.ts';
import { formatAddress, type Address } from '../../engine/kernel/address.ts';
import type { SecurityProtocol } from '../../engine/networks/listeners.ts';
import { MECHANISMS } from '../security/sasl-users.ts';

/**
 * Returns a response as a real client gets it. The simulated addresses of brokers and clients, such as `b1:9092`, are
 * replaced by real ones, and ApiVersions lists only the versions that the gateway accepts.
 */
export function forRealClient(
  frame: ResponseFrame,
  features: Features,
  addressOf: (host: string) => Address | undefined,
  ipOfClient: (machine: string) => string | undefined = () => undefined,
  protocol: SecurityProtocol = 'PLAINTEXT',
): ResponseFrame {
  const rewrite = <Node extends Address>(node: Node): Node => ({ ...node, ...addressOf(node.host) });
  const withIp = <Member extends { readonly clientHost: string }>(member: Member): Member => {
    const ip = ipOfClient(member.clientHost.slice(1));
    return ip === undefined ? member : { ...member, clientHost: `/${ip}` };
  };
  const withIps = <Group extends { readonly members: readonly { readonly clientHost: string }[] }>(
    group: Group,
  ): Group => ({ ...group, members: group.members.map(withIp) });
  switch (frame.api) {
    case 'DescribeGroups':
      return { ...frame, body: { ...frame.body, groups: frame.body.groups.map(withIps) } };
    case 'ConsumerGroupDescribe':
      return { ...frame, body: { ...frame.body, groups: frame.body.groups.map(withIps) } };
    case 'ShareGroupDescribe':
      return { ...frame, body: { ...frame.body, groups: frame.body.groups.map(withIps) } };
    case 'DescribeConfigs':
      return {
        ...frame,
        body: { ...frame.body, results: frame.body.results.map((one) => withListeners(one, addressOf, protocol)) },
      };
    case 'ApiVersions':
      return { ...frame, body: withAcceptedVersions(frame.body, features) };
    case 'Metadata':
      return { ...frame, body: { ...frame.body, brokers: frame.body.brokers.map(rewrite) } };
    case 'DescribeCluster':
      return { ...frame, body: { ...frame.body, brokers: frame.body.brokers.map(rewrite) } };
    case 'FindCoordinator':
      return { ...frame, body: { ...rewrite(frame.body), coordinators: frame.body.coordinators.map(rewrite) } };
    case 'Produce':
    case 'Fetch':
    case 'ShareFetch':
    case 'ShareAcknowledge':
      return withEndpoints(frame, rewrite);
    default:
      return frame;
  }
}

function withEndpoints<Frame extends { readonly body: { readonly nodeEndpoints: readonly Address[] } }>(
  frame: Frame,
  rewrite: (node: Address) => Address,
): Frame {
  const { nodeEndpoints } = frame.body;
  return nodeEndpoints.length === 0
    ? frame
    : { ...frame, body: { ...frame.body, nodeEndpoints: nodeEndpoints.map(rewrite) } };
}

/** Describes a broker as if it were configured with the address that Metadata gives, and with the gateway's protocol. */
function withListeners(
  result: DescribedResource,
  addressOf: (host: string) => Address | undefined,
  protocol: SecurityProtocol,
): DescribedResource {
  const address =
    result.resourceType === BROKER_RESOURCE ? addressOf(brokerHost(Number(result.resourceName))) : undefined;
  if (address === undefined) return result;
  const values = new Map([['advertised.listeners', `${protocol}://${formatAddress(address)}`]]);
  if (protocol !== 'PLAINTEXT') {
    const listeners = result.configs.find(({ name }) => name === 'listeners')?.value ?? '';
    values.set('listeners', listeners.replace(/\bPLAINTEXT:/, `${protocol}:`));
    values.set('security.inter.broker.protocol', protocol);
  }
  if (protocol.startsWith('SASL_')) values.set('sasl.enabled.mechanisms', MECHANISMS.join(','));
  const source = CONFIG_SOURCES.indexOf('STATIC_BROKER_CONFIG');
  const hasSynonyms = result.configs.some((config) => config.synonyms.length > 0);
  const configs = result.configs.map((config) => {
    const value = values.get(config.name);
    if (value === undefined) return config;
    return {
      ...config,
      value,
      configSource: source,
      synonyms: hasSynonyms ? [{ name: config.name, value, source }] : [],
    };
  });
  return { ...result, configs };
}
