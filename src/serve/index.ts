export * from './api.ts';
export { startCluster } from './cluster.ts';
