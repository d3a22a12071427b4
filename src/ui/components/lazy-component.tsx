import { useEffect, useState, type ComponentType } from 'react';
import { loadPanelStrings } from '../i18n/dictionary.ts';

export type LazyComponent<Props> = ComponentType<Props> & {
  /** Preloads the chunk. */
  readonly load: () => Promise<void>;
};

/**
 * Wraps a component that is loaded on first render or by `load`, with its strings. It renders `Fallback` or nothing until then, and renders
 * synchronously once loaded. A load failure is thrown to the error boundary.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType<Props>,
): LazyComponent<Props> {
  let Loaded: ComponentType<Props> | null = null;
  let loading: Promise<void> | null = null;
  const begin = (): Promise<void> => {
    loading ??= Promise.all([load(), loadPanelStrings()]).then(
      ([part]) => void (Loaded = part),
      (error: unknown) => {
        // Allow a retry, since the network may be back.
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
    const Rendered = Shown ?? Fallback;
    return Rendered === undefined ? null : <Rendered {...props} />;
  }
  return Object.assign(Part, { load: begin });
}
