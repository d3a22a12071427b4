export * from './run/api.ts';
export { startCluster } from './cluster.ts';
