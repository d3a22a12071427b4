import { withAcceptedVersions } from '../../engine/protocol/advertised-apis.ts';
import type { Features } from '../../engine/protocol/features.ts';
import type { ResponseFrame } from '../../engine/protocol/wire.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns a response as a real client gets it. The simulated addresses of brokers, such as `b1:9092`, are replaced by real
 * ones, and ApiVersions lists only the versions that the gateway accepts.
 */
export function forRealClient(
  frame: ResponseFrame,
  features: Features,
  addressOf: (host: string) => Address | undefined,
): ResponseFrame {
  const rewrite = <Node extends Address>(node: Node): Node => ({ ...node, ...addressOf(node.host) });
  switch (frame.api) {
    case 'ApiVersions':
      return { ...frame, body: withAcceptedVersions(frame.body, features) };
    case 'Metadata':
      return { ...frame, body: { ...frame.body, brokers: frame.body.brokers.map(rewrite) } };
    case 'DescribeCluster':
      return { ...frame, body: { ...frame.body, brokers: frame.body.brokers.map(rewrite) } };
    case 'FindCoordinator':
      return { ...frame, body: { ...rewrite(frame.body), coordinators: frame.body.coordinators.map(rewrite) } };
    case 'Produce':
      return frame.body.nodeEndpoints.length === 0
        ? frame
        : { ...frame, body: { ...frame.body, nodeEndpoints: frame.body.nodeEndpoints.map(rewrite) } };
    case 'Fetch':
      return frame.body.nodeEndpoints.length === 0
        ? frame
        : { ...frame, body: { ...frame.body, nodeEndpoints: frame.body.nodeEndpoints.map(rewrite) } };
    default:
      return frame;
  }
}

/** Formats an address as in `bootstrap.servers`. */
export function formatAddress({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
