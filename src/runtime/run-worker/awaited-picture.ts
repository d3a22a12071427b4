/** A hidden tab draws nothing; its run opens all the same. */
const LONGEST_DRAWING_MS = 400;

export interface AwaitedPicture {
  /** The page has drawn it. */
  readonly drawn: () => void;
  /** Resolves when it has, or has had its time. */
  readonly wait: () => Promise<void>;
}

/** The first picture of a run comes before its machines read their scripts, which takes every core of a small computer. */
export function awaitedPicture(): AwaitedPicture {
  let drawn = (): void => undefined;
  const isThere = new Promise<void>((resolve) => (drawn = resolve));
  return {
    drawn,
    wait: () => {
      setTimeout(drawn, LONGEST_DRAWING_MS);
      return isThere;
    },
  };
}
