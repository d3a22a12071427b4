import type { TableName } from '../../protocol/database-messages.ts';

/** The local variables that statements declare. `db`, `shop`, `fraud` and the properties exist from the start. */
export type Variable = 'consumer' | 'producer' | 'pool' | 'tasks' | 'records' | 'record' | 'order' | 'e';

/** The Java expressions that depend on the application. Topics are string literals. */
export interface JavaNames {
  readonly topic: string;
  readonly outputTopic: string;
  readonly deadLetterTopic: string;
  readonly consumerProps: string;
  readonly producerProps: string;
}

export type CaughtType = 'Exception' | 'KafkaException' | 'CommitFailedException' | 'InvalidOrderException';

export type ConsumerEffect = {
  readonly on: 'consumer';
  readonly call: 'subscribe' | 'poll' | 'commitSync' | 'commitAsync' | 'commitRecord' | 'seekToRecord';
};

export type ProducerEffect = { readonly on: 'producer' } & (
  | { readonly call: 'send'; readonly to: 'outputTopic' | 'deadLetterTopic'; readonly waits: boolean }
  | { readonly call: 'new' | 'flush' | 'close' }
  | {
      readonly call: 'initTransactions' | 'beginTransaction' | 'sendOffsets' | 'commitTransaction' | 'abortTransaction';
    }
);

export type DatabaseEffect = { readonly on: 'database' } & (
  | { readonly call: 'begin' | 'commit' | 'rollback' | 'forNewOrders' }
  | {
      readonly call: 'insert' | 'insertIfAbsent' | 'delete' | 'continueIfPresent' | 'forRows';
      readonly table: TableName;
    }
);

export type PoolEffect = { readonly on: 'pool'; readonly call: 'submit' | 'submitAndKeep' | 'newTasks' | 'awaitTasks' };

export type ThreadEffect = {
  readonly on: 'thread';
  readonly call:
    | 'nothing'
    | 'forever'
    | 'forRecords'
    | 'readOrder'
    | 'validate'
    | 'work'
    | 'sleep'
    | 'continue'
    | 'continueIfEmpty'
    | 'break';
};

/** What a statement does. `on` selects the part of the interpreter that performs it. */
export type StatementEffect = ConsumerEffect | ProducerEffect | DatabaseEffect | PoolEffect | ThreadEffect;

export interface Statement {
  /** The line of Java, without its indentation. */
  readonly java: (names: JavaNames) => string;
  readonly effect: StatementEffect;
  readonly uses?: readonly Variable[];
  /** A line that opens a block declares its variable inside that block. */
  readonly declares?: Variable;
  /** `catch` closes a `try` block and opens its own, and `end` closes a loop or a `catch` block. */
  readonly block?: 'loop' | 'try' | 'catch' | 'end';
  readonly catches?: CaughtType;
}

/** The timeout of poll(), and the duration of `Thread.sleep`. */
export const WAIT_MS = 1000;
export const POOL_THREADS = 2;

const NOTHING: ThreadEffect = { on: 'thread', call: 'nothing' };

function catching(type: CaughtType): Statement {
  return { java: () => `} catch (${type} e) {`, effect: NOTHING, block: 'catch', catches: type, declares: 'e' };
}

function sending(to: 'outputTopic' | 'deadLetterTopic', how: 'async' | 'callback' | 'get'): Statement {
  const rest = { async: ')', callback: ', (metadata, error) -> log(error))', get: ').get()' }[how];
  return {
    java: (names) => `producer.send(order.toRecord(${names[to]})${rest};`,
    effect: { on: 'producer', call: 'send', to, waits: how === 'get' },
    uses: ['producer', 'order'],
  };
}

function producerCall(call: Exclude<ProducerEffect['call'], 'send' | 'new' | 'sendOffsets'>): Statement {
  return { java: () => `producer.${call}();`, effect: { on: 'producer', call }, uses: ['producer'] };
}

function tableCall(method: string, call: 'insert' | 'insertIfAbsent' | 'delete', table: TableName): Statement {
  return { java: () => `db.${method}(order);`, effect: { on: 'database', call, table }, uses: ['order'] };
}

function forOrders(source: string, effect: DatabaseEffect): Statement {
  return { java: () => `for (Order order : ${source}) {`, effect, block: 'loop', declares: 'order' };
}

/** Every statement that a program can contain. The names are stored in links and files, so they must not change. */
export const STATEMENTS = {
  whileTrue: { java: () => 'while (true) {', effect: { on: 'thread', call: 'forever' }, block: 'loop' },
  try: { java: () => 'try {', effect: NOTHING, block: 'try' },
  catchException: catching('Exception'),
  catchKafkaException: catching('KafkaException'),
  catchCommitFailed: catching('CommitFailedException'),
  catchInvalidOrder: catching('InvalidOrderException'),
  end: { java: () => '}', effect: NOTHING, block: 'end' },
  continue: { java: () => 'continue;', effect: { on: 'thread', call: 'continue' } },
  break: { java: () => 'break;', effect: { on: 'thread', call: 'break' } },
  logException: { java: () => 'log(e);', effect: NOTHING, uses: ['e'] },
  sleep: { java: () => `Thread.sleep(${WAIT_MS});`, effect: { on: 'thread', call: 'sleep' } },

  newConsumer: {
    java: ({ consumerProps }) => `var consumer = new KafkaConsumer<String, Order>(${consumerProps});`,
    effect: NOTHING,
    declares: 'consumer',
  },
  subscribe: {
    java: ({ topic }) => `consumer.subscribe(List.of(${topic}));`,
    effect: { on: 'consumer', call: 'subscribe' },
    uses: ['consumer'],
  },
  poll: {
    java: () => `var records = consumer.poll(Duration.ofSeconds(${WAIT_MS / 1000}));`,
    effect: { on: 'consumer', call: 'poll' },
    uses: ['consumer'],
    declares: 'records',
  },
  skipIfEmpty: {
    java: () => 'if (records.isEmpty()) continue;',
    effect: { on: 'thread', call: 'continueIfEmpty' },
    uses: ['records'],
  },
  forRecords: {
    java: () => 'for (var record : records) {',
    effect: { on: 'thread', call: 'forRecords' },
    block: 'loop',
    uses: ['records'],
    declares: 'record',
  },
  readOrder: {
    java: () => 'Order order = record.value();',
    effect: { on: 'thread', call: 'readOrder' },
    uses: ['record'],
    declares: 'order',
  },
  commitSync: {
    java: () => 'consumer.commitSync();',
    effect: { on: 'consumer', call: 'commitSync' },
    uses: ['consumer'],
  },
  commitAsync: {
    java: () => 'consumer.commitAsync();',
    effect: { on: 'consumer', call: 'commitAsync' },
    uses: ['consumer'],
  },
  commitRecord: {
    java: () => 'consumer.commitSync(offsetAfter(record));',
    effect: { on: 'consumer', call: 'commitRecord' },
    uses: ['consumer', 'record'],
  },
  seekToRecord: {
    java: () => 'consumer.seek(partitionOf(record), record.offset());',
    effect: { on: 'consumer', call: 'seekToRecord' },
    uses: ['consumer', 'record'],
  },

  validate: { java: () => 'order.validate();', effect: { on: 'thread', call: 'validate' }, uses: ['order'] },
  checkFraud: { java: () => 'fraud.check(order);', effect: { on: 'thread', call: 'work' }, uses: ['order'] },

  newProducer: {
    java: ({ producerProps }) => `var producer = new KafkaProducer<String, Order>(${producerProps});`,
    effect: { on: 'producer', call: 'new' },
    declares: 'producer',
  },
  send: sending('outputTopic', 'async'),
  sendWithCallback: sending('outputTopic', 'callback'),
  sendAndWait: sending('outputTopic', 'get'),
  sendDeadLetter: sending('deadLetterTopic', 'async'),
  sendDeadLetterAndWait: sending('deadLetterTopic', 'get'),
  flush: producerCall('flush'),
  close: producerCall('close'),
  initTransactions: producerCall('initTransactions'),
  beginTransaction: producerCall('beginTransaction'),
  sendOffsets: {
    java: () => 'producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());',
    effect: { on: 'producer', call: 'sendOffsets' },
    uses: ['producer', 'records', 'consumer'],
  },
  commitTransaction: producerCall('commitTransaction'),
  abortTransaction: producerCall('abortTransaction'),

  newPool: {
    java: () => `var pool = Executors.newFixedThreadPool(${POOL_THREADS});`,
    effect: NOTHING,
    declares: 'pool',
  },
  submit: {
    java: () => 'pool.submit(() -> checkAndBill(order));',
    effect: { on: 'pool', call: 'submit' },
    uses: ['pool', 'order'],
  },
  newTasks: {
    java: () => 'var tasks = new ArrayList<Future<?>>();',
    effect: { on: 'pool', call: 'newTasks' },
    declares: 'tasks',
  },
  submitAndKeep: {
    java: () => 'tasks.add(pool.submit(() -> checkAndBill(order)));',
    effect: { on: 'pool', call: 'submitAndKeep' },
    uses: ['tasks', 'pool', 'order'],
  },
  awaitTasks: {
    java: () => 'for (var task : tasks) task.get();',
    effect: { on: 'pool', call: 'awaitTasks' },
    uses: ['tasks'],
  },

  insertBill: tableCall('insertBill', 'insert', 'bills'),
  insertBillIfAbsent: tableCall('insertBillIfAbsent', 'insertIfAbsent', 'bills'),
  skipIfBilled: {
    java: () => 'if (db.hasBill(order)) continue;',
    effect: { on: 'database', call: 'continueIfPresent', table: 'bills' },
    uses: ['order'],
  },
  forNewOrders: forOrders('shop.newOrders()', { on: 'database', call: 'forNewOrders' }),
  forStoredOrders: forOrders('db.readOrders()', { on: 'database', call: 'forRows', table: 'orders' }),
  forOutbox: forOrders('db.readOutbox()', { on: 'database', call: 'forRows', table: 'outbox' }),
  insertOrder: tableCall('insertOrder', 'insert', 'orders'),
  insertOutbox: tableCall('insertIntoOutbox', 'insert', 'outbox'),
  deleteOutbox: tableCall('deleteFromOutbox', 'delete', 'outbox'),
  dbBegin: { java: () => 'db.begin();', effect: { on: 'database', call: 'begin' } },
  dbCommit: { java: () => 'db.commit();', effect: { on: 'database', call: 'commit' } },
  dbRollback: { java: () => 'db.rollback();', effect: { on: 'database', call: 'rollback' } },
} as const satisfies Readonly<Record<string, Statement>>;

export type StatementName = keyof typeof STATEMENTS;
export const STATEMENT_NAMES = Object.keys(STATEMENTS) as StatementName[];

/** A program has one statement on each line. Lines are numbered from 1. */
export type Program = readonly StatementName[];

export function statementOf(name: StatementName): Statement {
  return STATEMENTS[name];
}

/** Returns whether a line can run. One that closes a block cannot. */
export function isExecutable(name: StatementName): boolean {
  const { block } = statementOf(name);
  return block !== 'end' && block !== 'catch';
}

/** Returns whether a table has a unique index on `order_id`. `bills` gets one when the program relies on it. */
export function hasUniqueIndex(program: Program, table: TableName): boolean {
  if (table !== 'bills') return table === 'orders';
  return program.some((name) => name === 'insertBillIfAbsent' || name === 'submit' || name === 'submitAndKeep');
}

/** Returns the tables that a program reads or writes. */
export function tablesOf(program: Program): readonly TableName[] {
  const tables = program.flatMap((name): TableName[] => {
    const { effect } = statementOf(name);
    return effect.on === 'pool' ? ['bills'] : 'table' in effect ? [effect.table] : [];
  });
  return [...new Set(tables)];
}
