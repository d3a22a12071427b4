import { mapHas } from '../../../kernel/persistent-map.ts';
import type { UnregisterControllerRequest } from '../../../protocol/generated/unregister-controller-request.ts';
import {
  unregisterControllerResponse,
  type UnregisterControllerResponse,
} from '../../../protocol/generated/unregister-controller-response.ts';
import { votersOf } from '../raft/raft-state.ts';
import { newRecord } from '../records/metadata-record.ts';
import { apiError, NO_API_ERROR, writeRecord, type ControllerOperation } from './controller-state.ts';

/**
 * Removes the registration of a controller that is not a voter (KIP-1312). `Simplified:` a running controller registers
 * again only when it restarts.
 */
export function unregisterController(
  operation: ControllerOperation,
  { controllerId }: UnregisterControllerRequest,
): UnregisterControllerResponse {
  if (votersOf(operation.raft).some(({ id }) => id === controllerId))
    return unregisterControllerResponse(
      apiError('INVALID_REQUEST', `Cannot unregister controller ${controllerId} because it is part of the voter set.`),
    );
  if (!mapHas(operation.image.controllers, String(controllerId)))
    return unregisterControllerResponse(
      apiError('CONTROLLER_ID_NOT_REGISTERED', `Controller ID ${controllerId} is not currently registered.`),
    );
  writeRecord(operation, newRecord('UnregisterControllerRecord', { controllerId }));
  return unregisterControllerResponse(NO_API_ERROR);
}
