/** Words joined by hyphens, as in `orders-0`. */
const JOINED = /(\w[\w.]*(?:-\w+)+)/;
/** A longer name may be wider than a narrow line. */
const LONGEST = 28;

/** A text whose names do not break at their hyphens, which stay ordinary ones for whoever copies, searches or listens. */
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
