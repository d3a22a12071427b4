/** Words joined by hyphens, as in `orders-0`; or a number with the space before it, after the word that it counts or after a marked term. */
const JOINED = /(\w[\w.]*(?:-\w+)+|(?<=^|[Bb]roker|[Ee]poch|브로커|에포크) \d+(?![\w-]))/;
/** A longer name may be wider than a narrow line. */
const LONGEST = 28;

/** A text whose names do not break at their hyphens, which stay ordinary ones for whoever copies, searches or listens; so does the space of `broker 2`. */
export function Unbroken({ text }: { readonly text: string }) {
  return text.split(JOINED).map((part, i) =>
    i % 2 === 0 || part.length > LONGEST ? (
      part
    ) : (
      <span key={i} className="unbroken">
        {part}
      </span>
    ),
  );
}
