import { useEffect, useState, type ComponentType } from 'react';

export type LazyPart<Props> = ComponentType<Props> & {
  /** Fetches the script ahead of need. */
  readonly load: () => Promise<void>;
};

/**
 * A part of the page whose script is not among the first: it comes when the part is shown, or before, by `load`. Until then its place is empty; one that has
 * come is there at once. A script that cannot be had fails the page as an error of the part itself would.
 */
export function lazyPart<Props extends object>(load: () => Promise<ComponentType<Props>>): LazyPart<Props> {
  let Loaded: ComponentType<Props> | null = null;
  let loading: Promise<void> | null = null;
  const begin = (): Promise<void> => {
    loading ??= load().then(
      (part) => void (Loaded = part),
      (error: unknown) => {
        // Whoever asks again may have a network again.
        loading = null;
        throw error;
      },
    );
    return loading;
  };
  function Part(props: Props) {
    const [Shown, setShown] = useState(() => Loaded);
    const [failure, setFailure] = useState<{ readonly error: unknown } | null>(null);
    useEffect(() => {
      if (Shown !== null) return;
      begin().then(
        () => setShown(() => Loaded),
        (error: unknown) => setFailure({ error }),
      );
    }, [Shown]);
    if (failure !== null) throw failure.error;
    return Shown === null ? null : <Shown {...props} />;
  }
  return Object.assign(Part, { load: begin });
}
