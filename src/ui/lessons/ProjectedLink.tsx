import type { ReactNode } from 'react';
import { QrCode } from '../components/QrCode.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import '../theme/short-link.css';

/** A QR code of a longer link is too fine to scan across a room. */
const MAX_FRAGMENT_CHARS = 120;

/** In projector mode, shows the class a link that is short enough to scan or to type. */
export function ProjectedLink({ fragment, children }: { readonly fragment: string; readonly children?: ReactNode }) {
  const { teaching } = usePanelStrings();
  const isProjected = usePlayground(({ preferences }) => preferences.projector === true);
  if (!isProjected || fragment.length > MAX_FRAGMENT_CHARS) return null;
  const link = pageAddress() + fragment;
  return (
    <figure className="projected-link">
      <QrCode link={link} label={teaching.qrCode} />
      <figcaption>
        <b className="mono">{link}</b>
        {children}
      </figcaption>
    </figure>
  );
}
