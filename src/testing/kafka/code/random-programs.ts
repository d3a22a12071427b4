import * as fc from 'fast-check';
import { compileError } from '../../../engine/client/application/compile.ts';
import {
  STATEMENT_NAMES,
  statementOf,
  type Program,
  type StatementName,
} from '../../../engine/client/application/statements.ts';

/** The statements that open scopes or change what is reachable. They are drawn more often than the others. */
const STRUCTURAL = STATEMENT_NAMES.filter((name) => {
  const { block, declares } = statementOf(name);
  return block !== undefined || declares !== undefined || name === 'break' || name === 'continue';
});

const statement = fc.constantFrom(...STATEMENT_NAMES, ...STRUCTURAL, 'end', 'end', 'try', 'break', 'whileTrue');
const edit = fc.record({
  at: fc.nat(),
  removed: fc.integer({ min: 0, max: 1 }),
  added: fc.array(statement, { maxLength: 1 }),
});

/** Few programs would otherwise declare everything that the calls of the clients and the pool need. */
const CLIENTS: Program = ['newConsumer', 'newProducer', 'newPool', 'newTasks'];
const start = fc.constantFrom<Program>([], CLIENTS, [...CLIENTS, 'whileTrue', 'poll', 'forRecords', 'readOrder']);

/** Returns programs that compile, each followed by three copies with one line added, removed or replaced. */
export async function randomPrograms(count: number): Promise<readonly Program[]> {
  const candidates = fc.array(statement, { minLength: 10, maxLength: 60, size: 'max' });
  const draws = fc.noBias(fc.record({ start, candidates, edits: fc.tuple(edit, edit, edit) }));
  const samples = await fc.sample(draws, { seed: 58, numRuns: count / 4 });
  return samples.flatMap((draw) => {
    const valid = closed(draw.candidates.reduce(appendIfValid, draw.start));
    const edited = draw.edits.map(({ at, removed, added }) =>
      valid.toSpliced(at % (valid.length + 1), removed, ...added),
    );
    return [valid, ...edited];
  });
}

function appendIfValid(program: Program, name: StatementName): Program {
  return compileError(closed([...program, name])) === null ? [...program, name] : program;
}

/** Closes the blocks that are still open. */
function closed(program: Program): Program {
  const error = compileError(program);
  if (error?.kind !== 'unclosed') return program;
  return closed([...program, program[error.line - 1] === 'try' ? 'catchException' : 'end']);
}
