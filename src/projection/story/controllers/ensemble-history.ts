import type { BrokerId, HostName, InstantUs } from '../../../engine/kernel/units.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { ControlMessage, ZnodeOperation } from '../../quorum/control-message.ts';
import type { ControllerTask, EnsembleView } from '../../quorum/ensemble-view.ts';
import type { DescribedPacket } from '../describe-packet.ts';

/** What a controller has done since a watch or its election gave it work. */
export interface TaskHistory extends Pick<ControllerTask, 'trigger' | 'sinceUs'> {
  /** The size of its first call that reads znodes' data. */
  dataReadCount?: number;
  writeCount: number;
  leaderCount: number;
  /** Whether it has sent LeaderAndIsr to another broker, or written a state that it sends to its own. */
  hasSent: boolean;
  /** The brokers whose failure it has handled. */
  failedIds: readonly BrokerId[];
  /** Whether the controller has gone on to another event, such as a leader's request to change an ISR. */
  isOver: boolean;
}

export interface FiredWatch {
  readonly client: HostName;
  readonly path: string;
  readonly sentUs: InstantUs;
}

/** What has happened in a story that the state of ZooKeeper and the brokers no longer shows. */
export class EnsembleHistory {
  readonly deletions = new Map<string, EnsembleView['deletions'][number]>();
  readonly firedWatches: FiredWatch[] = [];
  /** The latest task of each controller, if it began in this story. */
  readonly tasks = new Map<HostName, TaskHistory>();

  takeEvent({ id: { atUs }, host, event }: TraceRecord): void {
    if (event.type === 'ZooKeeperSessionClosed')
      for (const path of event.ephemerals) this.deletions.set(path, { path, atUs, hasExpired: event.expired });
    if (event.type === 'ControllerElected') this.tasks.set(host, newTask('elected', atUs));
    const task = this.tasks.get(host);
    if (task === undefined) return;
    if (event.type === 'BrokerFailureHandled') task.failedIds = event.brokerIds;
    if (event.type !== 'LeaderElected' && (event.type !== 'IsrChanged' || event.by !== 'controller')) return;
    // The steps would otherwise take credit for other work, such as a controlled shutdown.
    if (task.isOver) this.tasks.delete(host);
    task.writeCount++;
    task.hasSent ||= event.replicas.some((id) => brokerHost(id) === host);
    if (event.type === 'LeaderElected' && event.leader >= 0) task.leaderCount++;
  }

  takeMessage({ client, api, sentUs }: DescribedPacket, message: ControlMessage): void {
    const task = this.tasks.get(client);
    if (message.type === 'instruction' && api === 'LeaderAndIsr' && task !== undefined) task.hasSent = true;
    if (message.type === 'watch') this.firedWatches.push({ client, path: message.path, sentUs });
    if (message.type === 'operation') this.takeOperation(client, message.operation, sentUs);
  }

  /** A controller processes one event at a time, so what it does belongs to the event of its latest call. */
  private takeOperation(
    host: HostName,
    { isOfController, task: trigger, op, count }: ZnodeOperation,
    sentUs: InstantUs,
  ): void {
    const task = this.tasks.get(host);
    if (!isOfController) return;
    if (op === 'getChildren' && trigger !== null && trigger !== 'elected')
      this.tasks.set(host, newTask(trigger, sentUs));
    else if (task !== undefined && task.trigger !== trigger) task.isOver = true;
    else if (task !== undefined && op === 'getData') task.dataReadCount ??= count;
  }
}

function newTask(trigger: ControllerTask['trigger'], sinceUs: InstantUs): TaskHistory {
  return { trigger, sinceUs, writeCount: 0, leaderCount: 0, hasSent: false, failedIds: [], isOver: false };
}
