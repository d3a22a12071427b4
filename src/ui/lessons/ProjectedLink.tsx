import { encodeShortLink } from '../../lessons/short-link.ts';
import { LocalLinkWarning } from '../components/LocalLinkWarning.tsx';
import { QrCode } from '../components/QrCode.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import { knownHostedFile } from './hosted-files.ts';
import '../theme/short-link.css';

/** In projector mode, shows the class the short link of a hosted lesson or course, to scan or to type. */
export function ProjectedLink({ id }: { readonly id: string }) {
  const { teaching } = usePanelStrings();
  const isProjected = usePlayground(({ preferences }) => preferences.projector === true);
  const file = isProjected ? knownHostedFile(id) : null;
  if (file === null) return null;
  const link = pageAddress() + encodeShortLink(file);
  return (
    <figure className="projected-link">
      <QrCode link={link} label={teaching.qrCode} />
      <figcaption>
        <b className="mono">{link}</b>
        <LocalLinkWarning />
      </figcaption>
    </figure>
  );
}
