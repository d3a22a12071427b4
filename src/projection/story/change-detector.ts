import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import { drawsBrokers, type MessagePart } from './message-part.ts';
import type { MessageContent, StoryCause, StoryWatch } from './story-view.ts';
import type { StoryFrame } from './story-frame.ts';

/** The events that a story waits for and slows down at, by the stage that shows them. */
const DECISIONS: Readonly<Partial<Record<TraceEvent['type'], StoryWatch['stage'] | 'both'>>> = {
  BrokerSessionExpired: 'both',
  ZooKeeperSessionClosed: 'both',
  LeaderElected: 'both',
  IsrChanged: 'both',
  PartitionsAdded: 'partitions',
  ControllerActivated: 'replicas',
  ControllerElected: 'replicas',
  ZooKeeperLeaderEstablished: 'replicas',
  BrokerUnfenced: 'replicas',
  LogTruncated: 'replicas',
  GroupMemberRemoved: 'partitions',
  GroupAssigned: 'partitions',
  ShareMemberRemoved: 'partitions',
  TransactionTimedOut: 'partitions',
};
const SILENCING: ReadonlySet<TraceEvent['type']> = new Set(['ProcessKilled', 'PoweredOff', 'ProcessPaused', 'LinkCut']);
const EXPIRING: ReadonlySet<TraceEvent['type']> = new Set([
  'BrokerSessionExpired',
  'ZooKeeperSessionClosed',
  'GroupMemberRemoved',
  'ShareMemberRemoved',
]);
/** These messages are sent only when something changes. */
const ALWAYS_CHANGES: ReadonlySet<MessageContent['kind']> = new Set([
  'diverged',
  'redirect',
  'alterIsr',
  'brokersChanged',
  'join',
  'rejoin',
  'leave',
  'assign',
  'revoke',
  'committedOffsets',
]);
const TRANSACTION_APIS: ReadonlySet<string> = new Set([
  'InitProducerId',
  'AddPartitionsToTxn',
  'TxnOffsetCommit',
  'EndTxn',
]);
/** The heartbeats of this many live machines are labelled, for contrast with the silent one. */
const LABELLED_HEARTBEATS = 2;

/** `hidden` messages are routine traffic that the stage omits. */
export interface ClassifiedPart {
  readonly part: MessagePart;
  readonly prominence: 'labelled' | 'quiet' | 'hidden';
}

/** Decides which messages and events change something, from what each machine has received so far. */
export class ChangeDetector {
  private readonly watch: StoryWatch;
  private readonly cause: StoryCause | null;
  private readonly hosts: readonly HostName[];
  private readonly servers: Servers;
  /** The link on which a machine has fallen silent, until its session expires. */
  private silentLink: 'session' | 'coordinator' | null = null;
  private heartbeatCount = 0;
  /** The controller's latest decision about the partition in focus, and the brokers that it has been sent to. */
  private decision: {
    readonly host: HostName;
    readonly content: MessageContent;
    readonly sentTo: Set<HostName>;
  } | null = null;
  /** The elections in the rows of Cluster, as `KEY LEADER_EPOCH`, with their controller and the brokers that they have been sent to. */
  private readonly elections = new Map<string, { readonly host: HostName; readonly sentTo: Set<HostName> }>();
  /** The latest LeaderAndIsr request whose label counts its elections, so that it needs no other. */
  private countedIn: DescribedPacket | null = null;
  /** What the clients' metadata may still lack. */
  private elected: { readonly key: PartitionKey; readonly leader: BrokerId } | null = null;
  private partitionCount: number | null = null;
  private changeCount = 0;
  /** The connection that each machine last used for a partition, and how far the story has shown it. */
  private readonly links = new Map<string, { readonly connection: string; phase: 'new' | 'asked' | 'known' }>();
  private readonly revoked = new Map<HostName, readonly PartitionKey[]>();
  private readonly seen = new Set<string>();

  constructor(watch: StoryWatch, { cause, hosts }: StoryFrame, servers: Servers) {
    this.watch = watch;
    this.cause = cause;
    this.hosts = hosts;
    this.servers = servers;
  }

  /** Returns whether the event is a decision. */
  takeEvent({ id, host, event }: TraceRecord): boolean {
    if (this.watch.stage === 'network') return event.type === 'ConnectionStep';
    if (SILENCING.has(event.type) && this.isInStory(id.atUs))
      this.silentLink = brokerIdOf(this.servers, host) === null ? 'coordinator' : 'session';
    if (EXPIRING.has(event.type)) this.silentLink = null;
    if (event.type === 'PartitionsAdded') {
      this.partitionCount = event.partitionCount;
      this.changeCount += 1;
    }
    // A new partition's first election is not a failover.
    if (event.type === 'LeaderElected' && event.leaderEpoch === 0) return false;
    if (event.type === 'LeaderElected' && this.watch.stage === 'cluster') {
      const key = `${event.topic}-${event.partition}`;
      if (event.leader >= 0) this.elections.set(`${key} ${event.leaderEpoch}`, { host, sentTo: new Set() });
      if (key !== this.watch.focus) return false;
    }
    if (event.type === 'LeaderElected' || event.type === 'IsrChanged') this.takeDecision(host, event);
    if (event.type === 'ZooKeeperSessionClosed') return event.ephemerals.length > 0 && this.isFirst(event.sessionId);
    const stage = DECISIONS[event.type];
    return stage === 'both' || stage === (drawsBrokers(this.watch.stage) ? 'replicas' : this.watch.stage);
  }

  /** `request` is what a response answers. */
  classify(message: DescribedPacket, part: MessagePart, request: ClassifiedPart | null): ClassifiedPart {
    const { content } = part;
    const as = (isChange: boolean, otherwise: ClassifiedPart['prominence'], shown = content): ClassifiedPart => ({
      part: shown === content ? part : { ...part, content: shown },
      prominence: isChange ? 'labelled' : otherwise,
    });
    if (this.watch.stage === 'network') return as(this.isConnectionStep(message, part), 'quiet');
    if (content.kind === 'assign' || content.kind === 'diverged') this.renewLinks(message.client, part);
    if (content.kind === 'revoke') this.revoked.set(message.client, content.partitions);
    if (ALWAYS_CHANGES.has(content.kind)) return as(true, 'quiet');
    if (content.kind === 'release') {
      const partitions = (this.revoked.get(message.client) ?? []).filter((key) => !content.partitions.includes(key));
      if (partitions.length === 0) return as(false, 'hidden', { link: 'coordinator', kind: 'heartbeat' });
      this.revoked.delete(message.client);
      return as(true, 'quiet', { ...content, partitions });
    }
    if (content.kind === 'heartbeat' || request?.part.content.kind === 'heartbeat') {
      if (this.silentLink !== content.link) return as(false, 'hidden');
      const isFirst = !message.isResponse && this.isFirst(`heartbeat ${message.client}`);
      return as(isFirst && this.heartbeatCount++ < LABELLED_HEARTBEATS, 'quiet');
    }
    switch (content.link) {
      case 'records':
        return as(this.isNewOnLink(message, part, request), 'quiet');
      case 'metadata':
        return as(this.isNewMetadata(message, part), 'hidden');
      case 'coordinator':
        return as(this.isTransactionStep(message), 'quiet');
      default: {
        const shown = this.controlChange(message, content);
        return as(shown !== null, 'hidden', shown ?? content);
      }
    }
  }

  /** Makes a follower's next Fetch a step, because that is how the leader learns what it has received. */
  expectFetch(client: HostName, key: PartitionKey | null): void {
    if (brokerIdOf(this.servers, client) !== null) this.seen.delete(`confirmed ${client} ${key}`);
  }

  private takeDecision(host: HostName, event: Extract<TraceEvent, { type: 'LeaderElected' | 'IsrChanged' }>): void {
    const { leader, isr } = event;
    const key = `${event.topic}-${event.partition}`;
    const isNewLeader = event.type === 'LeaderElected';
    if (isNewLeader && leader >= 0) {
      this.elected = { key, leader };
      this.changeCount += 1;
    }
    // A leader that asked for the change has it in the response to AlterPartition.
    if (key !== this.watch.focus || (!isNewLeader && event.by === 'leader')) return;
    const before = this.decision;
    const isUnsentElection = before?.sentTo.size === 0 && 'isNewLeader' in before.content && before.content.isNewLeader;
    const content = { link: 'controller', kind: 'partitionState', leader, isr } as const;
    this.decision = { host, content: { ...content, isNewLeader: isNewLeader || isUnsentElection }, sentTo: new Set() };
  }

  /** Returns what a message between a broker and the control plane changes, or null if it is routine. */
  private controlChange(message: DescribedPacket, content: MessageContent): MessageContent | null {
    const { decision } = this;
    if (content.kind === 'newLeaders') {
      const leaders = this.newLeaders(message.server, content.elections);
      if (leaders !== null) this.countedIn = message;
      return leaders;
    }
    if (content.kind === 'partitionState') {
      const isElected = message.api === 'LeaderAndIsr' ? this.elected?.leader === content.leader : content.isNewLeader;
      const isFirst = this.isFirst(`${message.api} ${message.server} ${content.leader} ${content.isr.join()}`);
      if (message.api === 'LeaderAndIsr' && this.countedIn === message) return null;
      return isFirst || message.api === 'AlterPartition' ? { ...content, isNewLeader: isElected } : null;
    }
    if (message.api !== 'Fetch')
      return !message.isResponse && this.isFirst(`${message.api} ${message.client}`) ? content : null;
    // A decision is traced when it is committed, so the next response brings the high watermark that applies it.
    if (!message.isResponse) return null;
    const decided = [...this.elections].flatMap(([name, { host }]) => (host === message.server ? [name] : []));
    const leaders = this.newLeaders(message.client, decided);
    if (decision?.host !== message.server || decision.sentTo.has(message.client)) return leaders;
    decision.sentTo.add(message.client);
    return leaders ?? decision.content;
  }

  /** Returns the elections that are new to a broker, unless the selected row's own label says as much. */
  private newLeaders(broker: HostName, names: readonly string[]): MessageContent | null {
    const elections = names.filter((name) => this.elections.get(name)?.sentTo.has(broker) === false);
    for (const name of elections) this.elections.get(name)?.sentTo.add(broker);
    const isOfOthers = elections.some((name) => !name.startsWith(`${this.watch.focus} `));
    return isOfOthers ? { link: 'controller', kind: 'newLeaders', elections } : null;
  }

  /** The first request on a new connection for a partition is a step, and so is the first response with content. */
  private isNewOnLink(
    message: DescribedPacket,
    { key, content, error }: MessagePart,
    request: ClassifiedPart | null,
  ): boolean {
    const { client, server, packet, isResponse, sentUs } = message;
    if (content.kind === 'marker')
      return (!content.isCommit || this.seen.has('EndTxn')) && this.isInStory(sentUs) && this.isFirst(`marker ${key}`);
    if (content.kind === 'other') return false;
    if (content.kind === 'shareAcknowledge')
      return this.hosts.includes(client) && this.isInStory(sentUs) && this.isFirst(content.type);
    const name = `${client} ${key}`;
    let link = this.links.get(name);
    if (isResponse) {
      if (error !== null) return this.isInStory(sentUs) && this.isFirst(`${name} ${server} ${error}`);
      if (content.kind === 'acknowledgment' && request?.prominence === 'labelled') return true;
      if (link?.phase !== 'asked' || content.kind !== 'fetched' || content.records === null) return false;
      link.phase = 'known';
      return true;
    }
    const connection = `${server} ${packet.fromSocket}`;
    if (link?.connection !== connection) {
      // A producer may simply have had nothing for the partition lately.
      const isIdle = link === undefined && content.kind === 'produce' && this.elected?.key !== key;
      const isNew = this.isInStory(sentUs) && (!isIdle || this.hosts.includes(client));
      link = { connection, phase: isNew ? 'new' : 'known' };
      this.links.set(name, link);
      this.seen.add(`confirmed ${name}`);
    }
    if (link.phase !== 'new') return content.kind === 'fetch' && this.isFirst(`confirmed ${name}`);
    link.phase = 'asked';
    return true;
  }

  /** A client's first request of each kind is a step, and so is each answer that tells it something new. */
  private isConnectionStep(
    { client, api, isResponse, sentUs }: DescribedPacket,
    { content, error }: MessagePart,
  ): boolean {
    if (!this.isInStory(sentUs)) return false;
    const step = `${client} ${api} ${isResponse} ${JSON.stringify(content)} ${error}`;
    if (!isResponse) this.seen.add(`${client} ${api}`);
    else if (!this.seen.has(`${client} ${api}`) || (api === 'ApiVersions' && error === null)) return false;
    return this.isFirst(step);
  }

  private renewLinks(client: HostName, { key, content }: MessagePart): void {
    for (const one of content.kind === 'assign' ? content.partitions : [key]) this.links.delete(`${client} ${one}`);
  }

  private isNewMetadata({ client, isResponse }: DescribedPacket, { key, content }: MessagePart): boolean {
    const answered = `metadata ${client} ${this.changeCount}`;
    if (this.changeCount === 0 || this.seen.has(answered)) return false;
    if (!isResponse) return this.elected !== null && this.isFirst(`asked ${answered}`);
    const isElected =
      content.kind === 'leaderIs' && key === this.elected?.key && content.leader === this.elected.leader;
    const isGrown = content.kind === 'partitionCount' && content.count === this.partitionCount;
    return (isElected || isGrown) && this.isFirst(answered);
  }

  /** Only the first transaction of the client that was acted on is labelled, because a processor never stops. */
  private isTransactionStep({ api, client, isResponse, sentUs }: DescribedPacket): boolean {
    return (
      !isResponse &&
      TRANSACTION_APIS.has(api) &&
      this.hosts.includes(client) &&
      this.isInStory(sentUs) &&
      this.isFirst(api)
    );
  }

  private isInStory(atUs: number): boolean {
    return this.cause !== null && atUs >= this.cause.atUs;
  }

  private isFirst(step: string): boolean {
    return !this.seen.has(step) && this.seen.add(step).has(step);
  }
}
