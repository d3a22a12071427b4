import type { Entry } from './entries.ts';
import { identityKey, isSameLearner, isUnnamed, UNNAMED, type Identity } from './identity.ts';
import type { WorkRecord } from './stored-records.ts';
import { contentsOf, isWork, mergeEntries, type Work } from './work.ts';

/** A person who works in this browser. Two tabs, an import or a migration can give one learner several records. */
export interface Learner {
  readonly identity: Identity;
  readonly recordIds: readonly string[];
  readonly work: Work;
  /** Whether storage has refused some of the learner's entries. */
  readonly isUnsaved: boolean;
}

export interface Learners {
  /** The named learners, and the unnamed one if there is unnamed work. */
  readonly all: readonly Learner[];
  readonly open: Learner;
  /** Whether `open` is a named learner who is shown together with the unnamed work. See `learnersOf`. */
  readonly includesUnnamed: boolean;
}

/**
 * Groups the records by learner, and finds the open one.
 *
 * An earlier release showed its last typed name together with all work that had no owner. So that an upgrade hides
 * nothing, the same is shown until a learner is opened or named. That work still belongs to the unnamed learner.
 */
export function learnersOf(records: readonly WorkRecord[], lastTyped: Identity): Learners {
  const recordsOf = (identity: Identity): readonly WorkRecord[] =>
    records.filter(({ owner }) => isSameLearner(owner, identity));
  const identities = new Map(records.map(({ owner }) => [identityKey(owner), owner]));
  const all = [...identities.values()]
    .map((identity) => learnerOf(recordsOf(identity)))
    .filter(({ identity, work, isUnsaved }) => !isUnnamed(identity) || work.length > 0 || isUnsaved);
  const opened = newest(records, 'opened');
  if (opened !== undefined) return { all, open: learnerOf(recordsOf(opened.owner)), includesUnnamed: false };
  const named = isUnnamed(lastTyped) ? [] : recordsOf(lastTyped);
  const unnamed = learnerOf(recordsOf(UNNAMED));
  if (named.length === 0) return { all, open: unnamed, includesUnnamed: false };
  if (unnamed.work.length === 0) return { all, open: learnerOf(named), includesUnnamed: false };
  const open = { ...learnerOf([...named, ...recordsOf(UNNAMED)]), identity: learnerOf(named).identity };
  return { all, open, includesUnnamed: true };
}

function learnerOf(records: readonly WorkRecord[]): Learner {
  return {
    identity: (newest(records, 'owner') ?? records[0])?.owner ?? UNNAMED,
    recordIds: records.map(({ id }) => id),
    work: mergeEntries(records.flatMap(({ entries }) => entries.filter(isWork))),
    isUnsaved: records.some(({ unsaved }) => unsaved.some((entry) => !isBlankOwner(entry))),
  };
}

/** Merely opening a lesson writes such an entry, which is no loss. */
function isBlankOwner(entry: Entry): boolean {
  return contentsOf([entry], 'owner').some(({ identity }) => isUnnamed(identity));
}

/** Returns the record that has the newest entry of a kind. */
function newest(records: readonly WorkRecord[], kind: 'owner' | 'opened'): WorkRecord | undefined {
  return records
    .flatMap((record) =>
      record.entries.flatMap(({ content, atMs }) => (content.kind === kind ? [{ record, atMs }] : [])),
    )
    .toSorted((a, b) => a.atMs - b.atMs)
    .at(-1)?.record;
}
