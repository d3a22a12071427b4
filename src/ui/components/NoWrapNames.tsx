/**
 * Matches options such as `--execute`, hyphenated names such as `orders-0`, rates such as `3 × 30 kB/s`, and the space and
 * number after "broker", "epoch" or a marked term.
 */
const JOINED =
  /(--\w[\w-]*|\w[\w.]*(?:-\w+)+|\d[\d.,]* (?:× [\d.,]+ )?kB\/s|(?<=^|[Bb]roker|[Ee]poch|브로커|에포크) \d+(?![\w-]))/;
/** Longer names may wrap, because they could overflow a narrow line. */
const MAX_NAME_CHARS = 28;

/**
 * Prevents line breaks inside names such as `orders-0` and `broker 2`. It keeps ordinary hyphens and spaces for
 * copying, searching and screen readers.
 */
export function NoWrapNames({ text }: { readonly text: string }) {
  return text.split(JOINED).map((part, i) =>
    i % 2 === 0 || part.length > MAX_NAME_CHARS ? (
      part
    ) : (
      <span key={i} className="unbroken">
        {part}
      </span>
    ),
  );
}
