import { describe, expect, test } from 'vitest';
import { alterConfigs, BROKER_RESOURCE, TOPIC_RESOURCE, type ConfigContext, type Alteration } from './alter-configs.ts';

const [SET, DELETE, APPEND, SUBTRACT] = [0, 1, 2, 3] as const;
type Operation = readonly [string, number, string | null];

const CONTEXT: ConfigContext = {
  brokerId: 1,
  sources: {
    staticConfigs: { 'log.cleaner.max.compaction.lag.ms': '5000' },
    dynamicDefaultConfigs: {},
    dynamicBrokerConfigs: {},
  },
  knowsTopic: (topic) => topic === 'shop',
};

function on(resourceType: number, resourceName: string, ...operations: readonly Operation[]): Alteration {
  return {
    resourceType,
    resourceName,
    operations: operations.map(([name, operation, value]) => ({ name, operation, value })),
    replacesAll: false,
  };
}
const shop = (...operations: readonly Operation[]): Alteration => on(TOPIC_RESOURCE, 'shop', ...operations);

/**
 * Most error messages are compared with `goldens/configs/calls.jsonl`. These tests cover the cases that cannot be
 * recorded from a real cluster.
 */
describe('altering stored configs', () => {
  test('applies set, delete, append and subtract without mutating the stored configs', () => {
    const before = { 'retention.ms': '1000', 'min.insync.replicas': '2' };
    const operations = [
      ['segment.bytes', SET, '2048'],
      ['retention.ms', DELETE, null],
      ['cleanup.policy', APPEND, 'compact'],
    ] as const;
    expect(alterConfigs(shop(...operations), before, CONTEXT)).toEqual({
      ok: true,
      configs: { 'min.insync.replicas': '2', 'segment.bytes': '2048', 'cleanup.policy': 'delete,compact' },
    });
    expect(
      alterConfigs(shop(['cleanup.policy', SUBTRACT, 'delete']), { 'cleanup.policy': 'delete,compact' }, CONTEXT),
    ).toEqual({
      ok: true,
      configs: { 'cleanup.policy': 'compact' },
    });
    expect(before).toEqual({ 'retention.ms': '1000', 'min.insync.replicas': '2' });
  });

  test('AlterConfigs replaces all stored configs', () => {
    const all = { ...shop(['segment.bytes', SET, '2048']), replacesAll: true };
    expect(alterConfigs(all, { 'retention.ms': '1000' }, CONTEXT)).toEqual({
      ok: true,
      configs: { 'segment.bytes': '2048' },
    });
  });

  test('rejects a topic config that conflicts with a broker default', () => {
    expect(alterConfigs(shop(['min.compaction.lag.ms', SET, '6000']), {}, CONTEXT)).toMatchObject({
      error: 'INVALID_CONFIG',
      message: 'conflict topic config setting min.compaction.lag.ms (6000) > max.compaction.lag.ms (5000)',
    });
  });

  test('rejects a broker resource that does not name this broker', () => {
    const set: Operation = ['log.retention.ms', SET, '1000'];
    expect(alterConfigs(on(BROKER_RESOURCE, '2', set), {}, CONTEXT)).toMatchObject({
      error: 'INVALID_REQUEST',
      message: 'Unexpected broker id, expected 1, but received 2',
    });
    expect(alterConfigs(on(BROKER_RESOURCE, 'b1', set), {}, CONTEXT)).toMatchObject({
      message: 'Node id must be an integer, but it is: b1',
    });
    expect(alterConfigs(on(9, 'x', set), {}, CONTEXT)).toMatchObject({
      error: 'INVALID_REQUEST',
      message: 'Unknown resource type 9',
    });
    expect(alterConfigs(on(BROKER_RESOURCE, '1', ['log.retention.ms', 7, '1']), {}, CONTEXT)).toMatchObject({
      message: 'Unknown operations type 7',
    });
  });
});
