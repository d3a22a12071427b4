import { compareStrings } from '../engine/kernel/order.ts';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { runCheck, type Checker, type GoldenFile } from '../conformance/checker.ts';
import { configCallsChecker } from '../conformance/checks/config-calls.ts';
import { configDefinitionsChecker } from '../conformance/checks/config-definitions.ts';
import { messagesChecker } from '../conformance/checks/messages.ts';
import { producedChecker } from '../conformance/checks/produced.ts';
import { recordBatchesChecker } from '../conformance/checks/record-batches.ts';
import { requestsChecker } from '../conformance/checks/requests.ts';
import { segmentIndexChecker, segmentTextChecker } from '../conformance/checks/segment-files.ts';
import { segmentDumpChecker, segmentLogChecker } from '../conformance/checks/segments.ts';
import { timelinesChecker } from '../conformance/checks/timelines.ts';
import { toolsChecker } from '../conformance/checks/tools.ts';
import {
  assignorsChecker,
  partitionerChecker,
  replicaPlacementChecker,
  varintsChecker,
} from '../conformance/checks/vectors.ts';
import { metadataDumpChecker } from '../conformance/checks/metadata-dumps.ts';
import { configDefaultsChecker } from '../conformance/checks/config-defaults.ts';
import { apiVersionsChecker } from '../conformance/checks/api-versions.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

/** All checkers. The first one that recognizes a file checks it. Register new checkers here. */
const CHECKERS: readonly Checker[] = [
  messagesChecker,
  partitionerChecker,
  varintsChecker,
  replicaPlacementChecker,
  assignorsChecker,
  recordBatchesChecker,
  requestsChecker,
  metadataDumpChecker,
  segmentLogChecker,
  segmentDumpChecker,
  segmentIndexChecker,
  segmentTextChecker,
  producedChecker,
  timelinesChecker,
  configDefinitionsChecker,
  configDefaultsChecker,
  configCallsChecker,
  toolsChecker,
  apiVersionsChecker,
];

/** Files that contain nothing to check. */
const IGNORED_FILES = ['README.md'];

export interface ConformanceResult {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

/**
 * Compares the engine with the recordings in `folder`, file by file. Prints each failure and skipped check
 * with its location, then the unchecked files, the number of skips and `N passed, N failed`. Never throws because of the folder's contents. A folder with nothing to
 * check counts as a failure.
 */
export function runConformance(
  folder: string,
  print: (line: string) => void,
  checkers: readonly Checker[] = CHECKERS,
): ConformanceResult {
  const total = { passed: 0, failed: 0, skipped: 0 };
  const listed = listFiles(folder);
  for (const error of listed.problems) {
    print(`FAIL ${error}`);
    total.failed += 1;
  }
  const unknown: string[] = [];
  for (const path of listed.paths) {
    const checker = checkers.find((one) => one.knows(path));
    if (checker === undefined) {
      if (!IGNORED_FILES.includes(path)) unknown.push(path);
      continue;
    }
    const found = checkFile(folder, path, { checker, print, paths: listed.paths });
    total.passed += found.passed;
    total.failed += found.failed;
    total.skipped += found.skipped;
  }
  for (const line of summarize(unknown)) print(`not checked yet: ${line}`);
  if (total.passed + total.failed === 0) {
    print(`FAIL ${folder}: contains no files that can be checked`);
    total.failed += 1;
  }
  total.skipped += unknown.length;
  if (total.skipped > 0) print(`${total.skipped} skipped`);
  print(`${total.passed} passed, ${total.failed} failed`);
  return total;
}

function checkFile(
  folder: string,
  path: string,
  context: { readonly checker: Checker; readonly print: (line: string) => void; readonly paths: readonly string[] },
): ConformanceResult {
  const { checker, print } = context;
  const found = { passed: 0, failed: 0, skipped: 0 };
  const notes: string[] = [];
  const report = {
    pass: (): void => {
      found.passed += 1;
    },
    fail: (place: string, error: string): void => {
      found.failed += 1;
      print(`FAIL ${path} ${place}: ${error}`);
    },
    skip: (place: string, reason: string): void => {
      found.skipped += 1;
      print(`SKIP ${path} ${place}: ${reason}`);
    },
    note: (text: string): void => {
      notes.push(text);
    },
  };
  const bytes = readOrError(join(folder, path));
  if (typeof bytes === 'string') report.fail('file', bytes);
  else
    runChecker(
      checker,
      {
        path,
        bytes,
        paths: context.paths,
        other: (name) => otherFile(folder, name),
        beside: () => siblings(context.paths, path),
      },
      report,
    );
  if (found.passed + found.failed > 0) print(`${path}: ${found.passed} passed, ${found.failed} failed`);
  for (const text of notes) print(`  ${path}: ${text}`);
  return found;
}

/** Runs a checker. Anything it throws, such as a JSON parse error, is reported as a failure of the entire file. */
function runChecker(checker: Checker, file: GoldenFile, report: Parameters<Checker['check']>[1]): void {
  runCheck({ ...report, pass: () => undefined }, 'file', () => {
    checker.check(file, report);
    return null;
  });
}

function siblings(paths: readonly string[], path: string): readonly string[] {
  const part = path.slice(0, path.lastIndexOf('/') + 1);
  return paths.filter((each) => each.startsWith(part) && !each.slice(part.length).includes('/'));
}

function otherFile(folder: string, name: string): Uint8Array | null {
  const bytes = readOrError(join(folder, name));
  return typeof bytes === 'string' ? null : bytes;
}

/** Returns a file's bytes, or an error message. */
function readOrError(path: string): Uint8Array | string {
  try {
    return readFileSync(path);
  } catch (error) {
    return `cannot be read: ${errorMessage(error)}`;
  }
}

interface Listing {
  /** The files under the folder, sorted. */
  readonly paths: readonly string[];
  readonly problems: readonly string[];
}

function listFiles(folder: string): Listing {
  const paths: string[] = [];
  const problems: string[] = [];
  const visit = (below: string): void => {
    try {
      for (const entry of readdirSync(join(folder, below), { withFileTypes: true })) {
        const path = below === '' ? entry.name : `${below}/${entry.name}`;
        if (entry.isDirectory()) visit(path);
        else if (entry.isFile() || isLinkToFile(join(folder, path))) paths.push(path);
        else problems.push(`${path}: not a file or folder`);
      }
    } catch (error) {
      problems.push(`${below === '' ? folder : below}: ${validateFolder(join(folder, below)) ?? errorMessage(error)}`);
    }
  };
  if (folder === '') return { paths, problems: ['no folder was specified'] };
  visit('');
  return { paths: paths.sort(compareStrings), problems };
}

/** Returns true for a symlink to a file. Symlinks to directories are not followed, since they may form a cycle. */
function isLinkToFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function validateFolder(path: string): string | null {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return 'no such folder';
  return stats.isDirectory() ? null : 'not a folder';
}

/** Returns one line per folder that lists its files. */
function summarize(paths: readonly string[]): readonly string[] {
  const byFolder = new Map<string, string[]>();
  for (const path of paths) {
    const folder = path.includes('/') ? path.slice(0, path.lastIndexOf('/') + 1) : '';
    byFolder.set(folder, [...(byFolder.get(folder) ?? []), path]);
  }
  return [...byFolder].map(([folder, files]) =>
    files.length === 1
      ? (files[0] ?? folder)
      : `${folder} (${files.map((file) => file.slice(folder.length)).join(', ')})`,
  );
}
