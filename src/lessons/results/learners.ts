import { cached } from '../cached.ts';
import type { ResultRow } from './class-results.ts';
import { roundedNumberIn, toHalfWidth } from './student-number.ts';

/** Why a teacher should check who a learner is. */
type Doubt = 'joinedByName' | 'otherNumberBeside' | 'sameInOtherRow' | 'sentByOthers' | 'sameUnnamedLink';

/** The pasted links of one person. */
export interface Learner {
  /** One student number can come with several spellings of a name, or with two people's names by mistake. */
  readonly names: readonly string[];
  readonly studentNumber: string;
  readonly rows: readonly ResultRow[];
  readonly doubts: readonly Doubt[];
}

/**
 * How much a row says about who it is from. The first line that applies counts.
 *
 * | The row has                                                | Evidence        | It joins                                  |
 * | ---------------------------------------------------------- | --------------- | ----------------------------------------- |
 * | a number in its link, and a different one beside it        | `disputed`      | rows with the same two numbers            |
 * | a number in its link                                       | `typed`         | rows with that number                     |
 * | no number but one that a spreadsheet has rounded           | `rounded`       | repeats of its link                       |
 * | no name in its link, and no number beside it               | `unknown`       | no row                                    |
 * | a name, and a number beside its link, which is only a guess | `nameAndNumber` | the one typed learner with both, if any   |
 * | one of those two                                           | `nameOrNumber`  | the one learner with a number who has it  |
 */
type Evidence = 'disputed' | 'typed' | 'rounded' | 'unknown' | 'nameAndNumber' | 'nameOrNumber';

/** Who a row is from. */
interface Identity {
  readonly row: ResultRow;
  readonly evidence: Evidence;
  readonly shown: { readonly name: string; readonly number: string };
  /** These three are for comparing, and have no case, spaces or hyphens. */
  readonly name: string;
  readonly number: string;
  readonly numberBeside: string;
}

/** The identities of one learner. */
type Group = Identity[];

/** Groups rows by learner. In doubt they stay apart, because a joined row hides the lower score. */
export function learnersOf(rows: readonly ResultRow[]): readonly Learner[] {
  const identities = rows.map(identityOf);
  const keys = learnerKeys(identities);
  const groups = [...groupBy(identities, (identity) => keys.get(identity)).values()];
  const doubtsAbout = doubtFinder(groups);
  return groups.map((group) => {
    const named = group.filter(({ name }) => name !== '');
    return {
      names: [...groupBy(named, ({ name }) => name).values()].flatMap(([first]) => first?.shown.name ?? []),
      studentNumber: group.find(({ number }) => number !== '')?.shown.number ?? '',
      rows: group.map(({ row }) => row),
      doubts: doubtsAbout(group),
    };
  });
}

function identityOf(row: ResultRow): Identity {
  const { handIn, sender, isCopy } = row;
  // A copied link names its owner, and not the learner who sent it.
  const inLink = handIn?.ok === true && !isCopy ? handIn.value : { name: '', studentNumber: '' };
  const isRoundedInLink = roundedNumberIn(inLink.studentNumber) !== '';
  const typedNumber = isRoundedInLink ? '' : toHalfWidth(inLink.studentNumber);
  const nameBeside = typedNumber === '' ? sender.text.replace(sender.studentNumber, '').trim() : '';
  const shown = { name: inLink.name || nameBeside, number: typedNumber || sender.studentNumber };
  const name = comparable(shown.name);
  const number = comparable(shown.number);
  const numberBeside = comparable(sender.studentNumber);
  const withEvidence = (evidence: Evidence): Identity => ({ row, evidence, shown, name, number, numberBeside });

  // Several learners may type "N/A" or "0".
  if (/[1-9]/.test(comparable(typedNumber))) {
    // A number of another length is something else, such as the code of the course.
    const isDisputed = numberBeside.length === number.length && numberBeside !== number;
    return withEvidence(isDisputed ? 'disputed' : 'typed');
  }
  if (numberBeside === '' && (sender.roundedNumber !== '' || isRoundedInLink)) return withEvidence('rounded');
  // The text beside a link may be "Here is mine", so it places only a row that has no score.
  const hasTrustedName = hasAttempts(row) ? inLink.name !== '' : name !== '';
  if (!hasTrustedName && numberBeside === '') return withEvidence('unknown');
  return withEvidence(name !== '' && number !== '' ? 'nameAndNumber' : 'nameOrNumber');
}

/** Gives the rows of each learner a key of their own. Rows with more evidence are placed first, and others may join them. */
function learnerKeys(identities: readonly Identity[]): ReadonlyMap<Identity, string> {
  const keys = new Map<Identity, string>();
  const withEvidence = (wanted: Evidence): readonly Identity[] =>
    identities.filter(({ evidence }) => evidence === wanted);
  /** The learners with a number, by their name, by that number, and by both. */
  const known = new Map<string, Set<string>>();
  const clueOf = (name: string, number: string): string => `${number} ${name}`;
  const placeKnown = (identity: Identity, key: string): void => {
    const { name, number } = identity;
    keys.set(identity, key);
    for (const clue of [clueOf(name, number), clueOf(name, ''), clueOf('', number)])
      cached(known, clue, () => new Set()).add(key);
  };
  const onlyKnownOrOwnKey = ({ name, number }: Identity): string => {
    const clue = clueOf(name, number);
    const fitting = known.get(clue);
    const [only] = fitting?.size === 1 ? fitting : [];
    return only ?? `untyped ${clue}`;
  };

  for (const [identity, key] of typedKeys(withEvidence('typed'))) placeKnown(identity, key);
  for (const identity of withEvidence('nameAndNumber')) placeKnown(identity, onlyKnownOrOwnKey(identity));
  for (const identity of withEvidence('nameOrNumber')) keys.set(identity, onlyKnownOrOwnKey(identity));
  for (const identity of withEvidence('disputed'))
    keys.set(identity, `disputed ${spellingOf(identity)} ${identity.numberBeside}`);
  for (const identity of withEvidence('rounded'))
    keys.set(identity, `rounded ${identity.row.repeatsLine ?? identity.row.line} ${identity.name}`);
  for (const [i, identity] of withEvidence('unknown').entries()) keys.set(identity, `unknown ${i}`);
  return keys;
}

/**
 * Returns the key of each row with a typed number. Numbers that differ only in their hyphens are one learner's if they
 * come with the same name, and with no other: Kim's `2024-1234` joins Kim's `20241234`, but Kim's `2-1-11` does not join
 * Lee's `2-11-1`.
 */
function typedKeys(typed: readonly Identity[]): readonly (readonly [Identity, string])[] {
  return [...groupBy(typed, spellingOf)].flatMap(([spelling, group]) => {
    const names = [...new Set(group.map(({ name }) => name))].filter((name) => name !== '');
    const key = names.length === 1 ? `named ${comparable(spelling)} ${names[0]}` : `spelled ${spelling}`;
    return group.map((identity) => [identity, key] as const);
  });
}

/** Returns a function that compares a learner's rows with those of the others. */
function doubtFinder(groups: readonly Group[]): (group: Group) => readonly Doubt[] {
  const partsOf = ({ name, number }: Identity): readonly string[] => [
    ...(name === '' ? [] : [`name ${name}`]),
    ...(number === '' ? [] : [`number ${number}`]),
  ];
  const scoredWith = new Map<string, Set<Group>>();
  const copiersOfLine = new Map<number | null, Set<Group>>();
  const pasteOf = ({ linkId, sender }: ResultRow): string => `${linkId} ${sender.text}`;
  const groupsWithPaste = new Map<string, Set<Group>>();
  for (const group of groups)
    for (const identity of group) {
      const { row } = identity;
      if (hasAttempts(row)) for (const part of partsOf(identity)) cached(scoredWith, part, () => new Set()).add(group);
      cached(groupsWithPaste, pasteOf(row), () => new Set()).add(group);
      if (row.isCopy) cached(copiersOfLine, row.repeatsLine, () => new Set()).add(group);
    }
  return (group) => {
    const hasOther = (found?: ReadonlySet<Group>): boolean => (found?.size ?? 0) > (found?.has(group) === true ? 1 : 0);
    const scored = group.filter(({ row }) => hasAttempts(row));
    const applies: Readonly<Record<Doubt, boolean>> = {
      joinedByName: scored.length > 1 && scored.some(({ number }) => number === ''),
      otherNumberBeside: scored.some(({ evidence }) => evidence === 'disputed'),
      sameInOtherRow: scored.flatMap(partsOf).some((part) => hasOther(scoredWith.get(part))),
      sentByOthers: scored.some(({ row }) => hasOther(copiersOfLine.get(row.line))),
      sameUnnamedLink: scored.some(
        ({ evidence, row }) => evidence === 'unknown' && hasOther(groupsWithPaste.get(pasteOf(row))),
      ),
    };
    return (Object.keys(applies) as Doubt[]).filter((doubt) => applies[doubt]);
  };
}

function groupBy<Key>(identities: readonly Identity[], keyOf: (identity: Identity) => Key): ReadonlyMap<Key, Group> {
  const groups = new Map<Key, Group>();
  for (const identity of identities) cached(groups, keyOf(identity), () => []).push(identity);
  return groups;
}

function hasAttempts({ attempts }: ResultRow): boolean {
  return attempts.length > 0;
}

/** Returns the student number with one hyphen wherever it has spaces or dashes. */
function spellingOf({ shown }: Identity): string {
  return hyphenated(shown.number);
}

function comparable(text: string): string {
  return hyphenated(text).replaceAll('-', '');
}

function hyphenated(text: string): string {
  return text
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replaceAll(/[\s\p{Pd}−]+/gu, '-');
}
