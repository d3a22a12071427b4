import type { ResultRow } from './class-results.ts';

interface Identity {
  readonly name: string;
  readonly studentNumber: string;
}

/** The pasted links of one person. */
export interface Learner {
  /** One student number can come with several spellings of a name, or with two people's names by mistake. */
  readonly names: readonly string[];
  readonly studentNumber: string;
  readonly rows: readonly ResultRow[];
}

/** Returns who a row is from: as its link says, or else as the text beside it does. */
function identityOf(row: ResultRow): Identity {
  const { text, studentNumber } = row.sender;
  const typed = typedIdentityOf(row);
  return {
    name: typed.name || text.replace(studentNumber, '').trim(),
    studentNumber: typed.studentNumber || studentNumber,
  };
}

/**
 * Groups rows by learner. A student number in a link identifies its learner. One from the text beside a link is a guess,
 * so it never joins two names. A row that lacks a name or a number joins the only learner that it fits.
 */
export function learnersOf(rows: readonly ResultRow[]): readonly Learner[] {
  const all = rows.map((row, i) => {
    const identity = identityOf(row);
    const [name, number] = [normalized(identity.name), normalized(identity.studentNumber)];
    const isTyped = typedIdentityOf(row).studentNumber !== '';
    const key = name + number === '' ? `row ${i}` : JSON.stringify(isTyped ? [number] : [number, name]);
    return { row, identity, name, number, isTyped, key };
  });
  const keys = all.map(({ name, number, isTyped, key }) => {
    if (isTyped || name + number === '') return key;
    const fitting = all.filter((other) => ['', other.name].includes(name) && ['', other.number].includes(number));
    const known = fitting.filter((other) => other.isTyped || (other.name !== '' && other.number !== ''));
    const best = known.find((other) => other.isTyped) ?? known[0];
    const isOnePerson = known.every(
      (other) => other.number === best?.number && (other.isTyped || other.name === best.name),
    );
    return best !== undefined && isOnePerson ? best.key : key;
  });
  return [...new Set(keys)].map((key) => {
    const own = all.filter((_, i) => keys[i] === key);
    const named = own.filter(({ name }, i) => name !== '' && own.findIndex((other) => other.name === name) === i);
    return {
      names: named.map(({ identity }) => identity.name),
      studentNumber: own.find(({ number }) => number !== '')?.identity.studentNumber ?? '',
      rows: own.map(({ row }) => row),
    };
  });
}

/** A repeated link speaks for its sender only if nothing suggests that the sender is somebody else. */
function typedIdentityOf({ handIn, sender, repeatsLine }: ResultRow): Identity {
  const nobody = { name: '', studentNumber: '' };
  if (handIn?.ok !== true) return nobody;
  const { name, studentNumber } = handIn.value;
  const isMentioned = (part: string): boolean =>
    part !== '' && ` ${sender.text} `.toLowerCase().includes(` ${part.toLowerCase()} `);
  return repeatsLine === null || sender.text === '' || [name, studentNumber].some(isMentioned) ? handIn.value : nobody;
}

function normalized(text: string): string {
  return text.normalize('NFKC').toLowerCase().replaceAll(/[\s-]/g, '');
}
