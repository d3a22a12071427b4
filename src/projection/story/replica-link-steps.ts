import type { HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessagePart, Prominence } from './message-part.ts';

/**
 * The connection on which a client or follower last used a partition.
 *
 * - `opening`: its first request was labelled, and so will be the first response with records.
 * - `established`: its messages are routine.
 * - `confirming`: a follower has received labelled records, and its next Fetch tells the leader so.
 */
interface Link {
  readonly server: HostName;
  readonly socket: number;
  state: 'opening' | 'established' | 'confirming';
}

/** What the rest of the story says about a message. */
export interface LinkContext {
  readonly isAfterCause: boolean;
  /** Whether it comes after the cause, from a client that the cause names. */
  readonly isOfNamedClient: boolean;
  /** Whether the latest election was for its partition. */
  readonly hasNewLeader: boolean;
  readonly answersLabelled: boolean;
  readonly followsEndTxn: boolean;
}

/** Labels the messages to and from replicas that start something: a connection, an error, a marker or a share outcome. */
export class ReplicaLinkSteps {
  /** By client and partition. */
  private readonly links = new Map<string, Link>();
  private readonly labelledErrors: (Pick<DescribedPacket, 'client' | 'server'> & Pick<MessagePart, 'key' | 'error'>)[] =
    [];
  private readonly markedPartitions = new Set<PartitionKey | null>();
  private readonly labelledShareOutcomes = new Set<'accept' | 'release' | 'reject'>();

  /** Treats a client's next request for these partitions as its first, because it has a new position in them. */
  takeRestart(client: HostName, keys: readonly (PartitionKey | null)[]): void {
    for (const key of keys) this.links.delete(linkName(client, key));
  }

  expectFetch(follower: HostName, key: PartitionKey | null): void {
    const link = this.links.get(linkName(follower, key));
    if (link !== undefined) link.state = 'confirming';
  }

  take(message: DescribedPacket, part: MessagePart, context: LinkContext): Prominence {
    const { key, content, error } = part;
    if (content.kind === 'other') return 'quiet';
    if (content.kind === 'marker') {
      // A commit marker belongs to the story only if its transaction does.
      const isOfStory = context.isAfterCause && (!content.isCommit || context.followsEndTxn);
      return isOfStory ? labelOnce(this.markedPartitions, key) : 'quiet';
    }
    if (content.kind === 'shareAcknowledge')
      return context.isOfNamedClient ? labelOnce(this.labelledShareOutcomes, content.type) : 'quiet';
    if (!message.isResponse) return this.takeRequest(message, part, context);
    if (error === null) return this.takeResponse(message, part, context);
    return context.isAfterCause ? this.takeError(message, part) : 'quiet';
  }

  private takeRequest(
    { client, server, packet }: DescribedPacket,
    { key, content }: MessagePart,
    context: LinkContext,
  ): Prominence {
    const link = this.links.get(linkName(client, key));
    if (link?.server === server && link.socket === packet.fromSocket) {
      if (link.state !== 'confirming' || content.kind !== 'fetch') return 'quiet';
      link.state = 'established';
      return 'labelled';
    }
    // A producer may simply have had nothing for the partition lately.
    const wasIdle = link === undefined && content.kind === 'produce' && !context.hasNewLeader;
    const isStep = wasIdle ? context.isOfNamedClient : context.isAfterCause;
    this.links.set(linkName(client, key), {
      server,
      socket: packet.fromSocket,
      state: isStep ? 'opening' : 'established',
    });
    return isStep ? 'labelled' : 'quiet';
  }

  private takeResponse({ client }: DescribedPacket, { key, content }: MessagePart, context: LinkContext): Prominence {
    if (content.kind === 'acknowledgment' && context.answersLabelled) return 'labelled';
    const link = this.links.get(linkName(client, key));
    if (link?.state !== 'opening' || content.kind !== 'fetched' || content.records === null) return 'quiet';
    link.state = 'established';
    return 'labelled';
  }

  private takeError({ client, server }: DescribedPacket, { key, error }: MessagePart): Prominence {
    const isRepeated = this.labelledErrors.some(
      (old) => old.client === client && old.server === server && old.key === key && old.error === error,
    );
    if (isRepeated) return 'quiet';
    this.labelledErrors.push({ client, server, key, error });
    return 'labelled';
  }
}

function linkName(client: HostName, key: PartitionKey | null): string {
  return `${client} ${key}`;
}

/** Adds a subject to those that have had a label, and returns the prominence of its message. */
function labelOnce<Subject>(labelled: Set<Subject>, subject: Subject): Prominence {
  if (labelled.has(subject)) return 'quiet';
  labelled.add(subject);
  return 'labelled';
}
