/** The words of a command line as a shell takes them apart. JSON that stands without quotes keeps its own. */
export function wordsOf(line: string): readonly string[] {
  const words = [...line.replaceAll(/\\(?=\s)/g, '').matchAll(/(?:'[^']*'|"[^"]*"|\S)+/g)].map(([word]) => word);
  return words.map((word) =>
    word.startsWith('{') ? word : word.replaceAll(/'[^']*'|"[^"]*"/g, (quoted) => quoted.slice(1, -1)),
  );
}
