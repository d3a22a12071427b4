import type { Configs } from '../shared/client-configs.ts';
import type { ShareConsumerSpec } from './share-consumer-state.ts';

const MODE = 'share.acknowledgement.mode';

/**
 * Returns the configs with which the application creates its share consumer. The console tool always acknowledges
 * explicitly. An application that releases, rejects or renews records does so unless the scenario states the mode.
 */
export function shareConsumerConfigs(spec: ShareConsumerSpec): Configs {
  const { configs, failEvery = 0, poisonValue, onFailure, renewLocks } = spec;
  const callsAcknowledge = failEvery > 0 || poisonValue !== undefined || onFailure !== undefined || renewLocks === true;
  const isExplicit = spec.console !== undefined || (callsAcknowledge && configs[MODE] === undefined);
  return isExplicit ? { ...configs, [MODE]: 'explicit' } : configs;
}

/**
 * Returns when acknowledgments leave the application.
 * - `implicit`: the next poll() accepts all records of the last one, and sends that with its fetch.
 * - `withFetch`: the console tool acknowledges each record, and the next poll() sends that with its fetch.
 * - `commitAsync`: the application acknowledges each record and calls commitAsync(), which sends ShareAcknowledge.
 */
export function acknowledgementStyle(spec: ShareConsumerSpec): 'implicit' | 'withFetch' | 'commitAsync' {
  if (spec.console !== undefined) return 'withFetch';
  return shareConsumerConfigs(spec)[MODE]?.trim().toLowerCase() === 'explicit' ? 'commitAsync' : 'implicit';
}
