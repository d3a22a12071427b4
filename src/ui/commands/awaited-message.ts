import type { MessageView, View } from '../../projection/view.ts';

export type AwaitedMessage = Pick<MessageView, 'api' | 'from' | 'to' | 'answer' | 'held'>;

/** Returns the message that an admin command is waiting for: one held by a cut network link, or else the latest. */
export function awaitedMessage(view: Pick<View, 'admins' | 'messages'>): MessageView | null {
  let awaited: MessageView | null = null;
  for (const message of view.messages) {
    if (!view.admins.some((admin) => admin.host === message.from || admin.host === message.to)) continue;
    if (message.held) return message;
    awaited = message;
  }
  return awaited;
}
