import type { SourceFile } from 'typescript/ast';
import { API } from 'typescript/sync';

/** The compiler runs in a process of its own, which ends with this one. */
let compiler: API | undefined;

/** Returns the syntax tree of a TypeScript file. The extension of its name decides whether it may contain JSX. */
export function parseSource(name: string, text: string): SourceFile {
  compiler ??= new API();
  using parsed = compiler.createSourceFile(name, text);
  return parsed.sourceFile;
}
