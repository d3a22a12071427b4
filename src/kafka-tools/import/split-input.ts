import { CODE_FENCE, splitLines } from '../../scenario/format/saved-text.ts';
import { isKafkaSetting, type Setting } from './read-settings.ts';
import { joinWrappedTopicLine } from './read-topics.ts';

const YAML_KEY = /^\s*["']?(%?[\w.-]+)["']? *:(?:\s|$)/;
const YAML_SIGNATURE =
  /^\s*(?:- )?["']?(?:services|include|mp|quarkus|image|environment|spring[\w.-]*|apiVersion|kind|kafka|producer|consumer|acks)["']? *:/;
export const TOOL_LINE = /^\s*(?:Topic ?:.*Partition|(?:ClusterId|LeaderId|CurrentVoters):)| sensitive=(?:true|false)/;
const PROPERTY = /^\s*(?:export |- )?((?:%[\w,-]+\.)?[A-Za-z_][\w.[\]-]*(?:"[\w.-]+"\.[\w.-]+)?)(\s*[=:]|\s)(.*)$/;
const DOCUMENT_MARKER = /^(?:---|\.\.\.|%YAML)(?:\s|$)/;

/** A text's YAML documents and properties, and its lines with those blanked. */
export interface SplitInput {
  readonly yaml: readonly { readonly text: string; readonly line: number }[];
  readonly settings: readonly Setting[];
  readonly rest: readonly string[];
}

/** Returns whether a text is a Compose file or a Kubernetes resource in JSON. */
export function isJsonManifest(text: string): boolean {
  return /^\s*\{/.test(text) && /"(?:services|apiVersion)"\s*:/.test(text);
}

/** Separates the forms in a text, since one paste may hold several files and the output of several tools. */
export function splitInput(source: string, firstLine: number): SplitInput {
  const rest = splitLines(source);
  const lines = rest.map((line) =>
    line
      .replaceAll(/\p{Zs}/gu, ' ')
      .replaceAll('\u200B', '')
      .replace(/^(?:> ?)+/, ''),
  );
  if (isJsonManifest(source))
    return { yaml: [{ text: lines.join('\n'), line: firstLine }], settings: [], rest: rest.fill('') };
  const yaml: SplitInput['yaml'][number][] = [];
  const settings: Setting[] = [];
  let [topicLine, scannedEnd] = ['', 0];
  for (let i = 0, end = 1; i < lines.length; i = end++) {
    const text = lines[i] ?? '';
    const wrapped = text.trim() === '' ? null : joinWrappedTopicLine(topicLine, text);
    topicLine = wrapped ?? text;
    if (wrapped !== null || TOOL_LINE.test(text)) continue;
    const [, name = '', separator = '', value = ''] = PROPERTY.exec(text) ?? [];
    const isValue = separator.endsWith(':') ? value.trim() !== '' : /^\S+$/.test(value.trim());
    if (separator.endsWith('=') || (isValue && isKafkaSetting(name))) {
      while (/(?:^|[^\\])(?:\\\\)*\\$/.test(lines[end - 1]?.trimEnd().slice(-100) ?? '') && end < lines.length) end++;
      settings.push({ name, ...propertyValue([value, ...lines.slice(i + 1, end)]), line: firstLine + i });
    } else if (i >= scannedEnd && /^%?[a-z_]/.test(YAML_KEY.exec(text)?.[1] ?? '')) {
      scannedEnd = endOfDocument(lines, i);
      const block = lines.slice(i, scannedEnd);
      if (!block.some((line) => YAML_SIGNATURE.test(line))) continue;
      end = scannedEnd;
      yaml.push({ text: block.join('\n'), line: firstLine + i });
    } else if (/^[#!]---\s*$/.test(text)) settings.push({ name: '---', value: '', line: firstLine + i });
    else if (!DOCUMENT_MARKER.test(text.trim()) && !text.startsWith('!')) continue;
    rest.fill('', i, end);
  }
  return { yaml, settings, rest };
}

/** Returns the index after a YAML document. A repeated top-level key starts the next of several pasted files. */
function endOfDocument(lines: readonly string[], start: number): number {
  const margin = lines[start]?.search(/\S/) ?? 0;
  const keys = new Set<string>();
  for (let i = start; i < lines.length; i++) {
    const [text = '', next = ''] = [lines[i], lines[i + 1]];
    if (/^\s*(?:#|$)/.test(text)) continue;
    if (CODE_FENCE.test(text) || TOOL_LINE.test(text)) return i;
    const indent = text.search(/\S/);
    if (indent > margin || /^\s*(?:- |[\]}])/.test(text)) continue;
    const key = YAML_KEY.exec(text)?.[1];
    if (indent < margin || DOCUMENT_MARKER.test(text.trim()) || keys.has(key ?? '')) return i;
    if (key !== undefined) keys.add(key);
    // If the document goes on after a stray line, the parser reports that line.
    else if (next.search(/\S/) <= margin || !YAML_KEY.test(next) || TOOL_LINE.test(next)) return i;
  }
  return lines.length;
}

/** Joins continued lines, and removes Java's escapes, and the quotes and remarks of a .env file or a YAML fragment. */
function propertyValue(lines: readonly string[]): Pick<Setting, 'value' | 'isDecorated'> {
  const text = lines.map((line, i) => (i < lines.length - 1 ? line.trim().slice(0, -1) : line.trim())).join('');
  const value = text
    .replace(/\s#.*/, '')
    .trim()
    .replace(/^["'“‘[](.*)["'”’\]]$/, '$1')
    .replaceAll(/\\(?:u([\da-fA-F]{4})|(.))/g, (_, hex: string | undefined, character: string) =>
      hex === undefined ? character : String.fromCharCode(Number.parseInt(hex, 16)),
    );
  return /\s#|^["'].*["']$/.test(text) ? { value, isDecorated: true } : { value };
}
