/**
 * Converts a simulated file's path, which `log.dirs` can make anything, to a relative path that stays inside its
 * target folder on every system. Names such as `..`, and characters that are special in a path, are percent-encoded.
 */
export function safeRelativePath(path: string): string {
  const encode = (character: string): string =>
    `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`;
  return path
    .split('/')
    .filter((name) => name !== '')
    .map((name) => name.replaceAll(/^[. ]+$/.test(name) ? /./g : /[\p{Cc}\p{Cs}%\\:*?"<>|]/gu, encode))
    .join('/');
}
