import { numbersIn, type Statement } from '../statements.ts';
import type { ControlOracle } from './control-oracle.ts';

const KEYS = String.raw`([\w.-]+-\d+(?:(?:, | and )[\w.-]+-\d+)*|\d+ partitions)`;

/** Returns whether the named or counted partitions are exactly those of the user for which a condition holds. */
function areExactly({ oracle }: ControlOracle, drawn: string, holds: (key: string) => boolean): boolean {
  const keys = oracle.userPartitions().flatMap(({ key }) => (holds(key) ? key : []));
  return drawn.endsWith(' partitions')
    ? numbersIn(drawn)[0] === keys.length
    : drawn
        .split(/, | and /)
        .toSorted()
        .join() === keys.toSorted().join();
}

function isOffline({ oracle }: ControlOracle, key: string): boolean {
  return (oracle.workingLeader(key) ?? null) === null;
}

/** What Controllers says in both modes while the metadata cannot change. */
export const QUORUM_STATEMENTS: readonly Statement<ControlOracle>[] = [
  [
    new RegExp(`Writes and reads: ${KEYS}|${KEYS} still takes? writes`, 'g'),
    (control, inLine, inSentence) => areExactly(control, inLine ?? inSentence ?? '', (key) => control.isWritable(key)),
  ],
  [
    new RegExp(`Writes with acks=all: ${KEYS}`, 'g'),
    (control, keys = '') =>
      areExactly(control, keys, (key) => !control.isWritable(key)) &&
      !control.oracle.userPartitions().some(({ key }) => isOffline(control, key)),
  ],
  [
    new RegExp(`Any write or read: ${KEYS}`, 'g'),
    (control, keys = '') => areExactly(control, keys, (key) => isOffline(control, key)),
  ],
];
