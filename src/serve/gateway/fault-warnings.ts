import { acceptedVersions } from '../../engine/protocol/advertised-apis.ts';
import { isForeignError } from '../../engine/protocol/error-effects.ts';
import type { ApiName } from '../../engine/protocol/generated/apis.ts';
import { scenarioFeatures } from '../../engine/world/scenario-features.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import type { Fault } from '../run/api.ts';
import type { ServedRun } from '../run/served-run.ts';

/** Returns the warnings about a valid fault that probably does not test what it is meant to. */
export function faultWarnings({ api, clientId, error }: Fault, { scenario, world }: ServedRun): string[] {
  const warnings: string[] = [];
  if (acceptedVersions(api as ApiName, scenarioFeatures(scenario)) === null)
    warnings.push(
      `Warning: this fault can never fire. Faults match only real clients, which cannot send ${api} to this cluster.`,
    );
  const machine = clientId === undefined ? undefined : runnerOf(world, clientId);
  if (machine !== undefined && machine.environment.spec.process.kind !== 'external')
    warnings.push(
      `Warning: this fault does not apply to the simulated machine ${clientId}, only to a real client with that client.id.`,
    );
  if (error !== undefined && isForeignError(api, error))
    warnings.push(
      `Warning: Kafka does not return ${error} for ${api}. It is injected anyway, and the rejected data is not stored.`,
    );
  return warnings;
}
