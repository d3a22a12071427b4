import { useEffect, useState, type ComponentType } from 'react';
import { download } from '../../downloads/download.ts';
import { loadPanelStrings } from '../i18n/dictionary.ts';

export type LazyComponent<Props> = ComponentType<Props> & {
  /** Loads the chunk, and offers Retry if that fails. */
  readonly load: () => Promise<void>;
  /** Loads the chunk before the user needs it, and rejects if that fails. */
  readonly preload: () => Promise<void>;
};

/**
 * Wraps a component that is loaded on first render or by `load`, with its strings. It renders `Fallback` or nothing until then, and renders
 * synchronously once loaded.
 */
export function lazyComponent<Props extends object>(
  importPart: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType<Props>,
): LazyComponent<Props> {
  let Loaded: ComponentType<Props> | null = null;
  const preload = async (): Promise<void> => {
    if (Loaded === null) [Loaded] = await Promise.all([importPart(), loadPanelStrings()]);
  };
  const load = (): Promise<void> => download(preload);
  function Part(props: Props) {
    const [Shown, setShown] = useState(() => Loaded);
    useEffect(() => {
      if (Shown === null) void load().then(() => setShown(() => Loaded));
    }, [Shown]);
    const Rendered = Shown ?? Fallback;
    return Rendered === undefined ? null : <Rendered {...props} />;
  }
  return Object.assign(Part, { load, preload });
}
