import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessagePart, Prominence } from './message-part.ts';

interface Election {
  readonly key: PartitionKey;
  readonly leader: BrokerId;
}

/** Labels the Metadata request and response by which each client learns of the latest election or new partitions. */
export class MetadataSteps {
  election: Election | null = null;
  private partitionCount: number | null = null;
  /** How far each client has come with the latest change. One that is not listed has yet to ask. */
  private readonly clients = new Map<HostName, 'asked' | 'informed'>();

  takeElection(election: Election): void {
    this.election = election;
    this.clients.clear();
  }

  takeGrowth(partitionCount: number): void {
    this.partitionCount = partitionCount;
    this.clients.clear();
  }

  take({ client, isResponse }: DescribedPacket, part: MessagePart): Prominence {
    const state = this.clients.get(client);
    // New partitions are found by a periodic refresh, whose request is no step.
    const isStep = isResponse
      ? state !== 'informed' && this.hasChange(part)
      : state === undefined && this.election !== null;
    if (!isStep) return 'hidden';
    this.clients.set(client, isResponse ? 'informed' : 'asked');
    return 'labelled';
  }

  private hasChange({ key, content }: MessagePart): boolean {
    if (content.kind === 'partitionCount') return content.count === this.partitionCount;
    return content.kind === 'leaderIs' && key === this.election?.key && content.leader === this.election.leader;
  }
}
