import type { Level } from '../../scenario/links/view-state.ts';
import type { Oracle } from './oracle.ts';
import { numbersIn } from './statements.ts';

/** What the narrator promises, and the ids of the actions that it asks for. A prediction asks for none. */
export interface Advice {
  readonly actions: readonly string[];
  isFulfilled(oracle: Oracle): boolean;
}

type Outcome = (oracle: Oracle, key: string, brokerId: number) => boolean;

const PROMISES: readonly (readonly [RegExp, Outcome])[] = [
  [/To accept them again/, (oracle, key) => oracle.acceptsWrites(key)],
  [/To restore the quorum|are electing/, (oracle) => oracle.hasQuorum()],
  [
    /To get a leader|(?:is|are) unavailable until|controller will elect|election would elect|to rejoin the cluster/,
    (oracle, key) => oracle.workingLeader(key) !== null,
  ],
  [
    /misses new records is removed from the ISR after a timeout/,
    (oracle, key) => oracle.stalledFollowers(key).every((id) => hasEveryRecord(oracle, key, id)),
  ],
  [/removed from the ISR after a timeout|To end the wait/, (oracle, key) => oracle.stalledFollowers(key).length === 0],
  // Only its first Fetch shows that a follower cannot append an old segment.
  [
    /^Broker (\d+) is back.*then rejoins/,
    (oracle, key, id) => oracle.partition(key)?.isr.includes(id) === true || oracle.hasStoppedFetching(key, id),
  ],
  [/Broker (\d+) is the preferred leader, but/, (oracle, key, id) => oracle.workingLeader(key) === id],
];

function hasEveryRecord(oracle: Oracle, key: string, brokerId: number): boolean {
  const [own, leaders] = [brokerId, oracle.workingLeader(key) ?? -1].map(
    (id) => oracle.replica(key, id)?.log.logEndOffset,
  );
  return own === leaders;
}

const VERBS = {
  restart: 'start',
  resume: 'resume',
  kill: 'kill',
  'restore the links of': 'rejoin',
  'remove the network delay of': 'speed',
  'repair the disk of': 'healDisk',
  'free the disk of': 'freeDisk',
} as const;

const INSTRUCTION = new RegExp(
  `\\b(${Object.keys(VERBS).join('|')}) ((?:brokers? |controllers? |zk|\\d|, | and )+)`,
  'gi',
);

/** Reads the narrator's English text as a learner would. Returns null if it promises nothing. */
export function adviceIn(narrator: string, key: string, now: Oracle, level: Level): Advice | null {
  const [pattern, outcome] = PROMISES.find(([one]) => one.test(narrator)) ?? [];
  if (pattern === undefined || outcome === undefined) return null;
  const subjectOf = (name: string): string => {
    const [id = -1] = numbersIn(name);
    const { host } = now.runner(name.startsWith('zk') ? name : id).environment.spec;
    return host === `b${id}` ? `Broker ${id}` : host;
  };
  const actions = [...narrator.matchAll(INSTRUCTION)].flatMap(([, verb = '', names = '']) =>
    (names.match(/(?:zk)?\d+/g) ?? []).map(
      (name) => `${subjectOf(name)} ${VERBS[verb.toLowerCase() as keyof typeof VERBS]}`,
    ),
  );
  return {
    actions: /until a preferred leader election|election would elect/.test(narrator)
      ? [level === 'cluster' ? 'click Elect preferred leaders' : 'click Run preferred leader election']
      : actions,
    // An earlier command may still delete the topic.
    isFulfilled: (oracle) =>
      oracle.partition(key) === undefined || outcome(oracle, key, Number(pattern.exec(narrator)?.[1])),
  };
}
