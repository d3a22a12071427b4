import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { pressable } from '../../interactions/press.ts';
import { linkOutline, type LinkPath } from '../../layout/simple-layout.ts';
import { useMachineName } from './Faults.tsx';
import { openMenu } from './open-menu.ts';

interface LinkLineProps {
  readonly ends: readonly [string, string];
  readonly className: string;
  readonly path: LinkPath;
  readonly width?: number | undefined;
}

/** A network link, which opens its menu. It is no Tab stop, because each machine's menu lists its links too. */
export function LinkLine({ ends: [a, b], className, path, width }: LinkLineProps) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().cluster;
  const nameOf = useMachineName();
  // Links share their last stretch, on which their dashes coincide only if they begin there.
  const outline = linkOutline(path.toReversed());
  const name = strings.link(nameOf(a), nameOf(b));
  // A broker that is also the active controller reaches it without a link.
  if (a === b) return <path className={className} d={outline} />;
  return (
    <g
      className="link-line"
      aria-label={name}
      {...pressable((at) => openMenu(store, { kind: 'link', a, b }, at))}
      tabIndex={-1}
    >
      <title>{name}</title>
      <path className="hit" d={outline} />
      <path className={className} d={outline} style={{ strokeWidth: width }} />
    </g>
  );
}
