import { failureOf } from '../../app/lessons/resolve-in-worker.ts';
import { readImportText } from '../../app/files/parse-import.ts';
import { assignmentId, parseAssignment, type Assignment } from '../../lessons/assignment.ts';
import { parseFailure, type Parsed } from '../../scenario/format/schema.ts';
import { readStored, writeStored } from './local-storage.ts';

const KEY_PREFIX = 'highwater.hosted.';
const TIMEOUT_MS = 20_000;

/** Loads a lesson or a course from the page's own folder. A redirect could lead elsewhere, so none is followed. */
export async function fetchHosted(file: string): Promise<Parsed<Assignment>> {
  try {
    const options = { cache: 'no-cache', redirect: 'error', signal: AbortSignal.timeout(TIMEOUT_MS) } as const;
    const response = await fetch(`./${encodeURIComponent(file)}`, options);
    // Some hosts answer every unknown path with a page.
    if (
      response.status === 404 ||
      (response.ok && response.headers.get('content-type')?.startsWith('text/html') === true)
    )
      return parseFailure(file, 'is not in the folder of this page');
    if (!response.ok) return parseFailure(file, `cannot be loaded: the host answered with status ${response.status}`);
    const text = await readImportText(new File([await response.blob()], file));
    const parsed = text === null ? parseFailure('', 'it is too large, or not text') : parseAssignment(text);
    return parsed.ok
      ? parsed
      : parseFailure(file, `is not a valid lesson or course: ${`${parsed.path} ${parsed.reason}`.trim()}`);
  } catch (error) {
    return parseFailure(
      file,
      `cannot be loaded, because the host is unreachable or redirects it: ${failureOf(error).reason}`,
    );
  }
}

export function rememberHostedFile(assignment: Assignment, file: string): void {
  writeStored(keyOf(assignmentId(assignment)), file);
}

/** Returns the file in which this page has last seen an assignment. */
export function knownHostedFile(id: string): string | null {
  return readStored(keyOf(id));
}

/** Copies of the page in other folders of one host share the storage, but not the files. */
function keyOf(id: string): string {
  return KEY_PREFIX + new URL('.', location.href).pathname + id;
}
