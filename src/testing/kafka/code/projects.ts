import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import type { ApplicationSpec } from '../../../engine/client/application/application-spec.ts';
import { javaProjectZip, type JavaProjectOptions } from '../../../kafka-tools/java-project/java-project.ts';
import { outputOf, SMALL_JVM } from '../java-process.ts';

export const SOURCE_FOLDER = 'src/main/java/example';

export interface JavacError {
  readonly line: number;
  /** The key of the message, such as `compiler.err.unreachable.stmt`. */
  readonly code: string;
}

/** Unpacks an application's download into a folder, and returns that folder. */
export function unpackProject(folder: string, spec: ApplicationSpec, options: JavaProjectOptions): string {
  for (const [path, bytes] of Object.entries(unzipSync(javaProjectZip(spec, options))))
    writeInto(folder, path.slice(path.indexOf('/') + 1), bytes);
  return folder;
}

/** Adds one of the harness's classes to a project. */
export function addClass(project: string, name: 'Hook' | 'Operator' | 'PrintTexts'): void {
  writeInto(project, `${SOURCE_FOLDER}/${name}.java`, readFileSync(join(import.meta.dirname, `${name}.java`)));
}

export function writeInto(folder: string, path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content);
}

/** Compiles each folder by itself into its subfolder `classes`, all in one JVM, and returns the errors of each. */
export async function compileProjects(
  projects: readonly string[],
  classPath: string,
): Promise<readonly (readonly JavacError[])[]> {
  const words = ['java', ...SMALL_JVM, join(import.meta.dirname, 'CompileProjects.java'), classPath];
  const lines = (await outputOf(words, { input: projects.join('\n') })).split('\n').slice(0, -1);
  if (lines.length !== projects.length)
    throw new Error(`javac compiled ${lines.length} of ${projects.length} projects.`);
  return lines.map((errors) =>
    [...errors.matchAll(/(-?\d+):(\S+)/g)].map(([, line, code = '']) => ({ line: Number(line), code })),
  );
}

export function describeJavacErrors(errors: readonly JavacError[]): string {
  return errors.map(({ line, code }) => `${code} in line ${line}`).join(', ');
}
