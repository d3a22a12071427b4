import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join, parse } from 'node:path';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { assignmentText, assignmentId, parseAssignment, type Assignment } from '../lessons/assignment.ts';
import { fileNameOf } from '../lessons/file-name.ts';
import { encodeShortLink } from '../lessons/short-link.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import { readAssignment } from './load-assignment.ts';
import { NOT_BUILT, PAGE_FOLDER } from './serve-page.ts';
import { readTextFile } from './text-file.ts';

/** A folder with all of these already has the page. */
const PAGE_FILES = ['index.html', 'sw.js', 'lesson.schema.json', 'assets'];

interface SiteFile {
  readonly source: string;
  readonly name: string;
  readonly text: string;
}

/** Writes the page and some lesson or course files to a folder. Nothing is written unless every file is valid. */
export function writeSite(folder: string, paths: readonly string[], io: Io, page: string = PAGE_FOLDER): ExitStatus {
  const files = readFiles(paths, folder);
  try {
    if (hasPage(folder))
      io.out(`Kept the page in ${folder}, so that its version stays the same. Use a new folder to update it.`);
    else {
      copyPage(page, folder);
      io.out(`Wrote the page to ${folder}, with engine version ${ENGINE_VERSION}.`);
    }
    for (const file of files) writeFile(folder, file, io);
  } catch (error) {
    if (error instanceof Error && 'syscall' in error)
      throw new UsageError(`${folder}: cannot be written: ${error.message}`);
    throw error;
  }
  io.out(
    `Copy the folder to any static host.${files.length === 0 ? '' : ' A short link is its address, followed by:'}`,
  );
  for (const { name, source } of files) io.out(printable(`  ${encodeShortLink(name)}  (${source})`));
  return 0;
}

function hasPage(folder: string): boolean {
  return PAGE_FILES.every((name) => existsSync(join(folder, name)));
}

function readFiles(paths: readonly string[], folder: string): readonly SiteFile[] {
  const files: SiteFile[] = [];
  for (const source of new Set(paths)) {
    const assignment = readAssignment(source);
    const name = hostedNameOf(parse(source).name, assignment, folder);
    const other = files.find((file) => file.name === name);
    if (other !== undefined)
      throw new UsageError(`${other.source} and ${source} would both be hosted as ${name}; rename one`);
    files.push({ source, name, text: assignmentText(assignment) });
  }
  return files;
}

/** A browser numbers a repeated download, as in "week-1 (1).json". Such a correction must keep its link. */
function hostedNameOf(stem: string, assignment: Assignment, folder: string): string {
  const first = fileNameOf(stem.replace(/\(\d+\)$/, ''), 'json');
  const hosted = existsSync(join(folder, first)) ? parseAssignment(readTextFile(join(folder, first))) : null;
  return hosted?.ok === true && assignmentId(hosted.value) === assignmentId(assignment)
    ? first
    : fileNameOf(stem, 'json');
}

function copyPage(page: string, folder: string): void {
  if (!hasPage(page)) throw new UsageError(NOT_BUILT);
  const names = readdirSync(page).filter((name) => !name.startsWith('.'));
  const taken = names.find((name) => existsSync(join(folder, name)));
  if (taken !== undefined)
    throw new UsageError(`${join(folder, taken)} exists and would be overwritten; choose another folder`);
  mkdirSync(folder, { recursive: true });
  for (const name of names) cpSync(join(page, name), join(folder, name), { recursive: true });
  // Without this file, GitHub Pages leaves out those whose names start with an underscore.
  writeFileSync(join(folder, '.nojekyll'), '');
}

/** A replaced file is kept under a numbered name, because marking needs the version that a learner had. */
function writeFile(folder: string, { source, name, text }: SiteFile, io: Io): void {
  const target = join(folder, name);
  if (existsSync(target)) {
    if (readFileSync(target, 'utf8') === text || (existsSync(source) && realpathSync(source) === realpathSync(target)))
      return;
    const numbered = (number: number): string => target.replace(/json$/, `${number}.json`);
    let number = 1;
    while (existsSync(numbered(number))) number++;
    renameSync(target, numbered(number));
    io.out(`Kept the earlier ${name} as ${numbered(number)}, for highwater results --shared.`);
  }
  writeFileSync(target, text);
}
