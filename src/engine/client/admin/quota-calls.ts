import { compareStrings } from '../../kernel/order.ts';
import { CLIENT_ID_ENTITY, QUOTA_KEYS, QUOTA_MATCH_TYPES } from '../../metadata/client-quotas.ts';
import type { AlterClientQuotasRequest } from '../../protocol/generated/alter-client-quotas-request.ts';
import type { DescribeClientQuotasRequest } from '../../protocol/generated/describe-client-quotas-request.ts';
import type { DescribeClientQuotasResponse } from '../../protocol/generated/describe-client-quotas-response.ts';
import { doubleText } from '../../configs/config-def.ts';
import { changeOutput, type CommandOutput } from '../command-result.ts';

/** Sets or, with null, removes quotas. Without a client id, it changes the default. */
export interface AlterClientQuotas {
  readonly type: 'alterClientQuotas';
  readonly clientId?: string | null;
  readonly producerByteRate?: number | null;
  readonly consumerByteRate?: number | null;
}

/** Shows the quotas of one client id, the default ones with null, or otherwise all. */
export interface DescribeClientQuotas {
  readonly type: 'describeClientQuotas';
  readonly clientId?: string | null;
}

export function alterQuotasRequest(command: AlterClientQuotas): AlterClientQuotasRequest {
  const operation = (key: string, value: number | null | undefined) =>
    value === undefined ? [] : [{ key, value: value ?? 0, remove: value === null }];
  const ops = [
    ...operation(QUOTA_KEYS.produce, command.producerByteRate),
    ...operation(QUOTA_KEYS.fetch, command.consumerByteRate),
  ];
  const entity = [{ entityType: CLIENT_ID_ENTITY, entityName: command.clientId ?? null }];
  return { entries: [{ entity, ops }], validateOnly: false };
}

export function describeQuotasRequest({ clientId }: DescribeClientQuotas): DescribeClientQuotasRequest {
  const matchType = QUOTA_MATCH_TYPES[clientId === undefined ? 'any' : clientId === null ? 'default' : 'exact'];
  return { components: [{ entityType: CLIENT_ID_ENTITY, matchType, match: clientId ?? null }], strict: true };
}

/** Returns the final message of `kafka-configs --alter`. */
export function alteredQuotasOutput({ clientId = null }: AlterClientQuotas): CommandOutput {
  return changeOutput(
    'quotasAltered',
    clientId ?? '<default>',
    clientId === null
      ? 'Completed updating default config for clients in the cluster.'
      : `Completed updating config for client ${clientId}.`,
  );
}

/** Formats quotas like `kafka-configs --describe`. */
export function quotasOutput({ entries }: DescribeClientQuotasResponse): CommandOutput {
  const quotas = (entries ?? [])
    .map(({ entity, values }) => ({
      clientId: entity[0]?.entityName ?? null,
      values: Object.fromEntries(
        values.toSorted((a, b) => compareStrings(a.key, b.key)).map(({ key, value }) => [key, value]),
      ),
    }))
    .sort((a, b) => compareStrings(a.clientId ?? '', b.clientId ?? ''));
  const lines = quotas.map(({ clientId, values }) => {
    const subject = clientId === null ? 'the default client-id' : `client-id '${clientId}'`;
    const texts = Object.entries(values).map(([key, value]) => `${key}=${doubleText(value)}`);
    return `Quota configs for ${subject} are ${texts.join(', ')}`;
  });
  return { text: lines.join('\n'), result: { kind: 'clientQuotas', quotas } };
}
