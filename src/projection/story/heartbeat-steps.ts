import type { HostName } from '../../engine/kernel/units.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { Prominence } from './message-part.ts';
import type { MessageLink } from './story-view.ts';

/** The heartbeats of this many live machines are labelled, for contrast with the silent one. */
const LABELLED_HEARTBEATS = 2;

/** Shows heartbeats only from the time when a machine falls silent until its session expires. */
export class HeartbeatSteps {
  private state: { readonly name: 'routine' } | { readonly name: 'awaitingExpiry'; readonly link: MessageLink } = {
    name: 'routine',
  };
  private readonly labelledSenders = new Set<HostName>();

  takeSilence(link: 'session' | 'coordinator'): void {
    this.state = { name: 'awaitingExpiry', link };
  }

  takeExpiry(): void {
    this.state = { name: 'routine' };
  }

  take({ client, isResponse }: DescribedPacket, link: MessageLink): Prominence {
    const { state, labelledSenders } = this;
    if (state.name === 'routine' || state.link !== link) return 'hidden';
    if (isResponse || labelledSenders.has(client) || labelledSenders.size >= LABELLED_HEARTBEATS) return 'quiet';
    labelledSenders.add(client);
    return 'labelled';
  }
}
