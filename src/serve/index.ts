export * from './run/api.ts';
export { startCluster } from './start-cluster.ts';
