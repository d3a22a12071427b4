import { zipSync } from 'fflate';
import type { FileContent } from '../../projection/disk/files-view.ts';
import type { Session } from '../../runtime/api/session.ts';
import { safeRelativePath } from './relative-path.ts';

/** The file name and content of a download. */
export interface Download {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Returns one file of a machine, or null if it no longer exists. */
export async function fileDownload(session: Session, host: string, path: string): Promise<Download | null> {
  const file = (await session.readFiles(host, path)).find((one) => one.path === path);
  return file === undefined ? null : { name: path.slice(path.lastIndexOf('/') + 1), bytes: file.bytes };
}

/** Returns all files in a folder as a zip. An empty path selects the entire disk. */
export async function folderDownload(session: Session, host: string, folder: string): Promise<Download> {
  const files = await session.readFiles(host, folder);
  const name = safeRelativePath(folder === '' ? host : `${host}-${folder}`).replaceAll('/', '-');
  return { name: `${name}.zip`, bytes: zipped(files) };
}

function zipped(files: readonly FileContent[]): Uint8Array {
  return zipSync(Object.fromEntries(files.map(({ path, bytes }) => [safeRelativePath(path), bytes])));
}
