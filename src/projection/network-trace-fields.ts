import { ROUTE_PROBLEMS } from '../engine/networks/route.ts';
import { QUOTA_KINDS } from '../engine/metadata/client-quotas.ts';

/** The part of `TRACE_FIELDS` for network links, connections, their quotas and the requests that fail on them. */
export const NETWORK_TRACE_FIELDS = {
  LinkCut: { to: 'text' },
  LinkHealed: { to: 'text' },
  LinkChanged: { to: 'text' },
  ConnectionClosed: { peer: 'text', reason: ['closed', 'reset', 'refused', 'unknownHost', 'timeout'] },
  NodeDisconnected: {
    clientId: 'text',
    peerId: 'number',
    peer: 'text',
    port: 'number',
    reason: ['refused', 'unknownHost', 'wrongBroker', 'disconnected', 'requestTimeout', 'setupTimeout'],
  },
  ConnectionStep: { step: ['bootstrap', 'metadata', 'leader'], address: 'text', outcome: ['ok', ...ROUTE_PROBLEMS] },
  ReplicaFetchFailed: { brokerId: 'number', leader: 'number', peer: 'text', port: 'number', wasConnected: 'flag' },
  ProduceConnectionClosed: { brokerId: 'number', topic: 'text', partition: 'number', error: 'text', from: 'text' },
  MetadataFailed: { client: 'text', topic: 'text', error: 'text' },
  ClientQuotaChanged: { brokerId: 'number', clientId: 'text', kind: QUOTA_KINDS, quotaBytesPerSecond: 'structure' },
  ClientThrottled: {
    brokerId: 'number',
    from: 'text',
    clientId: 'text',
    kind: QUOTA_KINDS,
    throttleTimeMs: 'number',
    bytesPerSecond: 'number',
    quotaBytesPerSecond: 'number',
  },
} as const;
