/** Splits a command line into words as a shell does. Unquoted JSON keeps its inner quotes. */
export function splitWords(line: string): readonly string[] {
  const args = [...line.replaceAll(/\\(?=\s)/g, '').matchAll(/(?:'[^']*'|"[^"]*"|\S)+/g)].map(([word]) => word);
  return args.map((word) =>
    word.startsWith('{') ? word : word.replaceAll(/'[^']*'|"[^"]*"/g, (quoted) => quoted.slice(1, -1)),
  );
}
