import { emptyMap } from '../../kernel/persistent-map.ts';
import type { ProcessStart } from '../../kernel/system.ts';
import type { InstantUs } from '../../kernel/units.ts';
import { newNetworkClient } from '../../network-client/network-client.ts';
import { metadataConfig, networkConfig, changedDefaults } from '../shared/client-configs.ts';
import { newMetadata } from '../shared/metadata.ts';
import { NOTHING_COMPRESSED } from './compression.ts';
import { settingsOf } from './producer-settings.ts';
import type { ProducerConfig, ProducerState } from './producer-state.ts';
import { NO_SEND_TIMES } from './send-times.ts';
import { newTransactionManager } from './transaction-manager.ts';
import { FEATURES } from '../../protocol/features.ts';

/** Owner of the producer's connections and timers. */
export const OWNER = 'producer';

/** Creates the initial state of a KafkaProducer. */
export function newProducer(
  { config, incarnation }: Pick<ProcessStart<ProducerConfig>, 'config' | 'incarnation'>,
  nowUs: InstantUs,
): ProducerState {
  const { release, transactionVersion } = config.features ?? FEATURES;
  const settings = settingsOf({ ...changedDefaults('producer', release), ...config.configs });
  return {
    config,
    settings,
    net: newNetworkClient(
      networkConfig(
        config.configs,
        { owner: OWNER, clientId: config.clientId, maxInFlight: settings.maxInFlight },
        config.features,
      ),
    ),
    // A producer always allows automatic topic creation. Only the brokers can disable it.
    metadata: newMetadata(
      { ...metadataConfig(config), allowAutoTopicCreation: true },
      config.workload.topic === '' ? [] : [config.workload.topic],
    ),
    queues: emptyMap(),
    requests: emptyMap(),
    muted: [],
    blocked: [],
    sendTimes: NO_SEND_TIMES,
    deferredCalls: [],
    sticky: emptyMap(),
    turns: emptyMap(),
    unreadySinceUs: emptyMap(),
    drainFrom: null,
    transactionManager: settings.idempotence ? newTransactionManager(settings, transactionVersion) : null,
    nextBatchId: 1,
    usedBytes: 0,
    generated: 0,
    linesSince: 0,
    workloadSinceUs: nowUs,
    inTransaction: { count: 0, recordCount: 0 },
    successor: null,
    grid: null,
    heldUpDueUs: null,
    skipped: 0,
    incarnation,
    acknowledged: 0,
    failed: 0,
    compressionRatios: emptyMap(),
    compressed: NOTHING_COMPRESSED,
    lastDrained: [],
    lastPlacement: null,
    lastReplacement: null,
  };
}
