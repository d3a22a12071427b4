import { describe, expect, test } from 'vitest';
import type { MessageView } from '../../projection/view.ts';
import { awaitedMessage } from './awaited-message.ts';

const ADMINS = [{ host: 'admin', name: 'admin', process: 'running' }] as const;

function message(change: Partial<MessageView>): MessageView {
  return {
    id: 1,
    kind: 'control',
    from: 'admin',
    to: 'b1',
    sentUs: 0,
    arrivesUs: 1000,
    label: '',
    api: 'CreateTopics',
    answer: false,
    held: false,
    sizeBytes: 40,
    ...change,
  };
}

describe('the message that a dialog waits for', () => {
  test("selects the admin client's in-flight message and ignores others", () => {
    const mine = message({ id: 2 });
    expect(
      awaitedMessage({
        admins: ADMINS,
        messages: [message({ id: 1, from: 'producer-1' }), mine, message({ id: 3, from: 'b1', to: 'b2' })],
      }),
    ).toBe(mine);
    expect(awaitedMessage({ admins: ADMINS, messages: [message({ from: 'producer-1' })] })).toBeNull();
  });

  test('prefers a message that is held by a cut network link', () => {
    const held = message({ id: 2, held: true });
    expect(awaitedMessage({ admins: ADMINS, messages: [held, message({ id: 3, to: 'b2' })] })).toBe(held);
  });
});
