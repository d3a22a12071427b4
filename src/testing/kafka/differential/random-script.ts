import * as fc from 'fast-check';
import { required } from '../../../engine/kernel/assert.ts';
import type { Release } from '../../../engine/kernel/release.ts';
import { acceptedVersions } from '../../../engine/protocol/advertised-apis.ts';
import type { ApiName } from '../../../engine/protocol/generated/apis.ts';
import { ADMIN_MOVES } from './admin-moves.ts';
import { RELEASE_FEATURES } from './cluster-setup.ts';
import { GROUP_MOVES } from './group-moves.ts';
import { LOG_MOVES } from './log-moves.ts';
import { Model, type Moves } from './model.ts';
import { TRANSACTION_MOVES } from './transaction-moves.ts';
import type { Exchange, Request, Suite } from './transcript.ts';
import { SHARE_MOVES, STATE_MOVES } from './share-moves.ts';
import { QUOTA_MOVES, RESET_DEFAULT_QUOTAS } from './quota-moves.ts';

/** The requests that one client sends in a row. */
type Turn = readonly ApiName[];

const REQUEST_COUNT = 80;
const MOVES: Moves = { ...LOG_MOVES, ...TRANSACTION_MOVES, ...GROUP_MOVES, ...ADMIN_MOVES };

const singles = (moves: Moves): Turn[] => (Object.keys(moves) as ApiName[]).map((api) => [api]);
const WRITE: Turn = ['AddPartitionsToTxn', 'Produce', 'Produce'];
const COMMIT: Turn = ['AddOffsetsToTxn', 'TxnOffsetCommit', 'OffsetFetch'];
const END: Turn = ['EndTxn', 'Fetch', 'OffsetFetch'];
const JOIN: Turn = ['JoinGroup', 'JoinGroup', 'SyncGroup'];
const REJOIN: Turn = ['Heartbeat', 'JoinGroup', 'SyncGroup', 'OffsetCommit'];
const BEAT: Turn = ['ConsumerGroupHeartbeat', 'ConsumerGroupHeartbeat'];
const GROUP_TURNS = singles(GROUP_MOVES).filter(([api]) => api !== 'JoinGroup' && api !== 'ConsumerGroupHeartbeat');

/** Each sequence keeps to one theme, so that it reaches deep states. */
const THEMES: readonly (readonly Turn[])[] = [
  [...singles(LOG_MOVES), WRITE, ['Produce', 'Fetch', 'ListOffsets'], END, ['IncrementalAlterConfigs']],
  [...singles(TRANSACTION_MOVES), WRITE, WRITE, COMMIT, END, ['Produce', 'DescribeProducers']],
  [...GROUP_TURNS, JOIN, JOIN, REJOIN, REJOIN],
  [...GROUP_TURNS, BEAT, BEAT, BEAT, BEAT, BEAT, COMMIT, ['EndTxn'], ['CreatePartitions']],
  [...singles(ADMIN_MOVES), ['Metadata', 'CreateTopics'], ['FindCoordinator', 'Metadata', 'DeleteTopics']],
  [...GROUP_TURNS, JOIN, REJOIN, BEAT, COMMIT, ['EndTxn']],
  [...singles(MOVES), WRITE, COMMIT, JOIN],
];

const WORK: Turn = ['ShareFetch', 'ShareAcknowledge'];
const QUEUE: readonly Turn[] = [
  WORK,
  WORK,
  [...WORK, ...WORK, ...WORK],
  ['Produce', 'Produce', 'ShareFetch'],
  ['ShareAcknowledge', 'DescribeShareGroupOffsets'],
];
const SHARE_THEMES: readonly (readonly Turn[])[] = [
  [...QUEUE, WRITE, ['EndTxn']],
  [...QUEUE, [...WRITE, 'EndTxn'], ['DeleteRecords']],
  [
    ...singles(SHARE_MOVES),
    WORK,
    ['Produce'],
    ['ShareGroupHeartbeat', 'ShareGroupHeartbeat'],
    ['DeleteGroups'],
    ['CreatePartitions'],
  ],
  [...singles(STATE_MOVES), ['WriteShareGroupState', 'WriteShareGroupState', 'ReadShareGroupState']],
  [
    ...singles(GROUP_MOVES),
    ['ShareGroupHeartbeat'],
    ['ShareGroupDescribe', 'DeleteShareGroupOffsets'],
    ['AlterShareGroupOffsets'],
    COMMIT,
  ],
];

const QUOTA_THEME: readonly Turn[] = [...singles(QUOTA_MOVES), ['AlterClientQuotas', 'DescribeClientQuotas']];

interface Plan {
  /** One choice in this many is unusual. */
  readonly oddity: number;
  /** A number in place of a turn repeats the request that was sent that many requests ago. */
  readonly steps: readonly { readonly actor: number; readonly turn: Turn | number }[];
  /** These decide versions and fields, whose valid values are known only once Kafka has responded. */
  readonly choices: Iterator<number, undefined>;
}

function plans(theme: readonly Turn[]): fc.Arbitrary<Plan> {
  const turn = fc.oneof(
    { weight: 14, arbitrary: fc.constantFrom(...theme) },
    fc.constant(1),
    fc.integer({ min: 1, max: 15 }),
  );
  return fc.constantFrom([0, 0, 1], [0, 2], [0, 0, 1, 2, 3]).chain((actors) =>
    fc.record({
      oddity: fc.constantFrom(4, 8, 20),
      steps: fc.array(fc.record({ actor: fc.constantFrom(...actors), turn }), { minLength: REQUEST_COUNT }),
      choices: fc.iterator(fc.nat(), { minLength: Infinity }),
    }),
  );
}

type Script = Generator<Request, void, Exchange>;

/** Returns a seeded sequence of valid, stale, repeated, late and invalid requests from several producers and members. */
export async function randomScript(release: Release, seed: number, suite: Suite): Promise<Script> {
  const themes = { general: THEMES, share: SHARE_THEMES, quotas: [QUOTA_THEME] }[suite];
  const theme = required(themes[seed % themes.length], 'a theme');
  const [plan] = await fc.sample(fc.noBias(plans(theme)), { seed, numRuns: 1 });
  return followPlan(release, required(plan, 'a plan'), suite);
}

function* followPlan(release: Release, plan: Plan, suite: Suite): Script {
  const moves = suite === 'share' ? { ...MOVES, ...SHARE_MOVES, ...STATE_MOVES } : { ...MOVES, ...QUOTA_MOVES };
  const m = new Model(plan.choices);
  const sent: Request[] = [];
  const learners = new Map<number, (response: never) => void>();

  function* send(parts: Omit<Request, 'id'>): Script {
    const request = { ...parts, id: sent.length };
    sent.push(request);
    const { responses } = yield request;
    for (const [id, response] of Object.entries(responses))
      if (response !== 'disconnected') learners.get(Number(id))?.(response as never);
  }

  function* take(turn: Turn): Script {
    for (const api of turn) {
      const versions = acceptedVersions(api, RELEASE_FEATURES[release]);
      if (versions === null) continue;
      const [lowest, highest] = versions;
      const version =
        (m.oddity === 0 && api === 'CreateTopics') || m.below(6) === 0
          ? highest
          : lowest + m.below(highest - lowest + 1);
      const { learn, ...body } = required(moves[api], `a move for ${api}`)(m, version);
      // Kafka 3.9 creates a partition without replicas, and then never answers an election for it.
      if (release === '3.9' && api === 'CreateTopics' && JSON.stringify(body).includes('"brokerIds":[]')) continue;
      if (learn !== undefined) learners.set(sent.length, learn);
      yield* send({ api, version, body });
    }
  }

  if (suite === 'quotas') yield* send({ api: 'AlterClientQuotas', version: 1, body: RESET_DEFAULT_QUOTAS });
  else {
    yield* take(['CreateTopics', 'CreateTopics']);
    for (m.actor = 0; m.actor < 3; m.actor++) yield* take(['InitProducerId']);
  }
  if (suite === 'share') {
    m.actor = 2;
    m.batchRecords = m.pick(3, 6, 60);
    yield* take(['IncrementalAlterConfigs', 'Produce', 'Produce']);
    m.actor = 0;
    yield* take(['ShareGroupHeartbeat']);
  }
  m.oddity = plan.oddity * (suite === 'share' ? 2 : 1);
  for (const { actor, turn } of plan.steps) {
    if (sent.length >= REQUEST_COUNT) return;
    m.actor = actor;
    yield* typeof turn === 'number' ? send(required(sent.slice(-turn)[0], 'an earlier request')) : take(turn);
  }
}
