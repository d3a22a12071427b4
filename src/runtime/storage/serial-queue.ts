import { AssertionError } from '../../engine/kernel/assert.ts';
import { StorageError } from './contract.ts';
import { storageError } from './storage-failure.ts';

/**
 * Runs asynchronous operations sequentially. After a failure all later operations fail too, so the store never has a
 * gap. Assertion errors propagate unchanged.
 */
export class SerialQueue {
  private last: Promise<unknown> = Promise.resolve();
  private broken: StorageError | null = null;

  run<T>(work: () => Promise<T>): Promise<T> {
    const result = this.last.then(async () => {
      if (this.broken !== null) throw this.broken;
      try {
        return await work();
      } catch (error) {
        if (error instanceof AssertionError) throw error;
        this.broken ??= storageError(error);
        throw this.broken;
      }
    });
    this.last = result.catch(() => undefined);
    return result;
  }

  /** Waits for the queued operations and makes later ones fail with `message`. */
  async end(message: string): Promise<void> {
    await this.last;
    this.broken ??= new StorageError({ kind: 'lost', message });
  }

  /** Makes all later operations fail, for example after the connection is lost. */
  fail(error: StorageError): void {
    this.broken ??= error;
  }
}
