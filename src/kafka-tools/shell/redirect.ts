import type { Redirection } from 'unbash';
import { expandHereDocument, expandText, type Expander } from './expand.ts';
import { openFile, readFile } from './files.ts';
import { queueOf } from './line-queue.ts';
import { ShellError, type ShellEnvironment } from './process.ts';

/** The standard input, output and error of a command. Lines include their line breaks. */
export interface Streams {
  readonly read: (signal: AbortSignal) => Promise<string | null>;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
}

/** Returns the streams after one redirection. */
export async function redirect(
  streams: Streams,
  node: Redirection,
  place: Expander & Pick<ShellEnvironment, 'files'>,
): Promise<Streams> {
  const reading = (text: string): Streams => {
    const queue = queueOf(text);
    return { ...streams, read: (signal) => queue.read(signal) };
  };
  if (node.type === 'HereDoc') return reading(await expandHereDocument(node, place));
  const { operator, descriptor } = node;
  const target = node.target === undefined ? '' : await expandText(node.target, place);
  const source = descriptor?.type === 'FileDescriptor' ? String(descriptor.value) : (descriptor?.name ?? '');
  if (/^0?(<|<<<)$/.test(source + operator)) return reading(operator === '<' ? readFile(place, target) : `${target}\n`);
  if (!/^[12&]?>/.test(source + operator) || (operator === '>&' && target !== '1' && target !== '2'))
    throw new ShellError(
      `${source}${operator}${target} is not supported. Only standard input, output and error can be redirected.`,
    );
  const existing = (operator === '>&' ? ['1', '2'] : ['/dev/stdout', '/dev/stderr']).indexOf(target);
  const write =
    [streams.out, streams.err][existing] ?? openFile(place, target, operator.endsWith('>>') ? 'append' : 'truncate');
  return operator.startsWith('&')
    ? { ...streams, out: write, err: write }
    : { ...streams, [source === '2' ? 'err' : 'out']: write };
}
