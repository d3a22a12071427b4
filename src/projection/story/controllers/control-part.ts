import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import type { MessagePart } from '../message-part.ts';

export function controlPart(message: ControlMessage, sinceUs?: InstantUs): MessagePart {
  const content = { link: 'controller', kind: 'controlPlane', message } as const;
  return { key: null, error: null, content: sinceUs === undefined ? content : { ...content, sinceUs } };
}

export function controlMessageOf({ content }: Pick<MessagePart, 'content'>): ControlMessage {
  return content.kind === 'controlPlane' ? content.message : { type: 'named' };
}

/** Counts what has been seen in a story, so that something that repeats is a step only at first. */
export class Repetitions {
  private readonly counts = new Map<string, number>();

  /** Counts one more of the named thing, and returns whether it is among the first `limit`. */
  isEarly(name: string, limit = 1): boolean {
    const count = this.count(name) + 1;
    this.counts.set(name, count);
    return count <= limit;
  }

  count(name: string): number {
    return this.counts.get(name) ?? 0;
  }
}
