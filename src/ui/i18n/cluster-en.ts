export const clusterEn = {
  label: 'Cluster',
};
