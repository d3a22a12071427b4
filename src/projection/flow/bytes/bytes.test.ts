import { describe, expect, test } from 'vitest';
import { NO_CODECS } from '../../../engine/kernel/codecs.ts';
import type { WireMessage } from '../../../engine/protocol/wire.ts';
import { killTheLeader } from '../../../scenario/built-in/kill-the-leader.ts';
import { playReplayableRun } from '../../../testing/replayable-run.ts';
import type { FileSpan } from '../../files/span.ts';
import { FlowRecording } from '../recording.ts';
import { encodeWithSpans } from '../open-message.ts';

/** Collects one message of each kind from a run that covers cluster startup and a leader failure. */
function messagesOfEachKind(): ReadonlyMap<string, WireMessage> {
  const recording = new FlowRecording(playReplayableRun(killTheLeader, { keptMs: 0, untilMs: 50_000 }), 0);
  recording.extend(50_000_000);
  const kinds = new Map<string, WireMessage>();
  for (const { message } of recording.sent) {
    const isKafka = message.kind === 'request' || message.kind === 'response';
    const kind = isKafka
      ? `${message.api} ${message.kind}`
      : message.kind === 'zkRequest'
        ? `zkRequest ${message.operation.op}`
        : message.kind;
    const known = kinds.get(kind);
    if (known === undefined || message.sizeBytes > known.sizeBytes) kinds.set(kind, message);
  }
  return kinds;
}

/** Returns the leaf spans in order. */
function leavesOf(spans: readonly FileSpan[]): readonly FileSpan[] {
  return spans.flatMap((span) =>
    span.children.length === 0 || span.decompressed === true ? [span] : leavesOf(span.children),
  );
}

function valueOf(spans: readonly FileSpan[], name: string): string | undefined {
  return leavesOf(spans).flatMap((span) =>
    span.field === 'messageField' && span.value.name === name ? [span.value.text] : [],
  )[0];
}

describe('an encoded message', () => {
  const kinds = messagesOfEachKind();

  test('has its declared size and one span for every byte, for each kind of message in a run', () => {
    expect(kinds.size).toBeGreaterThan(40);
    for (const [kind, message] of kinds) {
      const { bytes, spans } = encodeWithSpans(message, NO_CODECS);
      expect([kind, bytes.length]).toEqual([kind, message.sizeBytes]);
      let at = 0;
      for (const leaf of leavesOf(spans)) {
        expect([kind, leaf.field, leaf.from]).toEqual([kind, leaf.field, at]);
        at = leaf.to;
      }
      expect([kind, at]).toEqual([kind, bytes.length]);
    }
  });

  test("has spans whose values match the message's fields", () => {
    const message = kinds.get('LeaderAndIsr request');
    if (message?.kind !== 'request' || message.api !== 'LeaderAndIsr') throw new Error('a LeaderAndIsr');
    const { spans } = encodeWithSpans(message, NO_CODECS);
    const state = message.body.topicStates[0]?.partitionStates[0];
    expect(valueOf(spans, 'RequestApiKey')).toBe('4, LeaderAndIsr');
    expect(valueOf(spans, 'CorrelationId')).toBe(String(message.correlationId));
    expect(valueOf(spans, 'LeaderEpoch')).toBe(String(state?.leaderEpoch));
    expect(valueOf(spans, 'Isr')).toBe(`[${state?.isr.join(', ') ?? ''}]`);
  });

  test('has spans for the records inside its batches', () => {
    const message = kinds.get('Produce request');
    if (message === undefined) throw new Error('a Produce');
    const { spans } = encodeWithSpans(message, NO_CODECS);
    const read = leavesOf(spans).filter((span) => span.field === 'value');
    expect(read.length).toBeGreaterThan(0);
    const whole = valueOf(spans, 'Length');
    expect(Number(whole)).toBe(message.sizeBytes - 4);
  });
});
