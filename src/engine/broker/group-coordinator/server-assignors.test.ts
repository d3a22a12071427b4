import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assignOnServer, type ServerAssignment } from './server-assignors.ts';

function assignUniformly(ids: readonly string[], partitionCount: number, before: ServerAssignment): ServerAssignment {
  const members = [...ids].sort().map((memberId) => ({
    memberId,
    instanceId: null,
    subscribedTopics: ['orders'],
    assigned: before.get(memberId) ?? [],
  }));
  return assignOnServer('uniform', { members, topics: [{ topic: 'orders', topicId: 'id', partitionCount }] });
}

test('the uniform assignor gives a new member the smallest fair share, and moves no other partition', async () => {
  const memberIds = fc.uniqueArray(fc.stringMatching(/^[a-z]{3}$/), { minLength: 2, maxLength: 8 });
  await fc.assert(
    fc.property(memberIds, fc.integer({ min: 1, max: 20 }), (ids, partitionCount) => {
      let before = assignUniformly(ids.slice(0, 1), partitionCount, new Map());
      for (let count = 2; count <= ids.length; count++) {
        const after = assignUniformly(ids.slice(0, count), partitionCount, before);
        const moved = [...after].flatMap(([id, keys]) => keys.filter((key) => before.get(id)?.includes(key) !== true));
        expect(moved).toHaveLength(Math.floor(partitionCount / count));
        expect(new Set([...after.values()].flat()).size).toBe(partitionCount);
        expect(Math.max(...[...after.values()].map(({ length }) => length))).toBe(Math.ceil(partitionCount / count));
        before = after;
      }
    }),
    { seed: 1 },
  );
});
