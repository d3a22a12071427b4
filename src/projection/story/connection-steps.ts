import { share } from '../share.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessagePart, Prominence } from './message-part.ts';

type Step = Pick<DescribedPacket, 'client' | 'api' | 'isResponse'> & Pick<MessagePart, 'content' | 'error'>;

/** In a container network, labels a client's first request of each kind, and each response that tells it something new. */
export class ConnectionSteps {
  private readonly labelled: Step[] = [];

  take({ client, api, isResponse }: DescribedPacket, { content, error }: MessagePart): Prominence {
    const step = { client, api, isResponse, content, error };
    if (!this.isNew(step)) return 'quiet';
    this.labelled.push(step);
    return 'labelled';
  }

  private isNew(step: Step): boolean {
    const earlier = this.labelled.filter(({ client, api }) => client === step.client && api === step.api);
    const isHandshake = step.api === 'ApiVersions' && step.error === null;
    // A response to a request from before the story explains nothing.
    if (step.isResponse && (earlier.length === 0 || isHandshake)) return false;
    return !earlier.some((other) => share(other, step) === other);
  }
}
