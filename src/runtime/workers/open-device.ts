import { openDiskWriter, reopenDevice } from '../storage/disk-writer.ts';
import { withContent } from '../storage/offloaded-content.ts';
import { StorageError } from '../storage/contract.ts';
import type { OpenDevice } from './machine-host.ts';

/** Opens the device that a machine boots from: in memory, in its own database, or as it was left at power-off. */
export const openDevice: OpenDevice = async ({ checkpoint, storage, atUs }) => {
  const { disk } = checkpoint.state;
  if (storage.kind === 'left') {
    const { kept: retained, image } = await reopenDevice(storage.database);
    try {
      return { diskWriter: retained, disk: withContent(disk, storage.hashes, image) };
    } catch (error) {
      await retained.close();
      throw error instanceof StorageError
        ? new StorageError({ ...error.problem, message: `${storage.database}: ${error.message}` })
        : error;
    }
  }
  return {
    diskWriter: await openDiskWriter(storage, { files: disk.device, flushSequence: disk.flushSequence, atUs }),
    disk,
  };
};
