import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessageContent } from './story-view.ts';

type PartitionState = Extract<MessageContent, { kind: 'partitionState' }>;

/** A decision of a controller, and the brokers that it has been sent to. */
interface Decision {
  readonly controller: HostName;
  readonly sentTo: Set<HostName>;
}

/** Finds the messages between brokers and the control plane that carry a decision or start a session. */
export class ControlSteps {
  private readonly focus: PartitionKey;
  /** The latest decision about the partition in focus. */
  private latest: (Decision & { readonly state: PartitionState }) | null = null;
  /** The elections in the rows of Cluster, by `KEY LEADER_EPOCH`. */
  private readonly rowElections = new Map<string, Decision & { readonly key: PartitionKey }>();
  /** The latest LeaderAndIsr request whose label counts its elections, so that it needs no other. */
  private counted: DescribedPacket | null = null;
  private readonly sentStates: (Pick<DescribedPacket, 'api' | 'server'> & { readonly state: PartitionState })[] = [];
  /** The other APIs that each machine has used. */
  private readonly usedApis = new Map<HostName, readonly string[]>();

  constructor(focus: PartitionKey) {
    this.focus = focus;
  }

  takeRowElection(controller: HostName, event: Extract<TraceEvent, { type: 'LeaderElected' }>): void {
    const key = `${event.topic}-${event.partition}`;
    if (event.leader >= 0) this.rowElections.set(`${key} ${event.leaderEpoch}`, { key, controller, sentTo: new Set() });
  }

  takeDecision(controller: HostName, event: Extract<TraceEvent, { type: 'LeaderElected' | 'IsrChanged' }>): void {
    const { topic, partition, leader, isr } = event;
    // A leader that asked for the change has it in the response to AlterPartition.
    const isRequested = event.type === 'IsrChanged' && event.by === 'leader';
    if (`${topic}-${partition}` !== this.focus || isRequested) return;
    const replacesUnsentElection = this.latest?.sentTo.size === 0 && this.latest.state.isNewLeader;
    const isNewLeader = event.type === 'LeaderElected' || replacesUnsentElection;
    const state = { link: 'controller', kind: 'partitionState', leader, isr, isNewLeader } as const;
    this.latest = { controller, state, sentTo: new Set() };
  }

  /** Returns what a message changes, or null if it is routine. `elected` is the winner of the latest election. */
  take(message: DescribedPacket, content: MessageContent, elected: BrokerId | null): MessageContent | null {
    if (content.kind === 'partitionState') return this.takeState(message, content, elected);
    if (content.kind === 'newLeaders') {
      const leaders = this.takeElections(message.server, content.elections);
      if (leaders !== null) this.counted = message;
      return leaders;
    }
    if (message.api === 'Fetch') return message.isResponse ? this.takeFetchedMetadata(message) : null;
    const used = this.usedApis.get(message.client) ?? [];
    if (message.isResponse || used.includes(message.api)) return null;
    this.usedApis.set(message.client, [...used, message.api]);
    return content;
  }

  private takeState(message: DescribedPacket, state: PartitionState, elected: BrokerId | null): PartitionState | null {
    const { api, server } = message;
    const isRepeated = this.sentStates.some(
      (sent) =>
        sent.api === api &&
        sent.server === server &&
        sent.state.leader === state.leader &&
        sent.state.isr.join() === state.isr.join(),
    );
    if (!isRepeated) this.sentStates.push({ api, server, state });
    if (api === 'AlterPartition') return state;
    if (api !== 'LeaderAndIsr') return isRepeated ? null : state;
    return isRepeated || this.counted === message ? null : { ...state, isNewLeader: elected === state.leader };
  }

  /** A decision is traced when it is committed, so the next response brings the high watermark that applies it. */
  private takeFetchedMetadata({ client: broker, server }: DescribedPacket): MessageContent | null {
    const { latest, rowElections } = this;
    const decided = [...rowElections].flatMap(([name, { controller }]) => (controller === server ? [name] : []));
    const leaders = this.takeElections(broker, decided);
    if (latest?.controller !== server || latest.sentTo.has(broker)) return leaders;
    latest.sentTo.add(broker);
    return leaders ?? latest.state;
  }

  /** Returns the elections that are new to a broker, unless the selected row's own label says as much. */
  private takeElections(broker: HostName, names: readonly string[]): MessageContent | null {
    const unsent = names.flatMap((name) => {
      const election = this.rowElections.get(name);
      return election === undefined || election.sentTo.has(broker) ? [] : [{ name, ...election }];
    });
    for (const { sentTo } of unsent) sentTo.add(broker);
    if (unsent.every(({ key }) => key === this.focus)) return null;
    return { link: 'controller', kind: 'newLeaders', elections: unsent.map(({ name }) => name) };
  }
}
