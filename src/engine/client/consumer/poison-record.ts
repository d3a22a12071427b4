import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import type { PolledRecord } from './state/application-state.ts';
import type { Work } from './state/consumer-state.ts';
import { seekTo } from './state/put-partition.ts';

/** How long the application leaves a partition alone before it tries a poison record again. */
const RETRY_BACKOFF_US = 1_000_000;

export function isPoison({ state }: Work, { value }: PolledRecord): boolean {
  return state.config.poisonValue !== undefined && value.trimEnd() === state.config.poisonValue.trimEnd();
}

/** Seeks back to a poison record, and drops the rest of its partition from the current poll. */
export function blockPartition(work: Work, { topic, partition, offset }: PolledRecord): void {
  const { application } = work.state;
  const key = partitionName(topic, partition);
  const part = mapGet(work.state.partitions, key);
  if (part !== undefined) seekTo(work, part, offset, work.scope.context.nowUs + RETRY_BACKOFF_US);
  const known = application.blocked.find((one) => one.key === key);
  const entry = { key, offset, attempts: known?.offset === offset ? known.attempts + 1 : 1 };
  work.state.application = {
    ...application,
    records: application.records.filter(
      (one, i) => i < application.next || one.topic !== topic || one.partition !== partition,
    ),
    blocked:
      known === undefined
        ? [...application.blocked, entry]
        : application.blocked.map((one) => (one === known ? entry : one)),
  };
}

/** Records that the application has moved on in a partition. */
export function unblockPartition(work: Work, { topic, partition }: Pick<PolledRecord, 'topic' | 'partition'>): void {
  const { application } = work.state;
  if (application.blocked.length === 0) return;
  const blocked = application.blocked.filter(({ key }) => key !== partitionName(topic, partition));
  work.state.application = { ...application, blocked };
}
