import { expect, test } from 'vitest';
import { emptyMap } from '../../kernel/persistent-map.ts';
import { errorName } from '../../protocol/errors.ts';
import { alterClientQuotas } from './quota-requests.ts';

test.each([
  [['user'], 'producer_byte_rate', 'quotas for the entity type user'],
  [['client-id', 'user'], 'producer_byte_rate', 'quotas for the entity type user'],
  [['ip'], 'connection_creation_rate', 'quotas for the entity type ip'],
  [['client-id'], 'request_percentage', 'request_percentage'],
  [['client-id'], 'controller_mutation_rate', 'controller_mutation_rate'],
])('a quota for %j with the key %s is rejected with a message that says what is supported', (types, key, what) => {
  const entity = types.map((entityType) => ({ entityType, entityName: null }));
  const entries = [{ entity, ops: [{ key, value: 10, remove: false }] }];
  for (const release of ['3.9', '4.4'] as const) {
    const { response, changes } = alterClientQuotas(entries, emptyMap(), release);
    expect(changes).toEqual([]);
    expect(errorName(response.entries[0]?.errorCode ?? 0)).toBe('INVALID_REQUEST');
    expect(response.entries[0]?.errorMessage).toContain(
      `does not support ${what}. It supports only producer_byte_rate and consumer_byte_rate`,
    );
  }
});
