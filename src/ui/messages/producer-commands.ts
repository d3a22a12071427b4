import type { Command } from '../../engine/world/command.ts';
import type { SampleRecords } from '../../projection/focus/lanes-view.ts';

export const ACKS_VALUES = ['all', '1', '0'] as const;

/** Idempotence requires acks=all, so it is turned off for the other values and returns to its default with `all`. */
export function setAcks(client: string, acks: (typeof ACKS_VALUES)[number]): Command {
  return { type: 'alterProducer', client, configs: { acks, 'enable.idempotence': acks === 'all' ? null : 'false' } };
}

export function setIdempotence(client: string, isEnabled: boolean): Command {
  return {
    type: 'alterProducer',
    client,
    configs: { 'enable.idempotence': String(isEnabled), ...(isEnabled ? { acks: 'all' } : {}) },
  };
}

export function toggleSamples({ host, isPaused, recordsPerSecond }: SampleRecords): Command {
  return { type: 'alterProducer', client: host, workload: { recordsPerSecond: isPaused ? recordsPerSecond : 0 } };
}
