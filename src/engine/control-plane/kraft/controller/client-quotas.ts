import { alterClientQuotas } from '../../../broker/quotas/quota-requests.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';
import { entityOfClient, QUOTA_KEYS, QUOTA_KINDS } from '../../../metadata/client-quotas.ts';
import type { AlterClientQuotasRequest } from '../../../protocol/generated/alter-client-quotas-request.ts';
import type { AlterClientQuotasResponse } from '../../../protocol/generated/alter-client-quotas-response.ts';
import { newRecord } from '../records/metadata-record.ts';
import { type ControllerOperation, writeRecord } from './controller-state.ts';

/** Writes a record for each quota that a request changes (ClientQuotaControlManager). */
export function alterRequestedQuotas(
  operation: ControllerOperation,
  { entries, validateOnly }: AlterClientQuotasRequest,
): AlterClientQuotasResponse {
  const stored = operation.image.clientQuotas;
  const { response, changes } = alterClientQuotas(entries, stored, '4.4');
  if (validateOnly) return response;
  for (const { clientId, quota } of changes)
    for (const kind of QUOTA_KINDS) {
      const value = quota[kind];
      if (value === mapGet(stored, clientId)?.[kind]) continue;
      const change = value === undefined ? { remove: true } : { value };
      writeRecord(
        operation,
        newRecord('ClientQuotaRecord', { entity: entityOfClient(clientId), key: QUOTA_KEYS[kind], ...change }),
      );
    }
  return response;
}
