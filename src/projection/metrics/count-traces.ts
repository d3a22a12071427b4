import type { TraceRecord } from '../../engine/machine/contract.ts';
import { quotaMetricId } from './jmx.ts';
import { count, countsOf, type Tally } from './tally.ts';
import { isUnexpected } from '../unexpected-errors.ts';

/** Updates the counters of the machine on which a trace event occurred. */
export function countTrace(tally: Tally, { host, event }: TraceRecord): void {
  const add = (name: string, by = 1): void => count(countsOf(tally, host), name, by);
  switch (event.type) {
    case 'RecordsAppended':
      if (event.role === 'follower') return add('replicationBytesIn', event.sizeBytes);
      add('messagesIn', event.logEndOffset - event.baseOffset);
      return add('bytesIn', event.sizeBytes);
    case 'IsrShrunk':
      return add('isrShrinks');
    case 'IsrExpanded':
      return add('isrExpands');
    case 'RequestRefused':
      return isUnexpected(event) ? add(`failed.${event.api}`) : undefined;
    case 'ClientThrottled':
      if (event.kind === 'produce') add('throttleMs.Produce', event.throttleTimeMs);
      add(quotaMetricId('throttled', event.kind, event.clientId));
      return add(quotaMetricId('throttleMs', event.kind, event.clientId), event.throttleTimeMs);
    case 'OffsetsCommitted':
      return add('offsetsCommitted', event.offsets.length);
    case 'GroupAssigned':
      return add('rebalancesCompleted');
    case 'OffsetsRemoved':
      return add(event.reason === 'expired' ? 'offsetsExpired' : 'offsetsDeleted', event.partitions.length);
    case 'LeaderElected':
      if (event.strategy === 'eligible') return add('eligibleElections');
      return event.strategy === 'unclean' || event.strategy === 'lastKnownLeader' ? add('uncleanElections') : undefined;
    case 'ProduceRetried':
      return add('retries', event.recordCount);
    case 'RecordsFailed':
      return add('errors', event.recordCount);
    case 'RecordsConsumed':
      return add('consumed', event.values.length);
    default:
      return;
  }
}
