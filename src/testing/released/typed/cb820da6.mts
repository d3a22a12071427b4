// A typed program for release cb820da6. It passes every new option, and uses every result with its released type.
import { startCluster } from 'highwater';
import type * as Released from './cb820da6-types.d.mts';

export const start: Released.StartCluster = startCluster;
declare const server: Released.Server;
declare const action: Released.Fault['action'];

const cluster = await startCluster({ racks: ['a'], tls: { cert: '', key: new Uint8Array() }, saslUsers: { app: '' } });
await cluster.replaceDisk(server);
for (const change of ['powerOff', 'start', 'isolate', 'reconnect'] as const)
  await cluster.zone('a', change, { timeoutMs: 1 });
await cluster.injectFault({ api: 'Produce', action, clientId: 'app', topic: 'orders', count: 1, delayMs: 1, error: '' });
await cluster.clearFaults();
for (const type of ['group', 'transaction'] as const) await cluster.coordinatorOf('billing', { type, timeoutMs: 1 });
await cluster.describeGroup('billing', { timeoutMs: 1 });
