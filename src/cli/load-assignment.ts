import { existsSync } from 'node:fs';
import { UsageError } from '../kafka-tools/output.ts';
import { parseAssignment, type Assignment } from '../lessons/assignment.ts';
import { lessonOf } from '../lessons/course/course.ts';
import { SHORT_LINK_HEAD } from '../lessons/short-link.ts';
import { readTextFile } from './text-file.ts';

/** Loads a built-in lesson by its id, or a lesson or a course from its link or file. */
export function loadAssignment(name: string): Assignment {
  const builtIn = lessonOf(name);
  if (builtIn !== undefined) return builtIn;
  if (/#\/1\/(lesson|course)\//.test(name)) return parseOrThrow('the link', name);
  if (name.includes(SHORT_LINK_HEAD)) throw new UsageError(`${name} is a short link; give the file that it names`);
  if (!existsSync(name))
    throw new UsageError(`${name} is not a built-in lesson, the link of a lesson or course, or a readable file`);
  return readAssignment(name);
}

export function readAssignment(path: string): Assignment {
  return parseOrThrow(path, readTextFile(path));
}

function parseOrThrow(origin: string, source: string): Assignment {
  const parsed = parseAssignment(source);
  if (!parsed.ok) throw new UsageError(`${origin}: ${`${parsed.path} ${parsed.reason}`.trim()}`);
  return parsed.value;
}
