import type { ConnectionId, InstantUs } from '../../kernel/units.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';

/** An error that a real client's card can show. */
export interface OpenError {
  readonly api: string;
  readonly error: string;
  readonly connection: ConnectionId;
  readonly atUs: InstantUs;
  /** Whether a healthy client gets the error too, while a topic or a coordinator is being set up. */
  readonly isRoutine: boolean;
  /** A routine error is shown only from this time on, and only until a retry succeeds. */
  readonly shownFromUs: InstantUs;
  /** The topic that a Metadata response had the error for. */
  readonly topic: string | null;
}

/** These only make a healthy client join its group again, or use the topic that it wanted to create. */
const HARMLESS_ERRORS = new Set([
  'Heartbeat REBALANCE_IN_PROGRESS',
  'JoinGroup REBALANCE_IN_PROGRESS',
  'SyncGroup REBALANCE_IN_PROGRESS',
  'CreateTopics TOPIC_ALREADY_EXISTS',
]);
const ROUTINE_ERRORS = new Set([
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'CONCURRENT_TRANSACTIONS',
  'UNSTABLE_OFFSET_COMMIT',
  'LEADER_NOT_AVAILABLE',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'UNKNOWN_TOPIC_ID',
]);
/** Clients retry a routine error within about a second. */
const RETRY_GRACE_US = 3_000_000;

/** Returns the errors after a response, oldest first. Each API has at most one routine error and one other. */
export function withOutcome(
  errors: readonly OpenError[],
  response: ResponseFrame,
  { error, connection, atUs }: Pick<OpenError, 'connection' | 'atUs'> & { readonly error: string | null },
): readonly OpenError[] {
  const { api } = response;
  const isRoutine = error === null || ROUTINE_ERRORS.has(error);
  const previous = errors.find((one) => one.api === api && one.isRoutine === isRoutine);
  if (error === null && previous === undefined) return errors;
  const others = errors.filter((one) => one !== previous);
  const topics = api === 'Metadata' ? response.body.topics : [];
  if (error === null)
    return previous?.topic === null || topics.some(({ name }) => name === previous?.topic) ? others : errors;
  if (HARMLESS_ERRORS.has(`${api} ${error}`)) return errors;
  const topic = topics.find(({ errorCode }) => errorCode !== 0)?.name ?? null;
  const routineFromUs = previous?.topic === topic ? previous.shownFromUs : atUs + RETRY_GRACE_US;
  return [...others, { api, error, connection, atUs, isRoutine, shownFromUs: isRoutine ? routineFromUs : atUs, topic }];
}
