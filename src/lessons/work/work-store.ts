import { createStore, type StoreApi } from 'zustand/vanilla';
import { lastTypedIdentity } from './earlier-storage.ts';
import { entryOf, type Content } from './entries.ts';
import { isSameLearner, isUnnamed, UNNAMED, type Identity } from './identity.ts';
import { learnersOf, type Learners } from './learners.ts';
import { queueEarlierWork } from './migration.ts';
import { apartIfDiverged } from './saved-cases.ts';
import { ownerEntry, StoredRecords, type WorkStorage } from './stored-records.ts';
import { contentsOf, isWork, subjectOf, type Work } from './work.ts';

export interface WorkStoreOptions {
  readonly storage: WorkStorage;
  readonly nowMs: () => number;
  /** Returns an id without dots that no other tab or visit has used. */
  readonly newId: () => string;
}

/** A lesson's access to the work of the learner for whom it was opened, even after another learner has been opened. */
export interface LearnerWork {
  readonly identity: () => Identity;
  readonly read: () => Work;
  readonly save: (contents: readonly Content[]) => void;
  readonly isOpen: () => boolean;
}

/** One tab's view of the learners in a browser and their work. All tabs have the same learner open. */
export class WorkStore {
  readonly store: StoreApi<Learners>;
  readonly #options: WorkStoreOptions;
  readonly #records: StoredRecords;
  #finishMigration: (() => void) | null;
  /** The time of the newest entry that this tab has seen. */
  #latestMs = 0;

  constructor(options: WorkStoreOptions) {
    this.#options = options;
    this.#records = new StoredRecords(options.storage);
    this.#finishMigration = queueEarlierWork(options.storage, this.#records, options.nowMs());
    this.store = createStore<Learners>(() => learnersOf([], UNNAMED));
    this.sync();
  }

  get state(): Learners {
    return this.store.getState();
  }

  /** Writes what is not stored yet, and reads what other tabs have stored. */
  sync(): void {
    this.#records.flush();
    if (this.#records.isSaved) {
      this.#finishMigration?.();
      this.#finishMigration = null;
    }
    const records = this.#records.read();
    for (const { entries } of records) this.#latestMs = Math.max(this.#latestMs, entries.at(-1)?.atMs ?? 0);
    this.store.setState(learnersOf(records, lastTypedIdentity(this.#options.storage)));
  }

  /** Returns access to the work of the learner who is open now. */
  openWork(): LearnerWork {
    this.sync();
    const { identity } = this.state.open;
    const recordId = this.#recordOf(identity);
    this.sync();
    const learner = (): Learners['open'] | undefined =>
      [this.state.open, ...this.state.all].find(({ recordIds }) => recordIds.includes(recordId));
    return {
      identity: () => learner()?.identity ?? identity,
      read: () => learner()?.work ?? [],
      isOpen: () => this.state.open.recordIds.includes(recordId),
      save: (contents) => {
        // If another tab has just deleted the record, this restores its owner. Otherwise the stored owner is newer.
        this.#records.add(recordId, [ownerEntry(learner()?.identity ?? identity, 0)]);
        this.#save(recordId, contents);
      },
    };
  }

  /** Opens a learner's work, which is empty for a new learner. */
  open(identity: Identity): void {
    this.sync();
    this.#save(this.#recordOf(identity), [{ kind: 'opened' }]);
  }

  /** Puts a name on all the work that is shown as open. If another learner has that identity, the two are joined. */
  nameOpenWork(identity: Identity): void {
    if (!this.#isStillOpen()) return;
    const [first = this.#createRecord(identity), ...others] = this.state.open.recordIds;
    for (const recordId of others) this.#records.add(recordId, [ownerEntry(identity, this.#nextTimeMs())]);
    this.#save(first, [{ kind: 'owner', identity }, { kind: 'opened' }]);
  }

  /** Gives the unnamed learner's work to the open learner. */
  claimUnnamedWork(): void {
    if (!this.#isStillOpen()) return;
    const { all, open } = this.state;
    for (const recordId of all.find(({ identity }) => isUnnamed(identity))?.recordIds ?? [])
      this.#records.add(recordId, [ownerEntry(open.identity, this.#nextTimeMs())]);
    this.sync();
  }

  /** Merges entries from a file into a learner's work, and opens that learner. */
  import(identity: Identity, work: Work): void {
    this.sync();
    const recordId = this.#recordOf(identity);
    const known = this.state.all.find((learner) => isSameLearner(learner.identity, identity))?.work ?? [];
    this.#records.add(
      recordId,
      work.map((entry) => apartIfDiverged(known, entry)),
    );
    this.#save(recordId, isSameLearner(identity, this.state.open.identity) ? [] : [{ kind: 'opened' }]);
  }

  /** Deletes the open learner's work on some lessons and causes. If no work is left, the name is deleted too. */
  delete(ids: readonly string[]): void {
    if (!this.#isStillOpen()) return;
    const { recordIds } = this.state.open;
    for (const recordId of recordIds) this.#records.remove(recordId, (entry) => ids.includes(subjectOf(entry) ?? ''));
    this.sync();
    const isEmpty = this.#records.read().every(({ id, entries }) => !recordIds.includes(id) || !entries.some(isWork));
    if (!isEmpty) return;
    for (const recordId of recordIds) this.#records.remove(recordId, () => true);
    this.open(UNNAMED);
  }

  /** Reads storage again, and returns whether the learner whom this tab has shown is still the open one. */
  #isStillOpen(): boolean {
    const shown = this.state.open.identity;
    this.sync();
    return isSameLearner(shown, this.state.open.identity);
  }

  /** Returns the record for a learner's new work. One whose name is not stored yet could still go to another learner. */
  #recordOf(identity: Identity): string {
    const known = this.#records
      .read()
      .find(({ owner, unsaved }) => isSameLearner(owner, identity) && contentsOf(unsaved, 'owner').length === 0);
    return known?.id ?? this.#createRecord(identity);
  }

  #createRecord(identity: Identity): string {
    const recordId = this.#options.newId();
    this.#records.add(recordId, [ownerEntry(identity, this.#nextTimeMs())]);
    return recordId;
  }

  #save(recordId: string, contents: readonly Content[]): void {
    this.#records.add(
      recordId,
      contents.map((content) => entryOf(content, this.#nextTimeMs())),
    );
    this.sync();
  }

  /** Returns the time for a new entry. It is later than every known entry, even one from a clock that is ahead. */
  #nextTimeMs(): number {
    this.#latestMs = Math.max(this.#options.nowMs(), this.#latestMs + 1);
    return this.#latestMs;
  }
}
