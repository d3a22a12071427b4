import { describe, expect, it } from 'vitest';
import { partitionKey, type Assignor, type Subscription } from './assignor.ts';
import { ASSIGNORS, assignorsOf } from './assignors.ts';
import { cooperativeStickyAssignor } from './cooperative-sticky.ts';
import { rangeAssignor } from './range.ts';
import { roundRobinAssignor } from './round-robin.ts';
import { stickyAssignor } from './sticky.ts';
import { scaleDraw, drawAt, streamKey } from '../../kernel/random.ts';

function member(memberId: string, topics: readonly string[], params: Partial<Subscription> = {}): Subscription {
  return { memberId, topics, instanceId: null, owned: [], generation: -1, ...params };
}

function assigned(
  assignor: Assignor,
  counts: Record<string, number>,
  members: readonly Subscription[],
): Record<string, string[]> {
  const assignment = assignor.assign(new Map(Object.entries(counts)), members);
  return Object.fromEntries([...assignment].map(([memberId, partitions]) => [memberId, partitions.map(partitionKey)]));
}

describe('assignors', () => {
  it('range orders static members first, so a new member id changes nothing', () => {
    const members = [
      member('a', ['t']),
      member('z-2', ['t'], { instanceId: 'i1' }),
      member('y-1', ['t'], { instanceId: 'i2' }),
    ];
    expect(assigned(rangeAssignor, { t: 4 }, members)).toEqual({ 'z-2': ['t-0', 't-1'], 'y-1': ['t-2'], a: ['t-3'] });
  });

  it('roundrobin skips members that are not subscribed to a topic', () => {
    const members = [member('c0', ['t0']), member('c1', ['t0', 't1']), member('c2', ['t0', 't1', 't2'])];
    expect(assigned(roundRobinAssignor, { t0: 1, t1: 2, t2: 3 }, members)).toEqual({
      c0: ['t0-0'],
      c1: ['t1-0'],
      c2: ['t1-1', 't2-0', 't2-1', 't2-2'],
    });
  });

  it('cooperative-sticky withholds a moving partition until its owner revokes it', () => {
    const owned = [0, 1, 2].map((partition) => ({ topic: 't', partition }));
    const first = [member('a', ['t'], { owned, generation: 1 }), member('b', ['t'])];
    expect(assigned(stickyAssignor, { t: 3 }, first)).toEqual({ a: ['t-0', 't-1'], b: ['t-2'] });
    expect(assigned(cooperativeStickyAssignor, { t: 3 }, first)).toEqual({ a: ['t-0', 't-1'], b: [] });
    const second = [
      member('a', ['t'], { owned: owned.slice(0, 2), generation: 2 }),
      member('b', ['t'], { generation: 2 }),
    ];
    expect(assigned(cooperativeStickyAssignor, { t: 3 }, second)).toEqual({ a: ['t-0', 't-1'], b: ['t-2'] });
  });

  it('ignores ownership from an older generation and conflicting claims from the same one', () => {
    const claim = [{ topic: 't', partition: 1 }];
    const older = [
      member('a', ['t'], { owned: claim, generation: 3 }),
      member('b', ['t'], { owned: claim, generation: 4 }),
    ];
    expect(assigned(stickyAssignor, { t: 2 }, older)).toEqual({ a: ['t-0'], b: ['t-1'] });
    const same = older.map((each) => ({ ...each, generation: 4 }));
    expect(assigned(cooperativeStickyAssignor, { t: 2 }, same)).toEqual({ a: ['t-0'], b: [] });
  });

  it('assigns each partition to one subscriber and stays balanced for random subscriptions', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const key = streamKey({ seed, owner: 'assignors', purpose: 'groups' });
      let drawn = 0;
      const draw = (bound: number): number => scaleDraw(drawAt(key, drawn++), bound);
      const counts = Object.fromEntries(['t0', 't1', 't2', 't3'].map((topic) => [topic, 1 + draw(7)]));
      const subscription = (): string[] =>
        ['t0', ...Object.keys(counts).filter((topic) => topic !== 't0' && draw(3) > 0)].slice(draw(2));
      const join = (memberId: string, generation: number): Subscription =>
        member(memberId, subscription(), { generation });
      let members = Array.from({ length: 2 + draw(6) }, (_, i) => join(`m${i}`, -1)).filter(
        ({ topics }) => topics.length > 0,
      );
      for (let generation = 1; generation <= 3 && members.length > 0; generation++) {
        for (const assignor of ASSIGNORS.filter(({ name }) => name !== 'cooperative-sticky'))
          expect(misplaced(assignor, counts, members)).toEqual([]);
        const sticky = assigned(stickyAssignor, known(counts, members), members);
        expect(couldHaveMore(sticky, members)).toEqual([]);
        members = members.map((each) => ({ ...each, owned: (sticky[each.memberId] ?? []).map(parse), generation }));
        if (draw(2) === 0) members = members.slice(1);
        else members.push(member(`n${generation}`, ['t0', 't2'], { generation }));
      }
    }
  });

  it('nothing moves when nothing has changed', () => {
    const counts = { t0: 5, t1: 4 };
    const members = [member('a', ['t0', 't1']), member('b', ['t0']), member('c', ['t0', 't1'])];
    const before = stickyAssignor.assign(new Map(Object.entries(counts)), members);
    const again = members.map((each) => ({ ...each, owned: before.get(each.memberId) ?? [], generation: 1 }));
    for (const assignor of [stickyAssignor, cooperativeStickyAssignor])
      for (const [memberId, keys] of Object.entries(assigned(assignor, counts, again)))
        expect(keys.sort()).toEqual((before.get(memberId) ?? []).map(partitionKey).sort());
  });

  it('balances 500 members', () => {
    const members = Array.from({ length: 500 }, (_, i) => member(`m${String(i).padStart(3, '0')}`, ['t']));
    const assignment = stickyAssignor.assign(new Map([['t', 1001]]), members);
    expect([...assignment.values()].map(({ length }) => length).sort((a, b) => b - a)).toEqual([
      3,
      ...Array.from({ length: 499 }, () => 2),
    ]);
  });

  it('resolves configured class names to assignors in order of preference', () => {
    const strategy =
      'class org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer.CooperativeStickyAssignor';
    expect(assignorsOf(strategy).map(({ name }) => name)).toEqual(['range', 'cooperative-sticky']);
  });
});

function parse(key: string): { topic: string; partition: number } {
  const [topic = '', partition] = key.split('-');
  return { topic, partition: Number(partition) };
}

/** Only subscribed topics are assigned. */
function known(counts: Record<string, number>, members: readonly Subscription[]): Record<string, number> {
  return Object.fromEntries(
    Object.entries(counts).filter(([topic]) => members.some(({ topics }) => topics.includes(topic))),
  );
}

/** Returns the partitions that are unassigned, assigned twice or assigned to a non-subscriber. */
function misplaced(assignor: Assignor, counts: Record<string, number>, members: readonly Subscription[]): string[] {
  const wanted = known(counts, members);
  const result = assigned(assignor, wanted, members);
  const owners = (key: string): number => Object.values(result).filter((keys) => keys.includes(key)).length;
  const all = Object.entries(wanted).flatMap(([topic, count]) =>
    Array.from({ length: count }, (_, partition) => `${topic}-${partition}`),
  );
  const unwanted = members.flatMap(({ memberId, topics }) =>
    (result[memberId] ?? []).filter((key) => !topics.includes(parse(key).topic)),
  );
  return [...all.filter((key) => owners(key) !== 1), ...unwanted];
}

/** Returns the members that could take a partition from a member with at least two more. */
function couldHaveMore(result: Record<string, string[]>, members: readonly Subscription[]): Subscription[] {
  return members.filter(({ memberId, topics }) =>
    Object.values(result).some(
      (others) =>
        others.length - (result[memberId]?.length ?? 0) > 1 && others.some((key) => topics.includes(parse(key).topic)),
    ),
  );
}
