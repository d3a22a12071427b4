import type { Model, Move, Moves } from './model.ts';
import { PREFIX } from './transcript.ts';

const CLIENT_ID = 'client-id';
const KEYS = ['producer_byte_rate', 'consumer_byte_rate'] as const;

const clientName = (m: Model): string => PREFIX + m.pick('a', 'a', 'b/c *é%');

/** Removes the default quotas, which the sequences share. */
export const RESET_DEFAULT_QUOTAS: Move<'AlterClientQuotas'> = {
  entries: [{ entity: [{ entityType: CLIENT_ID, entityName: null }], ops: KEYS.map((key) => ({ key, remove: true })) }],
};

/** The requests about client quotas. They never set a kind of quota that only Kafka supports. */
export const QUOTA_MOVES: Moves = {
  AlterClientQuotas: (m) => ({
    validateOnly: m.usually(false, true),
    entries: m.some(() => ({
      entity: m.usually(
        [{ entityType: CLIENT_ID, entityName: m.pick(clientName(m), clientName(m), null) }],
        [],
        [{ entityType: m.pick(CLIENT_ID, 'user'), entityName: '' }],
        [{ entityType: 'unknown', entityName: clientName(m) }],
      ),
      ops: m.some(() => ({
        key: m.usually(m.pick(...KEYS), 'unknown'),
        value: m.usually(m.pick(1024, 50_000_000), 0, -1, 1.5, 1e19),
        remove: m.below(3) === 0,
      })),
    })),
  }),
  DescribeClientQuotas: (m) => ({
    strict: m.flip(),
    components: m.some(() => {
      const matchType = m.usually(m.below(3), 7);
      const name = clientName(m);
      return {
        entityType: m.usually(CLIENT_ID, 'user', 'ip', 'unknown', ''),
        matchType,
        match: matchType === 0 ? m.usually(name, null) : m.usually(null, name),
      };
    }),
  }),
};
