import type { HostName, InstantUs, Offset } from '../../../engine/kernel/units.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import { quorumIdOf, type Servers } from '../../../engine/metadata/hosts.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import { COMMANDS } from '../../../engine/world/command.ts';
import type { World } from '../../../engine/world/world-state.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { ClassifiedPart, MessagePart, Prominence } from '../message-part.ts';
import type { StoryFrame } from '../story-frame.ts';
import type { StepDetector } from '../story-rules.ts';
import { controlMessageOf, controlPart, Repetitions } from './control-part.ts';
import { RaftHistory } from './raft-history.ts';

/** A controller without a majority asks for pre-votes without end, so only this many rounds of an epoch are labelled. */
const LABELLED_ROUNDS = 2;

/** Labels the messages of an election, and those that carry a change from the request to the brokers. */
export class RaftSteps implements StepDetector {
  readonly history = new RaftHistory();
  private readonly frame: StoryFrame;
  private readonly servers: Servers;
  private readonly seen = new Repetitions();
  /** The controllers whose next Fetch tells the leader that they have a change, or that they have truncated. */
  private readonly acknowledging = new Set<HostName>();
  /** The end of the latest change that each node has fetched, until it learns that this is committed. */
  private readonly uncommittedEnds = new Map<HostName, Offset>();

  constructor(frame: StoryFrame, world: World) {
    this.frame = frame;
    this.servers = serversOf(world);
  }

  isDecision({ host, event }: TraceRecord): boolean {
    switch (event.type) {
      case 'RaftRoleChanged':
        return (
          event.isVoter &&
          event.role !== 'Unattached' &&
          this.seen.count(`${host} ${event.role} ${event.epoch}`) < (event.role === 'Prospective' ? LABELLED_ROUNDS : 1)
        );
      case 'MetadataRecordsCommitted':
      case 'MetadataLogTruncated':
      case 'MetadataSnapshotFetched':
      case 'ControllerActivated':
      case 'BrokerSessionExpired':
        return true;
      default:
        return false;
    }
  }

  takeEvent(record: TraceRecord): void {
    const { host, event } = record;
    if (event.type === 'RaftRoleChanged') this.seen.isEarly(`${host} ${event.role} ${event.epoch}`);
    this.history.takeEvent(record);
  }

  takeMessage(described: DescribedPacket, part: MessagePart, request: ClassifiedPart | null): ClassifiedPart {
    const asked = request === null ? null : controlMessageOf(request.part);
    const own = controlMessageOf(part);
    const message = own.type === 'voted' && asked?.type === 'vote' ? { ...own, isPreVote: asked.isPreVote } : own;
    const isOfUser =
      this.isAfterCause(described.sentUs) && COMMANDS[this.frame.cause?.type ?? 'start'].target === 'admin';
    this.history.takeMessage(described, message, { asked, isOfUser });
    return { part: controlPart(message), prominence: this.prominenceOf(described, message, request?.prominence) };
  }

  private prominenceOf(described: DescribedPacket, message: ControlMessage, ofRequest?: Prominence): Prominence {
    const { client, server, api, isResponse, sentUs } = described;
    const isController = quorumIdOf(this.servers, client) !== null;
    // The brokers share one link, on which one label stands for them all.
    const asker = isController ? client : 'broker';
    const once = (name: string, limit = 1): Prominence =>
      this.isAfterCause(sentUs) && this.seen.isEarly(`${message.type} ${name}`, limit) ? 'labelled' : 'quiet';
    switch (message.type) {
      case 'vote':
        return once(`${client} ${server} ${message.epoch} ${message.isPreVote}`, LABELLED_ROUNDS);
      case 'voted':
      case 'changed':
      case 'snapshot':
        return ofRequest ?? 'quiet';
      case 'beginEpoch':
      case 'endEpoch':
        return once(`${server} ${message.epoch}`);
      case 'fetch':
        return this.acknowledging.delete(client) ? 'labelled' : 'quiet';
      case 'fetched':
        if (message.record === 'NoOpRecord') return 'quiet';
        if (isController) this.acknowledging.add(client);
        this.uncommittedEnds.set(client, message.end);
        return once(`${asker} ${message.from} ${message.end}`);
      case 'highWatermark':
        if (message.offset < (this.uncommittedEnds.get(client) ?? Infinity)) return 'quiet';
        this.uncommittedEnds.delete(client);
        return once(`${asker} ${message.offset}`);
      case 'diverged':
        if (isController) this.acknowledging.add(client);
        return 'labelled';
      case 'redirect':
        return message.leaderId < 0 || !this.history.isElectedEpoch(message.epoch)
          ? 'quiet'
          : once(`${asker} ${message.epoch}`);
      case 'needsSnapshot':
      case 'fetchSnapshot':
        return once(client);
      case 'change':
        return once(message.api, LABELLED_ROUNDS);
      default:
        return isResponse ? 'quiet' : once(`${api} ${client}`);
    }
  }

  private isAfterCause(atUs: InstantUs): boolean {
    return atUs >= (this.frame.cause?.atUs ?? 0);
  }
}
