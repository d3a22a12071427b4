import { describe, expect, test } from 'vitest';
import { validateProgramConfigs } from './validate-config.ts';

describe('startup config validation', () => {
  test.each([
    [
      'broker',
      'num.partitions',
      'many',
      'Invalid value many for configuration num.partitions: Not a number of type INT',
    ],
    ['broker', 'num.partitions', '0', 'Invalid value 0 for configuration num.partitions: Value must be at least 1'],
    [
      'broker',
      'log.segment.bytes',
      '3',
      'Invalid value 3 for configuration log.segment.bytes: Value must be at least 14',
    ],
    [
      'broker',
      'unclean.leader.election.enable',
      'maybe',
      'Invalid value maybe for configuration unclean.leader.election.enable: Expected value to be either true or false',
    ],
    [
      'broker',
      'replica.lag.time.max.ms',
      '1',
      'requirement failed: replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms to prevent frequent changes in ISR',
    ],
    [
      'broker',
      'log.dirs',
      ' , ',
      'requirement failed: At least one log directory must be defined via log.dirs or log.dir.',
    ],
    ['broker', 'log.dirs', '/a, /b,/a/', 'Duplicate log directory found: /a, /b, /a'],
    ['producer', 'acks', '7', 'Invalid value 7 for configuration acks: String must be one of: all, -1, 0, 1'],
    ['producer', 'linger.ms', '-1', 'Invalid value -1 for configuration linger.ms: Value must be at least 0'],
    [
      'producer',
      'compression.type',
      'zip',
      'Invalid value zip for configuration compression.type: String must be one of: none, gzip, snappy, lz4, zstd',
    ],
    [
      'producer',
      'compression.gzip.level',
      '0',
      'Invalid value 0 for configuration compression.gzip.level: Value must be between 1 and 9 or equal to -1',
    ],
    [
      'consumer',
      'auto.offset.reset',
      'newest',
      'Invalid value newest for configuration auto.offset.reset: String must be one of: latest, earliest, none',
    ],
    ['consumer', 'heartbeat.interval.ms', '45000', 'Heartbeat must be set lower than the session timeout'],
    [
      'consumer',
      'max.poll.records',
      '0',
      'Invalid value 0 for configuration max.poll.records: Value must be at least 1',
    ],
  ] as const)('%s: %s=%s', (program, name, text, reason) => {
    expect(validateProgramConfigs(program, { [name]: text })?.reason).toBe(reason);
  });

  test('rejects a broker identity setting in the shared configs', () => {
    expect(validateProgramConfigs('broker', { 'broker.id': '9' })?.reason).toBe(
      'broker.id is set for each broker and cannot be set for all brokers',
    );
  });

  test('accepts valid values and unknown names', () => {
    expect(
      validateProgramConfigs('broker', {
        'replica.lag.time.max.ms': '600',
        'replica.fetch.wait.max.ms': '500',
        'log.retention.hours': '1',
        'my.own.config': 'x',
      }),
    ).toBeNull();
    expect(
      validateProgramConfigs('producer', {
        acks: '-1',
        'compression.type': 'zstd',
        'compression.zstd.level': '-7',
        retries: '0',
      }),
    ).toBeNull();
    expect(validateProgramConfigs('consumer', { 'isolation.level': 'read_uncommitted' })).toBeNull();
  });

  test('rejects an election timeout of 0', () => {
    const name = 'controller.quorum.election.timeout.ms';
    expect(validateProgramConfigs('broker', { [name]: '0' }, {}, '4.4')?.name).toBe(name);
  });

  test('validates a broker config together with the underlying configs', () => {
    expect(
      validateProgramConfigs('broker', { 'replica.lag.time.max.ms': '1000' }, { 'replica.fetch.wait.max.ms': '1500' })
        ?.name,
    ).toBe('replica.fetch.wait.max.ms');
  });
});

test.each([
  [{ 'auto.offset.reset': 'by_duration:PT5M' }, undefined],
  [{ 'auto.offset.reset': 'by_duration:5' }, 'auto.offset.reset'],
  [{ 'group.protocol': 'consumer', 'session.timeout.ms': '9000' }, 'session.timeout.ms'],
  [{ 'group.remote.assignor': 'range' }, 'group.remote.assignor'],
])('a Kafka 4.4 consumer with %o has the invalid config %s', (configs, name) => {
  expect(validateProgramConfigs('consumer', configs, {}, '4.4')?.name).toBe(name);
});
