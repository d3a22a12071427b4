import type { ZnodesStrings } from '../../i18n/znodes-en.ts';

type Purpose = keyof ZnodesStrings['purposes'];

/** Kafka's paths (kafka.zk.ZkData) and ZooKeeper's own. `*` matches one path segment. */
const PATHS: Readonly<Record<string, Purpose>> = {
  '/': 'root',
  '/admin': 'admin',
  '/admin/delete_topics': 'deleteTopics',
  '/admin/delete_topics/*': 'deleteTopic',
  '/admin/reassign_partitions': 'reassignPartitions',
  '/admin/preferred_replica_election': 'preferredElection',
  '/brokers': 'brokers',
  '/brokers/ids': 'brokerIds',
  '/brokers/ids/*': 'brokerId',
  '/brokers/seqid': 'seqid',
  '/brokers/topics': 'topics',
  '/brokers/topics/*': 'topic',
  '/brokers/topics/*/partitions': 'partitions',
  '/brokers/topics/*/partitions/*': 'partition',
  '/brokers/topics/*/partitions/*/state': 'state',
  '/cluster': 'cluster',
  '/cluster/id': 'clusterId',
  '/config': 'config',
  '/config/brokers': 'configBrokers',
  '/config/brokers/*': 'configBroker',
  '/config/changes': 'configChanges',
  '/config/changes/*': 'configChange',
  '/config/clients': 'configClients',
  '/config/ips': 'configIps',
  '/config/topics': 'configTopics',
  '/config/topics/*': 'configTopic',
  '/config/users': 'configUsers',
  '/consumers': 'consumers',
  '/controller': 'controller',
  '/controller_epoch': 'controllerEpoch',
  '/feature': 'feature',
  '/isr_change_notification': 'isrChanges',
  '/isr_change_notification/*': 'isrChange',
  '/latest_producer_id_block': 'producerIds',
  '/log_dir_event_notification': 'logDirEvents',
  '/log_dir_event_notification/*': 'logDirEvent',
  '/zookeeper': 'zookeeper',
  '/zookeeper/config': 'zookeeperConfig',
  '/zookeeper/quota': 'zookeeperQuota',
};

/** The path segments that `*` replaces: a topic, broker, partition or notification. */
const VARIABLE_SEGMENTS = [
  [2, /^\/(admin\/delete_topics|brokers\/ids|brokers\/topics|config\/\w+)\/./],
  [1, /^\/(isr_change|log_dir_event)_notification\/./],
  [4, /^\/brokers\/topics\/[^/]+\/partitions\/./],
] as const;

/** Returns the purpose of a path, or `other` if it is unknown. */
export function purposeOf(path: string): Purpose {
  const known = PATHS[path];
  if (known !== undefined) return known;
  const names = path.split('/').slice(1);
  for (const [place, pattern] of VARIABLE_SEGMENTS) if (pattern.test(path)) names[place] = '*';
  return PATHS[`/${names.join('/')}`] ?? 'other';
}
