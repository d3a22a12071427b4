import type { Parsed } from '../../scenario/format/schema.ts';
import { cached } from '../cached.ts';
import { decodeHandIn, type HandIn } from './hand-in.ts';
import { RESULT_HEAD } from './result-link.ts';

export const RESULT_PATH = RESULT_HEAD.slice('#/1/'.length);

/** The start of a link's data holds its checksum, so different links differ within this many characters. */
const START_CHARS = 12;

export interface ReadLink {
  readonly handIn: Parsed<HandIn>;
  /** The number of line breaks within the link. */
  readonly wrapCount: number;
}

/** A part of a link between the spaces, line breaks and quote marks that an email program has put into it. */
const PIECE = /[^\s>=]+/g;

/**
 * Returns a function that reads the result at the start of a text, which begins with `RESULT_PATH`. Compressed data marks
 * its own end and has a checksum, so the words that follow the link do no harm. A link that has been read is recognized
 * in later texts, however it is wrapped there, and gives the same `handIn`.
 */
export function linkReader(): (text: string) => ReadLink {
  const decoded = new Map<string, Parsed<HandIn>>();
  const decode = (data: string): Parsed<HandIn> =>
    cached(decoded, data, () => decodeHandIn(RESULT_HEAD + data.padEnd(Math.ceil(data.length / 4) * 4, 'A')));
  const validByStart = new Map<string, string>();
  return (text) => {
    const { data, ends } = piecesOf(text);
    const start = data.slice(0, START_CHARS);
    const known = validByStart.get(start);
    const valid = known !== undefined && data.startsWith(known) ? known : shortestValid(data, ends, decode);
    if (valid === null) return { handIn: decode(data), wrapCount: 0 };
    validByStart.set(start, valid);
    const end = ends.find(({ inData }) => inData >= valid.length)?.inText;
    return { handIn: decode(valid), wrapCount: text.slice(0, end).split('\n').length - 1 };
  };
}

interface PieceEnd {
  readonly inText: number;
  readonly inData: number;
}

/** Joins the pieces up to the first character that no link has. */
function piecesOf(text: string): { readonly data: string; readonly ends: readonly PieceEnd[] } {
  const ends: PieceEnd[] = [];
  let joined = '';
  for (const { 0: piece, index } of text.matchAll(PIECE)) {
    joined += piece;
    const inData = joined.length - RESULT_PATH.length;
    if (inData > 0) ends.push({ inText: index + piece.length, inData });
  }
  const [data = ''] = joined.slice(RESULT_PATH.length).split(/[^\w-]/, 1);
  return { data, ends };
}

/** Returns the fewest pieces that are a valid link, or null. Most links are one piece, and others take a binary search. */
function shortestValid(
  data: string,
  ends: readonly PieceEnd[],
  decode: (data: string) => Parsed<HandIn>,
): string | null {
  const upTo = (piece: number): string => data.slice(0, ends[piece]?.inData);
  if (decode(upTo(0)).ok) return upTo(0);
  if (!decode(data).ok) return null;
  let [low, high] = [1, ends.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (decode(upTo(middle)).ok) high = middle;
    else low = middle + 1;
  }
  return upTo(low);
}
