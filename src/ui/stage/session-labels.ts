import type { Dictionary } from '../i18n/en.ts';
import type { RegistrationView } from '../../projection/view.ts';

/** Returns the labels for a broker's line to the control plane, longest first. A healthy ZooKeeper session has none. */
export function sessionLabels(
  { stage, controlPlane }: Dictionary,
  fault: keyof Dictionary['stage']['session'] | null,
  registration: RegistrationView | undefined,
): readonly string[] {
  if (registration === undefined) return fault === null ? [] : [stage.session[fault], stage.sessionShort[fault]];
  const { state, metadataOffset, isStale } = registration;
  const long = fault === null ? controlPlane.registrations[state] : stage.session[fault];
  const short = fault === null ? '' : stage.sessionShort[fault];
  if (metadataOffset === null) return [long, short];
  const withOffset = `${long} · ${controlPlane.metadataAt(metadataOffset)}`;
  return [...(isStale ? [controlPlane.stale(withOffset)] : []), withOffset, long, short];
}
