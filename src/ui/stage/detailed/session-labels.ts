import type { Dictionary } from '../../i18n/en.ts';
import type { RegistrationView } from '../../../projection/view.ts';
import type { SessionFault } from '../../i18n/mode-strings.ts';

/** Returns the labels for a broker's line to the control plane, longest first. A healthy ZooKeeper session has none. */
export function sessionLabels(
  { modes: { kraft, zookeeper }, controlPlane }: Dictionary,
  fault: SessionFault | null,
  registration: RegistrationView | undefined,
): readonly string[] {
  if (registration === undefined)
    return fault === null ? [] : [zookeeper.session[fault], zookeeper.sessionShort[fault]];
  const { state, metadataOffset, isStale } = registration;
  const long = fault === null ? controlPlane.registrations[state] : kraft.session[fault];
  const short = fault === null ? '' : kraft.sessionShort[fault];
  if (metadataOffset === null) return [long, short];
  const withOffset = `${long} · ${controlPlane.metadataAt(metadataOffset)}`;
  return [...(isStale ? [controlPlane.stale(withOffset)] : []), withOffset, long, short];
}
