/** The engine's pure functions on programs and orders that the page needs to show an application. */
export { MAX_LINES, describeCompileError, type CompileError } from '../engine/client/application/compile.ts';
export { javaListing, javaNames } from '../engine/client/application/java-listing.ts';
export {
  hasUniqueIndex,
  isExecutable,
  statementOf,
  type JavaNames,
  type StatementName,
} from '../engine/client/application/statements.ts';
export { isValidOrder, orderIdOf, type TableName } from '../engine/protocol/database-messages.ts';
