import { unreachable } from '../../engine/kernel/assert.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { ADMIN_HOST } from '../../engine/world/cluster.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import { ConnectionSteps } from './connection-steps.ts';
import { ControlSteps } from './control-steps.ts';
import { CoordinatorSteps } from './coordinator-steps.ts';
import type { DescribedPacket } from './describe-packet.ts';
import { canCause, isDiskEvent } from './disk-steps.ts';
import { HeartbeatSteps } from './heartbeat-steps.ts';
import { drawsBrokers, type ClassifiedPart, type MessagePart } from './message-part.ts';
import { MetadataSteps } from './metadata-steps.ts';
import { ReplicaLinkSteps } from './replica-link-steps.ts';
import type { StoryFrame } from './story-frame.ts';
import type { MessageContent, StoryWatch } from './story-view.ts';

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

/**
 * Decides which messages and events change something. It passes each message to the class for its link, which knows what
 * the machines have received so far. `StepDetector` describes its methods.
 */
export class ChangeDetector {
  private readonly watch: StoryWatch;
  private readonly frame: StoryFrame;
  private readonly servers: Servers;
  private readonly connections = new ConnectionSteps();
  private readonly heartbeats = new HeartbeatSteps();
  private readonly replicaLinks = new ReplicaLinkSteps();
  private readonly metadata = new MetadataSteps();
  private readonly coordinators = new CoordinatorSteps();
  private readonly control: ControlSteps;
  /** Every ZooKeeper server reports the end of a session. */
  private readonly closedSessionIds = new Set<string>();
  private readonly diskEvents = new Set<TraceEvent['type']>();

  constructor(watch: StoryWatch, frame: StoryFrame, servers: Servers) {
    this.watch = watch;
    this.frame = frame;
    this.servers = servers;
    this.control = new ControlSteps(watch.focus);
  }

  isDecision(record: TraceRecord): boolean {
    const { event } = record;
    const { stage } = this.watch;
    if (this.isNewOnDisk(record)) return true;
    if (stage === 'network') return event.type === 'ConnectionStep';
    if (event.type === 'LeaderElected' && !this.isShownFailover(event)) return false;
    if (event.type === 'ZooKeeperSessionClosed')
      return event.ephemerals.length > 0 && !this.closedSessionIds.has(event.sessionId);
    const shownIn = DECISIONS[event.type];
    return shownIn === 'both' || shownIn === (drawsBrokers(stage) ? 'replicas' : stage);
  }

  takeEvent(record: TraceRecord): void {
    const { id, host, event } = record;
    if (this.isNewOnDisk(record)) this.diskEvents.add(event.type);
    if (SILENCING.has(event.type) && this.isAfterCause(id.atUs))
      this.heartbeats.takeSilence(this.isBroker(host) ? 'session' : 'coordinator');
    if (EXPIRING.has(event.type)) this.heartbeats.takeExpiry();
    if (event.type === 'ZooKeeperSessionClosed' && event.ephemerals.length > 0)
      this.closedSessionIds.add(event.sessionId);
    if (event.type === 'PartitionsAdded') this.metadata.takeGrowth(event.partitionCount);
    if (event.type === 'IsrChanged') this.control.takeDecision(host, event);
    if (event.type !== 'LeaderElected' || event.leaderEpoch === 0) return;
    if (this.watch.stage === 'cluster') this.control.takeRowElection(host, event);
    if (!this.isShownFailover(event)) return;
    this.control.takeDecision(host, event);
    if (event.leader >= 0)
      this.metadata.takeElection({ key: `${event.topic}-${event.partition}`, leader: event.leader });
  }

  takeMessage(message: DescribedPacket, part: MessagePart, request: ClassifiedPart | null): ClassifiedPart {
    const { content } = part;
    const { client, sentUs } = message;
    const isAfterCause = this.isAfterCause(sentUs);
    const isOfNamedClient = isAfterCause && this.frame.hosts.includes(client);
    const { election } = this.metadata;
    if (this.watch.stage === 'network')
      return { part, prominence: isAfterCause ? this.connections.take(message, part) : 'quiet' };
    if (content.kind === 'assign') this.replicaLinks.takeRestart(client, content.partitions);
    if (content.kind === 'diverged') this.replicaLinks.takeRestart(client, [part.key]);
    if (content.kind === 'revoke') this.coordinators.takeRevocation(client, content.partitions);
    if (ALWAYS_CHANGES.has(content.kind) || client === ADMIN_HOST) return { part, prominence: 'labelled' };
    if (content.kind === 'release') return this.coordinators.takeRelease(client, part, content.partitions);
    if (content.kind === 'heartbeat' || request?.part.content.kind === 'heartbeat')
      return { part, prominence: this.heartbeats.take(message, content.link) };
    switch (content.link) {
      case 'records': {
        const context = {
          isAfterCause,
          isOfNamedClient,
          hasNewLeader: election?.key === part.key,
          answersLabelled: request?.prominence === 'labelled',
          followsEndTxn: this.coordinators.hasLabelled('EndTxn'),
        };
        return { part, prominence: this.replicaLinks.take(message, part, context) };
      }
      case 'metadata':
        return { part, prominence: this.metadata.take(message, part) };
      case 'coordinator':
        return { part, prominence: isOfNamedClient ? this.coordinators.takeFromNamedClient(message) : 'quiet' };
      case 'session':
      case 'controller': {
        const change = this.control.take(message, content, election?.leader ?? null);
        return change === null
          ? { part, prominence: 'hidden' }
          : { part: { ...part, content: change }, prominence: 'labelled' };
      }
      default:
        return unreachable(content);
    }
  }

  expectFetch(client: HostName, key: PartitionKey | null): void {
    if (this.isBroker(client)) this.replicaLinks.expectFetch(client, key);
  }

  /** Only the first event of each type after an action is a step. */
  private isNewOnDisk(record: TraceRecord): boolean {
    const { cause } = this.frame;
    const { id, event } = record;
    const isOfStory = cause !== null && id.atUs >= cause.atUs && canCause(cause, event);
    return isOfStory && isDiskEvent(this.watch, record) && !this.diskEvents.has(event.type);
  }

  /** A new partition's first election is not a failover, and Cluster follows only that of its selected row. */
  private isShownFailover({ topic, partition, leaderEpoch }: Extract<TraceEvent, { type: 'LeaderElected' }>): boolean {
    return leaderEpoch > 0 && (this.watch.stage !== 'cluster' || `${topic}-${partition}` === this.watch.focus);
  }

  private isAfterCause(atUs: InstantUs): boolean {
    return this.frame.cause !== null && atUs >= this.frame.cause.atUs;
  }

  private isBroker(host: HostName): boolean {
    return brokerIdOf(this.servers, host) !== null;
  }
}
