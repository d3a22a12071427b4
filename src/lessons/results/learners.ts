import type { ResultRow } from './class-results.ts';

/** Why a teacher should check who a learner is. */
type Doubt = 'joinedByName' | 'otherNumberBeside' | 'sameInOtherRow' | 'sentByOthers';

/** The pasted links of one person. */
export interface Learner {
  /** One student number can come with several spellings of a name, or with two people's names by mistake. */
  readonly names: readonly string[];
  readonly studentNumber: string;
  readonly rows: readonly ResultRow[];
  readonly doubts: readonly Doubt[];
}

/** Who a row is from. `name` and `number` are normalized for comparing. */
interface Identity {
  readonly row: ResultRow;
  readonly shown: { readonly name: string; readonly number: string };
  readonly name: string;
  readonly number: string;
  /**
   * `typed` has a student number in its link. `disputed` has a different one beside the link too. `partial` has a name
   * in its link, or a number beside it, which is only a guess. `unknown` has neither.
   */
  readonly kind: 'typed' | 'disputed' | 'partial' | 'unknown';
  readonly key: string;
}

/** Groups rows by learner. In doubt they stay apart, because a joined row hides the lower score. */
export function learnersOf(rows: readonly ResultRow[]): readonly Learner[] {
  const all = rows.map(identityOf);
  const keys = all.map((one) => (one.kind === 'partial' ? onlyMatch(one, all) : one).key);
  return [...new Set(keys)].map((key) => {
    const own = all.filter((_, i) => keys[i] === key);
    const named = own.filter(({ name }, i) => name !== '' && own.findIndex((other) => other.name === name) === i);
    return {
      names: named.map(({ shown }) => shown.name),
      studentNumber: own.find(({ number }) => number !== '')?.shown.number ?? '',
      rows: own.map(({ row }) => row),
      doubts: doubtsAbout(
        own.filter(hasAttempts),
        all.filter((_, i) => keys[i] !== key),
      ),
    };
  });
}

function identityOf(row: ResultRow, index: number): Identity {
  const { handIn, sender, isCopy } = row;
  const typed = handIn?.ok === true && !isCopy ? handIn.value : { name: '', studentNumber: '' };
  const shown = {
    name: typed.name || (typed.studentNumber === '' ? sender.text.replace(sender.studentNumber, '').trim() : ''),
    number: typed.studentNumber || sender.studentNumber,
  };
  const [name, number, beside] = [normalized(shown.name), normalized(shown.number), normalized(sender.studentNumber)];
  const identity = { row, shown, name, number };
  // Several learners may type "N/A" or "0".
  if (/[1-9]/.test(typed.studentNumber.normalize('NFKC')))
    return beside.length === number.length && beside !== number
      ? { ...identity, kind: 'disputed', key: `${number} beside ${beside}` }
      : { ...identity, kind: 'typed', key: number };
  // The text beside a link may be "Here is mine", so it places only a row that has no score.
  return (hasAttempts(identity) ? typed.name : name) + beside === ''
    ? { ...identity, kind: 'unknown', key: `unknown row ${index}` }
    : { ...identity, kind: 'partial', key: `${number} ${name}` };
}

/** Returns the fuller identity that a partial one fits, or itself unless there is exactly one. */
function onlyMatch(partial: Identity, all: readonly Identity[]): Identity {
  const fitting = all
    .filter(({ name, number }) => ['', name].includes(partial.name) && ['', number].includes(partial.number))
    .filter(({ kind, name, number }) => kind === 'typed' || (kind === 'partial' && name !== '' && number !== ''));
  const best = fitting.find(({ kind }) => kind === 'typed') ?? fitting[0] ?? partial;
  return fitting.every(({ kind, name, number }) => number === best.number && (kind === 'typed' || name === best.name))
    ? best
    : partial;
}

function doubtsAbout(own: readonly Identity[], others: readonly Identity[]): readonly Doubt[] {
  const isShared = (part: 'name' | 'number'): boolean =>
    own.some((one) => one[part] !== '' && others.some((other) => hasAttempts(other) && other[part] === one[part]));
  const applies: Readonly<Record<Doubt, boolean>> = {
    joinedByName: own.length > 1 && own.some(({ number }) => number === ''),
    otherNumberBeside: own.some(({ kind }) => kind === 'disputed'),
    sameInOtherRow: isShared('name') || isShared('number'),
    sentByOthers: others.some(({ row }) => row.isCopy && own.some((one) => one.row.line === row.repeatsLine)),
  };
  return (Object.keys(applies) as Doubt[]).filter((doubt) => applies[doubt]);
}

function hasAttempts({ row }: Pick<Identity, 'row'>): boolean {
  return row.attempts.length > 0;
}

function normalized(text: string): string {
  return text.normalize('NFKC').toLowerCase().replaceAll(/[\s-]/g, '');
}
