import type { RecordGroup } from '../../../../projection/quorum/raft-view.ts';
import type { PanelDictionary } from '../../../i18n/panel-strings-en.ts';

type Strings = PanelDictionary['controllers']['records'];

/** Returns a few words for a group of metadata records, or for `count` of them. */
export function recordTitle(strings: Strings, group: RecordGroup, count = group.end - group.from): string {
  const { type, data } = group.record;
  const topic = group.topic ?? '';
  // A row can be one record of a longer run, and need not be the one that the run is named after.
  const isRun = group.end - group.from > 1;
  switch (type) {
    case 'RegisterBrokerRecord':
    case 'UnregisterBrokerRecord':
      return strings[type](data.brokerId);
    case 'RegisterControllerRecord':
    case 'UnregisterControllerRecord':
      return strings[type](data.controllerId);
    case 'BrokerRegistrationChangeRecord':
      if (data.fenced !== 0) return (data.fenced > 0 ? strings.fence : strings.unfence)(data.brokerId);
      return (data.inControlledShutdown > 0 ? strings.shutDown : strings.update)(data.brokerId);
    case 'TopicRecord':
    case 'RemoveTopicRecord':
      return strings[type](topic);
    case 'PartitionRecord':
      return isRun ? strings.partitions(count) : strings.partition(`${topic}-${data.partitionId}`);
    case 'PartitionChangeRecord': {
      const key = `${topic}-${data.partitionId}`;
      if (isRun) return strings.partitionChanges(count);
      if (data.leader >= -1) return strings.leaderOf(key);
      return data.isr === null ? strings.partition(key) : strings.isrOf(key);
    }
    case 'ConfigRecord':
      return group.topic === null ? strings.config : strings.configOf(topic);
    case 'LeaderChangeMessage':
      return strings.epoch(group.epoch);
    case 'VotersRecord':
      return strings.voters(data.voters.map(({ voterId }) => voterId));
    case 'NoOpRecord':
      return strings.noOps(count);
    case 'FeatureLevelRecord':
    case 'ProducerIdsRecord':
    case 'ClientQuotaRecord':
    case 'ClearElrRecord':
      return strings[type];
    default:
      return type.replace(/Record$/, '');
  }
}

/** Returns what a row of a tank can say of its records, from the longest text to the shortest. */
export function rowTitles(
  { records, messages }: PanelDictionary['controllers'],
  group: RecordGroup | null,
  count: number,
): readonly string[] {
  if (group === null) return [records.several(count)];
  const { type, data } = group.record;
  const [title, word] = [recordTitle(records, group, count), type === 'NoOpRecord' ? 'NoOp' : messages.cargo[type]];
  if (type !== 'PartitionChangeRecord') return word === undefined ? [title] : [title, word];
  const { changes, leader, isr } = records.brief;
  const brief =
    group.end - group.from > 1 ? changes(count) : data.leader >= -1 ? leader : data.isr === null ? undefined : isr;
  return [title, brief, word].filter((text) => text !== undefined);
}
