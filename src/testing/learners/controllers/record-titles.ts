import type { MetadataRecord } from '../../../engine/control-plane/kraft/records/metadata-record.ts';
import { numbersIn, type Statement } from '../statements.ts';
import { countIn } from './drawn.ts';
import type { RaftOracle } from './raft-oracle.ts';

/** The records that one title describes. */
export interface TitledRecords {
  readonly raft: RaftOracle;
  readonly records: readonly MetadataRecord[];
  readonly epoch: number;
}

type Data<Type extends MetadataRecord['type']> = Extract<MetadataRecord, { type: Type }>['data'];

/** Returns the condition that all records have a type, and that one of them has what its title says. */
function are<Type extends MetadataRecord['type']>(
  type: Type,
  holds: (data: Data<Type>, subject: TitledRecords, ...groups: string[]) => boolean = () => true,
): Statement<TitledRecords>[1] {
  return (subject, ...groups) =>
    subject.records.every((record) => record.type === type) &&
    subject.records.some(({ data }) => holds(data as Data<Type>, subject, ...groups));
}

function hasKey(
  { topicId, partitionId }: Data<'PartitionRecord' | 'PartitionChangeRecord'>,
  raft: RaftOracle,
  key = '',
): boolean {
  return raft.namesOf(topicId).some((name) => `${name}-${partitionId}` === key);
}

function hasCount({ records }: TitledRecords, count: string): boolean {
  return records.length === countIn(count);
}

const BROKER_CHANGE = 'BrokerRegistrationChangeRecord';

/** The titles of the rows of a metadata log. */
export const RECORD_TITLES: readonly Statement<TitledRecords>[] = [
  [/^Register broker (\d+)$/g, are('RegisterBrokerRecord', ({ brokerId }, _, id) => brokerId === +id)],
  [/^Register controller (\d+)$/g, are('RegisterControllerRecord', ({ controllerId }, _, id) => controllerId === +id)],
  [/^Fence broker (\d+)$/g, are(BROKER_CHANGE, ({ brokerId, fenced }, _, id) => brokerId === +id && fenced > 0)],
  [/^Unfence broker (\d+)$/g, are(BROKER_CHANGE, ({ brokerId, fenced }, _, id) => brokerId === +id && fenced < 0)],
  [
    /^Broker (\d+) stops$/g,
    are(BROKER_CHANGE, (data, _, id) => data.brokerId === +id && data.inControlledShutdown > 0),
  ],
  [/^Update broker (\d+)$/g, are(BROKER_CHANGE, ({ brokerId }, _, id) => brokerId === +id)],
  [/^Unregister broker (\d+)$/g, are('UnregisterBrokerRecord', ({ brokerId }, _, id) => brokerId === +id)],
  [/^Topic (\S+)$/g, are('TopicRecord', ({ name }, _, topic) => name === topic)],
  [
    /^Delete (\S+)$/g,
    are('RemoveTopicRecord', ({ topicId }, { raft }, topic) => raft.namesOf(topicId).includes(topic)),
  ],
  [
    /^Partition (\S+)$/g,
    ({ raft, records: [record, ...more] }, key) =>
      more.length === 0 &&
      (record?.type === 'PartitionRecord' || record?.type === 'PartitionChangeRecord') &&
      hasKey(record.data, raft, key),
  ],
  [/^([\d,]+) partitions?$/g, are('PartitionRecord', (_, subject, count) => hasCount(subject, count))],
  [/^Change ([\d,]+) partitions?$/g, are('PartitionChangeRecord', (_, subject, count) => hasCount(subject, count))],
  [
    /^(Leader|ISR) of (\S+)$/g,
    are(
      'PartitionChangeRecord',
      (data, { raft }, field, key) =>
        hasKey(data, raft, key) && (field === 'ISR' ? data.isr !== null : data.leader >= -1),
    ),
  ],
  [
    /^Config (?:of (\S+)|change)$/g,
    are('ConfigRecord', ({ resourceName }, _, topic = resourceName) => resourceName === topic),
  ],
  [/^Epoch (\d+) begins$/g, are('LeaderChangeMessage', (_, { epoch }, drawn) => epoch === +drawn)],
  [/^(\d+) voters?$/g, are('VotersRecord', ({ voters }, _, count) => voters.length === +count)],
  [/^NoOpRecord(s?)$/g, are('NoOpRecord', (_, { records }, plural) => records.length > 1 === (plural === 's'))],
  [/^([\d,]+) records?$/g, (subject, count = '') => hasCount(subject, count)],
  [/^Feature levels$/g, are('FeatureLevelRecord')],
  [/^Producer ids$/g, are('ProducerIdsRecord')],
  [/^Client quota$/g, are('ClientQuotaRecord')],
  [/^Clear the ELR$/g, are('ClearElrRecord')],
  [
    /^(KRaftVersion|BeginTransaction|EndTransaction)$/g,
    ({ records }, name) => records.every(({ type }) => type === `${name}Record`),
  ],
];

/** Returns whether a title is true of some consecutive records of one type among those of a batch. */
export function isTitleOf(title: string, { raft, records, epoch }: TitledRecords): boolean {
  const [count = 1] = title.endsWith(' partitions') ? numbersIn(title.replace(',', '')) : [];
  return RECORD_TITLES.some(([pattern, isTrue]) =>
    [...title.matchAll(pattern)].some(([, ...groups]) =>
      records.some((_, i) => isTrue({ raft, epoch, records: records.slice(i, i + count) }, ...groups)),
    ),
  );
}
