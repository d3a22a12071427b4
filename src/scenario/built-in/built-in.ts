import type { ClusterMode, Scenario } from '../../engine/world/scenario.ts';
import { replaceCues, type CuedScenario } from '../format/cue.ts';
import cueTimes from './cue-times.json' with { type: 'json' };

/** A built-in scenario in one mode, as it is written and with the times of its cues. */
export interface Variant {
  /** The scenario's name and mode, such as `batching (kraft)`. */
  readonly key: string;
  readonly source: CuedScenario;
  readonly scenario: Scenario;
}

/** `npm run update` computes these times, so that a link can be parsed without playing its scenario. */
const TIMES: Readonly<Record<string, readonly number[]>> = cueTimes;

const VARIANTS = new Map<string, readonly Variant[]>();

/**
 * Declares a built-in scenario and returns it in ZooKeeper mode, which a link or command line gets if it names no mode.
 * Released links add commands at fixed times, so `notBeforeMs` keeps the scripted commands from moving ahead of those.
 */
export function builtIn(
  write: (mode: ClusterMode) => CuedScenario,
  modes: 'both modes' | 'ZooKeeper only' = 'both modes',
): Scenario {
  const first = variantOf(write('zookeeper'), 'zookeeper');
  VARIANTS.set(first.source.name, modes === 'both modes' ? [first, variantOf(write('kraft'), 'kraft')] : [first]);
  return first.scenario;
}

function variantOf(written: CuedScenario, mode: ClusterMode): Variant {
  const key = `${written.name} (${mode})`;
  const source = { ...written, cluster: { ...written.cluster, mode } };
  const times = [...(TIMES[key] ?? [])];
  // A new cue has no time until `npm run update` has run, which itself loads this module.
  return { key, source, scenario: replaceCues(source, () => times.shift() ?? 0) };
}

/** Returns a built-in scenario in each of its modes. Any other scenario, even an edited copy, has no variants. */
export function variantsOf(scenario: Scenario): readonly Variant[] {
  const variants = VARIANTS.get(scenario.name) ?? [];
  const isSame = ({ scenario: own }: Variant): boolean =>
    own === scenario || JSON.stringify(own) === JSON.stringify(scenario);
  return variants.some(isSame) ? variants : [];
}

/** Returns the variant of a built-in scenario for a mode, if it has one. */
export function builtInForMode(scenario: Scenario, mode: ClusterMode): Scenario | undefined {
  return variantsOf(scenario).find(({ source }) => source.cluster.mode === mode)?.scenario;
}
