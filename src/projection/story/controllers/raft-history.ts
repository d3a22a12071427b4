import type { RaftRoleName } from '../../../engine/control-plane/kraft/trace.ts';
import type { HostName, InstantUs, LeaderEpoch, Offset } from '../../../engine/kernel/units.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import type { RaftNodeView, RaftView } from '../../quorum/raft-view.ts';
import type { DescribedPacket } from '../describe-packet.ts';

/** A voter's response to a request for a vote or a pre-vote. */
export interface VoteResponse {
  readonly voter: HostName;
  readonly isPreVote: boolean;
  /** The epoch in the request. */
  readonly epoch: LeaderEpoch;
  readonly isGranted: boolean;
  /** When the candidate sent the request, which may have been in an earlier round. */
  readonly askedUs: InstantUs;
  readonly arrivesUs: InstantUs;
}

/** A controller's latest attempt to be elected, from its request for pre-votes on. */
export interface Candidacy {
  /** When it took each role. */
  readonly sinceUs: Partial<Record<RaftRoleName, InstantUs>>;
  readonly responses: VoteResponse[];
}

/** What has happened in a story that the state of the KRaft servers no longer shows. */
export class RaftHistory {
  readonly candidacies = new Map<HostName, Candidacy>();
  readonly truncations = new Map<HostName, NonNullable<RaftNodeView['truncation']>>();
  fetchedSnapshot: RaftView['fetchedSnapshot'] = null;
  /** The highest high watermark that any node has replayed up to. */
  highWatermark: Offset = -1;
  rise: RaftView['rise'] = null;
  /** The batches that the leader wrote while it had the user's request. */
  readonly requestedBatches: (NonNullable<RaftView['mine']> & { readonly api: string })[] = [];
  private readonly appendedUs = new Map<string, InstantUs>();
  private readonly committedUs = new Map<Offset, InstantUs>();
  private readonly leaders = new Map<LeaderEpoch, HostName>();
  /** When each request for a vote was sent, by its exchange. */
  private readonly askedUs = new Map<string | null, InstantUs>();
  /** The user's request, from when it is sent to the leader until that responds. */
  private request: { readonly server: HostName; readonly api: string; readonly arrivesUs: InstantUs } | null = null;

  takeEvent({ id: { atUs }, host, event }: TraceRecord): void {
    switch (event.type) {
      case 'RaftRoleChanged': {
        if (event.role === 'Prospective' || event.reason === 'started')
          this.candidacies.set(host, { sinceUs: {}, responses: [] });
        if (event.role === 'Leader') this.leaders.set(event.epoch, host);
        const candidacy = this.candidacies.get(host);
        if (candidacy !== undefined) candidacy.sinceUs[event.role] = atUs;
        return;
      }
      case 'MetadataBatchAppended': {
        const name = `${event.epoch} ${event.baseOffset}`;
        if (!this.appendedUs.has(name)) this.appendedUs.set(name, atUs);
        // A leader that was elected after the loss of a disk can lack committed records, and writes others in their place.
        if (this.leaders.get(event.epoch) === host) this.highWatermark = Math.min(this.highWatermark, event.baseOffset);
        if (host !== this.request?.server || atUs < this.request.arrivesUs) return;
        const { baseOffset: from, endOffset: end, epoch } = event;
        this.requestedBatches.push({ from, end, epoch, api: this.request.api });
        return;
      }
      case 'MetadataReplayed':
        if (event.endOffset <= this.highWatermark) return;
        if (this.highWatermark >= 0) this.rise = { from: this.highWatermark, sinceUs: atUs };
        this.highWatermark = event.endOffset;
        return;
      case 'MetadataRecordsCommitted':
        return void this.committedUs.set(event.metadataOffset, atUs);
      case 'MetadataLogTruncated':
        return void this.truncations.set(host, { from: event.to, end: event.from, atUs });
      case 'MetadataSnapshotFetched':
        this.fetchedSnapshot = { host, endOffset: event.endOffset, atUs };
        return;
      default:
    }
  }

  /** `asked` is the request that a response answers. */
  takeMessage(
    { client, server, exchange, packet: { sentUs, arrivesUs } }: DescribedPacket,
    message: ControlMessage,
    { asked, isOfUser }: { readonly asked: ControlMessage | null; readonly isOfUser: boolean },
  ): void {
    if (message.type === 'vote') this.askedUs.set(exchange, sentUs);
    if (message.type === 'voted' && asked?.type === 'vote') {
      const { isPreVote, epoch } = asked;
      const askedUs = this.askedUs.get(exchange) ?? 0;
      this.candidacies
        .get(client)
        ?.responses.push({ voter: server, isPreVote, epoch, isGranted: message.isGranted, askedUs, arrivesUs });
    }
    if (message.type === 'change' && isOfUser) this.request = { server, api: message.api, arrivesUs };
    if (asked?.type === 'change') this.request = null;
  }

  /** Returns whether the leader of an epoch was elected in this story. */
  isElectedEpoch(epoch: LeaderEpoch): boolean {
    return this.leaders.has(epoch);
  }

  /** Returns when a batch was first appended and when it was committed, if that was in this story. */
  timesOf(epoch: LeaderEpoch, baseOffset: Offset): { appendedUs: InstantUs | null; committedUs: InstantUs | null } {
    return {
      appendedUs: this.appendedUs.get(`${epoch} ${baseOffset}`) ?? null,
      committedUs: this.committedUs.get(baseOffset) ?? null,
    };
  }
}
