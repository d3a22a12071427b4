export const levelsEn = {
  label: 'Level',
  names: { cluster: 'Cluster', partitions: 'Partitions', replicas: 'Replicas', disk: 'Disk' },
  replica: 'Replica to show',
  network: 'Network',
  topicFilter: 'Topics to show',
  allTopics: 'All topics',
  withInternalTopics: 'All, with internal topics',
  internalTopics: 'Internal topics',
  openInHighwater: 'Open in Highwater',
  details: 'Details',
  detailsHint: 'Show each replica’s own high watermark, log end offset and leader epochs',
};
