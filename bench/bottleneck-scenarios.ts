import { required } from '../src/engine/kernel/assert.ts';
import type { Scenario } from '../src/engine/world/scenario.ts';
import { builtInScenarios } from '../src/scenario/built-in/built-in-scenarios.ts';
import { builtInForMode } from '../src/scenario/built-in/built-in.ts';

/** Returns the built-in scenarios that each show one bottleneck, with KRaft. */
export function bottleneckScenarios(): readonly Scenario[] {
  return builtInScenarios
    .filter(({ name }) => name.startsWith('bottleneck-'))
    .map((scenario) => required(builtInForMode(scenario, 'kraft'), 'a built-in scenario'));
}
