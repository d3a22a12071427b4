import type { HostName, InstantUs } from '../../../engine/kernel/units.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import type { ControllerTask, EnsembleView } from '../../quorum/ensemble-view.ts';
import type { DescribedPacket } from '../describe-packet.ts';

/** What a controller has done since a watch or its election gave it work. */
export interface TaskHistory extends Pick<ControllerTask, 'trigger' | 'sinceUs'> {
  writeCount: number;
  leaderCount: number;
  hasSent: boolean;
}

export interface FiredWatch {
  readonly client: HostName;
  readonly path: string;
  readonly sentUs: InstantUs;
}

const TRIGGERS: Readonly<Record<string, ControllerTask['trigger']>> = {
  '/brokers/ids': 'brokers',
  '/brokers/topics': 'topics',
};

/** What has happened in a story that the state of ZooKeeper and the brokers no longer shows. */
export class EnsembleHistory {
  readonly deletions = new Map<string, EnsembleView['deletions'][number]>();
  readonly firedWatches: FiredWatch[] = [];
  private readonly tasks = new Map<HostName, TaskHistory[]>();

  takeEvent({ id: { atUs }, host, event }: TraceRecord): void {
    if (event.type === 'ZooKeeperSessionClosed')
      for (const path of event.ephemerals) this.deletions.set(path, { path, atUs, hasExpired: event.expired });
    if (event.type === 'ControllerElected') this.tasks.set(host, [newTask('elected', atUs)]);
    const task = this.taskAt(host, atUs);
    if (task === undefined) return;
    if (event.type === 'LeaderElected' || (event.type === 'IsrChanged' && event.by === 'controller')) task.writeCount++;
    if (event.type === 'LeaderElected' && event.leader >= 0) task.leaderCount++;
  }

  takeMessage({ client, api, sentUs, packet }: DescribedPacket, message: ControlMessage): void {
    const task = this.taskAt(client, sentUs);
    if (message.type === 'instruction' && api === 'LeaderAndIsr' && task !== undefined) task.hasSent = true;
    if (message.type !== 'watch') return;
    this.firedWatches.push({ client, path: message.path, sentUs });
    const trigger = TRIGGERS[message.path];
    if (trigger !== undefined)
      this.tasks.set(client, [...(this.tasks.get(client) ?? []), newTask(trigger, packet.arrivesUs)]);
  }

  /** Returns the latest task that had reached a broker by a time, optionally only of one trigger. */
  taskAt(host: HostName, atUs: InstantUs, trigger?: ControllerTask['trigger']): TaskHistory | undefined {
    return this.tasks.get(host)?.findLast((task) => task.sinceUs <= atUs && task.trigger === (trigger ?? task.trigger));
  }
}

function newTask(trigger: ControllerTask['trigger'], sinceUs: InstantUs): TaskHistory {
  return { trigger, sinceUs, writeCount: 0, leaderCount: 0, hasSent: false };
}
