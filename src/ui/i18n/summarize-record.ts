import type { MetadataRow } from '../../projection/metadata-log/metadata-log-view.ts';
import type { PanelStrings } from './panel-strings-en.ts';

type Strings = PanelStrings['metadata']['records'];

/** Returns what a metadata record changes, in one line. */
export function summarizeRecord(strings: Strings, { record, topic }: Pick<MetadataRow, 'record' | 'topic'>): string {
  const { type, data } = record;
  switch (type) {
    case 'RegisterBrokerRecord':
      return strings.registered(data.brokerId, data.brokerEpoch);
    case 'UnregisterBrokerRecord':
      return strings.unregistered(data.brokerId);
    case 'BrokerRegistrationChangeRecord':
      if (data.fenced !== 0) return data.fenced > 0 ? strings.fenced(data.brokerId) : strings.unfenced(data.brokerId);
      return data.inControlledShutdown > 0
        ? strings.shuttingDown(data.brokerId)
        : data.logDirs.length > 0
          ? strings.logDirsChanged(data.brokerId)
          : strings.registrationUpdated(data.brokerId);
    case 'RegisterControllerRecord':
      return strings.controllerRegistered(data.controllerId);
    case 'UnregisterControllerRecord':
      return strings.controllerUnregistered(data.controllerId);
    case 'TopicRecord':
      return strings.topicCreated(data.name);
    case 'RemoveTopicRecord':
      return strings.topicDeleted(topic ?? '');
    case 'PartitionRecord':
    case 'PartitionChangeRecord': {
      // A new partition has an empty ELR, and replicas that equal its ISR.
      const isChange = type === 'PartitionChangeRecord';
      const changes = [
        ...(data.leader >= 0 ? [strings.leader(data.leader)] : data.leader === -1 ? [strings.noLeader] : []),
        ...idList(strings.replicas, isChange ? data.replicas : null),
        ...idList('ISR', data.isr),
        ...idList('ELR', isChange ? data.eligibleLeaderReplicas : null),
      ];
      return `${topic}-${data.partitionId}: ${changes.join(', ') || strings.otherChange}`;
    }
    case 'ConfigRecord':
      return `${topic ?? strings.brokerConfig(data.resourceName)}: ${data.value === null ? strings.configRemoved(data.name) : `${data.name}=${data.value}`}`;
    case 'ClientQuotaRecord':
      return `${strings.clientQuota(data.entity[0]?.entityName ?? null)}: ${data.remove ? strings.configRemoved(data.key) : `${data.key}=${data.value}`}`;
    case 'FeatureLevelRecord':
      return `${data.name}=${data.featureLevel}`;
    case 'KRaftVersionRecord':
      return `kraft.version=${data.kRaftVersion}`;
    case 'ProducerIdsRecord':
      return strings.producerIds(data.brokerId, data.nextProducerId);
    case 'ClearElrRecord':
      return strings.elrCleared(data.topicName);
    case 'LeaderChangeMessage':
      return strings.elected(data.leaderId);
    case 'VotersRecord':
      return idList(
        strings.voters,
        data.voters.map(({ voterId }) => voterId),
      ).join('');
    case 'NoOpRecord':
    case 'BeginTransactionRecord':
    case 'EndTransactionRecord':
    case 'SnapshotHeaderRecord':
    case 'SnapshotFooterRecord':
      return strings[type];
  }
}

function idList(name: string, ids: readonly number[] | null): readonly string[] {
  return ids === null ? [] : [`${name} [${ids.join(', ')}]`];
}
