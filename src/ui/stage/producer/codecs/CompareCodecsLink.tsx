import { usePage, usePlayground, useStrings } from '../../../context/playground-context.tsx';
import { offersComparison, openComparison } from '../../../menus/open-comparison.ts';

/** Opens the comparison of the codecs from a panel or a dialog. */
export function CompareCodecsLink({ host }: { readonly host?: string }) {
  const { store } = usePage().playground;
  const { codecs } = useStrings();
  return usePlayground(offersComparison) ? (
    <button type="button" className="link" onClick={() => openComparison(store, host)}>
      {codecs.open}
    </button>
  ) : null;
}
