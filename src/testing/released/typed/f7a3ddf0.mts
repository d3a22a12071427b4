// A typed program for release f7a3ddf0. It passes every new option, and uses every result with its released type.
import { startCluster, type FaultStatus } from 'highwater';
import type * as Released from './f7a3ddf0-types.d.mts';

export const start: Released.StartCluster = startCluster;

const cluster = await startCluster();
export const faults: FaultStatus[] = await cluster.faults();
await cluster.readRecords('orders', 0, { limit: 1 });
// This release allowed null here, so its programs may test for that.
await cluster.waitFor(({ isComplete, brokers }) => isComplete && brokers.every((one) => one.isRegistered !== null));
