/** A short link names a lesson or course file in the page's own folder. */
export const SHORT_LINK_HEAD = '#/1/file/';

/** Without a slash, a colon or a percent sign, a name cannot lead out of the folder. */
const NAME = /^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()-]{0,99}$/u;

/** Returns the file that a name stands for, with or without `.json`, or null if it is not a plain file name. */
export function hostedFileOf(name: string): string | null {
  const stem = name
    .trim()
    .normalize()
    .replace(/\.json$/, '');
  return NAME.test(stem) ? `${stem}.json` : null;
}

/** Letters stay readable in any script. Some chats end a link at a space or a parenthesis. */
export function encodeShortLink(file: string): string {
  return (
    SHORT_LINK_HEAD + file.replace(/\.json$/, '').replaceAll(/[ ()]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`)
  );
}

/** Returns the file that a short link names, or null. */
export function decodeShortLink(link: string): string | null {
  // Unlike decodeURIComponent, this does not throw for a link that was cut within a character.
  return hostedFileOf(new URLSearchParams(`name=${link.slice(SHORT_LINK_HEAD.length)}`).get('name') ?? '');
}
