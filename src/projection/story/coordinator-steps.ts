import type { HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { ClassifiedPart, MessagePart, Prominence } from './message-part.ts';

const TRANSACTION_APIS = ['InitProducerId', 'AddPartitionsToTxn', 'TxnOffsetCommit', 'EndTxn'] as const;
type TransactionApi = (typeof TRANSACTION_APIS)[number];

/** Labels the release of revoked partitions, and the requests of a transaction. */
export class CoordinatorSteps {
  /** The partitions that each member has been asked to release. */
  private readonly revoked = new Map<HostName, readonly PartitionKey[]>();
  private readonly labelledApis = new Set<TransactionApi>();

  hasLabelled(api: TransactionApi): boolean {
    return this.labelledApis.has(api);
  }

  takeRevocation(member: HostName, partitions: readonly PartitionKey[]): void {
    this.revoked.set(member, partitions);
  }

  /** A heartbeat lists the partitions that its member still owns, so it releases the revoked ones that it omits. */
  takeRelease(member: HostName, part: MessagePart, owned: readonly PartitionKey[]): ClassifiedPart {
    const partitions = (this.revoked.get(member) ?? []).filter((key) => !owned.includes(key));
    if (partitions.length === 0)
      return { part: { ...part, content: { link: 'coordinator', kind: 'heartbeat' } }, prominence: 'hidden' };
    this.revoked.delete(member);
    return { part: { ...part, content: { link: 'coordinator', kind: 'release', partitions } }, prominence: 'labelled' };
  }

  /** Only the first transaction of the client that was acted on is labelled, because a processor never stops. */
  takeFromNamedClient(message: DescribedPacket): Prominence {
    const api = TRANSACTION_APIS.find((name) => name === message.api);
    if (api === undefined || message.isResponse || this.hasLabelled(api)) return 'quiet';
    this.labelledApis.add(api);
    return 'labelled';
  }
}
