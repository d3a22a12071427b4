const MAX_NAME_CHARS = 60;

/** Names a file after a title or a learner, with only letters, digits and hyphens, so that it also fits in a link. */
export function fileNameOf(title: string, extension: string): string {
  const words = title
    .toLowerCase()
    .normalize()
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? ['highwater'];
  return `${Array.from(words.join('-')).slice(0, MAX_NAME_CHARS).join('')}.${extension}`;
}
