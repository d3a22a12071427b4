import type { Mutable } from '../../kernel/mutable.ts';
import type { ConnectionId, InstantUs } from '../../kernel/units.ts';
import type { DatabaseRequest } from '../../protocol/database-messages.ts';
import type { ClientException, PolledRecord } from '../consumer/state/application-state.ts';
import type { ConsumerConfig, ConsumerScope } from '../consumer/state/consumer-state.ts';
import type { EmbeddedClients } from '../embedding/embedded-clients.ts';
import type { ProducerConfig } from '../producer/producer-state.ts';
import type { GroupMetadata, OffsetToCommit } from '../producer/transaction-manager.ts';
import type { CompleteSpec } from './application-spec.ts';

/** The owner of the application's own timers and of its connection to the database. */
export const OWNER = 'application';

export interface ApplicationConfig {
  readonly spec: CompleteSpec;
  readonly consumer: ConsumerConfig;
  readonly producer: ProducerConfig;
  /** The time before each line runs. It is above zero, so that no loop can stop virtual time. */
  readonly lineUs: number;
}

export interface ApplicationState extends EmbeddedClients {
  readonly config: ApplicationConfig;
  /** The program counter: the line that is blocked in its call, or that runs next. */
  readonly line: number;
  readonly isBlocked: boolean;
  /** When the line runs or, once it is blocked, when its wait ends. */
  readonly dueUs: InstantUs;
  /** Whether the line is a loop that was reached from its own body. */
  readonly isRepeating: boolean;
  /** Whether the last poll() or loop over orders returned nothing. */
  readonly foundNothing: boolean;
  readonly isSubscribed: boolean;
  readonly variables: Variables;
  /** The last membership that poll() completed (KafkaConsumer.groupMetadata). */
  readonly groupMetadata: GroupMetadata | null;
  /** The offsets that the open transaction commits. */
  readonly transactionOffsets: readonly OffsetToCommit[];
  readonly database: DatabaseConnection | null;
  readonly pool: Pool;
}

/** The values of the program's local variables. The compiler ensures that none is read outside its scope. */
export interface Variables {
  readonly records: readonly PolledRecord[];
  /** The index of `record` in `records`. */
  readonly recordIndex: number;
  readonly order: string;
  /** The orders that the loop over a table has not reached yet. */
  readonly laterOrders: readonly string[];
}

export interface DatabaseConnection {
  readonly connection: ConnectionId;
  /** The requests that wait for the connection, or null once it is open. */
  readonly unsent: readonly DatabaseRequest[] | null;
}

export interface Pool {
  readonly tasks: readonly Task[];
  /** Identifies the current value of the variable `tasks`. */
  readonly listId: number;
  /** The first exception of a task in that list. */
  readonly exception: ClientException | null;
}

/** An unfinished task of the thread pool. */
export interface Task {
  readonly order: string;
  /** The list that holds its Future, or null if that was discarded. */
  readonly listId: number | null;
  /** The thread that runs it, counted from 1, or null while it is queued. */
  readonly thread: number | null;
  /** When its fraud check ends. It is Infinity before that check and afterwards. */
  readonly checkedUs: InstantUs;
}

/** The database's answer to one thread. */
export interface QueryResult {
  readonly orders: readonly string[];
  readonly exception: ClientException | null;
}

export interface Work {
  readonly state: Mutable<ApplicationState>;
  readonly scope: ConsumerScope;
  /** Returns the answer that this step's input has for a thread, or null. The main thread is 0. */
  readonly resultFor: (thread: number) => QueryResult | null;
}

/** How a line ends, or `blocked` while it has not. `skipBlock` leaves the loop that the line itself opens. */
export type Outcome = 'blocked' | 'next' | 'skipBlock' | 'continue' | 'break' | ClientException;

/** A call's first step, and the check after each later input while it is blocked. */
export interface Calls<Effect> {
  start(work: Work, effect: Effect): Outcome;
  resume(work: Work, effect: Effect): Outcome;
}

export function setVariables({ state }: Work, values: Partial<Variables>): void {
  state.variables = { ...state.variables, ...values };
}

/** Makes the application take a step after a delay. */
export function wakeAfter({ state, scope }: Work, delayUs: number): void {
  state.dueUs = scope.context.nowUs + delayUs;
  scope.effects.push({ type: 'setTimer', owner: OWNER, name: 'line', atUs: state.dueUs });
}

export function isDue({ state, scope }: Work): boolean {
  return state.dueUs <= scope.context.nowUs;
}
