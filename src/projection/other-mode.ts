import type { Scenario, ClusterMode } from '../engine/world/scenario.ts';
import { controlPlaneHosts } from '../engine/world/control-plane-spec.ts';
import { resolveFeatures, validateModeFeatures } from '../engine/protocol/features.ts';
import { validateProgramConfigs } from '../engine/world/validate-config.ts';

/** Returns why a scenario cannot run in a mode, or null if it can. */
export function modeSwitchError({ cluster, commands }: Scenario, mode: ClusterMode): string | null {
  if (mode === cluster.mode) return null;
  if (cluster.controllers !== undefined || cluster.dynamicQuorum === true) return 'it specifies its controller quorum';
  const named = controlPlaneHosts(cluster).find((host) =>
    commands.some(({ command }) => Object.values(command).includes(host)),
  );
  if (named !== undefined) return `its script names the machine ${named}`;
  const { release } = resolveFeatures({}, mode);
  const error =
    validateModeFeatures(cluster.features ?? {}, mode) ??
    validateProgramConfigs('broker', cluster.brokerConfigs, {}, release);
  return error === null ? null : `${error.name}: ${error.reason}`;
}
