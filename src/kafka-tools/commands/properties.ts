/** Parses a properties file, without replacing escapes. */
export function parseProperties(text: string): Record<string, string> {
  return Object.fromEntries(
    text
      .replaceAll(/\\\n\s*/g, '')
      .split('\n')
      .flatMap((line) => {
        const [, name, value = ''] = /^([^#!\s=:][^\s=:]*)\s*[=:]?\s*(.*)$/.exec(line.trim()) ?? [];
        return name === undefined ? [] : [[name, value]];
      }),
  );
}
