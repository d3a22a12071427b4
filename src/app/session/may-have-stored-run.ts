import { RUNS_DATABASE } from '../../runtime/storage/runs-contract.ts';

/** Returns false only if the page is sure to find no run to resume. It opens no database. */
export async function mayHaveStoredRun(): Promise<boolean> {
  try {
    return (await indexedDB.databases()).some(({ name }) => name === RUNS_DATABASE);
  } catch (error) {
    // A browser that blocks storage has no run to resume. One that cannot list its databases may have.
    return !(error instanceof DOMException);
  }
}
