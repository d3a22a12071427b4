import {
  METADATA_VERSION,
  bootstrapFeatureRecords,
  ELR_VERSION,
  KRAFT_VERSION,
  FEATURE_RANGES,
} from '../records/feature-levels.ts';
import { type ControllerOperation, writeRecord, isElrEnabled, apiError, NO_API_ERROR } from './controller-state.ts';
import { newRecord } from '../records/metadata-record.ts';
import { writeElrSafetyRecords } from './configs.ts';
import type {
  UpdateFeaturesRequest,
  UpdateFeaturesRequestFeatureUpdateKey,
} from '../../../protocol/generated/update-features-request.ts';
import {
  type UpdateFeaturesResponse,
  updateFeaturesResponse,
} from '../../../protocol/generated/update-features-response.ts';
import { votersWithDirectoryIds } from '../raft/leader-requests.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';

const UPGRADE = 1;
/** An upgrade, a safe downgrade and an unsafe downgrade. */
const UPGRADE_TYPES = [UPGRADE, 2, 3];

/** `Simplified:` the engine has one behaviour for each of these features, so their levels cannot be changed. */
const FIXED_FEATURES = [METADATA_VERSION, 'group.version', 'transaction.version'];

/** Writes the first records of a new cluster (ActivationRecordsGenerator). */
export function writeBootstrapRecords(operation: ControllerOperation): void {
  writeRecord(operation, newRecord('BeginTransactionRecord', { name: 'Bootstrap records' }));
  for (const record of bootstrapFeatureRecords(operation.config.features)) writeRecord(operation, record);
  if (isElrEnabled(operation.image)) writeElrSafetyRecords(operation);
  writeRecord(operation, newRecord('EndTransactionRecord'));
}

/** Changes all of the requested feature levels, or none (FeatureControlManager.updateFeatures). */
export function updateFeatureLevels(
  operation: ControllerOperation,
  { featureUpdates, validateOnly }: UpdateFeaturesRequest,
): UpdateFeaturesResponse {
  const refusals = [featureUpdateRefusal, unmodelledChange].flatMap((check) =>
    featureUpdates.flatMap((update) => {
      const reason = check(operation, update);
      return reason === null
        ? []
        : [`Invalid update version ${update.maxVersionLevel} for feature ${update.feature}. ${reason}`];
    }),
  );
  if (refusals.length > 0)
    return updateFeaturesResponse(
      apiError(
        'INVALID_UPDATE_VERSION',
        `The update failed for all features since the following feature had an error: ${refusals[0]}`,
      ),
    );
  for (const { feature: name, maxVersionLevel: featureLevel } of validateOnly ? [] : featureUpdates) {
    if (featureLevel === currentLevel(operation, name)) continue;
    if (name === ELR_VERSION && featureLevel > 0) writeElrSafetyRecords(operation);
    const voters = name === KRAFT_VERSION ? votersWithDirectoryIds(operation.raft) : null;
    if (voters !== null) operation.scope.effects.push({ type: 'upgradeKRaftVersion', voters });
    else writeRecord(operation, newRecord('FeatureLevelRecord', { name, featureLevel }));
  }
  return updateFeaturesResponse({
    ...NO_API_ERROR,
    results: featureUpdates.map(({ feature }) => ({ feature, ...apiError('NONE', 'NONE') })),
  });
}

function currentLevel({ image, raft }: ControllerOperation, feature: string): number {
  return feature === KRAFT_VERSION ? Math.min(1, raft.voterHistory.length) : (mapGet(image.features, feature) ?? 0);
}

function featureUpdateRefusal(
  operation: ControllerOperation,
  { feature, maxVersionLevel: level, upgradeType }: UpdateFeaturesRequestFeatureUpdateKey,
): string | null {
  const { minSupportedVersion = 0, maxSupportedVersion = 0 } =
    FEATURE_RANGES.find(({ name }) => name === feature) ?? {};
  const current = currentLevel(operation, feature);
  if (!UPGRADE_TYPES.includes(upgradeType)) return 'The controller does not support the given upgrade type.';
  if (level < 0) return 'A feature version cannot be less than 0.';
  if (level < minSupportedVersion || level > maxSupportedVersion)
    return `Local controller ${operation.config.nodeId} ${maxSupportedVersion === 0 ? 'does not support this feature.' : `only supports versions ${minSupportedVersion}-${maxSupportedVersion}`}`;
  if (level < current && upgradeType === UPGRADE)
    return "Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade.";
  if (level > current && upgradeType !== UPGRADE) return "Can't downgrade to a newer version.";
  if (feature !== KRAFT_VERSION || level === current) return null;
  if (level < current) return "Can't downgrade the version of this feature.";
  return votersWithDirectoryIds(operation.raft) === null ? 'Not every voter has fetched from this leader yet.' : null;
}

function unmodelledChange(
  operation: ControllerOperation,
  { feature, maxVersionLevel }: UpdateFeaturesRequestFeatureUpdateKey,
): string | null {
  return FIXED_FEATURES.includes(feature) && maxVersionLevel !== currentLevel(operation, feature)
    ? 'Highwater cannot change the level of this feature.'
    : null;
}
