/** Lets code that is wider than its line wrap after a dot, comma, equals sign or bracket, instead of inside a name. */
export function CodeBreaks({ text }: { readonly text: string }) {
  return text.split(/(?<=[.,=(])(?![\d\s)])/).flatMap((part, i) => (i === 0 ? [part] : [<wbr key={i} />, part]));
}

/** Wraps code between its words, and not at their hyphens. */
export function CodeWords({ text }: { readonly text: string }) {
  return text.split(/(\s+)/).map((word, i) =>
    i % 2 === 1 ? (
      word
    ) : (
      <span key={i} style={{ display: 'inline-block' }}>
        <CodeBreaks text={word} />
      </span>
    ),
  );
}
