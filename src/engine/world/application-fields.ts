import type { ApplicationSpec } from '../client/application/application-spec.ts';
import { compileError, describeCompileError } from '../client/application/compile.ts';
import { STATEMENT_NAMES, type Program } from '../client/application/statements.ts';
import type { DatabaseSpec } from '../client/database/database-state.ts';
import { LIMITS } from '../kernel/limits.ts';
import { CONFIGS, GROUP } from './command-fields.ts';
import { field, type Check, type Field } from './fields.ts';

const { described, text, integer, choice, list, optional, object } = field;

/** The compiler has a lower limit, and names the line that exceeds it. */
const MAX_PARSED_LINES = 1000;

export const PROGRAM: Field<Program> = described(
  list(choice(...STATEMENT_NAMES), MAX_PARSED_LINES),
  'The [statements](statements.md), one for each line.',
);

/** Rejects a program that does not compile, with its line and the reason. */
export const compiles: Check<{ readonly program: Program }> = ({ program }) => {
  const error = compileError(program);
  return error === null
    ? null
    : { path: `program[${error.line - 1}]`, reason: `line ${error.line}: ${describeCompileError(error)}` };
};

export const APPLICATION_SPEC: Field<ApplicationSpec> = object(
  {
    program: PROGRAM,
    topic: described(text(1, LIMITS.nameChars), 'The topic to read. Dead letters go to this name with `.dlq` added.'),
    outputTopic: described(optional(text(1, LIMITS.nameChars)), 'The topic to write. The default is `topic`.'),
    group: described(optional(GROUP), 'The id of the consumer group. The default is `billing`.'),
    workMs: described(optional(integer(1, 3_600_000)), 'The duration of a fraud check. The default is 3,000.'),
    consumerConfigs: described(optional(CONFIGS), "The consumer's configs. `{instance}` stands for the client's name."),
    producerConfigs: described(optional(CONFIGS), "The producer's configs. `{instance}` stands for the client's name."),
  },
  compiles,
);

const ORDERS = optional(list(text(1, 200), 100));

export const DATABASE_SPEC: Field<DatabaseSpec> = object({ orders: ORDERS, newOrders: ORDERS });
