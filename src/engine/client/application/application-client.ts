import type { Machine } from '../../kernel/machine-contract.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { newConsumer } from '../consumer/consumer-client.ts';
import { NEW_APPLICATION } from '../consumer/state/application-state.ts';
import { onClientInput } from '../embedding/embedded-clients.ts';
import { newProducer } from '../producer/new-producer.ts';
import type { ClientTrace } from '../trace.ts';
import { OWNER, type ApplicationConfig, type ApplicationState, type Work } from './application-state.ts';
import { connectToDatabase, onDatabaseInput, resultIn } from './database-calls.ts';
import { goTo, runMainThread } from './interpreter.ts';
import { tablesOf } from './statements.ts';
import { runPool } from './thread-pool.ts';

type Input = SystemInput<WireMessage, never>;
type Effect = SystemEffect<WireMessage, ClientTrace>;

/** A Java application whose program is data. It has a consumer, a producer, a thread pool and a database connection. */
export const applicationClient: Machine<ProcessStart<ApplicationConfig>, ApplicationState, Input, Effect> = {
  init({ config, incarnation }, context) {
    const outsidePoll = { ...NEW_APPLICATION, status: 'processing' } as const;
    const state: ApplicationState = {
      config,
      consumer: { ...newConsumer(config.consumer), application: outsidePoll },
      producer: newProducer({ config: config.producer, incarnation }, context.nowUs),
      clients: { consumer: 'new', producer: 'new' },
      line: 1,
      isBlocked: false,
      dueUs: Infinity,
      isRepeating: false,
      foundNothing: false,
      isSubscribed: false,
      variables: { records: [], recordIndex: 0, order: '', laterOrders: [] },
      groupMetadata: null,
      transactionOffsets: [],
      database: null,
      pool: { tasks: [], listId: 0, exception: null },
    };
    const work: Work = { state, scope: { context, effects: [] }, resultFor: () => null };
    if (tablesOf(config.spec.program).length > 0) connectToDatabase(work);
    goTo(work, 1);
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    // The program has no shutdown hook, so SIGTERM ends it at once.
    if (input.type === 'signal') return { state, effects: [{ type: 'exit', code: 143, reason: 'SIGTERM' }] };
    const resultFor: Work['resultFor'] = (thread) => resultIn(input, thread);
    const work: Work = { state: { ...state }, scope: { context, effects: [] }, resultFor };
    if ('owner' in input && input.owner === OWNER) onDatabaseInput(work, input);
    else onClientInput(work, input);
    runPool(work);
    runMainThread(work);
    return { state: work.state, effects: work.scope.effects };
  },
};
