import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runCli } from '../../cli/cli.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import { lessonRun } from '../../lessons/play-lesson.test-support.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import additions from './cb820da6/additions.json';
import teaching from './cb820da6/teaching.json';

/** The releases that left links and browser storage. The folders of later ones hold only what they added. */
export const RELEASES = ['c74dcc64', '9c408ad2'];

export const LESSON_FILES = [
  ...RELEASES.map((release) => `${release}/lesson.json`),
  ...teaching.lessons.map(({ file }) => `cb820da6/${file}`),
  'f7a3ddf0/lessons/failover.json',
  'f7a3ddf0/lessons/exercise.json',
];

interface Recorded {
  readonly engineVersion: number;
  readonly traceHash: string;
}

interface ReleasedLink {
  readonly name: string;
  readonly link: string;
  readonly shows: Recorded & {
    readonly mode?: string;
    readonly partition: string | null;
    readonly leader: number;
    readonly epoch: number;
    readonly isr: readonly number[];
    readonly texts: readonly string[];
  };
}

export const LINKS = RELEASES.flatMap((release) =>
  (JSON.parse(read(`${release}/links.json`)) as { links: ReleasedLink[] }).links.map((link) => ({ release, ...link })),
);

/** The scenario files and recordings, with the results that their release gave. */
export const SCENARIOS = [...RELEASES, 'cb820da6', 'f7a3ddf0'].flatMap((release) =>
  Object.entries({
    ...(JSON.parse(read(`${release}/scenarios.json`)) as Record<string, Recorded & { exitStatus: number }>),
    ...(release === additions.release ? additions.cued : {}),
  }).map(([name, result]) => ({ path: `${release}/${name}`, ...result })),
);

export function pathOf(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}

export function read(name: string): string {
  return readFileSync(pathOf(name), 'utf8');
}

/** Splits a released command line. Its files are in the release's folder, and `$PORTS` stands for free ports. */
export function argumentsOf(release: string, line: string): string[] {
  return line
    .replace('$PORTS', '--port 0')
    .split(' ')
    .map((arg) => (/\.(jsonl?|txt|yml)$/.test(arg) ? pathOf(`${release}/${arg}`) : arg));
}

export function runOf(link: string): SharedRun {
  const decoded = link.startsWith('#/1/lesson/') ? decodeLessonLink(link) : decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.reason);
  return 'run' in decoded ? decoded.run : lessonRun(decoded.lesson, decoded.seed);
}

/** Runs a command line in this process, and returns its exit status and standard output. */
export async function cli(...args: string[]): Promise<{ status: number; output: string }> {
  const lines: string[] = [];
  const status = await runCli(args, { out: (line) => lines.push(line), err: () => undefined });
  return { status, output: lines.join('\n') };
}

/** Returns the paths that a JSON text lacks. In a path, `*` stands for any key or index. */
export function missingPaths(json: string, paths: readonly string[]): string[] {
  const has = (value: unknown, [key, ...rest]: readonly string[]): boolean =>
    key === undefined ||
    Object.entries(value ?? {}).some(([name, inner]) => (key === '*' || key === name) && has(inner, rest));
  return paths.filter((path) => !has(JSON.parse(json), path.split('.')));
}
