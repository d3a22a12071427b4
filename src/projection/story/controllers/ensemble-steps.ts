import type { InstantUs, Zxid } from '../../../engine/kernel/units.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { ControlMessage, ZnodeOperation } from '../../quorum/control-message.ts';
import type { PartitionKey } from '../../view.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { ClassifiedPart, MessagePart } from '../message-part.ts';
import type { StoryFrame } from '../story-frame.ts';
import type { StepDetector } from '../story-rules.ts';
import { controlMessageOf, controlPart, Repetitions } from './control-part.ts';
import { EnsembleHistory } from './ensemble-history.ts';

/** A call with more operations than ZooKeeper's client has in flight at once takes several round trips. */
const LONG_CALL = 10;
/** A broker may retry or continue for a long time, so only its first calls of each kind are labelled. */
const LABELLED_CALLS = 3;
/** Only the writes below these paths are labelled. The others prepare the tree when a broker starts. */
const WRITTEN_PATHS = /^\/(brokers\/topics|config\/(topics|brokers)|admin\/delete_topics)\//;

/** Labels the watches, the race for `/controller`, the controller's work, and one write's way through the ensemble. */
export class EnsembleSteps implements StepDetector {
  readonly history = new EnsembleHistory();
  private readonly frame: StoryFrame;
  private readonly focus: PartitionKey;
  private readonly seen = new Repetitions();
  /** When the first operation of each recent long call was sent. */
  private readonly callStartsUs = new Map<string, InstantUs>();
  private followedZxid: Zxid | null = null;

  constructor(frame: StoryFrame, focus: PartitionKey) {
    this.frame = frame;
    this.focus = focus;
  }

  isDecision({ event }: TraceRecord): boolean {
    switch (event.type) {
      case 'ZooKeeperSessionClosed':
        return event.ephemerals.length > 0 && this.seen.count(event.sessionId) === 0;
      case 'LeaderElected':
        return `${event.topic}-${event.partition}` === this.focus;
      case 'ZooKeeperSessionExpiring':
      case 'ZooKeeperLeaderEstablished':
      case 'ZooKeeperQuorumLost':
      case 'ControllerElected':
      case 'ControllerResigned':
        return true;
      default:
        return false;
    }
  }

  takeEvent(record: TraceRecord): void {
    const { event } = record;
    // Every server reports the end of a session.
    if (event.type !== 'ZooKeeperSessionClosed' || this.seen.isEarly(event.sessionId)) this.history.takeEvent(record);
  }

  takeMessage(described: DescribedPacket, part: MessagePart, request: ClassifiedPart | null): ClassifiedPart {
    const { client, sentUs } = described;
    const message = controlMessageOf(part);
    this.history.takeMessage(described, message);
    if (sentUs < (this.frame.cause?.atUs ?? 0)) return { part, prominence: 'quiet' };
    if (message.type === 'result' && message.operation.index === message.operation.count - 1) {
      const sinceUs = this.callStartsUs.get(`${client} ${message.operation.tag}`);
      if (sinceUs !== undefined) return { part: controlPart(message, sinceUs), prominence: 'labelled' };
    }
    return { part, prominence: this.isLabelled(described, message, request) ? 'labelled' : 'quiet' };
  }

  private isLabelled(described: DescribedPacket, message: ControlMessage, request: ClassifiedPart | null): boolean {
    const { client, server, api, isResponse } = described;
    const { seen } = this;
    switch (message.type) {
      case 'watch':
        return message.path === '/controller'
          ? message.event === 'deleted'
          : /^\/brokers\/(ids|topics)$/.test(message.path);
      case 'operation':
        return this.isLabelledOperation(described, message.operation);
      case 'result':
        return (
          message.operation.purpose === 'claim' || (message.outcome === 'fenced' && seen.isEarly(`fenced ${client}`))
        );
      case 'sessionExpired':
        return true;
      case 'proposal':
        this.followedZxid ??= message.zxid;
        return message.zxid === this.followedZxid && seen.isEarly(`proposal ${server}`);
      case 'ack':
        return message.zxid === this.followedZxid && seen.isEarly(`ack ${server}`);
      case 'instruction':
        if (message.isStale) return seen.isEarly(`stale ${client} ${server}`);
        return api === 'LeaderAndIsr' && this.isNewInstruction(server, message);
      case 'staleEpoch':
        return seen.isEarly(`rejected ${client} ${server}`);
      case 'named':
        if (api !== 'AlterPartition' && api !== 'ControlledShutdown') return false;
        return isResponse ? request?.prominence === 'labelled' : seen.isEarly(`${api} ${client}`);
      default:
        return false;
    }
  }

  /** A request without the partition in focus is labelled only if the broker has had no other. */
  private isNewInstruction(server: string, { state }: Extract<ControlMessage, { type: 'instruction' }>): boolean {
    const isFirst = this.seen.isEarly(`LeaderAndIsr ${server}`);
    return state === null ? isFirst : this.seen.isEarly(`${server} ${state.leader} ${state.isr.join()}`);
  }

  private isLabelledOperation({ client, sentUs }: DescribedPacket, operation: ZnodeOperation): boolean {
    const { purpose, path, isOfController, tag, index, count, isShown } = operation;
    const isTelling =
      purpose === 'read' ? isOfController && path === '/brokers/ids' : purpose !== 'write' || WRITTEN_PATHS.test(path);
    if (!isTelling || this.seen.count(`${purpose} ${client}`) >= LABELLED_CALLS) return false;
    if (index === 0 && count > LONG_CALL) this.callStartsUs.set(`${client} ${tag}`, sentUs);
    return isShown && this.seen.isEarly(`${purpose} ${client}`, LABELLED_CALLS);
  }
}
