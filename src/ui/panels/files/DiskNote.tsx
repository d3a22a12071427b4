import type { DiskView } from '../../../projection/view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';

/** Describes the disk's current faults. */
export function DiskNote({ faults }: { readonly faults: DiskView['faults'] }) {
  const { diskNotes } = useStrings().files;
  if (faults === null) return null;
  const notes = [
    ...faults.failedDirs.map((dir) => diskNotes.broken(dir)),
    ...(faults.freeBytes === null ? [] : [diskNotes.full(faults.freeBytes)]),
    ...(faults.slowFactor === 1 ? [] : [diskNotes.slow(faults.slowFactor)]),
  ];
  return notes.map((note) => (
    <p key={note} className="disk-note">
      <Icon name="warning" size={13} />
      {note}
    </p>
  ));
}
