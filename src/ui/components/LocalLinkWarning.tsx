import { usePanelStrings } from '../context/playground-context.tsx';
import { isLocalHost } from '../interactions/page-address.ts';
import { Icon } from './Icon.tsx';

/** Warns that the links of this page will not open on another computer, if that is so. */
export function LocalLinkWarning() {
  const { teaching } = usePanelStrings();
  const { hostname } = window.location;
  return isLocalHost(hostname) ? (
    <p className="note" role="note">
      <Icon name="warning" size={14} />
      {teaching.localLink(hostname)}
    </p>
  ) : null;
}
