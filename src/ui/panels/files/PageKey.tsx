import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { useStrings } from '../../context/playground-context.tsx';

/** The legend for page states. Cold pages are listed only if there are any. */
export function PageKey({ files }: { readonly files: readonly FileStatus[] }) {
  const { pageKey } = useStrings().files;
  const hasCold = files.some((file) => file.coldPages.length > 0);
  return (
    <ul className="page-key" aria-label={pageKey.label}>
      {(['clean', 'dirty', 'writing', ...(hasCold ? (['cold'] as const) : [])] as const).map((state) => (
        <li key={state}>
          <i className={`page-${state}`} aria-hidden="true" />
          {pageKey[state]}
        </li>
      ))}
    </ul>
  );
}
