import { describe, expect, test } from 'vitest';
import { EMPTY_VIEW, type ConfigsView } from '../view.ts';
import { alterCommand, otherLines, parseLines, valueWithoutOverride } from './topic-settings.ts';

describe('the topic settings form', () => {
  test('sends only the configs that were added, changed or removed', () => {
    const before = { 'retention.ms': '1000', 'segment.bytes': '2048', 'flush.ms': '5' };
    expect(
      alterCommand('orders', before, {
        'retention.ms': '1000',
        'segment.bytes': '4096',
        'cleanup.policy': 'compact',
        'min.insync.replicas': '',
      }),
    ).toEqual({
      type: 'alterConfig',
      topic: 'orders',
      set: { 'segment.bytes': '4096', 'cleanup.policy': 'compact' },
      remove: ['flush.ms'],
    });
    expect(alterCommand('orders', before, before)).toBeNull();
    expect(alterCommand('orders', {}, { 'retention.ms': '' })).toBeNull();
  });

  test('parses name=value lines, and passes a name without a value to Kafka for validation', () => {
    expect(parseLines(' flush.ms = 5\n\nno.such\na=b=c')).toEqual({ 'flush.ms': '5', 'no.such': '', a: 'b=c' });
    expect(alterCommand('orders', {}, parseLines('no.such'))).toEqual({
      type: 'alterConfig',
      topic: 'orders',
      set: { 'no.such': '' },
    });
    expect(otherLines({ 'retention.ms': '1', 'flush.ms': '5', 'max.message.bytes': '100' })).toBe(
      'flush.ms=5\nmax.message.bytes=100',
    );
  });

  test("shows the broker's value or Kafka's default for a config without an override", () => {
    const of = (staticConfigs: Readonly<Record<string, string>>): ConfigsView => ({
      ...EMPTY_VIEW.configs,
      brokers: [
        {
          brokerId: 1,
          sources: {
            staticConfigs,
            dynamicDefaultConfigs: { 'segment.bytes': '7' },
            dynamicBrokerConfigs: { 'log.segment.bytes': '9' },
          },
        },
      ],
    });
    expect(valueWithoutOverride('retention.ms', of({ 'log.retention.minutes': '2' }))).toBe('120000');
    expect(valueWithoutOverride('compression.type', of({}))).toBe('producer');
    expect(valueWithoutOverride('segment.bytes', of({}))).toBe('1073741824');
    expect(valueWithoutOverride('segment.bytes', EMPTY_VIEW.configs)).toBe('1073741824');
  });
});
